package io.rpcnet.cli;

import java.nio.charset.StandardCharsets;

import reactor.core.publisher.Flux;

import io.rpcnet.RpcException;
import io.rpcnet.RpcService;
import io.rpcnet.RpcStatus;

@RpcService
class StockService implements Stock {

	@Override
	public int count(String item) {
		if (item.equals("coffee")) {
			throw new RpcException(RpcStatus.NOT_FOUND, "There is no \u001b[31m'coffee'.");
		}
		return item.length();
	}

	@Override
	public Flux<Level> watch(String item, int times) {
		return Flux.range(1, times).map((count) -> new Level(item, count));
	}

	@Override
	public Flux<Long> add(Flux<Long> numbers) {
		return numbers.scan(Long::sum);
	}

	@Override
	public Flux<String> label(String prefix, Flux<String> items) {
		return items.map(prefix::concat);
	}

	@Override
	public void touch(String item) {
		count(item);
	}

	@Override
	public byte[] repeat(byte[] content, int times) {
		return new String(content, StandardCharsets.UTF_8).repeat(times).getBytes(StandardCharsets.UTF_8);
	}

	@Override
	public String clear(Level level) {
		return "cleared " + level.item();
	}

}
