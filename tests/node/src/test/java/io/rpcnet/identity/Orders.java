package io.rpcnet.identity;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.CompletableFuture;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import jakarta.validation.Valid;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcMethod;

/**
 * A contract with each style of handler, whose payloads record who reads and writes them.
 */
@RpcContract(name = "identity.Orders")
public interface Orders {

	Receipt blocking(@Valid Ticket ticket, RpcContext context);

	CompletableFuture<Receipt> future(@Valid Ticket ticket, RpcContext context);

	Mono<Receipt> mono(@Valid Ticket ticket, RpcContext context);

	Flux<Receipt> stream(@Valid Ticket ticket, RpcContext context);

	Flux<Receipt> channel(@Valid Flux<Ticket> tickets, RpcContext context);

	@RpcMethod(oneway = true)
	void oneWay(@Valid Ticket ticket, RpcContext context);

	Mono<Receipt> failing(@Valid Ticket ticket, RpcContext context);

	/** Signal another visit, in the way that is named. */
	void signal(String own, String other, String way);

	/** An argument. Only the server calls its setter. */
	@Checked
	class Ticket {

		private String visit;

		static Ticket of(Visit visit) {
			Ticket ticket = new Ticket();
			ticket.visit = visit.id;
			return ticket;
		}

		public String getVisit() {
			return this.visit;
		}

		public void setVisit(String visit) {
			this.visit = visit;
			Visit.of(visit).record("deserializer");
		}

	}

	/** A result. Only the server has its visit. */
	class Receipt {

		private String visit;

		static Receipt of(Visit visit) {
			Receipt receipt = new Receipt();
			receipt.visit = visit.id;
			return receipt;
		}

		public String getText() {
			if (this.visit != null) {
				Visit.of(this.visit).record("serializer");
			}
			return "paid";
		}

		public void setText(String text) {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@Constraint(validatedBy = Checker.class)
	@interface Checked {

		String message() default "";

		Class<?>[] groups() default {};

		Class<? extends Payload>[] payload() default {};

	}

	class Checker implements ConstraintValidator<Checked, Ticket> {

		@Override
		public boolean isValid(Ticket ticket, ConstraintValidatorContext context) {
			Visit.of(ticket.getVisit()).record("validator");
			return true;
		}

	}

}
