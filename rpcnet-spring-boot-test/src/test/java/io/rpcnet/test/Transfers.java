package io.rpcnet.test;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.util.ObjectUtils;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.internal.codec.PayloadCodecs;

/**
 * Decides whether a value has arrived unchanged in another version of its type. It uses
 * only the Java values, not the description of the contract.
 */
final class Transfers {

	private static final ObjectMapper mapper = PayloadCodecs.jsonMapper();

	private Transfers() {
	}

	/**
	 * Compare a value with what has arrived.
	 * @param direction tells which of them has the type that callers know, whose
	 * properties must all arrive
	 */
	static boolean isUnchanged(@Nullable Object written, @Nullable Object read, Direction direction) {
		Object sent = plain(written);
		Object received = plain(read);
		if (sent == null || received == null) {
			return sent == received;
		}
		if (sent instanceof Record && received instanceof Record) {
			return isSameRecord(sent, received, direction);
		}
		if (sent instanceof Map<?, ?> from && received instanceof Map<?, ?> to) {
			return isUnchanged(from.keySet(), to.keySet(), direction)
					&& isUnchanged(from.values(), to.values(), direction);
		}
		if (sent instanceof List<?> from && received instanceof List<?> to) {
			return from.size() == to.size()
					&& IntStream.range(0, from.size()).allMatch((i) -> isUnchanged(from.get(i), to.get(i), direction));
		}
		return isSameScalar(sent, received);
	}

	private static @Nullable Object plain(@Nullable Object value) {
		if (value instanceof int[] array) {
			return IntStream.of(array).boxed().toList();
		}
		return (value instanceof Collection<?> items) ? new ArrayList<>(items) : ObjectUtils.unwrapOptional(value);
	}

	private static boolean isSameRecord(Object sent, Object received, Direction direction) {
		BeanWrapper from = PropertyAccessorFactory.forBeanPropertyAccess(sent);
		BeanWrapper to = PropertyAccessorFactory.forBeanPropertyAccess(received);
		Object known = (direction == Direction.REQUEST) ? sent : received;
		return sent.getClass().getSimpleName().equals(received.getClass().getSimpleName())
				&& Stream.of(known.getClass().getRecordComponents())
					.map(RecordComponent::getName)
					.allMatch((name) -> from.isReadableProperty(name) && to.isReadableProperty(name)
							&& isUnchanged(from.getPropertyValue(name), to.getPropertyValue(name), direction));
	}

	private static boolean isSameScalar(Object sent, Object received) {
		if (sent instanceof Number && (received instanceof Number || received instanceof String)) {
			return new BigDecimal(sent.toString()).compareTo(new BigDecimal(received.toString())) == 0;
		}
		if (received instanceof String text && !(sent instanceof byte[])) {
			return text.equals(mapper.valueToTree(sent).asString(null));
		}
		if (sent instanceof Enum<?> from && received instanceof Enum<?> to) {
			return from.name().equals(to.name());
		}
		return ObjectUtils.nullSafeEquals(instant(sent), instant(received));
	}

	private static Object instant(Object value) {
		if (value instanceof TemporalAccessor time && time.isSupported(ChronoField.INSTANT_SECONDS)) {
			return Instant.from(time);
		}
		return (value instanceof Date date) ? date.toInstant() : value;
	}

}
