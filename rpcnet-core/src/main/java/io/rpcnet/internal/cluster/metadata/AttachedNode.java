package io.rpcnet.internal.cluster.metadata;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.rpcnet.cluster.Node;
import io.rpcnet.cluster.NodeState;

/**
 * The description of this node if it is an attached worker. It has one id for its
 * lifetime, and changes as that of a member does. Thread-safe.
 */
public final class AttachedNode implements OwnNode, ChangeableDescription {

	private final OwnDescription description;

	private volatile Node self;

	private volatile byte[] encoded;

	private volatile Runnable listener = () -> {
	};

	/**
	 * Create the description.
	 * @param template this node as its properties describe it
	 * @param contributors returns the contributors to the description, called at the
	 * start
	 */
	public AttachedNode(Node template, Supplier<List<NodeMetadataContributor>> contributors) {
		this.description = new OwnDescription(template, contributors);
		this.self = template;
		this.encoded = this.description.encode(template);
	}

	/**
	 * Add the metadata of the contributors, now that all beans exist.
	 * @param listener is run after each change
	 */
	public synchronized void start(Runnable listener) {
		this.listener = listener;
		publish(this.description.complete());
	}

	/**
	 * Return the description as members send it.
	 * @return the bytes, which must not be changed
	 */
	public byte[] encoded() {
		return this.encoded;
	}

	@Override
	public Node node() {
		return this.self;
	}

	@Override
	public synchronized void changeState(NodeState state) {
		publish(this.self.toBuilder().state(state).build());
	}

	// Directors confirm that they have received a drain notice
	@Override
	public Duration spreadTime() {
		return Duration.ZERO;
	}

	@Override
	public synchronized Node change(UnaryOperator<Node> change) {
		publish(this.description.change(this.self, change));
		return this.self;
	}

	private void publish(Node changed) {
		this.encoded = this.description.encode(changed);
		this.self = changed;
		this.listener.run();
	}

}
