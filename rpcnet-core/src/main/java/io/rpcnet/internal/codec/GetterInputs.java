package io.rpcnet.internal.codec;

import java.io.IOException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.contract.ClassFiles;
import io.rpcnet.internal.contract.Supertypes;

/**
 * Finds the fields from which a getter computes its value, by reading its bytecode and
 * that of the methods which it calls in its own class. A field that the getter sets from
 * other fields is a cache, not an input.
 */
final class GetterInputs extends MethodVisitor {

	private final List<Class<?>> classes;

	private final Set<String> visited = new HashSet<>();

	private final Set<String> read = new HashSet<>();

	private final Set<String> written = new HashSet<>();

	private boolean unknown;

	private GetterInputs(Class<?> type) {
		super(SpringAsmInfo.ASM_VERSION);
		this.classes = Supertypes.all(type).filter((each) -> !Libraries.contain(each)).toList();
	}

	/**
	 * Return a test for the names of fields, which accepts all if there is no bytecode.
	 */
	static Predicate<String> of(@Nullable Member getter, Class<?> type) {
		if (!(getter instanceof Method method)) {
			return (field) -> getter == null || field.equals(getter.getName());
		}
		GetterInputs inputs = new GetterInputs(type);
		inputs.follow(Type.getInternalName(type), method.getName() + Type.getMethodDescriptor(method));
		boolean computed = !inputs.written.containsAll(inputs.read);
		return (field) -> inputs.unknown
				|| (inputs.read.contains(field) && !(computed && inputs.written.contains(field)));
	}

	private void follow(String owner, String method) {
		if (isOwn(owner) && !method.startsWith("<init>") && this.visited.add(method)) {
			this.classes.forEach((type) -> visit(type, method));
		}
	}

	private boolean isOwn(String owner) {
		return this.classes.stream().map(Type::getInternalName).anyMatch(owner::equals);
	}

	private void visit(Class<?> type, String method) {
		try {
			ClassFiles.read(type).accept(new ClassVisitor(this.api) {

				@Override
				public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
						@Nullable String signature, String @Nullable [] exceptions) {
					return method.equals(name + descriptor) ? GetterInputs.this : null;
				}

			}, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
		}
		catch (IOException | IllegalArgumentException ex) {
			this.unknown = true;
		}
	}

	@Override
	public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
		if (isOwn(owner)) {
			((opcode == Opcodes.PUTFIELD) ? this.written : this.read).add(name);
		}
	}

	@Override
	public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
		follow(owner, name + descriptor);
	}

	@Override
	public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
		for (Object argument : arguments) {
			if (argument instanceof Handle lambda) {
				follow(lambda.getOwner(), lambda.getName() + lambda.getDesc());
			}
		}
	}

}
