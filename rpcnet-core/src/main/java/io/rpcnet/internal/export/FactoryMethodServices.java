package io.rpcnet.internal.export;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

import io.rpcnet.RpcService;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.settings.BoundProperties;

/**
 * Finds services whose {@code @Bean} method declares only their contract as return type.
 * <p>
 * The condition for the listener is evaluated before beans are created. At that time
 * Spring knows only the declared type, which a client for the same contract also has. So
 * this class reads in the method's bytecode which classes it instantiates.
 */
public final class FactoryMethodServices {

	private FactoryMethodServices() {
	}

	/**
	 * Return whether a bean is a service that is not recognizable by its type.
	 */
	static boolean isCreatedAsService(ConfigurableListableBeanFactory beans, String name) {
		MethodMetadata method = factoryMethod(beans, name);
		if (method == null || isOfLibrary(method.getDeclaringClassName())) {
			return false;
		}
		Class<?> returned = beans.getType(name, false);
		ClassLoader loader = beans.getBeanClassLoader();
		return returned != null && !ClassUtils.isPrimitiveOrWrapper(returned) && !isService(returned)
				&& typesMadeBy(method, loader).stream().anyMatch((made) -> isService(made, returned, loader));
	}

	private static @Nullable MethodMetadata factoryMethod(ConfigurableListableBeanFactory beans, String name) {
		return (beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition)
				? definition.getFactoryMethodMetadata() : null;
	}

	/**
	 * Return whether Spring or this library defines a bean. Nearly all beans are such
	 * ones, and none of them is a service or injects a client.
	 */
	public static boolean isOfLibrary(ConfigurableListableBeanFactory beans, String name) {
		return BoundProperties.prefix(name) != null || isOfLibrary(declaringClass(beans, name));
	}

	/**
	 * Return whether Spring Boot or this library defines a bean. A service may be in any
	 * other package.
	 */
	static boolean isAutoConfigured(ConfigurableListableBeanFactory beans, String name) {
		String declaring = declaringClass(beans, name);
		return (declaring.startsWith("org.springframework.boot.") && declaring.contains(".autoconfigure."))
				|| (declaring.startsWith("io.rpcnet.") && isOfLibrary(beans, name));
	}

	private static String declaringClass(ConfigurableListableBeanFactory beans, String name) {
		MethodMetadata method = factoryMethod(beans, name);
		if (method != null) {
			return method.getDeclaringClassName();
		}
		// Spring names imported configurations and properties beans after their class.
		// Other beans of its classes may be factories of services
		String type = beans.getBeanDefinition(name).getBeanClassName();
		return (type != null && name.endsWith(type)) ? type : "";
	}

	private static boolean isOfLibrary(String declaring) {
		boolean ours = declaring.startsWith("io.rpcnet.")
				&& (declaring.endsWith("AutoConfiguration") || declaring.contains("AutoConfiguration$"));
		return ours || Contract.isOfFramework(declaring);
	}

	private static boolean isService(String name, Class<?> returned, @Nullable ClassLoader loader) {
		try {
			Class<?> type = ClassUtils.forName(name, loader);
			return returned.isAssignableFrom(type) && isService(type);
		}
		catch (ClassNotFoundException | LinkageError ex) {
			// If the method is called, it fails with a clear message
			return false;
		}
	}

	public static boolean isService(Class<?> type) {
		return AnnotatedElementUtils.hasAnnotation(type, RpcService.class);
	}

	private static Set<String> typesMadeBy(MethodMetadata method, @Nullable ClassLoader loader) {
		Set<String> types = new LinkedHashSet<>();
		String file = ClassUtils.convertClassNameToResourcePath(method.getDeclaringClassName()) + ".class";
		try (InputStream code = (loader != null) ? loader.getResourceAsStream(file) : null) {
			if (code != null) {
				new ClassReader(code).accept(finder(method.getMethodName(), types),
						ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
			}
		}
		catch (IOException ex) {
			// Treated as no service. @RpcService on the declared type still works
		}
		return types;
	}

	private static ClassVisitor finder(String method, Set<String> types) {
		return new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
					@Nullable String signature, String @Nullable [] exceptions) {
				return name.equals(method) ? collector(types) : null;
			}

		};
	}

	// Collects the classes that a method instantiates, and those that its calls return
	private static MethodVisitor collector(Set<String> types) {
		return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public void visitTypeInsn(int opcode, String type) {
				if (opcode == Opcodes.NEW) {
					types.add(Type.getObjectType(type).getClassName());
				}
			}

			@Override
			public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
				Type returned = Type.getReturnType(descriptor);
				if (returned.getSort() == Type.OBJECT) {
					types.add(returned.getClassName());
				}
			}

		};
	}

}
