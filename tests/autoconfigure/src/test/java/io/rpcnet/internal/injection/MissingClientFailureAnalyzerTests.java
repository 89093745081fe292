package io.rpcnet.internal.injection;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.stereotype.Component;

import io.rpcnet.RpcContract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link MissingClientFailureAnalyzer}, by what {@link SpringApplication}
 * prints.
 */
@ExtendWith(OutputCaptureExtension.class)
class MissingClientFailureAnalyzerTests {

	@Test
	void missingClientIsImported(CapturedOutput output) {
		fail(Caller.class);
		assertThat(output).contains("@ImportRpcClients(types = Stock.class)", "@RpcService");
	}

	@Test
	void clientOfAnotherClassLoaderIsNotReportedAsAMissingImport(CapturedOutput output) {
		fail(CallerWithCopy.class);
		assertThat(output).contains("a different class loader", "META-INF/spring-devtools.properties")
			.doesNotContain("@ImportRpcClients");
	}

	@Test
	void otherBeansAreLeftToSpringBoot(CapturedOutput output) {
		fail(Other.class);
		assertThat(output).contains("APPLICATION FAILED TO START").doesNotContain("@ImportRpcClients");
	}

	private static void fail(Class<?> application) {
		assertThatException()
			.isThrownBy(() -> new SpringApplicationBuilder(application).web(WebApplicationType.NONE).run().close());
	}

	@RpcContract(name = "shop.Stock")
	interface Stock {

		int count(String item);

	}

	record Caller(Stock stock) {
	}

	@Import(Copy.class)
	record CallerWithCopy(Stock stock) {
	}

	@Component("rpcClient:io.rpcnet.internal.injection.MissingClientFailureAnalyzerTests$Stock")
	static class Copy {

	}

	@Import(String.class)
	record Other(Runnable runnable) {
	}

}
