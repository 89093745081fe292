package io.rpcnet.internal.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.data.domain.Page;
import reactor.core.publisher.Flux;
import tools.jackson.databind.annotation.JsonDeserialize;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.StartupWarnings;
import io.rpcnet.lifecycle.WarningProperties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link InterfaceProxies}.
 */
class InterfaceProxiesTests {

	@ParameterizedTest
	@ValueSource(strings = { "argument", "result", "stream", "array", "map", "page", "property", "otherList",
			"alsoTyped", "subtype" })
	void interfaceThatArrivesAsAProxyIsReported(String method) {
		assertThat(failure(method)).hasMessageContaining("arrive as proxies")
			.hasMessageContaining("[lost-property:" + Id.class.getName() + "]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "sealed", "named", "implemented", "typedProperties", "projection" })
	void harmlessInterfaceIsNotReported(String method) {
		assertThat(failure(method)).isNull();
	}

	private static @Nullable Throwable failure(String name) {
		StartupWarnings warnings = new StartupWarnings(new WarningProperties(List.of(), true));
		JacksonPayloadCodec cbor = Format.cbor();
		Contract.of(Devices.class)
			.methods()
			.stream()
			.filter((method) -> method.name().equals(name))
			.forEach((method) -> method.payloadTypes()
				.forEach(cbor.with(new PayloadNames(method, List.of(), true, null))::value));
		warnings.run(cbor.lostContent()::check);
		return catchThrowable(warnings::verify);
	}

	interface Devices {

		void argument(int count, Id id);

		Id result();

		Flux<Id> stream();

		Id[] array();

		Map<String, List<Id>> map();

		Page<Id> page();

		Owned property();

		OtherList otherList();

		Both alsoTyped();

		Named subtype(Event event);

		Sealed sealed();

		List<Named> named();

		Implemented implemented();

		Typed typedProperties();

		Page<Projection> projection();

	}

	interface Id {

		long getId();

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(NamedId.class))
	interface Named {

		long getId();

	}

	@JsonDeserialize(as = DeviceId.class)
	interface Implemented {

		long getId();

	}

	sealed interface Sealed {

		long getId();

	}

	interface Projection {

		@Value("#{target.name}")
		String getLabel();

	}

	record DeviceId(long id) implements Id, Implemented, Sealed {

		@Override
		public long getId() {
			return this.id;
		}

	}

	record NamedId(long id) implements Named {

		@Override
		public long getId() {
			return this.id;
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(Owned.class))
	interface Event {

	}

	record Owned(Optional<Id> owner) implements Event {
	}

	record OtherList(@JsonDeserialize(as = ArrayList.class) List<Id> ids) {
	}

	record Typed(@JsonDeserialize(as = DeviceId.class) Id one,
			@JsonDeserialize(contentAs = DeviceId.class) List<Id> all,
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(DeviceId.class)) Id named) {
	}

	record Both(Typed typed, Id id) {
	}

}
