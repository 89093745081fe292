package io.rpcnet.internal.check.migration;

import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.core.annotation.MergedAnnotations;

/**
 * Finds the parameters of a switched client that may arrive with other values over RPC.
 * The interface of the service is not available at startup.
 */
final class ClientParameterFeatures {

	private ClientParameterFeatures() {
	}

	static Stream<Difference> of(SwitchedClient client) {
		return Stream.concat(order(client),
				client.methods()
					.flatMap((method) -> Stream.of(method.getParameters()))
					.flatMap((parameter) -> sent(client.scope(), parameter)));
	}

	private static Stream<Difference> order(SwitchedClient client) {
		List<String> signatures = client.methods()
			.filter((method) -> HttpParameters.canBeMixedUp(List.of(method.getGenericParameterTypes())))
			.map((method) -> Stream.of(method.getParameters())
				.map(Parameter::getName)
				.collect(Collectors.joining(", ", method.getName() + "(", ")")))
			.sorted()
			.toList();
		return signatures.isEmpty() ? Stream.empty()
				: Stream.of(Difference.unchecked(client.scope(), "parameters",
						"whether the service shares the interface with " + String.join(", ", signatures),
						Replacement.POSITION));
	}

	private static Stream<Difference> sent(String scope, Parameter parameter) {
		MergedAnnotations annotations = MergedAnnotations.from(parameter);
		List<Difference> found = new ArrayList<>();
		if (HttpParameters.HEADERS.stream().anyMatch(annotations::isPresent)) {
			found.add(Difference.ofParameter(scope, parameter, "header",
					"is sent as an argument instead of a header, even if the service does not declare it",
					Replacement.POSITION));
		}
		if (!parameter.getType().isPrimitive() && annotations.stream().anyMatch(HttpParameters::hasDefault)) {
			found.add(Difference.ofParameter(scope, parameter, "defaultValue",
					"loses its 'defaultValue', unless the service enforces the same one", Replacement.VALUE));
		}
		return found.stream();
	}

}
