package io.rpcnet.test;

import java.lang.reflect.Constructor;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Creates values of a type that include the extremes of each of its parts.
 */
final class Samples {

	static final List<String> SCALARS = List.of("byte", "short", "int", "Integer", "long", "Long", "BigInteger",
			"BigDecimal", "double", "Double", "float", "boolean", "Boolean", "char", "String", "Object", "byte[]",
			"UUID", "URI", "Date", "Timestamp", "Instant", "OffsetDateTime", "ZonedDateTime", "LocalDateTime",
			"LocalDate", "YearMonth", "LocalTime", "OffsetTime", "Duration", "Period", "ZoneOffset", "ZoneId");

	private static final ZonedDateTime TIME = ZonedDateTime.parse("2026-12-24T10:30:05.123456789+01:00[Europe/Berlin]");

	private static final Map<Class<?>, List<?>> VALUES = Map.ofEntries(of(Byte.class, (byte) 1, Byte.MIN_VALUE),
			of(Short.class, (short) 1, Short.MIN_VALUE), of(Integer.class, 1, 0, 2, -1, Integer.MAX_VALUE),
			of(Long.class, 1L, Long.MAX_VALUE), of(BigInteger.class, BigInteger.TEN.pow(30).add(BigInteger.ONE)),
			of(BigDecimal.class, new BigDecimal("0.12345678901234567890123")), of(Double.class, 0.5, 1.0 / 3),
			of(Float.class, 0.5f, 1e10f), of(Boolean.class, true, false), of(Character.class, 'x'),
			of(String.class, "tea", "", " ", "t", "no", "four", "tea for two"), of(Object.class, "tea", 1, List.of(1)),
			of(byte[].class, (Object) new byte[] { -1, 0, 1 }), of(UUID.class, new UUID(1, 2)),
			of(URI.class, URI.create("https://example.org/")), of(Date.class, Date.from(TIME.toInstant())),
			of(Timestamp.class, Timestamp.from(TIME.toInstant())), of(Instant.class, TIME.toInstant()),
			of(OffsetDateTime.class, TIME.toOffsetDateTime()), of(ZonedDateTime.class, TIME),
			of(LocalDateTime.class, TIME.toLocalDateTime()), of(LocalDate.class, TIME.toLocalDate()),
			of(YearMonth.class, YearMonth.from(TIME)), of(LocalTime.class, TIME.toLocalTime()),
			of(OffsetTime.class, OffsetTime.from(TIME)), of(Duration.class, Duration.ofMillis(1500)),
			of(Period.class, Period.ofMonths(1)), of(ZoneOffset.class, TIME.getOffset()),
			of(ZoneId.class, TIME.getZone()));

	private final Predicate<Object> valid;

	/**
	 * Create a source of values.
	 * @param valid selects the records that may be used
	 */
	Samples(Predicate<Object> valid) {
		this.valid = valid;
	}

	private static Map.Entry<Class<?>, List<?>> of(Class<?> type, Object... values) {
		return Map.entry(type, List.of(values));
	}

	/**
	 * Return values of a type. The first one satisfies all constraints.
	 */
	List<Object> of(ResolvableType type) {
		List<Object> values = new ArrayList<>(withoutNull(type).toList());
		if (!type.toClass().isPrimitive() && type.toClass() != Optional.class && type.toClass() != byte[].class) {
			values.add(null);
		}
		return values;
	}

	private Stream<?> withoutNull(ResolvableType type) {
		Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
		if (VALUES.containsKey(raw)) {
			return VALUES.get(raw).stream();
		}
		if (raw.isEnum()) {
			return Stream.of(raw.getEnumConstants());
		}
		if (raw.isSealed()) {
			return Stream.of(raw.getPermittedSubclasses()).flatMap(this::records);
		}
		return raw.isRecord() ? records(raw) : containers(raw, type);
	}

	private Stream<?> containers(Class<?> raw, ResolvableType type) {
		if (raw == int[].class) {
			return Stream.of(new int[] { 1, 1 }, new int[] { Integer.MAX_VALUE });
		}
		if (raw == Optional.class) {
			return of(type.getGeneric(0)).stream().map(Optional::ofNullable);
		}
		List<Object> first = of(type.getGeneric(0));
		if (raw == Map.class) {
			List<Object> values = of(type.getGeneric(1));
			return Stream.concat(values.stream().map((value) -> Collections.singletonMap(first.get(0), value)),
					first.stream().filter(Objects::nonNull).map((key) -> Map.of(key, values.get(0))));
		}
		return (raw == Set.class) ? first.stream().map(Collections::singleton)
				: Stream.concat(first.stream().map((item) -> Collections.nCopies(2, item)), Stream.of(List.of()));
	}

	/** Vary one component at a time. */
	private Stream<Object> records(Class<?> type) {
		Constructor<?> constructor = type.getDeclaredConstructors()[0];
		List<List<Object>> components = Stream.of(type.getRecordComponents())
			.map((component) -> of(ResolvableType.forType(component.getGenericType())))
			.toList();
		return IntStream.range(0, components.size())
			.boxed()
			.flatMap((varied) -> components.get(varied).stream().map((value) -> {
				Object[] arguments = components.stream().map((values) -> values.get(0)).toArray();
				arguments[varied] = value;
				return (Object) BeanUtils.instantiateClass(constructor, arguments);
			}))
			.filter(this.valid);
	}

}
