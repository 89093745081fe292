package io.rpcnet.internal.codec.jackson.time;

import java.time.Instant;
import java.time.ZoneId;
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

	public PatternZone(ZoneId zone) {
		this.zone = TimeZone.getTimeZone(zone.normalized());
	}

	/** Return whether a value is written as its day in UTC, so that its time is lost. */
	public static boolean isUtcDay(JavaType type, JsonFormat.Value format) {
		return lacksZone(type, format) && !format.getPattern().replaceAll("'[^']*'", "").matches(".*[HkKh].*");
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
		boolean affected = format != null
				&& lacksZone((member instanceof AnnotatedMethod setter && setter.getParameterCount() == 1)
						? setter.getParameterType(0) : member.getType(), JsonFormat.Value.from(format));
		return affected ? JsonFormat.Value.empty().withTimeZone(this.zone) : null;
	}

}
