package io.rpcnet.internal.check.payload;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonSerialize;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.check.Finding.Severity;
import io.rpcnet.internal.codec.Payload;
import io.rpcnet.internal.codec.TypeInspector;
import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.contract.ClassFiles;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Finds the annotations of Jackson 2's databind module, which Jackson 3 ignores, unless
 * the same place also has the annotation of Jackson 3. It reads bytecode, because
 * reflection omits these annotations if Jackson 2 is not on the classpath. Not
 * thread-safe.
 */
final class Jackson2Annotations {

	private static final Logger logger = LoggerFactory.getLogger(Jackson2Annotations.class);

	private static final String JACKSON_2 = "com.fasterxml.jackson.databind.annotation";

	private static final String JACKSON_3 = JsonSerialize.class.getPackageName();

	/** The descriptors of dates, times and numbers, whose serializers are formats. */
	private static final Pattern FORMATTED = Pattern
		.compile(".*([SIJFD]|.java/((time|math|sql)/\\w+|util/Date|lang/(Short|Integer|Long|Float|Double));)");

	private final boolean applicable;

	private final Set<List<?>> seen = new HashSet<>();

	/**
	 * Create a check.
	 * @param applicable whether the application has a mapper of Jackson 2, with which a
	 * serializer may mask a value over HTTP
	 */
	Jackson2Annotations(boolean applicable) {
		this.applicable = applicable;
	}

	/** Check the classes in a payload, and their named subtypes. */
	List<Finding> check(Payload payload) {
		List<Finding> findings = new ArrayList<>();
		try {
			if (payload.plain()) {
				checkPlain(ResolvableType.forType(payload.type()), payload, findings);
			}
			else {
				checkContent(payload.mapper().constructType(payload.type()), payload, findings);
			}
		}
		catch (RuntimeException | LinkageError ex) {
			// The type needs another format, or the codec reports it as unusable
			logger.debug("Cannot check the annotations of {}", payload.type(), ex);
		}
		return findings;
	}

	// Does not load Jackson
	private void checkPlain(ResolvableType type, Payload payload, List<Finding> findings) {
		Class<?> raw = type.toClass();
		Stream.of(type.getGenerics()).forEach((content) -> checkPlain(content, payload, findings));
		if (raw.isRecord() && this.seen.add(List.of(raw, payload.sent()))) {
			check(raw, Stream.of(raw), payload, findings);
			for (RecordComponent component : raw.getRecordComponents()) {
				checkPlain(ResolvableType.forType(component.getGenericType()), payload, findings);
			}
		}
	}

	private void checkContent(JavaType declared, Payload payload, List<Finding> findings) {
		ObjectMapper mapper = payload.mapper();
		for (JavaType type : payload.inspector().get().inspect(declared)) {
			Class<?> raw = type.getRawClass();
			if (isOfApplication(raw) && this.seen.add(List.of(raw, payload.sent()))) {
				check(raw, Supertypes.withMixIns(raw, mapper.serializationConfig()::findMixInClassFor), payload,
						findings);
				TypeInspector.subtypes(mapper, type).forEach((subtype) -> checkContent(subtype, payload, findings));
			}
		}
	}

	private static boolean isOfApplication(Class<?> type) {
		return !type.isPrimitive() && !type.isArray() && !Libraries.contain(type) && !Contract.isOfFramework(type);
	}

	private void check(Class<?> type, Stream<Class<?>> sources, Payload payload, List<Finding> findings) {
		Uses uses = new Uses(new TreeSet<>(), new HashSet<>(), new HashSet<>());
		sources.filter(Jackson2Annotations::isOfApplication)
			.forEach((each) -> new Reader(each, "the class", "", uses, new HashSet<>()).read());
		uses.ignored().removeAll(uses.applied());
		if (!uses.ignored().isEmpty()) {
			boolean leak = this.applicable && payload.sent() && !payload.application().isOptedOut()
					&& !Collections.disjoint(uses.ignored(), uses.masking());
			findings.add(new Finding(StartupWarning.INEFFECTIVE_ANNOTATION, type.getName(),
					leak ? Severity.ERROR : Severity.WARNING,
					("Values of %s are sent and read without these annotations of Jackson 2, because RpcNet uses Jackson 3: %s. "
							+ "Add the same annotations from the %s package, directly or with a mix-in")
						.formatted(type.getName(), String.join(", ", uses.ignored()), JACKSON_3)));
		}
	}

