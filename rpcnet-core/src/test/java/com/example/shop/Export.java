package com.example.shop;

import java.util.concurrent.CountDownLatch;

/**
 * A task of an application that waits until it is interrupted. It is outside RpcNet's
 * packages, whose stack frames a diagnosis omits.
 */
public class Export implements Runnable {

	private final boolean sleeps;

	public Export(boolean sleeps) {
		this.sleeps = sleeps;
	}

	@Override
	public void run() {
		try {
			if (this.sleeps) {
				Thread.sleep(Long.MAX_VALUE);
			}
			new CountDownLatch(1).await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
