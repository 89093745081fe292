package io.rpcnet.internal.settings;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.convert.DurationStyle;

import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns of durations without a unit that were probably meant in seconds. Boot reads them
 * as milliseconds.
 */
public final class UnitlessDurationBindHandler extends AbstractBindHandler {

	private static final Logger logger = LoggerFactory.getLogger(UnitlessDurationBindHandler.class);

	/** Shorter durations without a unit are taken for a mistake. */
	private static final Duration SHORT = Duration.ofMillis(100);

	/**
	 * So are those below this fraction of the default: read as seconds, they are at most
	 * ten times the default.
	 */
	private static final int SMALL_PART = 100;

	private final RawPropertyText texts;

	public UnitlessDurationBindHandler(BindHandler parent, RawPropertyText texts) {
		super(parent);
		this.texts = texts;
	}

	@Override
	public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
			Object result) {
		if (result instanceof Duration time && isMeantInSeconds(time, target.getAnnotation(DefaultValue.class))
				&& isUnitless(this.texts.get(name, context))) {
			long number = time.toMillis();
			StartupWarning.UNITLESS_DURATION.reportFor(name, logger,
					"'{}' has no unit, so it is interpreted as {} milliseconds. Write '{}s' for seconds, or '{}ms'",
					name, number, number, number);
		}
		return super.onSuccess(name, target, context, result);
	}

	private static boolean isUnitless(@Nullable String text) {
		return text != null && !text.isBlank() && text.strip().chars().allMatch(Character::isDigit);
	}

	private static boolean isMeantInSeconds(Duration time, @Nullable DefaultValue usual) {
		return !time.isZero() && (time.compareTo(SHORT) < 0 || (usual != null
				&& time.compareTo(DurationStyle.detectAndParse(usual.value()[0]).dividedBy(SMALL_PART)) < 0));
	}

}
