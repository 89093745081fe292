package io.rpcnet.internal.http;

import java.io.IOException;
import java.security.Principal;
import java.util.concurrent.Executor;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.internal.server.LentThread;

/**
 * An exchange with non-blocking servlet I/O, so that a call occupies a thread of the
 * container only while that thread runs its handler.
 * <p>
 * The call starts in the container's first callback. By then the filters have returned:
 * they no longer write headers, and have removed their thread-locals. The request is
 * dispatched again only if it is aborted, so Spring Security authorizes it only once.
 */
final class ServletExchange implements HttpExchange, WriteListener, AsyncListener {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	private static final String STARTED = ServletExchange.class.getName() + ".STARTED";

	private final RequestHead head;

	private final @Nullable Principal principal;

	private final HttpGateway gateway;

	private final AsyncContext async;

	private final ServletGuard guard = new ServletGuard();

	private final ServletBodyReader reader;

	private final ServletReplyWriter writer;

	private final Completion completion = new Completion();

	private final boolean http1;

	private boolean started;

	private volatile @Nullable LentThread lent;

	private ServletExchange(HttpServletRequest request, RequestHead head, HttpGateway gateway) throws IOException {
		this.head = head;
		this.principal = request.getUserPrincipal();
		this.gateway = gateway;
		this.async = request.startAsync();
		this.http1 = request.getProtocol().startsWith("HTTP/1");
		// With HTTP/2, Tomcat blocks while the socket is full, even in non-blocking mode
		Executor executor = this.http1 ? Runnable::run : this.async::start;
		this.reader = new ServletBodyReader(request, this.async.getRequest(), this.guard, executor);
		// Not the wrappers of filters, which may buffer the response until they return
		this.writer = new ServletReplyWriter((HttpServletResponse) this.async.getResponse(), this.http1, this.guard,
				executor);
	}

	/** Handle a request after the current dispatch has returned. */
	static void start(HttpServletRequest request, RequestHead head, HttpGateway gateway) throws IOException {
		if (request.getAttribute(STARTED) != null) {
			// This is the dispatch that aborts the exchange
			return;
		}
		request.setAttribute(STARTED, Boolean.TRUE);
		// The filter would compute the ETag of an empty response
		ShallowEtagHeaderFilter.disableContentCaching(request);
		ServletExchange exchange = new ServletExchange(request, head, gateway);
		// Calls have deadlines of their own, and streams may have none
		exchange.async.setTimeout(0);
		exchange.async.addListener(exchange);
		exchange.reader.listen(exchange::lendThread);
		exchange.async.getResponse().getOutputStream().setWriteListener(exchange);
	}

	@Override
	public RequestHead head() {
		return this.head;
	}

	@Override
	public boolean isMultiplexed() {
		return !this.http1;
	}

	@Override
	public Mono<Principal> principal() {
		return Mono.justOrEmpty(this.principal);
	}

	@Override
	public Flux<byte[]> body() {
		return this.reader.chunks();
	}

	@Override
	public Mono<Void> respond(HttpReply reply) {
		// After a deadline or a drain, the container cannot finish this request, or read
		// the next one, until the handler returns
		LentThread thread = this.lent;
		return this.writer
			.write((thread != null && thread.isHeldUp()) ? reply.closing().endingAfter(Mono.empty()) : reply);
	}

	@Override
	public @Nullable LentThread lentThread() {
		return this.lent;
	}

	// With HTTP/2, the response is written by a later task of the container
	private void lendThread(Runnable callback) {
		if (!this.http1) {
			callback.run();
			return;
		}
		LentThread thread = new LentThread();
		this.lent = thread;
		try {
			callback.run();
		}
		finally {
			thread.runHandler();
		}
	}

	@Override
	public void onWritePossible() {
		if (this.started) {
			this.writer.resume();
			return;
		}
		this.started = true;
		lendThread(() -> this.gateway.handle(this).subscribe(this.completion));
	}

	// To complete a request, Tomcat first waits until the client has read everything. A
	// dispatched request no longer counts as active by then
	@Override
	public void abort() {
		this.completion.dispose();
		end(this.async::dispatch);
	}

	// Also if another thread has tried to complete the request: after an error, Tomcat
	// rejects such attempts, and would forward to the error page
	private void cancel() {
		this.completion.dispose();
		this.guard.close();
		tryTo(this.async::complete);
	}

	private void complete() {
		end(this.async::complete);
	}

	private void end(Runnable action) {
		if (this.guard.close()) {
			tryTo(action);
		}
	}

	private static void tryTo(Runnable endRequest) {
		try {
			endRequest.run();
		}
		catch (IllegalStateException ex) {
			logger.trace("The container has already ended the request", ex);
		}
	}

	@Override
	public void onError(Throwable failure) {
		logger.trace("The client has disconnected", failure);
		cancel();
	}

	@Override
	public void onError(AsyncEvent event) {
		cancel();
	}

	@Override
	public void onTimeout(AsyncEvent event) {
		cancel();
	}

	@Override
	public void onComplete(AsyncEvent event) {
		this.guard.closeWithoutWaiting();
		this.completion.dispose();
	}

	@Override
	public void onStartAsync(AsyncEvent event) {
		// The request is not made asynchronous a second time
	}

	private final class Completion extends BaseSubscriber<Void> {

		@Override
		protected void hookOnComplete() {
			complete();
		}

		@Override
		protected void hookOnError(Throwable failure) {
			logger.debug("Cannot send an HTTP response", failure);
			complete();
		}

	}

}
