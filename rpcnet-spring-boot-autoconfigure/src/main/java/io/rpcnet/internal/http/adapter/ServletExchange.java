package io.rpcnet.internal.http.adapter;

import java.io.IOException;
import java.security.Principal;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.context.request.async.AsyncWebRequest;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncManager;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.util.ContentCachingResponseWrapper;
import org.springframework.web.util.WebUtils;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

import io.rpcnet.internal.context.ThreadLocals;
import io.rpcnet.internal.http.HttpExchange;
import io.rpcnet.internal.http.HttpGateway;
import io.rpcnet.internal.http.HttpReply;
import io.rpcnet.internal.http.RequestHead;
import io.rpcnet.internal.server.pool.LentThread;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * An exchange within the dispatches of Spring MVC, as a controller has it.
 * <p>
 * The request thread reads the body, runs a blocking handler, and writes the response. It
 * leaves through Spring's async support only while the call waits for something else, and
 * an async dispatch then writes the response. The events of a stream are written between
 * two dispatches.
 */
final class ServletExchange extends BaseSubscriber<Void> implements HttpExchange {

	private static final Logger logger = LoggerFactory.getLogger(HttpGateway.class);

	/** How long a failure waits for the request thread, which an interrupt may free. */
	private static final long HELD_UP_MILLIS = 100;

	/**
	 * Calls have their own deadlines, and streams may have none. With -1, Tomcat's
	 * periodic check can time out a request that has just completed. The stale event then
	 * detaches the next request from its connection, so its response is lost.
	 */
	private static final long NO_TIMEOUT = Long.MAX_VALUE;

	private final ServletGatewayAdapter adapter;

	private final RequestHead head;

	private final boolean http1;

	private final ServletBodyReader reader;

	private final ServletReplyWriter writer;

	private final Sinks.Empty<Void> written = Sinks.empty();

	private final Disposable.Swap writing = Disposables.swap();

	/** The response, until a thread has begun to write it. */
	private final AtomicReference<@Nullable HttpReply> unsent = new AtomicReference<>();

	/**
	 * The thread-locals of filters and interceptors, for the other threads of the call.
	 */
	private final Context ofFilters = ThreadLocals.capture();

	private volatile Dispatch dispatch;

	/** Starts the next dispatch. Null before the first one has ended. */
	private volatile @Nullable DeferredResult<Object> next;

	/** A stream whose events wait for the end of the current dispatch. */
	private @Nullable HttpReply events;

	private volatile boolean expectsEvents;

	private volatile boolean responding;

	private volatile boolean ended;

	ServletExchange(ServletGatewayAdapter adapter, RequestHead head, HttpServletRequest request,
			HttpServletResponse response) {
		this.adapter = adapter;
		this.head = head;
		this.http1 = request.getProtocol().startsWith("HTTP/1");
		this.dispatch = new Dispatch(request, response, new LentThread());
		this.reader = new ServletBodyReader(request, this.dispatch.thread());
		this.writer = new ServletReplyWriter(request, this.http1);
	}

	/** Handle the first dispatch. */
	void run(HttpGateway gateway) throws Exception {
		if (this.head.method().equals("POST")) {
			// The filter would buffer the response, although it gets no ETag
			ShallowEtagHeaderFilter.disableContentCaching(this.dispatch.request());
		}
		this.dispatch.thread().offer(() -> gateway.handle(this).subscribe(this));
		serve();
	}

	@Override
	public Context currentContext() {
		return this.ofFilters;
	}

	/** Handle an async dispatch. */
	void resume(HttpServletRequest request, HttpServletResponse response) throws Exception {
		this.dispatch = new Dispatch(request, response, new LentThread());
		HttpReply reply = this.unsent.get();
		if (!this.ended && reply != null && response.isCommitted()) {
			this.adapter.recordEarlyCommit();
			// Without an abort, the client would take a failure for a success
			if (reply.status().value() != response.getStatus()) {
				abort();
			}
		}
		if (this.unsent.get() == null) {
			// The exchange has ended, or the container has reported an error
			close();
		}
		this.dispatch.thread().offer(() -> write(false));
		serve();
	}

	private void serve() throws Exception {
		Dispatch current = this.dispatch;
		try {
			current.thread().runWhile(() -> !this.ended && !mayLeaveThread(current));
			if (!this.ended) {
				startAsync(current);
				return;
			}
		}
		catch (Exception | Error ex) {
			close();
			throw ex;
		}
		close();
		if (!this.responding && !current.response().isCommitted()) {
			// The container has ended the request, as at its shutdown
			current.response().setStatus(HttpStatus.BAD_GATEWAY.value());
		}
	}

	private boolean mayLeaveThread(Dispatch current) {
		if (this.responding) {
			return this.events != null;
		}
		return this.reader.isFinished() && !current.thread().isReserved()
				&& this.adapter.supportsAsync(current.request())
				&& (this.expectsEvents || findCache(current.response()) == null);
	}

	// Most filters with this wrapper copy its content when the first dispatch returns
	private static @Nullable ContentCachingResponseWrapper findCache(HttpServletResponse response) {
		ContentCachingResponseWrapper cache = WebUtils.getNativeResponse(response, ContentCachingResponseWrapper.class);
		return (cache != null && cache.getClass().getEnclosingClass() == ShallowEtagHeaderFilter.class)
				? findCache((HttpServletResponse) cache.getResponse()) : cache;
	}

	/** Return a response that sends at once what is written to it. */
	private static HttpServletResponse withoutCache(HttpServletResponse response) {
		ContentCachingResponseWrapper cache = WebUtils.getNativeResponse(response, ContentCachingResponseWrapper.class);
		return (cache != null) ? withoutCache((HttpServletResponse) cache.getResponse()) : response;
	}

