package io.rpcnet.feign;

import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.baomidou.mybatisplus.extension.plugins.pagination.Page;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.pagehelper.PageInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.client.RpcClient;
import io.rpcnet.lifecycle.WarningProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for {@link WarningProperties}, with the page classes of MyBatis-Plus and
 * PageHelper.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartupWarningsTests {

	private static final String FAIL = "--rpcnet.warnings.fail=true";

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone();

	@Test
	void eachTypeAndContractHasOneWarningThatFailsTheStart() {
		assertThatRuntimeException()
			.isThrownBy(() -> this.nodes.start(Shop.class, FAIL, "--rpcnet.node.lable=a",
					"--rpcnet.warnings.ignore=lost-property:com.*.Page"))
			.satisfies((failure) -> assertThat(ids(failure.getMessage())).containsExactlyInAnyOrder("plaintext",
					"unknown-property:rpcnet.node.lable", "caller-chosen-parameter:shop.Customers"));
	}

	@Test
	@Tag("slow")
	void ignoredAndResolvedWarningsAreNeitherLoggedNorFatal(CapturedOutput output) {
		this.nodes.start(Shop.class, FAIL,
				"--rpcnet.warnings.ignore=plaintext, lost-property:com.*.Page, caller-chosen-parameter:shop.Customers");
		assertThat(output).doesNotContain("[plaintext", "[lost-property", "[caller-chosen");
	}

	@Test
	void ignoringAnErrorCoversOnlyTheNamedType() {
		assertThatRuntimeException().isThrownBy(
				() -> this.nodes.start(Shop.class, "--rpcnet.warnings.ignore=lost-property:" + Page.class.getName()))
			.withStackTraceContaining("[lost-property:com.github.pagehelper.Page]")
			.withMessageNotContaining("Values of com.baomidou");
	}

	private static Stream<String> ids(String text) {
		return Pattern.compile("(?m) \\[(\\S+)]$").matcher(text).results().map((found) -> found.group(1));
	}

	@RpcContract(name = "shop.Customers")
	public interface Customers {

		Page<Customer> first(@RequestParam String name, @RequestHeader String tenant);

		com.github.pagehelper.Page<Customer> second(@PathVariable Long id, @RequestHeader String tenant);

		PageInfo<Customer> third(MultipartFile photo);

	}

	public record Customer(String name, @JsonIgnore String password,
			@JsonFormat(pattern = "yyyy-MM-dd") Date birthday) {

		@JsonProperty
		String getGreeting() {
			return "Dear " + name();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@RpcService
	@ImportRpcClients(types = Customers.class)
	static class Shop implements Customers {

		@Override
		public Page<Customer> first(String name, String tenant) {
			return new Page<>();
		}

		@Override
		public com.github.pagehelper.Page<Customer> second(Long id, String tenant) {
			return new com.github.pagehelper.Page<>();
		}

		@Override
		public PageInfo<Customer> third(MultipartFile photo) {
			return new PageInfo<>();
		}

		@Bean
		List<Object> caller(@RpcClient Customers client) {
			return List.of(client);
		}

	}

}
