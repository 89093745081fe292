package io.rpcnet.internal.codec.jackson;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.sym.PropertyNameMatcher;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Rejects an object that has a property under more than one of its names, which
 * {@code @JsonAlias} allows. Jackson would silently use the last value.
 */
final class RepeatedAliases extends DelegatingDeserializer {

	/** The name of the property that each alias stands for. */
	private final Map<String, String> properties;

	private RepeatedAliases(ValueDeserializer<?> bean, Map<String, String> properties) {
		super(bean);
		this.properties = properties;
	}

	/** Add the check to a deserializer, if its class has aliases. */
	static ValueDeserializer<?> addTo(ValueDeserializer<?> deserializer, DeserializationConfig config) {
		Map<String, String> properties = new HashMap<>();
		if (deserializer instanceof BeanDeserializerBase bean) {
			bean.properties()
				.forEachRemaining((property) -> property.findAliases(config)
					.forEach((alias) -> properties.put(alias.getSimpleName(), property.getName())));
			// A name takes precedence over the same alias of another property
			bean.properties().forEachRemaining((property) -> properties.remove(property.getName()));
		}
		return properties.isEmpty() ? deserializer : new RepeatedAliases(deserializer, properties);
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> bean) {
		return new RepeatedAliases(bean, this.properties);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
		return super.deserialize(new CheckingParser(parser), context);
	}

	private final class CheckingParser extends JsonParserDelegate {

		private final Set<String> seen = new HashSet<>();

		/**
		 * Identifies the object even if the fields before its type name were buffered.
		 */
		private final @Nullable TokenStreamContext parent = streamReadContext().getParent();

		private CheckingParser(JsonParser parser) {
			super(parser);
			check(currentToken());
		}

		@Override
		public @Nullable JsonToken nextToken() {
			return check(super.nextToken());
		}

		@Override
		public @Nullable String nextName() {
			return (nextToken() == JsonToken.PROPERTY_NAME) ? currentName() : null;
		}

		@Override
		public int nextNameMatch(PropertyNameMatcher matcher) {
			nextToken();
			return currentNameMatch(matcher);
		}

		private @Nullable JsonToken check(@Nullable JsonToken token) {
			if (token == JsonToken.PROPERTY_NAME && streamReadContext().getParent() == this.parent
					&& !this.seen.add(RepeatedAliases.this.properties.getOrDefault(currentName(), currentName()))) {
				throw new StreamReadException(this, "A property occurs under two of its names");
			}
			return token;
		}

	}

}
