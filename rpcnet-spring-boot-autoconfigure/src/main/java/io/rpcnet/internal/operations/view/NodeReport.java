package io.rpcnet.internal.operations.view;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.Environment;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.cluster.ClusterMembership;
import io.rpcnet.cluster.NodeContract;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.cluster.NodeProperties;
import io.rpcnet.cluster.NodeState;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.operations.lifecycle.ApplicationReadiness;
import io.rpcnet.internal.operations.view.NodeViews.Certificates;
import io.rpcnet.internal.operations.view.NodeViews.Connections;
import io.rpcnet.internal.operations.view.NodeViews.Overview;
import io.rpcnet.internal.operations.view.NodeViews.Services;
import io.rpcnet.internal.operations.view.NodeViews.Worker;
import io.rpcnet.internal.operations.view.NodeViews.Workers;
import io.rpcnet.internal.policy.CallPolicies;
import io.rpcnet.internal.security.Caller;
import io.rpcnet.internal.security.ForwardedOperator;
import io.rpcnet.internal.server.route.RouteTable;
import io.rpcnet.internal.settings.DevelopmentMode;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.transport.RpcServer;

/**
 * Describes this node to operators: creates the {@link NodeViews views} from the
 * components that this node has.
 *
 * @param environment has the name and the version of the application
 * @param started when the application started
 * @param properties the configured description of the node
 * @param description what this node tells others about itself, or null
 * @param server the listener, or null
 * @param routes the routes of the exported services, or null without a listener
 * @param drain drains the node, or null
 * @param readiness the readiness of the application, or null
 * @param cluster describes the cluster
 * @param traffic describes calls and connections
 * @param certificates describes the certificates
 * @param policies returns the timeouts, retries and limits, if the node has any
 * @param audit records the views that other nodes request for operators
 */
public record NodeReport(Environment environment, Instant started, NodeProperties properties,
		@Nullable NodeDescription description, @Nullable RpcServer server, @Nullable RouteTable routes,
		@Nullable RpcDrain drain, @Nullable ApplicationReadiness readiness, ClusterReport cluster,
		TrafficReport traffic, CertificateReport certificates, Supplier<Optional<CallPolicies>> policies,
		ObjectProvider<AuditTrail> audit) {

	public static final String SUMMARY = "summary";

	/** The names of the views. */
	static final List<String> VIEWS = List.of("node", "services", "cluster", "workers", "certificates", "snapshot",
			"calls", SUMMARY, "policies");

	/**
	 * The views that include members without a listener, and all attached workers.
	 * Released checks expect neither in others.
	 */
	public static final List<String> COMPLETE_VIEWS = List.of(SUMMARY, "policies");

	/**
	 * Return a view of this node.
	 * @param name one of {@link #VIEWS}
	 * @return the object to serialize, or null if there is no such view
	 */
	public @Nullable Object view(String name) {
		return switch (name) {
			case "node" -> overview();
			case "services" -> new Services(services());
			case "cluster" -> this.cluster.view();
			case "workers" -> new Workers(this.traffic.connections().map(Worker::of).toList(),
					this.cluster.reachability().regions().all());
			case "certificates" -> new Certificates(this.certificates.used().get(), this.certificates.updates().get());
			case "snapshot" -> ClusterSnapshot.of(this.cluster.membership(), this.cluster.namespace(), Map.of());
			case "calls" -> CallsView.of(this.traffic);
			case SUMMARY -> NodeSummary.of(this, showsDetails(null));
			case "policies" ->
				this.policies.get().map((policies) -> policies.view(this.cluster.attached().size())).orElse(null);
			default -> null;
		};
	}

	/**
	 * Return a view of this node, or fail with a reason for the caller.
	 * @param caller the caller, or null for this node itself
	 */
	public Object find(String name, @Nullable Caller caller) {
		if (caller instanceof ForwardedOperator operator) {
			this.audit.ifAvailable((audit) -> audit.read(operator));
		}
		Object found = name.equals(SUMMARY) ? NodeSummary.of(this, showsDetails(caller)) : view(name);
		if (found == null) {
			throw new RpcException(RpcStatus.NOT_FOUND,
					"There is no view '%s' of this node: use one of %s.".formatted(Printable.text(name), VIEWS));
		}
		return found;
	}

	/**
	 * Return whether a caller may see messages and stack frames. Users of Actuator have
	 * no known permissions.
	 */
	public boolean showsDetails(@Nullable Caller caller) {
		return (caller != null) ? OperatorRule.MESSAGES.allows(caller) : DevelopmentMode.isEnabled(this.environment);
	}

	/**
	 * Return the members of the cluster, and this node also without one.
	 * @return this node first
	 */
	public List<Member> members() {
		return Stream.concat(Stream.of(self()), this.cluster.others().stream().map(Member::of)).toList();
	}

	/**
	 * Return this node as others see it.
	 */
	public Member self() {
		ClusterMembership membership = this.cluster.membership();
		return (membership != null) ? Member.of(membership.self())
				: node().with(state(),
						services().stream()
							.filter((contract) -> !Contract.isBuiltIn(contract.name()))
							.map((contract) -> new NodeContract(contract.name(), contract.version()))
							.toList());
	}

	public Overview overview() {
		Duration uptime = Duration.between(this.started, Instant.now()).truncatedTo(ChronoUnit.SECONDS);
		Connections connections = new Connections((this.server != null) ? this.server.connections() : 0,
				this.traffic.openConnections());
		return new Overview(node(), state(), isReady(), refusing(), drainState(), drainSince(), this.started, uptime,
				connections, this.traffic.inFlight());
	}

	private Member node() {
		ClusterMembership membership = this.cluster.membership();
		if (membership != null) {
			return Member.identity(membership.self());
		}
		if (this.description != null) {
			return Member.identity(this.description.node());
		}
		String name = this.environment.getProperty("spring.application.name", "application");
		String label = this.properties.label();
		return new Member(null, (label != null) ? label : name, NodeViews.name(this.properties.role()), null,
				this.properties.zone(), this.properties.region(), name,
				this.environment.getProperty("spring.application.version"), rpcAddress(), null,
				this.properties.weight(), new TreeMap<>(this.properties.tags()), null);
	}

	private @Nullable String rpcAddress() {
		try {
			return (this.server != null) ? this.server.advertisedAddress() : null;
		}
		catch (IllegalStateException ex) {
			// The listener is stopped
			return null;
		}
	}

	private NodeState state() {
		ClusterMembership membership = this.cluster.membership();
		if (membership != null) {
			return membership.self().state();
		}
		RpcDrain.State state = drainState();
		return (state == null || state == RpcDrain.State.ACTIVE) ? NodeState.UP : NodeState.DRAINING;
	}

	// Without a server, the state affects no call
	boolean isReady() {
		return this.server == null || this.readiness == null || this.readiness.isReady();
	}

	/** Return true if the node gets no calls because it is not ready, or else null. */
	@Nullable Boolean refusing() {
		return (!isReady() && this.readiness != null && this.readiness.isRefusing()) ? true : null;
	}

	@Nullable String notReady() {
		return (!isReady() && this.readiness != null) ? this.readiness.reason() : null;
	}

	RpcDrain.@Nullable State drainState() {
		return (this.drain != null) ? this.drain.state() : null;
	}

	@Nullable Instant drainSince() {
		return (this.drain != null) ? this.drain.since() : null;
	}

	private List<NodeViews.Service> services() {
		return (this.routes != null) ? this.routes.allContracts().stream().map(NodeViews.Service::of).toList()
				: List.of();
	}

}
