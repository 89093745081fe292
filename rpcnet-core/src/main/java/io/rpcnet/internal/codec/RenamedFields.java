package io.rpcnet.internal.codec;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.Nullness;
import reactor.core.publisher.Mono;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

import io.rpcnet.internal.codec.jackson.UnknownFields;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.thread.RpcScheduler;

/**
 * Reports payloads that have an unknown field and lack a primitive or non-null one, as
 * after a renaming. Jackson does not report absent fields, so a payload with an unknown
 * field is read again as a tree: on another thread, and at most every five seconds.
 * Thread-safe.
 */
final class RenamedFields implements UnknownFields.Listener {

	private static final Logger logger = LoggerFactory.getLogger(RenamedFields.class);

	private static final long INTERVAL = TimeUnit.SECONDS.toNanos(5);

	private static final int MAX_BYTES = 1024 * 1024;

	private static final int MAX_FIELDS = 16;

	private final JacksonFormat format;

	private final AtomicLong due = new AtomicLong(System.nanoTime());

	private final Set<String> warned = ConcurrentHashMap.newKeySet();

	private volatile @Nullable Sample sample;

	RenamedFields(JacksonFormat format) {
		this.format = format;
	}

	@Override
	public void unknown(DeserializationContext context, Class<?> type, String name) {
		long next = this.due.get();
		long now = System.nanoTime();
		if (now - next >= 0 && this.due.compareAndSet(next, now + INTERVAL)) {
			this.sample = new Sample(Thread.currentThread(), new HashMap<>());
		}
		Sample current = ownSample();
		if (current != null && current.required().size() < MAX_FIELDS) {
			try {
				current.required().computeIfAbsent(new Unknown(type, name), (field) -> required(context, field));
			}
			catch (RuntimeException | LinkageError ex) {
				// A check must not fail a valid call
				this.sample = null;
				logger.debug("Cannot check {} for renamed fields", type.getName(), ex);
			}
		}
	}

	private @Nullable Sample ownSample() {
		Sample current = this.sample;
		return (current != null && current.thread() == Thread.currentThread()) ? current : null;
	}

	/** Return the name and the aliases of each property that every sender writes. */
	private static List<List<String>> required(DeserializationContext context, Unknown field) {
		BeanDescription type = context.introspectBeanDescription(context.constructType(field.type()));
		if (UnknownFields.isWritten(type, field.name())) {
			return List.of();
		}
		JsonInclude.Value inclusion = type
			.findPropertyInclusion(context.getConfig().getDefaultPropertyInclusion(field.type()));
		return type.findProperties()
			.stream()
			.filter((property) -> isAlwaysSent(property, inclusion) && isNonNull(property))
			.map((property) -> Stream
				.concat(Stream.of(property.getName()), property.findAliases().stream().map(PropertyName::getSimpleName))
				.toList())
			.toList();
	}

	private static boolean isAlwaysSent(BeanPropertyDefinition property, JsonInclude.Value ofClass) {
		boolean omissible = switch (ofClass.withOverrides(property.findInclusion()).getValueInclusion()) {
			case NON_DEFAULT, CUSTOM -> true;
			case NON_EMPTY, NON_ABSENT -> !property.getRawPrimaryType().isPrimitive();
			default -> false;
		};
		return !omissible && property.couldSerialize() && property.couldDeserialize() && property.findViews() == null
				&& property.findReferenceType() == null
				&& !property.getPrimaryMember().hasAnnotation(JsonUnwrapped.class);
	}

	private static boolean isNonNull(BeanPropertyDefinition property) {
		AnnotatedParameter parameter = property.getConstructorParameter();
		if (parameter != null && parameter.getOwner().getMember() instanceof Executable creator
				&& MethodParameter.forExecutable(creator, parameter.getIndex()).isOptional()) {
			return false;
		}
		AnnotatedMember accessor = property.getAccessor();
		Nullness nullness = !Contract.showsNullness(accessor.getDeclaringClass()) ? Nullness.UNSPECIFIED
				: (accessor.getMember() instanceof Method getter) ? Nullness.forMethodReturnType(getter)
						: Nullness.forField((Field) accessor.getMember());
		return property.getRawPrimaryType().isPrimitive() || nullness == Nullness.NON_NULL || property
			.getPrimaryMember()
			.annotations()
			.anyMatch((annotation) -> annotation.annotationType().getSimpleName().matches("Not(Null|Blank|Empty)"));
	}

	/** Check the payload that this thread has just decoded, if it is sampled. */
	void check(ByteBuf data) {
		Sample current = ownSample();
		if (current == null) {
			return;
		}
		this.sample = null;
		current.required().values().removeIf(List::isEmpty);
		if (!this.format.names().isBuiltIn() && !current.required().isEmpty() && data.readableBytes() <= MAX_BYTES) {
			Mono.just(ByteBufUtil.getBytes(data))
				.publishOn(RpcScheduler.REQUESTS.get())
				.map(this.format.mapper()::readTree)
				.doOnNext((payload) -> current.required().forEach((field, required) -> check(payload, field, required)))
				// The call itself reports a malformed payload
				.onErrorComplete()
				.subscribe();
		}
	}

	// Objects of other types may have a field with the same name, so all must lack the
	// required one
	private void check(JsonNode payload, Unknown field, List<List<String>> required) {
		List<JsonNode> objects = payload.findParents(field.name());
		String missing = required.stream()
			.filter((names) -> objects.stream().noneMatch((object) -> names.stream().anyMatch(object::has)))
			.map((names) -> "'" + names.get(0) + "'")
			.collect(Collectors.joining(", "));
		if (objects.isEmpty() || missing.isEmpty()) {
			return;
		}
		String description = "the received %s lacks %s and has the unknown field '%s'"
			.formatted(field.type().getSimpleName(), missing, field.name());
		ContractMethod method = this.format.names().method();
		if (this.warned.size() < MAX_FIELDS && this.warned.add(description)) {
			logger.warn(
					"In {}, {}. If the field was renamed, its value is lost: restore the name, or add @JsonAlias on this side",
					(method != null) ? "payloads of '" + method.route() + "'" : "the details of an error",
					Printable.text(description));
		}
		if (method != null) {
			this.format.monitor(method).mismatched(description);
		}
	}

	private record Unknown(Class<?> type, String name) {
	}

	private record Sample(Thread thread, Map<Unknown, List<List<String>>> required) {
	}

}
