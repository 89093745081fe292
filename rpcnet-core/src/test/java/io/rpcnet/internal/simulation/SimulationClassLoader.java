package io.rpcnet.internal.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Loads separate copies of RpcNet, ScaleCube and Reactor. In the first two, it redirects
 * the calls that would make a run unrepeatable to {@link SimulatedJdk}. All other code
 * stays as it is.
 */
final class SimulationClassLoader extends ClassLoader {

	private static final String REPLACEMENT = Type.getInternalName(SimulatedJdk.class);

	private static final Set<String> REPLACED = Set.of("java/lang/System.nanoTime", "java/util/Collections.shuffle",
			"java/util/UUID.randomUUID", "java/util/concurrent/ThreadLocalRandom.nextInt",
			"java/util/concurrent/ThreadLocalRandom.nextLong", "java/util/concurrent/Executors.newSingleThreadExecutor",
			"org/slf4j/LoggerFactory.getLogger");

	SimulationClassLoader() {
		super("simulation", SimulationClassLoader.class.getClassLoader());
	}

	@Override
	protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!name.startsWith("io.rpcnet.") && !name.startsWith("io.scalecube.") && !name.startsWith("reactor.")) {
			return super.loadClass(name, resolve);
		}
		Class<?> loaded = findLoadedClass(name);
		return (loaded != null) ? loaded : findClass(name);
	}

	@Override
	protected Class<?> findClass(String name) throws ClassNotFoundException {
		try (InputStream input = getResourceAsStream(name.replace('.', '/') + ".class")) {
			if (input == null) {
				throw new ClassNotFoundException(name);
			}
			boolean unchanged = name.startsWith("reactor.") || name.startsWith(SimulatedJdk.class.getPackageName());
			byte[] code = unchanged ? input.readAllBytes() : redirect(new ClassReader(input));
			return defineClass(name, code, 0, code.length);
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

	private static byte[] redirect(ClassReader reader) {
		ClassWriter writer = new ClassWriter(0);
		reader.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION, writer) {

			@Override
			public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
				return new Redirection(super.visitMethod(access, name, type, signature, thrown));
			}

		}, 0);
		return writer.toByteArray();
	}

	private static final class Redirection extends MethodVisitor {

		private Redirection(MethodVisitor next) {
			super(SpringAsmInfo.ASM_VERSION, next);
		}

		@Override
		public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
			if (REPLACED.contains(owner + "." + name)) {
				String withReceiver = (opcode != Opcodes.INVOKESTATIC) ? "(L" + owner + ";" + type.substring(1) : type;
				super.visitMethodInsn(Opcodes.INVOKESTATIC, REPLACEMENT, name, withReceiver, false);
			}
			else {
				super.visitMethodInsn(opcode, owner, name, type, isInterface);
			}
		}

		// A method reference, such as System::nanoTime
		@Override
		public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
			for (int i = 0; i < arguments.length; i++) {
				if (arguments[i] instanceof Handle method
						&& REPLACED.contains(method.getOwner() + "." + method.getName())) {
					arguments[i] = new Handle(method.getTag(), REPLACEMENT, method.getName(), method.getDesc(), false);
				}
			}
			super.visitInvokeDynamicInsn(name, type, bootstrap, arguments);
		}

	}

}
