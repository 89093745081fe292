package io.rpcnet.internal.lifecycle;

/**
 * A bean that outgoing calls need. {@link ClientResourcePostProcessor} closes it after
 * Spring has destroyed all other beans.
 */
public interface ClientResource extends AutoCloseable {

	@Override
	void close();

}
