package io.rpcnet.internal.export;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * The routes with which a node reads the {@link Catalog} of another node.
 */
public final class CatalogRoutes {

	/** The route of {@link Catalog#contract}, with JSON payloads. */
	public static final RouteMetadata CONTRACT = new RouteMetadata("rpcnet.Catalog.contract", 0, PayloadCodecs.JSON);

	private CatalogRoutes() {
	}

}
