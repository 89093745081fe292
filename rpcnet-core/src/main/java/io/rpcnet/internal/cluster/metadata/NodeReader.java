package io.rpcnet.internal.cluster.metadata;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.NodeContract;
import io.rpcnet.internal.cbor.CborInput;
import io.rpcnet.internal.cbor.CborOutput;
import io.rpcnet.internal.cbor.UnusualCborException;

/**
 * Decodes what {@link NodeWriter} writes, and nothing else.
 */
final class NodeReader {

	private final CborInput in;

	private final Map<String, String> texts = new HashMap<>();

	private final Map<String, Map<String, String>> maps = new HashMap<>();

	private @Nullable List<NodeContract> contracts;

	private @Nullable List<Map<String, String>> lost;

	private int weight;

	NodeReader(ByteBuf data) {
		this.in = new CborInput(data);
	}

	/**
	 * Decode the description.
	 * @throws UnusualCborException if it has anything else, such as a field that newer
	 * nodes add
	 */
	NodeCodec.Description read() {
		readMap(this::readField);
		this.in.requireEnd();
		return new NodeCodec.Description(this.texts.get("id"), this.texts.get("label"), this.texts.get("role"),
				this.texts.get("state"), this.texts.get("zone"), this.texts.get("region"), this.texts.get("rpc"),
				this.contracts, this.weight, this.texts.get("version"), this.maps.get("tags"),
				this.texts.get("application"), this.texts.get("web"), this.maps.get("entries"), this.maps.get("census"),
				this.lost);
	}

	private void readField(String name) {
		switch (name) {
			case "id", "label", "role", "state", "zone", "region", "rpc", "version", "application", "web" ->
				this.texts.put(name, this.in.readText());
			case "contracts" -> this.contracts = readList(this::readContract);
			case "weight" -> this.weight = readInt();
			case "tags", "entries", "census" -> this.maps.put(name, readTexts());
			case "lost" -> this.lost = readList(this::readTexts);
			default -> throw UnusualCborException.INSTANCE;
		}
	}

	private <T> List<T> readList(Supplier<T> element) {
		List<T> read = new ArrayList<>();
		int count = this.in.readCount(CborOutput.ARRAY);
		while (!this.in.skipEnd(count, read.size())) {
			read.add(element.get());
		}
		return read;
	}

	private NodeContract readContract() {
		String name = "";
		int version = 0;
		int count = this.in.readCount(CborOutput.MAP);
		for (int read = 0; !this.in.skipEnd(count, read); read++) {
			switch (this.in.readText()) {
				case "name" -> name = this.in.readText();
				case "version" -> version = readInt();
				default -> throw UnusualCborException.INSTANCE;
			}
		}
		return new NodeContract(name, version);
	}

	private Map<String, String> readTexts() {
		Map<String, String> read = new HashMap<>();
		readMap((key) -> read.put(key, this.in.readText()));
		return read;
	}

	private void readMap(Consumer<String> value) {
		int count = this.in.readCount(CborOutput.MAP);
		for (int read = 0; !this.in.skipEnd(count, read); read++) {
			value.accept(this.in.readText());
		}
	}

	private int readInt() {
		return (int) this.in.readInteger(Integer.MIN_VALUE, Integer.MAX_VALUE);
	}

}
