package io.rpcnet.sample.worker;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Simulates a database that hangs if {@code sample.broken} is set, for
 * {@code ./demo --break}.
 */
@Component
class Database {

	private final boolean broken;

	Database(@Value("${sample.broken:false}") boolean broken) {
		this.broken = broken;
	}

	void query() {
		if (this.broken) {
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
		}
	}

}
