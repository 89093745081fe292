package io.rpcnet.internal.check.service;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.asm.TypePath;
import org.springframework.asm.TypeReference;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

import io.rpcnet.internal.check.Finding;
import io.rpcnet.internal.contract.ClassFiles;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.contract.ContractMethod;
import io.rpcnet.internal.contract.Supertypes;
import io.rpcnet.internal.log.StartupWarning;

/**
 * Warns about the constraints of a service in an application that has no validator. It
 * reads bytecode, because reflection omits these annotations if Jakarta Validation is not
 * on the classpath.
 */
final class MissingValidator {

	private static final Logger logger = LoggerFactory.getLogger(MissingValidator.class);

	private static final String JAKARTA = "jakarta.validation.";

	private static final String HIBERNATE = "org.hibernate.validator.";

	private final Contract contract;

	private final Class<?> service;

	private final Set<String> constrained = new TreeSet<>();

	private MissingValidator(Contract contract, Class<?> service) {
		this.contract = contract;
		this.service = service;
	}

	/** Find the methods of a contract whose arguments a validator would check. */
	static List<Finding> find(Contract contract, Class<?> service) {
		Set<String> methods = new MissingValidator(contract, service).constrainedMethods();
		return methods.isEmpty() ? List.of() : List.of(Finding.warning(StartupWarning.IGNORED_CONSTRAINT,
				contract.name(),
				"The constraints of the methods %s in %s are not applied to RPC calls, because the application has no validator. Add the spring-boot-starter-validation dependency"
					.formatted(methods, service.getName())));
	}

	private Set<String> constrainedMethods() {
		List<Class<?>> types = Stream.of(this.contract.type(), this.service)
			.flatMap(Supertypes::all)
			.distinct()
			.toList();
		for (Class<?> type : types) {
			read(type, new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
						@Nullable String signature, String @Nullable [] exceptions) {
					return isExported(name, Type.getArgumentCount(descriptor)) ? new Annotations(name) : null;
				}

			});
		}
		return this.constrained;
	}

	// The parameter types of a generic method differ between its declarations
	private boolean isExported(String name, int parameters) {
		return this.contract.methods()
			.stream()
			.map(ContractMethod::javaMethod)
			.anyMatch((method) -> method.getName().equals(name) && method.getParameterCount() == parameters);
	}

	private boolean isCustomConstraint(String annotation) {
		if (annotation.startsWith(HIBERNATE)) {
			return true;
		}
		Set<String> meta = new TreeSet<>();
		ClassLoader loader = this.service.getClassLoader();
		if (ClassUtils.isPresent(annotation, loader)) {
			read(ClassUtils.resolveClassName(annotation, loader), new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

				@Override
				public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
					meta.add(Type.getType(descriptor).getClassName());
					return null;
				}

			});
		}
		return meta.contains("jakarta.validation.Constraint");
	}

	private static void read(Class<?> type, ClassVisitor visitor) {
		if (type.getClassLoader() == null) {
			// A class of the JDK, which has no constraints and may be too new to read
			return;
		}
		try {
			ClassFiles.read(type).accept(visitor, ClassReader.SKIP_CODE);
		}
		catch (FileNotFoundException ex) {
			// A generated class, or a native image, whose classes are checked on the JVM
		}
		catch (IOException | IllegalArgumentException | IndexOutOfBoundsException ex) {
			logger.warn("Cannot read the class file of {} to check it for constraints, which need a validator: {}",
					type.getName(), ex.toString());
		}
	}

	/** Visits the annotations of one method. */
	private final class Annotations extends MethodVisitor {

		private final String method;

		private Annotations(String method) {
			super(SpringAsmInfo.ASM_VERSION);
			this.method = method;
		}

		// A standard constraint here applies to the result. Any other may apply to the
		// arguments.
		@Override
		public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
			String name = Type.getType(descriptor).getClassName();
			return addIf(!name.startsWith(JAKARTA) && isCustomConstraint(name));
		}

		@Override
		public @Nullable AnnotationVisitor visitParameterAnnotation(int index, String descriptor, boolean visible) {
			return addIf(validatesArgument(descriptor));
		}

		@Override
		public @Nullable AnnotationVisitor visitTypeAnnotation(int reference, @Nullable TypePath path,
				String descriptor, boolean visible) {
			return addIf(new TypeReference(reference).getSort() == TypeReference.METHOD_FORMAL_PARAMETER
					&& validatesArgument(descriptor));
		}

		private boolean validatesArgument(String descriptor) {
			String name = Type.getType(descriptor).getClassName();
			return name.startsWith(JAKARTA) || name.equals(Validated.class.getName()) || isCustomConstraint(name);
		}

		private @Nullable AnnotationVisitor addIf(boolean validated) {
			if (validated) {
				MissingValidator.this.constrained.add(this.method);
			}
			return null;
		}

	}

}
