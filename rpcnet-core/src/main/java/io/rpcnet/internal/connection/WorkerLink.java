package io.rpcnet.internal.connection;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import io.rpcnet.internal.connection.control.Attachment;
import io.rpcnet.internal.connection.control.ControlFrames;
import io.rpcnet.internal.connection.control.DrainNotice;
import io.rpcnet.internal.frame.FrameConnection;

/**
 * A director's side of one connection that an attached worker has opened. A director
 * cannot open another one, so its users only lease the connection: closing a lease leaves
 * it open. A link that is retired closes after its last lease. {@link DirectorLink} is
 * the worker's side. Thread-safe.
 */
public final class WorkerLink {

	private final FrameConnection connection;

	private final Set<Lease> leases = new HashSet<>();

	/** Unlike the channel, it forgets a lease that no longer waits for it. */
	private final Sinks.Empty<Void> closed = Sinks.empty();

	private @Nullable RequesterRSocket socket;

	private Attachment.@Nullable Confirmation announced;

	private boolean draining;

	private boolean retired;

	/** Create a link, which is not confirmed yet. */
	public WorkerLink(FrameConnection connection) {
		this.connection = connection;
	}

	/**
	 * Confirm the attachment.
	 * @param listener receives the worker's notices
	 * @return completes when the link can be leased
	 */
	public Mono<Void> open(RpcConnectionFactory factory, Attachment.Confirmation confirmation, Listener listener) {
		this.connection.onClose().subscribe(null, null, this.closed::tryEmitEmpty);
		ControlFrames.onPush(this.connection, (notice) -> received(notice, listener));
		return factory.turn(this.connection, confirmation).doOnNext((opened) -> {
			synchronized (this) {
				this.socket = opened;
				this.announced = confirmation;
			}
			opened.notices().expiring().subscribe(null, null, this::askForSuccessor);
			closeIfUnused();
		}).then();
	}

	private void received(ByteBuf notice, Listener listener) {
		byte[] description = Attachment.readDescription(notice);
		if (description != null) {
			listener.described(description);
		}
		else if (DrainNotice.isExpiry(notice)) {
			leave(listener);
		}
	}

	private void askForSuccessor() {
		ControlFrames.push(this.connection, DrainNotice.encodeExpiry());
	}

	private void leave(Listener listener) {
		if (setDraining(true)) {
			listener.leaves();
		}
		retire();
	}

	/**
	 * Stop or resume calls. The leases for calls learn of a drain before this returns.
	 * @return whether the state has changed
	 */
	public boolean setDraining(boolean draining) {
		synchronized (this) {
			if (this.draining == draining || (this.retired && !draining)) {
				return false;
			}
			this.draining = draining;
		}
		if (draining) {
			currentLeases().forEach((lease) -> lease.notices().drain());
		}
		return true;
	}

	public synchronized boolean isDraining() {
		return this.draining;
	}

	private synchronized List<Lease> currentLeases() {
		return List.copyOf(this.leases);
	}

	/**
	 * Lease the connection. The caller must dispose the lease.
	 * @param whileDraining whether a worker that drains is also wanted
	 * @return the lease, or null if the link cannot be used
	 */
	public synchronized @Nullable ClientConnection lease(boolean whileDraining) {
		if (this.socket == null || this.retired || (this.draining && !whileDraining)) {
			return null;
		}
		Lease lease = new Lease(this.socket);
		this.leases.add(lease);
		return lease;
	}

	/** Tell the worker which directors there are, if that has changed. */
	public synchronized void announce(Attachment.Confirmation directors) {
		if (this.announced != null && !directors.equals(this.announced)) {
			this.announced = directors;
			ControlFrames.push(this.connection, directors.encode());
		}
	}

	/** Grant no more leases, and close the connection after the last one. */
	public void retire() {
		synchronized (this) {
			this.retired = true;
		}
		closeIfUnused();
	}

	private synchronized void closeIfUnused() {
		if (this.retired && this.socket != null && this.leases.isEmpty()) {
			this.socket.dispose();
		}
	}

	public FrameConnection connection() {
		return this.connection;
	}

	/** Receives the notices of a worker, on the event loop. */
	public interface Listener {

		/**
		 * The worker has changed its description.
		 * @param description the description, as members send it
		 */
		void described(byte[] description);

		/** The link takes no more calls, and closes after its last one. */
		void leaves();

	}

	/** The connection as one of its users sees it. */
	private final class Lease extends RequesterRSocket {

		private final Sinks.Empty<Void> released = Sinks.empty();

		private volatile boolean disposed;

		private Lease(RequesterRSocket shared) {
			super(shared);
		}

		@Override
		public Mono<Void> onClose() {
			return Mono.firstWithSignal(this.released.asMono(), WorkerLink.this.closed.asMono());
		}

		@Override
		public boolean isDisposed() {
			return this.disposed || super.isDisposed();
		}

		@Override
		public void dispose() {
			this.disposed = true;
			synchronized (WorkerLink.this) {
				WorkerLink.this.leases.remove(this);
			}
			closeIfUnused();
			this.released.tryEmitEmpty();
		}

	}

}
