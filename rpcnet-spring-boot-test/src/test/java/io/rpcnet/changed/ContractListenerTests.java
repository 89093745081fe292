package io.rpcnet.changed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.rpcnet.test.AutoConfigureRpcTest;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for the check of {@code rpcnet-contracts.json} by tests of an application.
 */
class ContractListenerTests {

	private static void run(Object test) throws Exception {
		TestContextManager spring = new TestContextManager(test.getClass());
		spring.beforeTestClass();
		spring.prepareTestInstance(test);
		spring.afterTestClass();
	}

	@Test
	void whenApplicationBreaksCallersThenItsTestsFail() {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> run(new WholeApplication()))
			.withMessage(
					"""
							This application has changed in a way that breaks its callers:
							* shop.Orders v1: 'Order.quantity' was removed, so callers of 'find' get null or zero for it, and any value that callers of 'place' send for it is ignored.
							* shop.Orders v1: the method 'latest' was removed, so its callers fail.
							* shop.Orders v1: 'Order.id' changed from string to integer, so calls to 'place' that send it may fail.
							Revert these changes, or export the old version of the contract alongside the new version.
							If no caller is affected, run the tests with RPC_CONTRACTS=write and commit the updated rpcnet-contracts.json.""");
	}

	@Test
	void eachFailureIsReportedByOneClass() {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> run(new WholeApplication()));
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> run(new WholeApplication()));
		assertThatNoException().isThrownBy(() -> run(new SameApplication()));
	}

	@Test
	@Tag("slow")
	void whenOnlyAPartIsStartedThenNothingIsMissing() {
		assertThatNoException().isThrownBy(() -> run(new MockedService()));
		assertThatNoException().isThrownBy(() -> run(new Slice()));
		assertThatNoException().isThrownBy(() -> run(new OneService()));
	}

	@SpringBootTest(properties = "spring.config.name=shop")
	@AutoConfigureRpcTest
	static class WholeApplication {

	}

	static class SameApplication extends WholeApplication {

	}

	@SpringBootTest(properties = "spring.config.name=shop")
	@AutoConfigureRpcTest
	static class MockedService {

		@MockitoBean
		ShopApplication.Orders orders;

	}

	@JsonTest
	static class Slice {

	}

	@SpringBootTest(classes = ShopApplication.OrderService.class, properties = "spring.config.name=shop")
	static class OneService {

	}

}
