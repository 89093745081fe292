package io.rpcnet.internal.client;

import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;

import io.rpcnet.internal.codec.jackson.FileTypes;

/**
 * Replaces a consumed argument by a copy for the fallback. A file inside an argument
 * cannot be replaced, and so stays counted as consumed.
 */
record FallbackCopies(Method method, @Nullable Object[] arguments,
		AtomicInteger consumed) implements FileTypes.Observer {

	@Override
	public void beforeRead() {
		this.consumed.incrementAndGet();
	}

	@Override
	public void afterRead(Object file, Resource copy) {
		Class<?>[] types = this.method.getParameterTypes();
		for (int i = 0; i < this.arguments.length; i++) {
			if (this.arguments[i] == file && types[i].isInstance(copy)) {
				this.arguments[i] = copy;
				this.consumed.decrementAndGet();
				return;
			}
		}
	}

}
