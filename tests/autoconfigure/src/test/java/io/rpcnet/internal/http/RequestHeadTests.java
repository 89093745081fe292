package io.rpcnet.internal.http;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.RequestPath;
import org.springframework.util.unit.DataSize;

import io.rpcnet.http.HttpProperties;
import io.rpcnet.internal.http.catalog.CallPath;
import io.rpcnet.internal.http.catalog.HttpRejection;
import io.rpcnet.internal.http.catalog.HttpSettings;
import io.rpcnet.internal.wire.TraceParent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link RequestHead}, {@link RequestHeadReader} and {@link CallPath}.
 */
class RequestHeadTests {

	private static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";

	private final RequestHeadReader reader = new RequestHeadReader(
			HttpSettings.of(new Binder(new MapConfigurationPropertySource(Map.of("http.path", "/api/rpc/")))
				.bindOrCreate("http", HttpProperties.class), DataSize.ofMegabytes(1), () -> Duration.ofSeconds(1)),
			null);

	@ParameterizedTest
	@ValueSource(strings = { "/shop.Stock/v12/count", "/shop%2EStock/v12/%63ount", "/shop.Stock;a=b/v12/count;c" })
	void pathNamesMethodAsSpringSecuritySeesIt(String path) {
		assertThat(callPath(path)).isEqualTo(new CallPath("shop.Stock", 12, "count"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/", "/a/v1", "/a/v1/", "/a/v1/b/", "/a/v1/b/c", "//a/v1/b", "/a//v1/b", "/a/1/b",
			"/a/V1/b", "/a/v0/b", "/a/v01/b", "/a/v-1/b", "/a/v9999999999/b", "/shop/v1/Stock.count", "/a/v1/..",
			"/a%2Fv1%2Fb" })
	void irregularPathNamesNoMethod(String path) {
		assertThat(callPath(path)).isNull();
	}

	@Test
	void routeIsLimitedTo255Bytes() {
		assertThat(callPath("/a/v1/" + "b".repeat(253))).isNotNull();
		assertThat(callPath("/a/v1/" + "%C3%A9".repeat(127))).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "application/json", "Application/JSON", "application/json; charset=utf-8",
			"application/json;charset=\"UTF-8\"" })
	void jsonInUtf8IsAccepted(String type) {
		assertThatNoException().isThrownBy(head("Content-Type", type)::requireJson);
	}

	@ParameterizedTest
	@NullSource
	@ValueSource(strings = { "", ";", "*/*", "application/*", "application/cbor", "application/jsonp",
			"text/plain; application/json", "application/json; charset=ISO-8859-1" })
	void otherContentTypeIsUnsupported(String type) {
		assertRejected(head("Content-Type", type)::requireJson, HttpStatus.UNSUPPORTED_MEDIA_TYPE, "Content-Type");
	}

	@Test
	void compressedBodyIsUnsupported() {
		RequestHead head = head("", Map.of("Content-Type", "application/json", "Content-Encoding", "gzip"));
		assertRejected(head::requireJson, HttpStatus.UNSUPPORTED_MEDIA_TYPE, "Content-Encoding");
	}

	@ParameterizedTest
	@CsvSource({ "0,0", "2500,2500", "999999999999999999,2147483647" })
	void timeoutIsInMilliseconds(String header, long millis) {
		assertThat(head("Rpcnet-Timeout", header).requestedTimeout()).hasMillis(millis);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "-1", "+1", "1.5", "5s", "1e3", "9999999999999999999" })
	void malformedTimeoutIsBadRequest(String header) {
		assertRejected(head("Rpcnet-Timeout", header)::requestedTimeout, HttpStatus.BAD_REQUEST, "Rpcnet-Timeout");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Bearer s3cret", "bearer  s3cret " })
	void bearerTokenIsReadButNotPrinted(String header) {
		RequestHead head = head("Authorization", header);
		assertThat(head.token().reveal()).isEqualTo("s3cret");
		assertThat(head.toString()).doesNotContain("s3cret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "Bearer", "Bearer  ", "Bearers3cret", "Basic Ym9iOnNlY3JldA==" })
	void otherAuthorizationIsNoToken(String header) {
		assertThat(head("Authorization", header).token()).isNull();
	}

	@Test
	void traceOfCallerIsKeptWithoutTracer() {
		assertThat(head("traceparent", "00-" + TRACE_ID + "-b7ad6b7169203331-01").trace())
			.isEqualTo(TraceParent.of(TRACE_ID, "b7ad6b7169203331", 1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "00-" + TRACE_ID, "ff-" + TRACE_ID + "-b7ad6b7169203331-01",
			"00-" + TRACE_ID + "-0000000000000000-01", "00-" + TRACE_ID + "-b7ad6b716920333g-01" })
	void invalidTraceIsIgnored(String header) {
		assertThat(head("traceparent", header).trace()).isNull();
	}

	private CallPath callPath(String path) {
		return CallPath.parse(head(path, Map.of()).segments());
	}

	private RequestHead head(String header, String value) {
		return head("", Collections.singletonMap(header, value));
	}

	private RequestHead head(String path, Map<String, String> headers) {
		return this.reader.read("POST", RequestPath.parse("/shop/api/rpc" + path, "/shop"), null,
				InetSocketAddress.createUnresolved("client", 1), 0,
				(name) -> Stream.ofNullable(headers.get(name)).toList(), null);
	}

	private static void assertRejected(Runnable check, HttpStatus status, String header) {
		assertThatExceptionOfType(HttpRejection.class).isThrownBy(check::run)
			.withMessageContaining(header)
			.returns(status, HttpRejection::httpStatus);
	}

}
