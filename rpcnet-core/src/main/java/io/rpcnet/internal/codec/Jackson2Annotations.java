package io.rpcnet.internal.codec;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonSerialize;

import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.contract.ClassFiles;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about the annotations of Jackson 2's databind module, which Jackson 3 ignores,
 * unless the same place also has the annotation of Jackson 3. It reads bytecode, because
 * reflection omits these annotations if Jackson 2 is not on the classpath.
 */
final class Jackson2Annotations extends ClassVisitor {

	private static final Logger logger = LoggerFactory.getLogger(Jackson2Annotations.class);

	private static final String JACKSON_2 = "com.fasterxml.jackson.databind.annotation";

	private static final String JACKSON_3 = JsonSerialize.class.getPackageName();

	private final Class<?> type;

	/** The annotated class or property. */
	private final String place;

	private final Set<String> ignored;

	private final Set<String> applied;

	private final Set<String> visited;

	private Jackson2Annotations(Class<?> type, String place, Set<String> ignored, Set<String> applied,
			Set<String> visited) {
		super(SpringAsmInfo.ASM_VERSION);
		this.type = type;
		this.place = place;
		this.ignored = ignored;
		this.applied = applied;
		this.visited = visited;
	}

	/**
	 * Check the classes in a type, and their named subtypes.
	 * @param checked the classes to skip, to which the others are added
	 */
	static void check(ObjectMapper mapper, JavaType declared, Set<Class<?>> checked) {
		for (JavaType type : new TypeInspector(mapper).inspect(declared)) {
			Class<?> raw = type.getRawClass();
			if (isOfApplication(raw) && checked.add(raw)) {
				check(mapper, raw);
				TypeInspector.subtypes(mapper, type).forEach((subtype) -> check(mapper, subtype, checked));
			}
		}
	}

	private static boolean isOfApplication(Class<?> type) {
		return !type.isPrimitive() && !type.isArray() && !Libraries.contain(type) && !Contract.isOfFramework(type);
	}

	private static void check(ObjectMapper mapper, Class<?> type) {
		Set<String> ignored = new TreeSet<>();
		Set<String> applied = new HashSet<>();
		Supertypes.all(type)
			.flatMap((each) -> Stream.concat(Stream.of(each),
					Stream.ofNullable(mapper.serializationConfig().findMixInClassFor(each))))
			.filter(Jackson2Annotations::isOfApplication)
			.forEach((each) -> new Jackson2Annotations(each, "the class", ignored, applied, new HashSet<>()).read());
		ignored.removeAll(applied);
		if (!ignored.isEmpty()) {
			StartupWarning.INEFFECTIVE_ANNOTATION.reportFor(type.getName(), logger,
					"Values of {} are sent and read without these annotations of Jackson 2, because RpcNet uses Jackson 3: {}. "
							+ "Add the same annotations from the {} package, directly or with a mix-in",
					type.getName(), String.join(", ", ignored), JACKSON_3);
		}
	}

	private void read() {
		try {
			ClassFiles.read(this.type).accept(this, ClassReader.SKIP_CODE);
		}
		catch (FileNotFoundException ex) {
			// A generated class, or a native image, whose classes are checked on the JVM
		}
		catch (IOException | IllegalArgumentException | IndexOutOfBoundsException ex) {
			logger.warn(
					"Cannot read the class file of {} to check it for annotations of Jackson 2, which RpcNet ignores: {}",
					this.type.getName(), ex.toString());
		}
	}

	@Override
	public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
		return add(descriptor, this.place);
	}

	@Override
	public FieldVisitor visitField(int access, String name, String descriptor, @Nullable String signature,
			@Nullable Object value) {
		return new FieldVisitor(this.api) {

			@Override
			public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
				return add(annotation, property(name));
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
				return add(annotation, property(name));
			}

			@Override
			public @Nullable AnnotationVisitor visitParameterAnnotation(int index, String annotation, boolean visible) {
				return add(annotation, (index < parameters.size()) ? parameters.get(index) : "parameter " + index);
			}

		};
	}

	private static String property(String member) {
		return "'" + StringUtils.uncapitalize(member.replaceFirst("^(get|is|set)(?=\\p{Lu})", "")) + "'";
	}

	private @Nullable AnnotationVisitor add(String descriptor, String place) {
		String name = Type.getType(descriptor).getClassName();
		String use = "@%s on %s".formatted(ClassUtils.getShortName(name), place);
		if (name.startsWith(JACKSON_2)) {
			this.ignored.add(use);
		}
		else if (name.startsWith(JACKSON_3)) {
			this.applied.add(use);
		}
		else if (this.visited.add(name + place) && ClassUtils.isPresent(name, this.type.getClassLoader())) {
			Class<?> annotation = ClassUtils.resolveClassName(name, this.type.getClassLoader());
			if (annotation.isAnnotationPresent(JacksonAnnotationsInside.class)) {
				new Jackson2Annotations(annotation, place, this.ignored, this.applied, this.visited).read();
			}
		}
		return null;
	}

}
