package io.rpcnet.benchmarks.harness;

/**
 * Hears how a call ended, on any thread, and may start the next call there.
 */
public interface Completion {

	void succeeded(Object answer);

	void failed(Throwable failure);

}
