package io.rpcnet.test;

/**
 * A direction of a call. Callers write the request and read the response with the
 * contract that they know.
 */
enum Direction {

	/** Callers write, and the service reads. */
	REQUEST,

	/** The service writes, and callers read. */
	RESPONSE;

	<T> T writer(T known, T current) {
		return (this == REQUEST) ? known : current;
	}

	<T> T reader(T known, T current) {
		return (this == REQUEST) ? current : known;
	}

}
