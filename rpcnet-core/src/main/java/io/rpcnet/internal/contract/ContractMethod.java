package io.rpcnet.internal.contract;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.util.ClassUtils;

/**
 * A method of a contract, with everything that is needed to serve and call it.
 *
 * @param route the route that requests name, as {@code Contract.method}
 * @param javaMethod the Java method
 * @param interaction the interaction model of RSocket
 * @param result what the method returns
 * @param values the parameters that are sent in the first payload, in order
 * @param stream the parameter that is a stream, or null
 * @param contextPosition the position of the {@code RpcContext} parameter, or -1
 * @param callerPosition the position of the parameter that receives the caller's
 * identity, or -1
 * @param idempotent whether retrying a call has no further effect
 * @param timeout the time limit of a call, or null for the default of the client
 * @param errors the business errors, subclasses before their superclasses
 */
public record ContractMethod(String route, Method javaMethod, Interaction interaction, Result result,
		List<Parameter> values, @Nullable Stream stream, int contextPosition, int callerPosition, boolean idempotent,
		@Nullable Duration timeout, List<DeclaredError> errors) {

	/** Stands for {@code @RpcMethod(timeout = "none")}, and exceeds any other timeout. */
	public static final Duration NO_TIMEOUT = ChronoUnit.FOREVER.getDuration();

	/**
	 * Return the name of the contract.
	 * @return the route without the method
	 */
	public String service() {
		return RouteParts.contract(this.route);
	}

	/**
	 * Return the name of the method, which may differ from that of the Java method.
	 * @return the end of the route
	 */
	public String name() {
		return RouteParts.method(this.route);
	}

	/**
	 * Return the method of a service that implements this one.
	 * @param service the class of the service, not of a proxy
	 */
	public Method handler(Class<?> service) {
		return AopUtils.getMostSpecificMethod(this.javaMethod, service);
	}

	/**
	 * Return the type of the result, or of each item if the result is a stream.
	 * @return the type that is sent, or null if nothing is
	 */
	public @Nullable Type resultType() {
		return this.result.type();
	}

	/**
	 * Return the types of the arguments, of the items of the caller's stream, and of the
	 * result.
	 * @return the types that are sent, in this order
	 */
	public List<Type> payloadTypes() {
		List<Type> types = new ArrayList<>();
		this.values.forEach((value) -> types.add(value.type()));
		if (this.stream != null) {
			types.add(this.stream.type());
		}
		if (this.result.type() != null) {
			types.add(this.result.type());
		}
		return types;
	}

	/**
	 * Return this method as if some parameters allowed null, so that a codec reveals
	 * missing arguments.
	 * @param positions their positions in the signature
	 */
	public ContractMethod withNullable(List<Integer> positions) {
		return new ContractMethod(this.route, this.javaMethod, this.interaction, this.result,
				this.values.stream()
					.map((value) -> positions.contains(value.position) ? value.nullable() : value)
					.toList(),
				this.stream, this.contextPosition, this.callerPosition, this.idempotent, this.timeout, this.errors);
	}

	/**
	 * A parameter that is sent.
	 *
	 * @param position its position in the signature, from 0
	 * @param type its type
	 * @param name its name, or null if the compiler left it out
	 * @param required whether the contract declares it as never null
	 * @param omissible whether it may have a default value in Kotlin, which applies if
	 * the caller sends no argument for it
	 * @param elements which of its elements Kotlin declares as never null, or null
	 */
	public record Parameter(int position, Type type, @Nullable String name, boolean required, boolean omissible,
			@Nullable KotlinElements elements) {

		/** Return the type for a codec, which would hide null in a primitive. */
		public Type sentType() {
			return this.required ? nullable().type : this.type;
		}

		private Parameter nullable() {
			return new Parameter(this.position,
					(this.type instanceof Class<?> raw) ? ClassUtils.resolvePrimitiveIfNecessary(raw) : this.type,
					this.name, false, this.omissible, this.elements);
		}

	}

	/**
	 * A parameter that is a stream.
	 *
	 * @param position its position in the signature, from 0
	 * @param type the type of an item
	 * @param adapter converts between its type and Reactor's
	 * @param elements which elements of an item Kotlin allows to be null, or null if any
	 * may
	 */
	public record Stream(int position, Type type, ReactiveAdapter adapter, @Nullable KotlinElements elements) {

	}

	/**
	 * The result of a method.
	 *
	 * @param style how the method returns it
	 * @param adapter converts between its type and Reactor's; null for a plain value and
	 * for the single value of a suspend function
	 * @param many whether it is a stream
	 * @param optional whether the single value is wrapped in an {@code Optional}
	 * @param type the type that is sent, or null if nothing is
	 * @param nulls where Kotlin forbids null in each result, or null for Java
	 */
	public record Result(ResultStyle style, @Nullable ReactiveAdapter adapter, boolean many, boolean optional,
			@Nullable Type type, @Nullable KotlinElements nulls) {

		/** Return whether Kotlin declares that the method itself never returns null. */
		public boolean isRequired() {
			return this.nulls != null && this.nulls.nonNull();
		}

		/** Return whether the values are buffers that must be released. */
		public boolean isReferenceCounted() {
			return this.type == ByteBuf.class;
		}

	}

}
