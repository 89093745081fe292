package io.rpcnet.aot;

import java.lang.reflect.Constructor;
import java.util.stream.Stream;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.javapoet.ClassName;

/**
 * Creates contexts for AOT processing. Uses reflection, because the constructor takes a
 * {@code ClassNameGenerator} in Spring Framework 7.0, and a {@code NameGenerator} in 7.1.
 */
public final class GenerationContexts {

	private GenerationContexts() {
	}

	/**
	 * Create a context that keeps generated files in memory.
	 */
	public static GenerationContext inMemory() {
		Constructor<?> constructor = Stream.of(DefaultGenerationContext.class.getConstructors())
			.filter((candidate) -> candidate.getParameterCount() == 2)
			.findFirst()
			.orElseThrow();
		try {
			Object names = constructor.getParameterTypes()[0].getConstructor(ClassName.class)
				.newInstance(ClassName.get(GenerationContexts.class));
			return (GenerationContext) constructor.newInstance(names, new InMemoryGeneratedFiles());
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
