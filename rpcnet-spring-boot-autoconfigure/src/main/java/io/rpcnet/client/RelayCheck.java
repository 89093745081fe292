package io.rpcnet.client;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.client.ClientCall;
import io.rpcnet.internal.client.ClientMethod;
import io.rpcnet.internal.context.ReactorPropagation;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.StartupWarning;
import io.rpcnet.internal.server.route.RouteTable;

/**
 * Warns once if the calls of a reactive handler or controller could lose their caller
 * unnoticed. A blocking or future method has no subscriber, so it takes its caller from
 * the thread that happens to run an operator.
 */
final class RelayCheck implements Consumer<Collection<ClientMethod>> {

	static final String PROPAGATION = "spring.reactor.context-propagation";

	/** Spring Boot applies {@link #PROPAGATION} only with this jar. */
	static final String JAR = "org.springframework.boot:spring-boot-reactor";

	// The logger of the warnings that calls give for the same reason
	private static final Logger logger = LoggerFactory.getLogger(ClientCall.class);

	private final ObjectProvider<RouteTable> routes;

	private final boolean webFlux;

	private final AtomicBoolean warned = new AtomicBoolean();

	/**
	 * Create the check.
	 * @param routes provides the application's routes, which may depend on clients
	 * @param webFlux whether its controllers are reactive
	 */
	RelayCheck(ObjectProvider<RouteTable> routes, boolean webFlux) {
		this.webFlux = webFlux;
		this.routes = routes;
	}

	/** Warn if the application asks for automatic propagation, but does not get it. */
	static List<Finding> checkPropagation() {
		return ReactorPropagation.isAutomatic() ? List.of() : List.of(Finding.warning(
				StartupWarning.INEFFECTIVE_PROPERTY, PROPAGATION,
				"'%s=auto' has no effect, so Reactor's operators do not get the token, trace and other thread-locals of their call. Add the dependency %s"
					.formatted(PROPAGATION, JAR)));
	}

	@Override
	public void accept(Collection<ClientMethod> methods) {
		String relayed = findFirst(methods.stream()
			.filter((method) -> !method.callers().isExplicit())
			.filter(ClientMethod::sendsCaller)
			.map(ClientMethod::contractMethod), false);
		if (relayed == null || ReactorPropagation.isAutomatic()) {
			return;
		}
		String handler = findFirst(this.routes.stream()
			.flatMap((table) -> table.contracts().stream())
			.filter((contract) -> !Contract.isBuiltIn(contract.name()))
			.flatMap((contract) -> contract.methods().stream()), true);
		if ((handler != null || this.webFlux) && !this.warned.getAndSet(true)) {
			StartupWarning.RELAY_FROM_THREAD.report(logger,
					"Blocking and future methods such as '{}' take relayed tokens and RpcCallLocal values from the "
							+ "current thread. If {} calls one on a thread without a caller, the call is anonymous. "
							+ "Set '{}=auto' and add the dependency {}, or set 'rpcnet.client.token.relay-from=explicit'",
					relayed, (handler != null) ? "an operator of a reactive handler such as '" + handler + "'"
							: "a WebFlux controller",
					PROPAGATION, JAR);
		}
	}

	private static @Nullable String findFirst(Stream<ContractMethod> methods, boolean reactive) {
		return methods.filter((method) -> method.result().style().isReactive() == reactive)
			.map(ContractMethod::route)
			.min(Comparator.naturalOrder())
			.orElse(null);
	}

}
