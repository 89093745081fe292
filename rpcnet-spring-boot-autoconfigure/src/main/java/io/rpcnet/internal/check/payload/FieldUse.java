package io.rpcnet.internal.check.payload;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

import io.rpcnet.internal.codec.jackson.support.Libraries;
import io.rpcnet.internal.contract.ClassFiles;
import io.rpcnet.internal.contract.Supertypes;

/**
 * Finds how a method or constructor uses the fields of its class, by reading its bytecode
 * and that of the methods which it calls in that class. It runs none of them.
 */
final class FieldUse extends MethodVisitor {

	private static final String CONSTRUCTOR = "<init>";

	/** Clocks, counters and random values. */
	private static final Pattern GENERATOR = Pattern.compile(
			".*\\.(now|currentTimeMillis|nanoTime|(random|generate)\\w*|next(Id|Int|Long)|incrementAndGet|getAnd\\w+)\\(.*"
					+ "|java/util/Date\\.<init>\\(\\)V");

	/** A static method that returns such a type from nothing is taken for a generator. */
	private static final Pattern ID_OR_TIME = Pattern
		.compile("\\(\\)(J|Ljava/(lang/(String|Long)|util/(UUID|Date)|time/(Instant|\\w*Date\\w*));)");

	private final List<Class<?>> classes;

	private final Set<String> visited = new HashSet<>();

	private final Set<String> read = new HashSet<>();

	private final Set<String> written = new HashSet<>();

	private final Set<String> generated = new HashSet<>();

	private final Set<String> created = new HashSet<>();

	private final Set<String> derived = new HashSet<>();

	/** The sets to which the next assigned field belongs. */
	private final List<Set<String>> origins = new ArrayList<>();

	/** Everything but assignments, local variables and calls within the class. */
	private final Set<Object> steps = new HashSet<>();

	private boolean callsOthers;

	private boolean unknown;

	private FieldUse(Class<?> type) {
		super(SpringAsmInfo.ASM_VERSION);
		this.classes = Supertypes.all(type).filter((each) -> !Libraries.contain(each)).toList();
	}

	/** Inspect some members of a class together. A field only reads itself. */
	static FieldUse of(Class<?> type, Collection<? extends @Nullable Member> members) {
		FieldUse use = new FieldUse(type);
		for (Member member : members) {
			if (member instanceof Method method) {
				use.follow(Type.getInternalName(type), method.getName() + Type.getMethodDescriptor(method));
			}
			else if (member instanceof Constructor<?> constructor) {
				use.follow(Type.getInternalName(type), CONSTRUCTOR + Type.getConstructorDescriptor(constructor));
			}
			else if (member != null) {
				use.read.add(member.getName());
			}
		}
		return use;
	}

	static FieldUse of(Class<?> type, @Nullable Member member) {
		return of(type, Collections.singleton(member));
	}

	/**
	 * Return whether a constructor does more than another one, apart from storing its
	 * parameters in the fields of their names.
	 */
	static boolean doesMore(Constructor<?> constructor, Member other) {
		FieldUse use = of(constructor.getDeclaringClass(), constructor);
		FieldUse base = of(constructor.getDeclaringClass(), other);
		Stream.of(constructor.getParameters()).forEach((parameter) -> use.written.remove(parameter.getName()));
		use.derived.retainAll(use.written);
		return use.unknown || !use.read.isEmpty() || !use.derived.isEmpty() || !base.written.containsAll(use.written)
				|| !base.steps.containsAll(use.steps);
	}

	/**
	 * Return whether the result may depend on a field. A field that is set from other
	 * fields is a cache, not an input.
	 */
	boolean hasInput(Field field) {
		boolean cache = !this.written.containsAll(this.read) && this.written.contains(field.getName());
		return reads(field) && !cache;
	}

	/** Return whether the result is the field's own object, not a copy or a view. */
	boolean returnsOnly(Field field) {
		return this.unknown || (this.read.equals(Set.of(field.getName())) && !this.callsOthers);
	}

	boolean reads(Field field) {
		return this.unknown || this.read.contains(field.getName());
	}

	boolean writes(Field field) {
		return this.unknown || this.written.contains(field.getName());
	}

	/** Return whether a field gets a value that differs each time, such as an id. */
	boolean generates(Field field) {
		return this.generated.contains(field.getName()) && !derives(field);
	}

	/** Return whether a field gets a new object or array. */
	boolean creates(Field field) {
		return this.created.contains(field.getName());
	}

	/** Return whether a field gets a value that depends on parameters or other fields. */
	boolean derives(Field field) {
		return this.derived.contains(field.getName());
	}

	private void follow(String owner, String method) {
		boolean constructor = method.startsWith(CONSTRUCTOR);
		if (isOwn(owner) && this.visited.add(constructor ? owner + method : method)) {
			this.classes.stream()
				.filter((type) -> !constructor || Type.getInternalName(type).equals(owner))
				.forEach((type) -> visit(type, method));
			if (constructor) {
				this.origins.clear();
			}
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
					return method.equals(name + descriptor) ? FieldUse.this : null;
				}

			}, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
		}
		catch (IOException | IllegalArgumentException ex) {
			this.unknown = true;
		}
	}

	@Override
	public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
		if (isOwn(owner) && opcode == Opcodes.PUTFIELD) {
			this.written.add(name);
			this.origins.forEach((origin) -> origin.add(name));
			this.origins.clear();
		}
		else if (isOwn(owner) && opcode == Opcodes.GETFIELD) {
			this.read.add(name);
			this.origins.add(this.derived);
		}
		else {
			this.steps.add(owner + name);
		}
	}

	@Override
	public void visitInsn(int opcode) {
		this.steps.add(opcode);
	}

	@Override
	public void visitJumpInsn(int opcode, Label target) {
		this.steps.add(opcode);
	}

	@Override
	public void visitLdcInsn(Object constant) {
		this.steps.add(List.of(constant));
	}

	@Override
	public void visitVarInsn(int opcode, int variable) {
		if (variable > 0) {
			this.origins.add(this.derived);
		}
	}

	@Override
	public void visitTypeInsn(int opcode, String type) {
		if (opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY) {
			this.origins.add(this.created);
		}
	}

	@Override
	public void visitIntInsn(int opcode, int operand) {
		this.steps.add(List.of(operand));
		if (opcode == Opcodes.NEWARRAY) {
			this.origins.add(this.created);
		}
	}

	@Override
	public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
		if (GENERATOR.matcher(owner + "." + name + descriptor).matches()
				|| (opcode == Opcodes.INVOKESTATIC && ID_OR_TIME.matcher(descriptor).matches())) {
			this.origins.add(this.generated);
		}
		this.callsOthers |= !isOwn(owner) && !(name.equals(CONSTRUCTOR) && descriptor.equals("()V"));
		if (!isOwn(owner)) {
			this.steps.add(owner + name + descriptor);
		}
		follow(owner, name + descriptor);
	}

	@Override
	public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
		this.steps.add(name + descriptor);
		for (Object argument : arguments) {
			if (argument instanceof Handle lambda) {
				follow(lambda.getOwner(), lambda.getName() + lambda.getDesc());
			}
		}
	}

}
