package io.rpcnet.internal.http;

import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import reactor.core.publisher.Mono;

/**
 * Creates the OpenAPI document of the offered contracts.
 */
public final class OpenApiDocuments {

	private final OfferedContracts contracts;

	public OpenApiDocuments(HttpSettings settings, OfferedContracts contracts, Environment environment) {
		this.contracts = contracts;
	}

	/**
	 * Return the document as JSON.
	 * @param contextPath the part of the request's path before the application's own
	 */
	Mono<byte[]> get(String contextPath) {
		return this.contracts.all()
			.then(Mono.error(() -> new HttpRejection(HttpStatus.NOT_FOUND, "There is no OpenAPI document yet.")));
	}

}
