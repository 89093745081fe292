package io.rpcnet.internal.settings;

/**
 * The object references of the running JVM, for estimates of the heap that values take.
 */
public final class HeapReferences {

	/**
	 * The bytes of a reference. HotSpot sets the property only if it compresses them,
	 * which it does not with ZGC, or from a heap of 32 GB.
	 */
	public static final int BYTES = (System.getProperty("java.vm.compressedOopsMode") != null) ? 4 : 8;

	private HeapReferences() {
	}

}
