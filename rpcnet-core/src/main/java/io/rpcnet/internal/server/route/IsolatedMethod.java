package io.rpcnet.internal.server.route;

import java.io.IOException;
import java.lang.reflect.Method;

import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.asm.TypePath;
import org.springframework.asm.TypeReference;

import io.rpcnet.internal.contract.ClassFiles;

/**
 * Copies one method, with the annotations of its parameters, into an interface of its
 * own. A validator rejects a whole class for one constraint that it does not support, but
 * accepts the copies of the other methods.
 */
final class IsolatedMethod extends ClassLoader {

	private IsolatedMethod(Class<?> owner) {
		super(owner.getClassLoader());
	}

	/**
	 * Copy a method.
	 * @param elements whether to keep the annotations of type arguments
	 * @return the copy, or null if there is no bytecode, as in a native image
	 */
	static @Nullable Method copy(Method method, boolean elements) {
		Class<?> owner = method.getDeclaringClass();
		try {
			ClassWriter writer = new ClassWriter(0);
			ClassFiles.read(owner).accept(new Copier(method, elements, writer), ClassReader.SKIP_CODE);
			byte[] code = writer.toByteArray();
			return new IsolatedMethod(owner).defineClass(null, code, 0, code.length).getDeclaredMethods()[0];
		}
		catch (IOException | IllegalArgumentException ex) {
			return null;
		}
	}

	private static final class Copier extends ClassVisitor {

		private final Method method;

		private final boolean elements;

		private final ClassWriter writer;

		private Copier(Method method, boolean elements, ClassWriter writer) {
			super(SpringAsmInfo.ASM_VERSION);
			this.method = method;
			this.elements = elements;
			this.writer = writer;
		}

		@Override
		public void visit(int version, int access, String name, @Nullable String signature, String parent,
				String[] interfaces) {
			this.writer.visit(version, Opcodes.ACC_INTERFACE | Opcodes.ACC_ABSTRACT, name + "Constraints", signature,
					"java/lang/Object", null);
		}

		@Override
		public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
				@Nullable String signature, String @Nullable [] exceptions) {
			if (!name.equals(this.method.getName()) || !descriptor.equals(Type.getMethodDescriptor(this.method))) {
				return null;
			}
			return new MethodVisitor(this.api, this.writer.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT, name,
					descriptor, signature, null)) {

				@Override
				public @Nullable AnnotationVisitor visitTypeAnnotation(int target, @Nullable TypePath path,
						String annotation, boolean visible) {
					boolean kept = Copier.this.elements
							&& new TypeReference(target).getSort() == TypeReference.METHOD_FORMAL_PARAMETER;
					return kept ? super.visitTypeAnnotation(target, path, annotation, visible) : null;
				}

			};
		}

	}

}
