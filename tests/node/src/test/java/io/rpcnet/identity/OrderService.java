package io.rpcnet.identity;

import java.security.Principal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.awaitility.Awaitility;
import org.slf4j.MDC;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;

/**
 * Waits for a signal, and then charges its caller at a downstream service.
 */
@RpcService
class OrderService implements Orders {

	@RpcClient
	Bank bank;

	@RpcClient
	ExplicitBank explicitBank;

	@Override
	public Receipt blocking(Ticket ticket, RpcContext context) {
		Visit visit = begin(ticket, context);
		CompletableFuture<?> signal = visit.future();
		visit.waiting.complete(null);
		signal.join();
		return pay(visit, context);
	}

	@Override
	public CompletableFuture<Receipt> future(Ticket ticket, RpcContext context) {
		Visit visit = begin(ticket, context);
		CompletableFuture<Receipt> paid = visit.future().thenApply((signal) -> pay(visit, context));
		// Signal only when the server waits for the result
		CompletableFuture.runAsync(() -> {
			Awaitility.await()
				.pollInSameThread()
				.pollInterval(Duration.ofMillis(1))
				.until(() -> paid.isDone() || paid.getNumberOfDependents() > 0);
			visit.waiting.complete(null);
		});
		return paid;
	}

	@Override
	public Mono<Receipt> mono(Ticket ticket, RpcContext context) {
		Visit visit = begin(ticket, context);
		return visit.mono().map((signal) -> pay(visit, context));
	}

	@Override
	public Flux<Receipt> stream(Ticket ticket, RpcContext context) {
		return mono(ticket, context).flux();
	}

	@Override
	public Flux<Receipt> channel(Flux<Ticket> tickets, RpcContext context) {
		return tickets.concatMap((ticket) -> mono(ticket, context));
	}

	@Override
	public void oneWay(Ticket ticket, RpcContext context) {
		blocking(ticket, context);
	}

	@Override
	public Mono<Receipt> failing(Ticket ticket, RpcContext context) {
		return mono(ticket, context).then(Mono.error(new Declined(ticket.getVisit())));
	}

	private Visit begin(Ticket ticket, RpcContext context) {
		Visit visit = Visit.of(ticket.getVisit());
		visit.requestId = context.requestId();
		visit.record("handler");
		((AbstractAuthenticationToken) context.principal()).setDetails(visit.id);
		return visit;
	}

	private Receipt pay(Visit visit, RpcContext context) {
		CompletableFuture<String> charged = visit.explicit ? this.explicitBank.charge(null, context)
				: this.bank.charge(null);
		charged
			.exceptionally(
					(failure) -> failure.getMessage().contains("was not called") ? "failure" : failure.toString())
			.thenAccept(visit.charged::complete);
		return Receipt.of(visit);
	}

	@Override
	public void signal(String own, String other, String way) {
		Visit.of(own).requestId = RpcContext.current().requestId();
		MDC.put("signaller", "bob");
		Visit waiting = Visit.of(other);
		switch (way) {
			case "HANDLER" -> waiting.signal();
			case "STAGE" -> {
				CompletableFuture<Void> stage = this.bank.rate(own).thenRun(waiting::signal);
				Visit.of(own).signal();
				stage.join();
			}
			default -> join(Visit.of(own), waiting);
		}
		Visit.of(own).record("handler");
	}

	// A later stage holds the completing thread up, so that the waiting thread could run
	// the earlier one
	private void join(Visit own, Visit waiting) {
		Thread joining = Thread.currentThread();
		CompletableFuture<Void> joined = new CompletableFuture<>();
		CompletableFuture<Integer> shared = this.bank.rate(own.id);
		CompletableFuture<Void> signalled = CompletableFuture.allOf(shared).thenRun(waiting::signal);
		CompletableFuture.allOf(shared).thenRun(() -> {
			if (Thread.currentThread() != joining) {
				joined.join();
			}
		});
		int stages = shared.getNumberOfDependents();
		CompletableFuture.runAsync(() -> {
			Awaitility.await()
				.pollInSameThread()
				.pollInterval(Duration.ofMillis(1))
				.until(() -> shared.getNumberOfDependents() > stages);
			own.signal();
		});
		shared.join();
		joined.complete(null);
		signalled.join();
	}

	@RpcContract(name = "identity.Bank")
	public interface Bank {

		CompletableFuture<String> charge(Principal caller);

		/** Respond when a visit is signalled. */
		CompletableFuture<Integer> rate(String visit);

	}

	@RpcContract(name = "identity.ExplicitBank")
	public interface ExplicitBank {

		CompletableFuture<String> charge(Principal caller, RpcContext context);

		Mono<String> chargeLater(Principal caller);

	}

	@RpcService
	static class BankService implements Bank {

		@Override
		public CompletableFuture<String> charge(Principal caller) {
			return CompletableFuture.completedFuture((caller != null) ? caller.getName() : "nobody");
		}

		@Override
		public CompletableFuture<Integer> rate(String visit) {
			return Visit.of(visit).future().thenApply((signal) -> 7);
		}

	}

	@RpcService
	static class ExplicitBankService implements ExplicitBank {

		@Override
		public CompletableFuture<String> charge(Principal caller, RpcContext context) {
			return chargeLater(caller).toFuture();
		}

		@Override
		public Mono<String> chargeLater(Principal caller) {
			return Mono.just((caller != null) ? caller.getName() : "nobody");
		}

	}

	/** The failure of a visit, whose id is the message. */
	static final class Declined extends RuntimeException {

		Declined(String visit) {
			super(visit);
		}

	}

}
