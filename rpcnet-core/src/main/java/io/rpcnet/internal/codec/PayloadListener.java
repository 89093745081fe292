package io.rpcnet.internal.codec;

import org.jspecify.annotations.Nullable;

/**
 * A bean that is told which types the CBOR and JSON formats of an application meet.
 */
public interface PayloadListener {

	/**
	 * Called for each payload of a method that is being prepared, except for scalars and
	 * raw bytes. An exception rejects the method.
	 */
	void declared(Payload payload);

	/**
	 * Called before a method first writes a class in a place that declares another type.
	 * Must not block.
	 * @return why the values of the class must not be sent, or null
	 */
	@Nullable String objection(Payload payload);

}
