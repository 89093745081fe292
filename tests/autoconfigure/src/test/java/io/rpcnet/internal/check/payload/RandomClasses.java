package io.rpcnet.internal.check.payload;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import org.springframework.util.StringUtils;

/**
 * Makes up classes in the ways that people and their tools write them, and compiles them.
 * A class may contain others.
 */
final class RandomClasses {

	private static final List<String> TYPES = List.of("boolean", "byte", "short", "char", "int", "long", "float",
			"double", "Integer", "Boolean", "Double", "String", "BigDecimal", "BigInteger", "UUID", "Instant",
			"LocalDate", "LocalDateTime", "ZonedDateTime", "Duration", "TimeUnit", "URI", "Locale", "LocalTime",
			"OffsetDateTime", "Date", "byte[]", "int[]", "String[]", "Optional<String>", "Map<String, Object>",
			"Object", "java.sql.Date", "java.sql.Time", "java.sql.Timestamp", "Calendar");

	private static final List<String> KEYS = List.of("String", "Integer", "TimeUnit", "java.sql.Date", "java.sql.Time",
			"java.sql.Timestamp");

	private static final List<String> ORDERED = List.of("Iterable<%s>", "Collection<%s>", "Set<%s>", "HashSet<%s>",
			"SortedSet<%s>", "Map<%s, Integer>", "HashMap<%s, String>", "SortedMap<%s, Long>");

	private static final List<String> NAMES = List.of("count", "name", "aCount", "vRate", "eMail", "URL", "isOpen", "x",
			"value", "orderId", "get", "class_");

	private static final String HEADER = """
			import com.fasterxml.jackson.annotation.*;
			import java.math.*;
			import java.net.URI;
			import java.time.*;
			import java.util.*;
			import java.util.concurrent.TimeUnit;
			import tools.jackson.databind.PropertyNamingStrategies;
			import tools.jackson.databind.annotation.*;

			public class Shop {
			""";

	private static final Set<Kind> LOSSY = EnumSet.range(Kind.LIST, Kind.UNSUPPORTED);

	private static final Set<Kind> GETTERS_ONLY = EnumSet.range(Kind.ENTITY, Kind.RENAMED);

	private final Random random;

	private final List<String> known = new ArrayList<>();

	private final List<String> lossy = new ArrayList<>();

	private final List<String> generic = new ArrayList<>();

	private final StringBuilder source = new StringBuilder(HEADER);

	private RandomClasses(Random random) {
		this.random = random;
	}

	/**
	 * Make classes.
	 * @param perKind how many of each kind
	 * @param folder where to write them
	 */
	static List<Class<?>> make(Random random, int perKind, Path folder) throws IOException {
		RandomClasses classes = new RandomClasses(random);
		for (int i = 0; i < perKind; i++) {
			Stream.of(Kind.values()).forEach(classes::add);
		}
		Path file = Files.writeString(folder.resolve("Shop.java"), classes.source + "}");
		ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-proc:none", "-parameters", "-nowarn", file.toString());
		ClassLoader loader = new URLClassLoader(new URL[] { folder.toUri().toURL() });
		return Stream.concat(classes.known.stream(), classes.lossy.stream())
			.<Class<?>>map((name) -> load(loader, name))
			.toList();
	}

	/** Return whether a class is of a kind that loses content. No class contains one. */
	static boolean isLossy(Class<?> type) {
		return LOSSY.stream().anyMatch((kind) -> type.getSimpleName().matches("(?i)" + kind + "\\d+"));
	}

	private static Class<?> load(ClassLoader loader, String name) {
		try {
			return loader.loadClass("Shop$" + name);
		}
		catch (ClassNotFoundException ex) {
			throw new IllegalStateException("The compiler refused " + name, ex);
		}
	}

	private void add(Kind kind) {
		String name = StringUtils.capitalize(kind.name().toLowerCase())
				+ (this.known.size() + this.generic.size() + this.lossy.size());
		List<String> names = new ArrayList<>(NAMES);
		List<Property> properties = Stream.generate(() -> names.remove(this.random.nextInt(names.size())))
			.limit(2 + this.random.nextInt(4))
			.map((property) -> new Property(type(), property, this.random.nextBoolean()))
			.map((property) -> GETTERS_ONLY.contains(kind) ? property.withoutFlagName() : property)
			.toList();
		this.source.append(kind.write(name, properties, this.known.isEmpty() ? "Object" : pick(this.known)))
			.append('\n');
		((kind == Kind.GENERIC) ? this.generic : LOSSY.contains(kind) ? this.lossy : this.known).add(name);
		if (kind == Kind.SUBCLASS) {
			this.known.add(name + "Base");
		}
	}

