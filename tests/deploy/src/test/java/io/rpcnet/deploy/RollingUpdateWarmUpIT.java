package io.rpcnet.deploy;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.rpcnet.deploy.support.Script;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how long {@code rolling-update} waits for callers to use an updated worker. The
 * time and the metrics are given, because only an overloaded caller is that late.
 */
class RollingUpdateWarmUpIT {

	private static final String WATCH = """
			time=0 watch=5 role=worker label=w1 id=2 new_id=2 record='shop.Stock 9000 0 100' firstCall=$1
			now() { echo "$time"; }
			sleep() { time=$((time + $1)); }
			say() { printf '%s\\n' "$*"; }
			about() { :; }
			give_up() { say "stopped after $time s: $1"; exit; }
			calls() { say "shop.Stock $((time > firstCall ? (time - firstCall) * 100 : 0)) 0 -1"; }
			calls_of_others() { say "shop.Stock $((time * 100)) 0 100"; }
			watch_calls
			""";

	@ParameterizedTest
	@CsvSource({ "0, w1: 500 calls", "10, w1: 100 calls", "60, stopped after 30 s: it handled 0 calls" })
	void workerHasThirtySecondsToReceiveItsFirstCall(String secondsToFirstCall, String outcome) throws Exception {
		List<String> functions = List.of("problem_of_calls", "watch_calls");
		assertThat(Script.runFunctions("rolling-update", functions, WATCH, secondsToFirstCall).out())
			.startsWith(outcome);
	}

}