	// A stream must not be collected in memory
	private HttpServletResponse target(HttpServletResponse response) {
		return (this.expectsEvents && findCache(response) != null) ? withoutCache(response) : response;
	}

	private void startAsync(Dispatch current) throws Exception {
		ServletSecurity security = this.adapter.security();
		if (security != null) {
			security.keepUser(current.request(), current.response());
		}
		AsyncWebRequest request = WebAsyncUtils.createAsyncWebRequest(current.request(), target(current.response()));
		DeferredResult<Object> result = new DeferredResult<>(NO_TIMEOUT);
		result.onError((failure) -> close());
		result.onCompletion(this::close);
		WebAsyncManager manager = WebAsyncUtils.getAsyncManager(current.request());
		manager.setAsyncWebRequest(request);
		// If the container dispatches an error first, the error controller
		// needs a context
		manager.startDeferredResultProcessing(result, new ModelAndViewContainer());
		this.next = result;
		// respond() and hookFinally() write and read in the opposite order
		if (this.ended || this.unsent.get() != null) {
			dispatchAgain();
		}
		else if (this.events != null) {
			// This wrapper guards against use after the end of the request
			writeRest(this.events, Objects.requireNonNull(request.getNativeResponse(HttpServletResponse.class)),
					BlockingTransfer.afterDispatch(current.request(), this.adapter.writers()));
		}
	}

	private void dispatchAgain() {
		DeferredResult<Object> result = this.next;
		try {
			// If another thread was faster, the result is that of a running stream
			if (result != null && (this.ended || this.unsent.get() != null)) {
				result.setResult(null);
			}
		}
		catch (IllegalStateException ex) {
			logger.trace("The container has already ended the request", ex);
		}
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
		return Mono.fromSupplier(() -> {
			Principal principal = this.dispatch.request().getUserPrincipal();
			ServletSecurity security = this.adapter.security();
			if (principal != null && security != null) {
				security.requireAuthenticated(principal, this.dispatch.request());
			}
			return principal;
		});
	}

	@Override
	public Flux<byte[]> body() {
		return this.reader.chunks();
	}

	@Override
	public LentThread lentThread() {
		return this.dispatch.thread();
	}

	@Override
	public void expectEvents() {
		this.expectsEvents = true;
	}

	@Override
	public Mono<Void> respond(HttpReply reply) {
		LentThread thread = this.dispatch.thread();
		this.unsent.set(reply);
		if (!thread.offer(() -> write(false))) {
			dispatchAgain();
		}
		else if (thread.isHeldUp() && reply.status().isError()) {
			// A slow client, or a handler that has missed its deadline, has the thread
			RpcScheduler.TIMERS.get().schedule(() -> writeAside(reply), HELD_UP_MILLIS, TimeUnit.MILLISECONDS);
		}
		return this.written.asMono();
	}

	private void writeAside(HttpReply reply) {
		if (this.unsent.get() == reply) {
			this.adapter.writers().execute(() -> write(true));
		}
	}

	/**
	 * Write the response, unless another thread does.
	 * @param aside whether the request thread is held up. The container cannot read the
	 * next request of the connection until that ends
	 */
	private void write(boolean aside) {
		HttpReply reply = this.unsent.getAndSet(null);
		if (reply == null || this.ended) {
			return;
		}
		this.responding = true;
		if (reply.isFinalRejection() && !this.reader.isFinished()) {
			// Once the response is complete, Tomcat discards the rest of the body itself,
			// and holds a request thread for as long as the client sends slowly
			this.reader.shutDownAfter(HttpReply.LINGER);
		}
		Dispatch current = this.dispatch;
		HttpServletResponse response = aside ? withoutCache(current.response()) : target(current.response());
		try {
			this.writer.begin(aside ? reply.closing() : reply, response, aside || reply.rest() != null);
		}
		catch (IOException | RuntimeException ex) {
			giveUp(ex);
			return;
		}
		if (reply.rest() == null) {
			this.written.tryEmitEmpty();
		}
		else if (reply.isEventStream() && this.adapter.supportsAsync(current.request())) {
			this.events = reply;
		}
		else {
			writeRest(reply, response, current.thread()::offer);
		}
	}

	private void writeRest(HttpReply reply, HttpServletResponse response, Executor executor) {
		this.writing.update(this.writer.writeRest(reply, response, executor)
			.subscribe(null, this::giveUp, this.written::tryEmitEmpty));
	}

	private void giveUp(Throwable failure) {
		logger.debug("Cannot send an HTTP response", failure);
		dispose();
	}

	@Override
	public long progress() {
		return this.writer.progress();
	}

	@Override
	public void abort() {
		// A blocked write fails, and then ends the exchange
		if (!this.writer.abort()) {
			dispose();
		}
	}

	private void close() {
		this.reader.close();
		this.writer.close();
		dispose();
	}

	@Override
	protected void hookOnError(Throwable failure) {
		logger.debug("Cannot send an HTTP response", failure);
	}

	@Override
	protected void hookFinally(SignalType signal) {
		this.reader.stop();
		this.ended = true;
		this.writing.dispose();
		this.dispatch.thread().wake();
		if (this.writer.hasFailed()) {
			// Most containers now end the request themselves, and reject another dispatch
			RpcScheduler.TIMERS.get().schedule(this::dispatchAgain, 1, TimeUnit.SECONDS);
		}
		else {
			dispatchAgain();
		}
	}

	private record Dispatch(HttpServletRequest request, HttpServletResponse response, LentThread thread) {

	}

}