	private String type() {
		String type = (this.random.nextInt(4) > 0 || this.known.isEmpty()) ? pick(TYPES) : pick(this.known);
		String boxed = type.matches("[a-z]+") ? "Integer" : type;
		return switch (this.random.nextInt(10)) {
			case 0 -> "List<%s>".formatted(boxed);
			case 1 -> "Map<String, %s>".formatted(boxed);
			case 2, 4 -> pick(ORDERED).formatted(pick(KEYS));
			case 3 -> this.generic.isEmpty() ? type : "%s<%s>".formatted(pick(this.generic), boxed);
			default -> type;
		};
	}

	private String pick(List<String> candidates) {
		return candidates.get(this.random.nextInt(candidates.size()));
	}

	/**
	 * A property of a class.
	 *
	 * @param type its type
	 * @param name the name of its field
	 * @param lombok whether its accessors have the names that Lombok gives them, rather
	 * than those of an editor
	 */
	private record Property(String type, String name, boolean lombok) {

		// Without a setter, Jackson does not find the field 'isOpen' of 'isOpen()'
		Property withoutFlagName() {
			return declaration().equals("boolean isOpen") ? new Property(this.type, "open", this.lombok) : this;
		}

		String declaration() {
			return this.type + " " + this.name;
		}

		String getter() {
			String prefix = this.type.equals("boolean") ? "is" : "get";
			return "public %s %s() { return this.%s; }".formatted(this.type, accessor(prefix), this.name);
		}

		String setter(String returned, String last) {
			return "public %s %s(%s) { this.%s = %s; %s}".formatted(returned, accessor("set"), declaration(), this.name,
					this.name, last);
		}

		private String accessor(String prefix) {
			boolean flag = this.type.equals("boolean") && this.name.equals("isOpen");
			String base = flag ? "Open" : this.name;
			boolean kept = !this.lombok && base.length() > 1 && Character.isUpperCase(base.charAt(1));
			return prefix + (kept ? base : StringUtils.capitalize(base));
		}

	}

	/**
	 * The ways in which people write classes.
	 */
	private enum Kind {

