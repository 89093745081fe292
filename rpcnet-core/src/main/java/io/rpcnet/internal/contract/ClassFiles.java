package io.rpcnet.internal.contract;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;

import org.springframework.asm.ClassReader;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/**
 * Reads the bytecode of a class.
 */
public final class ClassFiles {

	private ClassFiles() {
	}

	/**
	 * Return a reader of a class's bytecode.
	 * @throws FileNotFoundException for a generated class, and in a native image
	 */
	public static ClassReader read(Class<?> type) throws IOException {
		try (InputStream code = new ClassPathResource(ClassUtils.getClassFileName(type), type).getInputStream()) {
			return new ClassReader(code);
		}
	}

}
