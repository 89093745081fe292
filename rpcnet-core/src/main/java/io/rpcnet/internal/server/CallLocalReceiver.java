package io.rpcnet.internal.server;

import java.util.List;
import java.util.stream.Stream;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

import io.rpcnet.RpcCallLocal;
import io.rpcnet.internal.context.CallLocals;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.service.RpcServerInterceptor;

/**
 * The outermost interceptor of an application with {@link RpcCallLocal} beans. It
 * receives their values and writes them to the Reactor context, from where each
 * {@link CallScope} of the call sets them.
 *
 * @param locals the beans
 * @param mayBlock whether they need a handler thread
 */
public record CallLocalReceiver(CallLocals locals, boolean mayBlock) implements RpcServerInterceptor {

	/**
	 * Return the interceptors of an application, preceded by a receiver if it needs one.
	 */
	public static List<RpcServerInterceptor> before(Stream<RpcServerInterceptor> interceptors, CallLocals locals) {
		return locals.isEmpty() ? interceptors.toList()
				: Stream.concat(Stream.of(new CallLocalReceiver(locals, locals.mayBlock())), interceptors).toList();
	}

	@Override
	public Flux<Object> intercept(Call call, Chain chain) {
		if (Contract.isBuiltIn(call.route())) {
			return chain.proceed();
		}
		if (!this.mayBlock) {
			Context values = this.locals.receive(call.context());
			return chain.proceed().contextWrite(values);
		}
		return receiveOnHandlerThread((ServerCall) call)
			.flatMapMany((values) -> chain.proceed().contextWrite((Context) values));
	}

	// Interceptors and reactive handlers continue on the event loop
	private Mono<Object> receiveOnHandlerThread(ServerCall call) {
		call.reserveLentThread(true);
		return Mono.create((sink) -> HandlerTask.schedule(call, () -> this.locals.receive(call.context()), sink))
			.doOnTerminate(() -> call.reserveLentThread(call.serviceMethod().mayBlock()))
			.publishOn(Schedulers.fromExecutor(call.peer().loop()));
	}

}