		BEAN {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s %s %s %s }".formatted(name, fields("private ", properties),
						each(properties, Property::getter), each(properties, (each) -> each.setter("void", "")),
						COMPUTED);
			}
		},

		CHAINED {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s %s %s }".formatted(name, fields("private ", properties),
						each(properties, Property::getter),
						each(properties, (each) -> each.setter(name, "return this; ")));
			}
		},

		RECORD {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public record %s(%s) { }".formatted(name, parameters(properties));
			}
		},

		// Has only types that CBOR can write without Jackson
		SIMPLE {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public record %s(Map<String, Integer> counts, List<Long> ids, Collection<String> tags) { }"
					.formatted(name);
			}
		},

		FIELDS {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s }".formatted(name, fields("public ", properties));
			}
		},

		STRUCT {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s %s }".formatted(name, fields("public final ", properties),
						constructor(name, properties));
			}
		},

		OPTIONAL {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %1$s { private %2$s line; %3$s %4$s }".formatted(name, other,
						"public Optional<%1$s> getLine() { return Optional.ofNullable(this.line); }".formatted(other),
						"public void setLine(%1$s line) { this.line = line; }".formatted(other));
			}
		},

		IMMUTABLE {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static final class %s { %s %s %s %s }".formatted(name,
						fields("private final ", properties), constructor(name, properties),
						each(properties, Property::getter), COMPUTED);
			}
		},

		CONSTRUCTORS {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s %s public %s(%s) { throw new IllegalStateException(); } %s }"
					.formatted(name, fields("private final ", properties), constructor(name, properties), name,
							properties.get(0).declaration(), each(properties, Property::getter));
			}
		},

		BUILDER {
			@Override
			String write(String name, List<Property> properties, String other) {
				String builder = "@JsonPOJOBuilder(withPrefix = \"\") public static class %sBuilder { %s %s %s }"
					.formatted(name, fields("private ", properties), each(properties, (
							each) -> "@JsonProperty(\"%2$s\") public %1$sBuilder %2$s(%3$s) { this.%2$s = %2$s; return this; }"
								.formatted(name, each.name(), each.declaration())),
							"public %s build() { return new %s(%s); }".formatted(name, name,
									joined(properties, Property::name)));
				return "@JsonDeserialize(builder = %1$s.%1$sBuilder.class) public static class %1$s { %2$s %3$s %4$s %5$s }"
					.formatted(name, fields("private final ", properties),
							constructor(name, properties).replace("public", "private"),
							each(properties,
									(each) -> "@JsonProperty(\"%s\") %s".formatted(each.name(), each.getter())),
							builder);
			}
		},

		ENTITY {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { private Long id; private final List<%s> lines = new ArrayList<>(); %s %s %s %s }"
					.formatted(name, other, fields("private ", properties), each(properties, Property::getter),
							"protected %s() { } public Long getId() { return this.id; }".formatted(name),
							"public List<%s> getLines() { return Collections.unmodifiableList(this.lines); }"
								.formatted(other));
			}
		},

		NAMING {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "@JsonNaming(PropertyNamingStrategies.UpperSnakeCaseStrategy.class) "
						+ ENTITY.write(name, properties, other);
			}
		},

		RENAMED {
			@Override
			String write(String name, List<Property> properties, String other) {
				return ENTITY.write(name, properties, other)
					.replaceAll("public [^(){}]+ (get|is)(\\w+)\\(\\)", "@JsonProperty(\"the$2\") $0");
			}
		},

		JAXB {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { protected List<%s> line; %s %s %s %s }".formatted(name, other,
						fields("protected ", properties), each(properties, Property::getter),
						each(properties, (each) -> each.setter("void", "")),
						"public List<%s> getLine() { if (this.line == null) { this.line = new ArrayList<>(); } return this.line; }"
							.formatted(other));
			}
		},

		GETTERS {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s }".formatted(name,
						"private final Map<String, %1$s> lines = new TreeMap<>(); public Map<String, %1$s> getLines() { return this.lines; }"
							.formatted(other));
			}
		},

		SUBCLASS {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %1$sBase { private String id; public String getId() { return this.id; } public void setId(String id) { this.id = id; } } public static class %1$s extends %1$sBase { %2$s %3$s %4$s }"
					.formatted(name, fields("private ", properties), each(properties, Property::getter),
							each(properties, (each) -> each.setter("void", "")));
			}
		},

		CONVENIENCE {
			@Override
			String write(String name, List<Property> properties, String other) {
				return BEAN.write(name, properties, other)
					.replaceFirst("\\{", "{ public %1$s() { } public %1$s(%2$s) { throw new IllegalStateException(); }"
						.formatted(name, parameters(properties)));
			}
		},

		SPARSE {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "@JsonInclude(JsonInclude.Include.NON_EMPTY) " + RECORD.write(name, properties, other);
			}
		},

		INITIALIZED {
			@Override
			String write(String name, List<Property> properties, String other) {
				return """
						@JsonInclude(JsonInclude.Include.NON_NULL) public static class %s { %s public String text = "a";
						@JsonInclude(JsonInclude.Include.NON_DEFAULT) public boolean enabled = true;
						@JsonInclude(JsonInclude.Include.NON_DEFAULT) public Integer limit = 5;
						@JsonInclude(JsonInclude.Include.NON_ABSENT) public Optional<String> note; }""".formatted(name,
						fields("public ", properties));
			}
		},

		LIST {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s extends ArrayList<%s> { private int total; public int getTotal() { return this.total; } public void setTotal(int total) { this.total = total; } }"
					.formatted(name, other);
			}
		},

		FLUENT {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s %s }"
					.formatted(name, fields("private ", properties), each(properties,
							(each) -> "public %s() { return this.%s; }".formatted(each.declaration(), each.name())));
			}
		},

		SETTERS {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s { %s %s }".formatted(name, fields("private ", properties),
						each(properties, (each) -> each.setter("void", "")));
			}
		},

		GENERATED {
			@Override
			String write(String name, List<Property> properties, String other) {
				return BEAN.write(name, properties, other)
					.replaceFirst("\\{",
							"{ private final UUID key = UUID.randomUUID(); public UUID getKey() { return this.key; }");
			}
		},

		SHADOWING {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %1$sBase { %2$s } public static class %1$s extends %1$sBase { %2$s }"
					.formatted(name, fields("public ", properties));
			}
		},

		UNSUPPORTED {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public record %s(BitSet days) { }".formatted(name);
			}
		},

		GENERIC {
			@Override
			String write(String name, List<Property> properties, String other) {
				return "public static class %s<T> { private T first; private List<T> more; public T getFirst() { return this.first; } public void setFirst(T first) { this.first = first; } public List<T> getMore() { return this.more; } public void setMore(List<T> more) { this.more = more; } }"
					.formatted(name);
			}
		};

		private static final String COMPUTED = """
				public List<String> getNothing() { return null; }
				public List<String> getFixed() { return List.of("a"); }
				public Map<String, Integer> getFresh() { return new HashMap<>(Map.of("a", 1)); }
				public int getComputed() { return 7; }
				""";

		abstract String write(String name, List<Property> properties, String other);

		private static String fields(String modifiers, List<Property> properties) {
			return each(properties, (each) -> modifiers + each.declaration() + ";");
		}

		private static String constructor(String name, List<Property> properties) {
			return "public %s(%s) { %s }".formatted(name, parameters(properties),
					each(properties, (each) -> "this.%1$s = %1$s;".formatted(each.name())));
		}

		private static String parameters(List<Property> properties) {
			return joined(properties, Property::declaration);
		}

		private static String joined(List<Property> properties, Function<Property, String> writer) {
			return properties.stream().map(writer).collect(Collectors.joining(", "));
		}

		private static String each(List<Property> properties, Function<Property, String> writer) {
			return properties.stream().map(writer).collect(Collectors.joining(" "));
		}

	}

}
