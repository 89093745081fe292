package io.rpcnet.internal.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeDescription;
import io.rpcnet.internal.observability.AuditTrail;
import io.rpcnet.internal.operations.view.Member;
import io.rpcnet.lifecycle.RpcDrain;
import io.rpcnet.tls.RpcCertificates;

/**
 * Actions that operators can run on this node. An action is missing if its part is null.
 *
 * @param drain drains the node, or null
 * @param certificates reloads certificates, or null
 * @param snapshots writes the member list, or null
 * @param description what the node tells others about itself, or null
 * @param audit records the actions, or null
 */
public record NodeControl(@Nullable RpcDrain drain, @Nullable RpcCertificates certificates,
		@Nullable SnapshotKeeper snapshots, @Nullable NodeDescription description, @Nullable AuditTrail audit) {

	private static final String WEIGHT = "weight";

	private static final String TAGS = "tags";

	/**
	 * Run an action, or change what other nodes are told about this one.
	 * @param action the name of the action or of the changed value
	 * @param weight the new weight, if that is changed
	 * @param tags the changed tags: {@code name=value}, or {@code name=} to remove one,
	 * separated by commas
	 * @param who the requester
	 * @return the result, or null if there is no such action
	 * @throws IllegalArgumentException if a value is missing or invalid
	 */
	public @Nullable Object change(String action, @Nullable Integer weight, @Nullable String tags, Requester who) {
		return switch (action) {
			case "drain" -> recordIfChanged(who, action, drain(true));
			case "resume" -> record(who, action, drain(false));
			case "reload" ->
				record(who, action, (this.certificates != null) ? new Reload(this.certificates.reload()) : null);
			case "snapshot" -> record(who, action, (this.snapshots != null) ? write(this.snapshots) : null);
			case WEIGHT -> (this.description != null)
					? changeWeight(this.description, required(weight, "{\"weight\": 10}"), who) : null;
			case TAGS -> (this.description != null)
					? changeTags(this.description, required(tags, "{\"tags\": \"canary=yes,old=\"}"), who) : null;
			default -> null;
		};
	}

	private @Nullable DrainChange drain(boolean begin) {
		RpcDrain node = this.drain;
		return (node != null) ? new DrainChange(begin ? node.drain() : node.resume(), node.state()) : null;
	}

	private static Written write(SnapshotKeeper snapshots) {
		try {
			return new Written(snapshots.write().toString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Member changeWeight(NodeDescription self, int weight, Requester who) {
		int before = self.node().weight();
		Node changed = self.changeWeight(weight);
		record(who, WEIGHT, before, changed.weight());
		return Member.identity(changed);
	}

	private Member changeTags(NodeDescription self, String tags, Requester who) {
		Map<String, String> before = self.node().tags();
		Node changed = self.changeTags(TagChange.read(tags));
		record(who, TAGS, TagChange.write(changed.tags(), before), TagChange.write(before, changed.tags()));
		return Member.identity(changed);
	}

	private static <T> T required(@Nullable T value, String example) {
		if (value == null) {
			throw new IllegalArgumentException(
					"Send JSON such as %s, with 'Content-Type: application/json'.".formatted(example));
		}
		return value;
	}

	// 'rpcnet drain --wait' repeats the action to poll the state
	private @Nullable DrainChange recordIfChanged(Requester who, String action, @Nullable DrainChange change) {
		return (change != null && change.changed()) ? record(who, action, change) : change;
	}

	private <T> @Nullable T record(Requester who, String action, @Nullable T change) {
		if (change != null && this.audit != null) {
			this.audit.done(who.user(), who.address(), action, Map.of());
		}
		return change;
	}

	private void record(Requester who, String action, Object before, Object after) {
		if (this.audit != null) {
			Map<String, Object> details = new LinkedHashMap<>();
			details.put("before", before);
			details.put("after", after);
			this.audit.done(who.user(), who.address(), action, details);
		}
	}

	/**
	 * Record a rejected action.
	 */
	public void reject(String action, Requester who, String reason) {
		if (this.audit != null) {
			this.audit.rejected(who.user(), who.address(), action, reason);
		}
	}

	/**
	 * Result of draining or resuming.
	 *
	 * @param changed whether the node was in another state before
	 * @param drain the current state
	 */
	public record DrainChange(boolean changed, RpcDrain.State drain) {

	}

	/**
	 * Result of reloading certificates.
	 *
	 * @param bundles the outcome for each SSL bundle in use
	 */
	public record Reload(List<RpcCertificates.Update> bundles) {

	}

	/**
	 * Result of writing the member list.
	 *
	 * @param path the file
	 */
	public record Written(String path) {

	}

}
