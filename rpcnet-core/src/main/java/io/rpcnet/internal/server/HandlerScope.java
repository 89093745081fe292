package io.rpcnet.internal.server;

/**
 * Binds a resource to the thread of a blocking handler, and keeps it open until its
 * result is serialized.
 */
@FunctionalInterface
public interface HandlerScope {

	/**
	 * Bind the resource. The context of the call is current.
	 * @return the bound resource
	 */
	Resource open();

	/**
	 * A bound resource.
	 *
	 * @param unbind removes it from the thread that has opened it
	 * @param close releases it afterwards, on any thread that may block
	 */
	record Resource(Runnable unbind, Runnable close) {

		/** Stands for a resource that other code has bound. */
		public static final Resource NONE = new Resource(() -> {
		}, () -> {
		});

	}

}
