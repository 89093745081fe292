package io.rpcnet.internal.codec.jackson.time;

import java.time.Instant;
import java.util.Calendar;
import java.util.Date;
import java.util.TimeZone;

import com.fasterxml.jackson.annotation.JsonFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;

import io.rpcnet.internal.codec.jackson.support.DeclaredType;

/**
 * Gives a time zone to the {@link JsonFormat} patterns that have none. Unlike the default
 * zone of a mapper, it leaves all other values as they are.
 */
public final class PatternZone extends NopAnnotationIntrospector {

	private static final long serialVersionUID = 1L;

	private final TimeZone zone;

	private final boolean daysOnly;

	/**
	 * Create an introspector.
	 * @param daysOnly whether patterns with a time of day stay in UTC, in which they
	 * denote the same instant for every receiver
	 */
	public PatternZone(TimeZone zone, boolean daysOnly) {
		this.zone = zone;
		this.daysOnly = daysOnly;
	}

	private static boolean hasTimeOfDay(String pattern) {
		return pattern.replaceAll("'[^']*'", "").matches(".*[HkKh].*");
	}

	private static boolean lacksZone(JavaType declared, JsonFormat.Value format) {
		JavaType type = DeclaredType.innermost(declared);
		LegacyTime legacy = LegacyTime.of(type.getRawClass());
		return format.hasPattern() && !format.hasTimeZone() && !format.getShape().isNumeric()
				&& (type.isTypeOrSubTypeOf(Date.class) || type.isTypeOrSubTypeOf(Calendar.class)
						|| type.hasRawClass(Instant.class))
				&& (legacy == null
						|| (legacy != LegacyTime.SQL_TIME && !LegacyTimeSerializers.isLocalDay(legacy, format)));
	}

	@Override
	public JsonFormat.@Nullable Value findFormat(MapperConfig<?> config, Annotated member) {
		JsonFormat format = member.getAnnotation(JsonFormat.class);
		boolean affected = format != null && !(this.daysOnly && hasTimeOfDay(format.pattern()))
				&& lacksZone((member instanceof AnnotatedMethod setter && setter.getParameterCount() == 1)
						? setter.getParameterType(0) : member.getType(), JsonFormat.Value.from(format));
		return affected ? JsonFormat.Value.empty().withTimeZone(this.zone) : null;
	}

}
