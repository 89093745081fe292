package io.rpcnet.internal.http.catalog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.netty.buffer.ByteBufUtil;
import io.rsocket.Payload;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.CallerSignature;
import io.rpcnet.internal.contract.Interaction;
import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.schema.Keywords;
import io.rpcnet.internal.wire.ArgumentForm;
import io.rpcnet.internal.wire.RouteMetadata;

/**
 * A method that can be called over HTTP.
 *
 * @param entry the method in the catalog
 * @param interaction its interaction model, which is not a channel
 * @param parameters the schema of each parameter by name, in order. References in them
 * point into the {@code request} of the entry
 * @param arguments creates the payloads of its calls
 * @param route creates the metadata of its calls
 * @param strictRoute the same for calls whose arguments are read strictly
 * @param rawResult whether its result or each item is raw bytes
 */
public record OfferedMethod(Catalog.MethodEntry entry, Interaction interaction, Map<String, JsonNode> parameters,
		NamedArguments arguments, RouteMetadata route, RouteMetadata strictRoute, boolean rawResult) {

	private static final String CHANNEL = Interaction.REQUEST_CHANNEL.toString();

	/**
	 * Prepare a method for which {@link #obstacle} returns null.
	 */
	static OfferedMethod of(String contract, int version, Catalog.MethodEntry entry, ObjectMapper json) {
		List<String> names = names(entry);
		Map<String, JsonNode> schemas = new LinkedHashMap<>();
		List<NamedArguments.Parameter> parameters = new ArrayList<>();
		for (int i = 0; i < names.size(); i++) {
			JsonNode request = Objects.requireNonNullElse(entry.request(), MissingNode.getInstance());
			JsonNode schema = (names.size() == 1) ? request : request.path("prefixItems").path(i);
			schemas.put(names.get(i), schema);
			parameters.add(new NamedArguments.Parameter(names.get(i), names.size() == 1 && isRaw(schema),
					schema.has(Keywords.OPTIONAL) && !allowsNull(schema)));
		}
		String route = contract + "." + entry.name();
		boolean idempotent = Boolean.TRUE.equals(entry.idempotent());
		ArgumentForm form = ArgumentForm.of(names.size(), isRaw(entry.request()));
		// The call may reach another node than the one that has described the method
		String hashes = CallerSignature.ofParameters(names);
		return new OfferedMethod(entry, Objects.requireNonNull(interaction(entry)), schemas,
				new NamedArguments(parameters, json),
				new RouteMetadata(route, version, PayloadCodecs.LENIENT_JSON, idempotent, form, 0, hashes),
				new RouteMetadata(route, version, PayloadCodecs.STRICT_JSON, idempotent, form, 0, hashes),
				isRaw(entry.response()));
	}

	/** Return why a method cannot be called over HTTP, or null if it can. */
	static @Nullable String obstacle(Catalog.MethodEntry entry) {
		if (isChannel(entry)) {
			return "it takes a stream, which only RSocket supports";
		}
		if (interaction(entry) == null) {
			return "this version of RpcNet does not support its interaction model";
		}
		if (isProtobuf(entry.request()) || isProtobuf(entry.response())) {
			return "its protobuf messages have no JSON form. Each node of the service needs the dependency "
					+ "com.google.protobuf:protobuf-java-util, and classes that were generated without the 'lite' option";
		}
		return (entry.request() != null && names(entry).isEmpty())
				? "its parameter names are unknown. Compile the contract or the service with '-parameters'" : null;
	}

	static boolean isChannel(Catalog.MethodEntry entry) {
		return CHANNEL.equals(entry.interaction());
	}

	static List<String> names(Catalog.MethodEntry entry) {
		return Objects.requireNonNullElse(entry.parameterNames(), List.of());
	}

	private static @Nullable Interaction interaction(Catalog.MethodEntry entry) {
		return Stream.of(Interaction.values())
			.filter((known) -> known.toString().equals(entry.interaction()))
			.findFirst()
			.orElse(null);
	}

	/** Return whether a payload is bytes, which HTTP has as a string in Base64. */
	private static boolean isRaw(@Nullable JsonNode schema) {
		return schema != null && schema.path("contentEncoding").asString("").equals("binary");
	}

	private static boolean isProtobuf(@Nullable JsonNode schema) {
		return schema != null && schema.path("contentMediaType").asString("").equals(PayloadCodecs.PROTOBUF);
	}

	public static boolean allowsNull(JsonNode schema) {
		return schema.has("anyOf") || schema.path("type").isArray()
				|| Stream.of("type", "$ref", "oneOf").noneMatch(schema::has);
	}

	public boolean isIdempotent() {
		return Boolean.TRUE.equals(this.entry.idempotent());
	}

	/**
	 * Return a response or an item of a stream as JSON, and release it.
	 * @return the JSON, which is empty if there is no result
	 */
	public byte[] result(Payload response) {
		try {
			byte[] data = ByteBufUtil.getBytes(response.data());
			return this.rawResult ? quoted(Base64.getEncoder().encode(data)) : data;
		}
		finally {
			response.release();
		}
	}

	private static byte[] quoted(byte[] text) {
		return ByteBuffer.allocate(text.length + 2).put((byte) '"').put(text).put((byte) '"').array();
	}

}