	/**
	 * The annotations of a class, each with its place.
	 *
	 * @param ignored those of Jackson 2
	 * @param applied those of Jackson 3
	 * @param masking those of Jackson 2 that may mask a value
	 */
	private record Uses(Set<String> ignored, Set<String> applied, Set<String> masking) {
	}

	private static final class Reader extends ClassVisitor {

		private final Class<?> type;

		/** The annotated class or property. */
		private final String place;

		/** The descriptor of the annotated property. */
		private final String valueType;

		private final Uses uses;

		private final Set<String> visited;

		private Reader(Class<?> type, String place, String valueType, Uses uses, Set<String> visited) {
			super(SpringAsmInfo.ASM_VERSION);
			this.type = type;
			this.place = place;
			this.valueType = valueType;
			this.uses = uses;
			this.visited = visited;
		}

		private void read() {
			try {
				ClassFiles.read(this.type).accept(this, ClassReader.SKIP_CODE);
			}
			catch (FileNotFoundException ex) {
				// A generated class, or a native image, whose classes are checked on the
				// JVM
			}
			catch (IOException | IllegalArgumentException | IndexOutOfBoundsException ex) {
				logger.warn(
						"Cannot read the class file of {} to check it for annotations of Jackson 2, which RpcNet ignores: {}",
						this.type.getName(), ex.toString());
			}
		}

		@Override
		public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
			return add(descriptor, this.place, this.valueType);
		}

		@Override
		public FieldVisitor visitField(int access, String name, String descriptor, @Nullable String signature,
				@Nullable Object value) {
			return new FieldVisitor(this.api) {

				@Override
				public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
					return add(annotation, property(name), descriptor);
				}

			};
		}

		@Override
		public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
				String @Nullable [] exceptions) {
			List<String> parameters = new ArrayList<>();
			return new MethodVisitor(this.api) {

				@Override
				public void visitParameter(@Nullable String parameter, int modifiers) {
					parameters.add(property(String.valueOf(parameter)));
				}

				@Override
				public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
					return add(annotation, property(name), descriptor);
				}

				@Override
				public @Nullable AnnotationVisitor visitParameterAnnotation(int index, String annotation,
						boolean visible) {
					return add(annotation, (index < parameters.size()) ? parameters.get(index) : "parameter " + index,
							descriptor);
				}

			};
		}

		private static String property(String member) {
			return "'" + StringUtils.uncapitalize(member.replaceFirst("^(get|is|set)(?=\\p{Lu})", "")) + "'";
		}

		private @Nullable AnnotationVisitor add(String descriptor, String place, String valueType) {
			String name = Type.getType(descriptor).getClassName();
			String use = "@%s on %s".formatted(ClassUtils.getShortName(name), place);
			if (name.startsWith(JACKSON_2)) {
				this.uses.ignored().add(use);
				if (name.endsWith(JsonSerialize.class.getSimpleName()) && !FORMATTED.matcher(valueType).matches()) {
					this.uses.masking().add(use);
				}
			}
			else if (name.startsWith(JACKSON_3)) {
				this.uses.applied().add(use);
			}
			else if (this.visited.add(name + place) && ClassUtils.isPresent(name, this.type.getClassLoader())) {
				Class<?> annotation = ClassUtils.resolveClassName(name, this.type.getClassLoader());
				if (annotation.isAnnotationPresent(JacksonAnnotationsInside.class)) {
					new Reader(annotation, place, valueType, this.uses, this.visited).read();
				}
			}
			return null;
		}

	}

}
