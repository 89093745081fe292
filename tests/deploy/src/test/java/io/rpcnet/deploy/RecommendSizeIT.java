package io.rpcnet.deploy;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.deploy.support.Script;
import io.rpcnet.deploy.support.Script.Result;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@code recommend-size} against answers as Prometheus gives them.
 * {@link SizeOfADayIT} asks Prometheus itself.
 */
class RecommendSizeIT {

	private static final Duration DAY = Duration.ofDays(1);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			0.29 | 0.59 | smaller: the mean is below 30 % and P99 below 60 %; with 0.85 CPUs, P99 would be 70 %
			0.31 | 0.59 | keep: P99 is below 60 %, but the mean is not below 30 %
			0.10 | 0.61 | keep: P99 is between 60 % and 80 %
			0.10 | 0.79 | keep: P99 is between 60 % and 80 %
			0.10 | 0.81 | larger: P99 is above 80 %; with 1.16 CPUs, P99 would be 70 %
			""")
	void lastLineIsTheResponseAndItsReason(double most, double busiest, String answer) throws Exception {
		try (StubActuator prometheus = StubActuator.answering(200, day(DAY, most, busiest))) {
			Result result = Script.run("recommend-size", "--cpus=1", prometheus.url());
			assertThat(result.err()).isEmpty();
			assertThat(result.status()).isZero();
			assertThat(result.out().lines()).last().isEqualTo(answer);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.5, 20 %, 40 %, smaller", "500m, 20 %, 40 %, smaller", ".2, 51 %, 100 %, larger",
			"2, 5 %, 10 %, smaller" })
	void figuresAreSharesOfWhatIsRequested(String cpus, String mean, String highest, String answer) throws Exception {
		try (StubActuator prometheus = StubActuator.answering(200, day(DAY, 0.1, 0.2))) {
			assertThat(Script.run("recommend-size", "--cpus", cpus, prometheus.url()).out())
				.startsWith("rpcnet_workers: 2 nodes, 24.0 hours of the last day\n")
				.contains("mean 0.10 (" + mean + ")", "P99 0.20 (" + highest + ")\n" + answer + ": ");
		}
	}

	@Test
	void fewHoursAreNotEnough() throws Exception {
		try (StubActuator prometheus = StubActuator.answering(200, day(Duration.ofHours(19), 0.1, 0.1))) {
			Result result = Script.run("recommend-size", "--cpus=1", prometheus.url());
			assertThat(result.status()).isZero();
			assertThat(result.out()).contains("19.0 hours", "mean 0.10").contains("\nnot enough data: 20 hours");
		}
	}

	@Test
	void jobWithoutDataIsNamed() throws Exception {
		try (StubActuator prometheus = StubActuator.answering(200, matrix(""))) {
			Result result = Script.run("recommend-size", "--cpus=1", "--job=orders", prometheus.url());
			assertThat(result).isEqualTo(new Result(0,
					"not enough data: Prometheus has no CPU time of the job orders in the last day\n", ""));
		}
	}

	@Test
	void whatPrometheusRejectsIsQuoted() throws Exception {
		try (StubActuator prometheus = StubActuator.answering(422, """
				{"status":"error","errorType":"execution","error":"query processing would load too many samples"}""")) {
			Result result = Script.run("recommend-size", "--cpus=1", prometheus.url());
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).contains("status 422: query processing would load too many samples");
		}
	}

	@ParameterizedTest
	@CsvSource({ "404, ''", "200, <html></html>", "200, '{\"status\":\"UP\"}'" })
	void otherServerIsNoPrometheus(int status, String text) throws Exception {
		try (StubActuator other = StubActuator.answering(status, text)) {
			Result result = Script.run("recommend-size", "--cpus=1", other.url());
			assertThat(result.status()).isEqualTo(1);
			assertThat(result.err()).startsWith("recommend-size: http://127.0.0.1")
				.endsWith("is this the URL of Prometheus?\n");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "--cpus=0", "--cpus=", "--cpus=-1", "--cpus=two", "--cpus=1e3", "--cpus", "--job=",
			"--job=\"", "--timeout=0", "--wrong", "one" })
	void misuseIsExplained(String wrong) throws Exception {
		Result result = Script.run("recommend-size", wrong);
		assertThat(result.status()).isEqualTo(2);
		assertThat(result.err()).startsWith("recommend-size: ").endsWith("(see recommend-size --help)\n");
	}

	/**
	 * Return the answer for two nodes that use the same.
	 * @param length for how long there is data
	 * @param most CPUs in 98 of 100 minutes
	 * @param busiest CPUs in the others
	 * @return the answer of {@code /api/v1/query_range}
	 */
	private static String day(Duration length, double most, double busiest) {
		String values = IntStream.range(0, (int) length.toMinutes())
			.mapToObj((minute) -> "[%d,\"%s\"]".formatted(1_797_700_000 + 60 * minute,
					(minute % 50 != 0) ? most : busiest))
			.collect(Collectors.joining(","));
		return matrix(
				"""
						{"metric":{"instance":"worker-1:9090"},"values":[%s]},{"metric":{"instance":"worker-2:9090"},"values":[%s]}"""
					.formatted(values, values));
	}

	private static String matrix(String result) {
		return """
				{"status":"success","data":{"resultType":"matrix","result":[%s]}}""".formatted(result);
	}

}
