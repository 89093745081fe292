package io.rpcnet.docs.fields;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link FieldCopying}.
 */
@ParameterizedClass
@ValueSource(strings = { "application/cbor", "application/json" })
class FieldCopyingTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.withGossip()
		.properties("rpcnet.client.timeout=60s", "rpcnet.client.wait-for-worker=60s",
				"rpcnet.warnings.ignore=write-only-property");

	private static Echo echo;

	@Parameter
	String format;

	@BeforeParameterizedClassInvocation
	static void start(String format) {
		echo = nodes.start(Shop.class, "--rpcnet.client.data-mime-type=" + format)
			.getBean(RpcClientFactory.class)
			.create(Echo.class);
	}

	@Test
	void accessorsDoNotRun() {
		Search search = new Search();
		search.setPage(3);
		search.setCard("12345678");
		assertThat(echo.search(search)).extracting((copy) -> copy.page, (copy) -> copy.card)
			.containsExactly(2, "12345678");
	}

	@Test
	void computedGettersDoNotFailTheCall() {
		User user = new User();
		user.name = "ada";
		assertThat(echo.user(user).name).isEqualTo("ada");
	}

	@Test
	void annotatedGetterStillRuns() {
		User user = new User();
		user.phone = "555";
		assertThat(echo.user(user).phone).isEqualTo("***");
	}

	@Test
	void finalFieldsArrive() {
		User user = new User();
		user.roles.add("clerk");
		assertThat(echo.user(user).roles).containsExactly("clerk");
	}

	@Test
	void transientIgnoredAndWriteOnlyFieldsAreOmitted() {
		User user = new User();
		user.session = "local";
		user.salt = "pepper";
		user.password = "secret";
		assertThat(echo.user(user)).extracting("session", "salt", "password").containsOnlyNulls();
	}

	@Test
	void recordsAndSealedTypesArrive() {
		Order order = new Order(LocalDate.EPOCH, List.of(new Payment.Card("4711"), new Payment.Cash(350)));
		assertThat(echo.order(order)).isEqualTo(order);
	}

	@Test
	void pagesArrive() {
		Pageable request = PageRequest.of(2, 1, Sort.by("name"));
		assertThat(echo.page(request)).isEqualTo(new PageImpl<>(List.of("tea"), request, 41));
	}

	@Test
	void projectionsArrive() {
		assertThat(echo.projection("tea").getName()).isEqualTo("tea");
	}

	@Test
	void filesArrive() throws IOException {
		assertThat(echo.file(new ByteArrayResource(new byte[] { 7 })).getContentAsByteArray()).containsExactly(7);
	}

	@Test
	void businessErrorsArrive() {
		assertThatExceptionOfType(SoldOutException.class).isThrownBy(() -> echo.reject("tea"))
			.extracting(SoldOutException::getArticle)
			.isEqualTo("tea");
	}

	@RpcContract(name = "shop.Echo")
	interface Echo {

		Search search(Search search);

		User user(User user);

		Order order(Order order);

		Page<String> page(Pageable request);

		Named projection(String name);

		Resource file(Resource file);

		void reject(String article) throws SoldOutException;

	}

	public static class Search {

		private int page;

		private String card;

		public int getPage() {
			return this.page;
		}

		public void setPage(int fromOne) {
			this.page = fromOne - 1;
		}

		public String getCard() {
			return "****" + this.card.substring(4);
		}

		public void setCard(String card) {
			this.card = card;
		}

	}

	public static class User {

		private final List<String> roles = new ArrayList<>();

		private Long id;

		private String name;

		private transient String session;

		@JsonIgnore
		private String salt;

		@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
		private String password;

		private String phone;

		@JsonProperty
		public String getPhone() {
			return "***";
		}

		public String getSession() {
			return this.session;
		}

		public void setSession(String session) {
			this.session = session;
		}

		public String getCacheKey() {
			return "user/" + Objects.requireNonNull(this.id);
		}

		public boolean isAdmin() {
			return Objects.requireNonNull(this.id) == 1;
		}

	}

	record Order(@JsonProperty(required = true) LocalDate day, List<Payment> payments) {
	}

	sealed interface Payment {

		record Card(String number) implements Payment {
		}

		record Cash(int cents) implements Payment {
		}

	}

	public interface Named {

		String getName();

	}

	@RpcError(type = "shop/sold-out")
	static class SoldOutException extends RuntimeException {

		private final String article;

		SoldOutException(String article) {
			this.article = article;
		}

		String getArticle() {
			return this.article;
		}

	}

	@RpcService
	static class EchoService implements Echo {

		@Override
		public Search search(Search search) {
			return search;
		}

		@Override
		public User user(User user) {
			return user;
		}

		@Override
		public Order order(Order order) {
			return order;
		}

		@Override
		public Page<String> page(Pageable request) {
			return new PageImpl<>(List.of("tea"), request, 41);
		}

		@Override
		public Named projection(String name) {
			return new SpelAwareProxyProjectionFactory().createProjection(Named.class, Map.of("name", name));
		}

		@Override
		public Resource file(Resource file) {
			return file;
		}

		@Override
		public void reject(String article) {
			throw new SoldOutException(article);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
	@Import({ EchoService.class, FieldCopying.class })
	static class Shop {

	}

}
