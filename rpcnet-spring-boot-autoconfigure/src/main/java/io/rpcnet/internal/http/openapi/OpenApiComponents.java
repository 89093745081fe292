package io.rpcnet.internal.http.openapi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.springframework.util.Assert;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.rpcnet.internal.schema.Keywords;

/**
 * The named schemas of one version of a contract. The catalog repeats a type for each
 * payload, and a name does not identify it: classes of different packages may share one,
 * and constraints may differ between methods. Two types therefore become one schema only
 * if they have the same {@link OpenApiVariants#shape shape}, as have the types that they
 * refer to.
 */
final class OpenApiComponents {

	static final String LOCATION = "#/components/schemas/";

	private static final int MAX_SCHEMAS = 10_000;

	/** Through how many references the comparison of two types reaches. */
	private static final int COMPARED_DEPTH = 32;

	private final String tag;

	private final OpenApiNames names;

	private final ObjectNode schemas = JsonNodeFactory.instance.objectNode();

	/** Numbers the types that differ in their name or their own shape. */
	private final Map<String, Long> shapes = new HashMap<>();

	private final Map<Long, String> namesByFingerprint = new HashMap<>();

	OpenApiComponents(String tag, OpenApiNames names) {
		this.tag = tag;
		this.names = names;
	}

	ObjectNode schemas() {
		return this.schemas;
	}

	/**
	 * Add the types of a payload that are new.
	 * @return the schema of the payload, which refers to them
	 * @throws IllegalStateException if there are too many types
	 */
	ObjectNode add(OpenApiTypes payload) {
		List<OpenApiType> types = payload.types();
		long[] fingerprints = fingerprints(types);
		for (int i = 0; i < types.size(); i++) {
			OpenApiType type = types.get(i);
			this.namesByFingerprint.computeIfAbsent(fingerprints[i], (absent) -> define(type));
		}
		payload.resolve((index) -> LOCATION + this.namesByFingerprint.get(fingerprints[index]));
		for (int i = 0; i < types.size(); i++) {
			String name = Objects.requireNonNull(this.namesByFingerprint.get(fingerprints[i]));
			this.schemas.set(name, OpenApiVariants.merge(this.schemas.get(name), types.get(i).schema()));
		}
		return payload.root();
	}

	private String define(OpenApiType type) {
		Assert.state(this.schemas.size() < MAX_SCHEMAS,
				() -> "The contract has more than %d types.".formatted(MAX_SCHEMAS));
		String name = this.names.unique(name(type), origin(type), variant(type));
		this.schemas.set(name, type.schema());
		return name;
	}

	private String name(OpenApiType type) {
		return OpenApiNames.pascalCase(this.tag) + type.name();
	}

	private String origin(OpenApiType type) {
		return this.tag + type.source().path("title") + type.source().path(Keywords.TYPE_ID);
	}

	private static String variant(OpenApiType type) {
		return type.source().path(Keywords.VARIANT).asString("");
	}

	// Each round mixes in the fingerprints of the referenced types. This takes linear
	// time, also for recursive types
	private long[] fingerprints(List<OpenApiType> types) {
		long[] fingerprints = types.stream().mapToLong(this::shape).toArray();
		for (int round = 0; round < COMPARED_DEPTH; round++) {
			long[] previous = fingerprints.clone();
			for (int i = 0; i < types.size(); i++) {
				for (OpenApiType.Reference reference : types.get(i).references()) {
					fingerprints[i] = mix(mix(fingerprints[i]) + previous[reference.target()]);
				}
			}
		}
		return fingerprints;
	}

	private long shape(OpenApiType type) {
		String origin = this.names.qualifier(name(type), origin(type), variant(type));
		return this.shapes.computeIfAbsent(type.name() + origin + " " + OpenApiVariants.shape(type.schema()),
				(absent) -> this.shapes.size() + 1L);
	}

	// The finalizer of SplitMix64
	private static long mix(long value) {
		long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
		return mixed ^ (mixed >>> 31);
	}

}
