package io.rpcnet.internal.http.adapter;

import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * The blocking reads or the blocking writes of one servlet request, which another thread
 * can abort. Thread-safe.
 */
abstract class BlockingTransfer {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private static final String TOMCAT_REQUEST = "org.apache.catalina.connector.RequestFacade";

	protected final HttpServletRequest request;

	private final boolean output;

	private @Nullable Thread blocked;

	private boolean closed;

	/**
	 * Create a transfer.
	 * @param output whether it writes
	 */
	BlockingTransfer(HttpServletRequest request, boolean output) {
		this.request = request;
		this.output = output;
	}

	/** Read or write, and return the result of the operation. */
	int run(Operation operation) throws IOException {
		synchronized (this) {
			requireOpen();
			this.blocked = Thread.currentThread();
		}
		int result;
		try {
			result = operation.run();
		}
		finally {
			synchronized (this) {
				this.blocked = null;
			}
			Thread.interrupted();
		}
		requireOpen();
		return result;
	}

	private synchronized void requireOpen() throws IOException {
		if (this.closed) {
			throw new ClosedChannelException();
		}
	}

	/**
	 * Fail the current operation and all later ones.
	 * @return whether there is a current one
	 */
	synchronized boolean abort() {
		if (!this.closed) {
			this.closed = true;
			if (!tryShutDownTomcatSocket(Runnable::run) && this.blocked != null) {
				this.blocked.interrupt();
			}
		}
		return this.blocked != null;
	}

	/**
	 * Shut down this direction of Tomcat's socket after a delay, even if the request has
	 * ended by then. The connection must not serve another request.
	 */
	synchronized void shutDownAfter(Duration delay) {
		if (!this.closed) {
			tryShutDownTomcatSocket(
					(task) -> RpcScheduler.TIMERS.get().schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS));
		}
	}

	/** Leave the request alone, because the container may reuse it for another client. */
	synchronized void close() {
		this.closed = true;
	}

	// With HTTP/1, Tomcat ignores interrupts, and has no API for a timeout per request.
	// If its fields change, the timeouts of its connector still apply
	private boolean tryShutDownTomcatSocket(Executor executor) {
		Object found = ServletGatewayAdapter.original(this.request);
		try {
			if (!found.getClass().getName().equals(TOMCAT_REQUEST)) {
				return false;
			}
			Object processor = field(found, "request.coyoteRequest.hook");
			if (!this.request.getProtocol().startsWith("HTTP/1")) {
				if (this.output) {
					resetTomcatStream(processor);
				}
				return false;
			}
			SocketChannel socket = (SocketChannel) field(processor, "socketWrapper.socket.sc");
			executor.execute(() -> shutDown(socket));
			return true;
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			logger.debug("Cannot shut down the socket of an HTTP request", ex);
			return false;
		}
	}

	private void shutDown(SocketChannel socket) {
		try {
			if (this.output) {
				socket.shutdownOutput();
			}
			else {
				socket.shutdownInput();
			}
		}
		catch (IOException ex) {
			logger.trace("The socket of an HTTP request is already closed", ex);
		}
	}

	// With HTTP/2, Tomcat would try to send the rest after an interrupt, and log an error
	private static void resetTomcatStream(Object processor) throws ReflectiveOperationException {
		Class<?> actions = ClassUtils.forName("org.apache.coyote.ActionCode", processor.getClass().getClassLoader());
		Method action = processor.getClass().getMethod("action", actions, Object.class);
		new DirectFieldAccessor(processor).setPropertyValue("stream.streamOutputBuffer.closed", true);
		action.invoke(processor, actions.getField("CLOSE_NOW").get(null), new EOFException());
	}

	/**
	 * Delay tasks until Tomcat has left the current HTTP/1 dispatch. It logs an error if
	 * a write fails on another thread before that.
	 */
	static Executor afterDispatch(HttpServletRequest request, Executor executor) {
		DirectFieldAccessor fields = new DirectFieldAccessor(ServletGatewayAdapter.original(request));
		String path = "request.coyoteRequest.hook.socketWrapper.lock";
		if (fields.isReadableProperty(path) && fields.getPropertyValue(path) instanceof ReentrantLock lock
				&& lock.isHeldByCurrentThread()) {
			return (task) -> executor.execute(() -> {
				lock.lock();
				lock.unlock();
				task.run();
			});
		}
		return executor;
	}

	private static Object field(Object owner, String path) {
		return Objects.requireNonNull(new DirectFieldAccessor(owner).getPropertyValue(path));
	}

	/** A read or a write. */
	interface Operation {

		int run() throws IOException;

	}

}
