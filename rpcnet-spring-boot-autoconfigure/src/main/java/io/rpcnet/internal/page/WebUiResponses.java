package io.rpcnet.internal.page;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.rpcnet.cli.json.Json;
import io.rpcnet.cli.page.ClusterPage;
import io.rpcnet.cli.page.Runbooks;
import io.rpcnet.internal.balancer.PeerIdentityPolicy;
import io.rpcnet.internal.operations.AllNodes;
import io.rpcnet.internal.operations.Member;
import io.rpcnet.internal.operations.NodeControl;
import io.rpcnet.internal.operations.NodeReport;
import io.rpcnet.internal.operations.Requester;

/**
 * What the page and its parts answer. Blocks. The nodes are asked every two seconds at
 * most, however many people look.
 */
public final class WebUiResponses {

	/** Less than the time after which a page asks again, so that one page sees news. */
	private static final Duration FRESH = Duration.ofMillis(1900);

	private static final String JSON = "application/json";

	private static final int OK = 200;

	private static final int BAD_REQUEST = 400;

	private static final int FORBIDDEN = 403;

	private static final int NOT_FOUND = 404;

	private final Supplier<NodeReport> report;

	private final Mono<byte[]> nodes;

	private final Supplier<@Nullable NodeControl> control;

	private final PageCatalog catalog;

	private final @Nullable MethodForm form;

	/**
	 * Create the answers.
	 * @param nodes asks the nodes
	 * @param control returns the actions of this node, or null if nobody may run them by
	 * HTTP
	 * @param development whether browsers on this machine may call methods
	 */
	public WebUiResponses(AllNodes nodes, Supplier<@Nullable NodeControl> control, boolean development,
			Supplier<PeerIdentityPolicy> servers) {
		this.report = nodes.report();
		this.nodes = nodes.summaries().cache(FRESH);
		this.control = control;
		this.catalog = new PageCatalog(nodes);
		this.form = development ? new MethodForm(nodes, this.catalog, servers) : null;
	}

	Answer page(Requester who) {
		return (who.concealment() != null) ? text(FORBIDDEN, who.concealment())
				: new Answer(OK, ClusterPage.CONTENT_TYPE, ClusterPage.html());
	}

	Answer part(String name, Requester who) {
		if (who.concealment() != null) {
			return refusal(who.concealment());
		}
		return switch (name) {
			case "cluster" -> new Answer(OK, JSON, this.nodes.block());
			case "catalog" -> json(this.catalog.describe());
			// No error for a user without any, because browsers would log it
			case "abilities" -> json(abilities(who));
			default -> runbook(name);
		};
	}

	private static Answer text(int status, String text) {
		return new Answer(status, "text/plain;charset=UTF-8", text.getBytes(StandardCharsets.UTF_8));
	}

	// Bypasses the application's mapper, which could round numbers
	private static Answer json(Json body) {
		return new Answer(OK, JSON, body.toString().getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Return the name of the cluster, the id of this node, whether it can be drained, and
	 * the contracts that the requester may call.
	 */
	private Json abilities(Requester who) {
		NodeReport node = this.report.get();
		Member self = node.members().get(0);
		boolean mayCall = this.form != null && who.isHere();
		return Json.EMPTY.with("namespace", node.namespace())
			.with("self", (self.id() != null) ? self.id() : self.label())
			.with("control", Json.of(this.control.get() != null))
			.with("contracts", mayCall ? this.catalog.describe().at("contracts") : Json.of(List.of()));
	}

	private static Answer runbook(String name) {
		String html = Runbooks.find(name);
		return (html != null) ? new Answer(OK, ClusterPage.CONTENT_TYPE, html.getBytes(StandardCharsets.UTF_8))
				: new Answer(NOT_FOUND, null, Map.of("message", "There is no such page."));
	}

	Answer act(String action, @Nullable MethodCall call, Requester who) {
		String reason = (who.refusal() != null) ? who.refusal() : who.concealment();
		if (reason != null) {
			return refusal(reason);
		}
		return switch (action) {
			case "call" -> call(call, who);
			case "drain", "resume" -> control(action, who);
			default -> new Answer(NOT_FOUND, null, Map.of("message", "There is no such action."));
		};
	}

	private Answer call(@Nullable MethodCall call, Requester who) {
		if (this.form == null || !who.isHere()) {
			return refusal("Methods can be called only in development mode and from the node's own machine, "
					+ "because the page makes calls with the node's certificate.");
		}
		return (call != null) ? json(this.form.call(call))
				: new Answer(BAD_REQUEST, null, Map.of("message", "Send 'route' and 'arguments' as JSON."));
	}

	private Answer control(String action, Requester who) {
		NodeControl control = this.control.get();
		if (control == null) {
			return refusal("The 'rpcnet' endpoint must be exposed over HTTP, and "
					+ "'management.endpoint.rpcnet.access' must be 'unrestricted'.");
		}
		Object result = control.change(action, null, null, who);
		return (result != null) ? new Answer(OK, null, result)
				: new Answer(NOT_FOUND, null, Map.of("message", "This node cannot be drained."));
	}

	private static Answer refusal(String reason) {
		return new Answer(FORBIDDEN, null, Map.of("message", reason));
	}

	/**
	 * An answer.
	 *
	 * @param status the HTTP status
	 * @param contentType the type of the body, or null for an object to write as JSON
	 * @param body the body
	 */
	record Answer(int status, @Nullable String contentType, @Nullable Object body) {

	}

}
