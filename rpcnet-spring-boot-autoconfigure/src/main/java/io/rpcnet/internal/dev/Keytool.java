package io.rpcnet.internal.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.rpcnet.internal.tls.HostNameVerification;

/**
 * Creates certificates with the JDK's {@code keytool}. The JDK has no public API for
 * this, and development mode alone does not justify another library.
 *
 * @param javaHome the directory of the JDK
 * @param timeout how long each run may take
 */
record Keytool(Path javaHome, Duration timeout) {

	private static final String PASSWORD_VARIABLE = "RPCNET_KEYTOOL_PASSWORD";

	/**
	 * Variables that could make keytool open a debug port or print additional text.
	 */
	private static final List<String> JVM_OPTION_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS",
			"_JAVA_OPTIONS");

	/**
	 * Halves the time of such a short process. The low iteration counts do no harm,
	 * because the password is random.
	 */
	private static final List<String> QUICKLY = List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC",
			"-J-Dkeystore.pkcs12.keyPbeIterationCount=1", "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
			"-J-Dkeystore.pkcs12.macIterationCount=1");

	private static final String ACTION = "Run the application on a full JDK or JRE that includes 'bin/keytool', or set "
			+ "'rpcnet.server.ssl.bundle' to your own SSL bundle instead of using 'rpcnet.dev.enabled'.";

	static Keytool ofThisJvm() {
		return new Keytool(Path.of(System.getProperty("java.home")), Duration.ofMinutes(1));
	}

	/**
	 * Create a certificate authority (CA), and a certificate for this machine that it has
	 * signed.
	 * @param directory a private directory for temporary files. The caller must delete
	 * it, and with it the CA's private key
	 * @param validity how long both are valid, in whole days
	 * @throws IOException if the directory cannot be written
	 * @throws FailureAnalyzedException if keytool is missing, fails or hangs
	 */
	CertificateSet make(Path directory, Duration validity) throws IOException {
		Path store = directory.resolve("keys.p12");
		String password = UUID.randomUUID().toString();
		generate(store, password, validity, "ca", HostNameVerification.DEVELOPMENT_CA, "-ext", "bc:c=ca:true,pathlen:0",
				"-ext", "ku:c=keyCertSign,cRLSign");
		generate(store, password, validity, "node", "CN=RpcNet development node", "-signer", "ca", "-ext",
				"ku:c=digitalSignature", "-ext", "eku=serverAuth,clientAuth", "-ext",
				"san=dns:localhost,ip:127.0.0.1,ip:::1");
		return read(store, password.toCharArray());
	}

	private void generate(Path store, String password, Duration validity, String alias, String name,
			String... extensions) throws IOException {
		List<String> arguments = new ArrayList<>(List.of(command(), "-J-Duser.language=en"));
		arguments.addAll(QUICKLY);
		arguments.addAll(List.of("-genkeypair", "-alias", alias, "-dname", name, "-keyalg", "EC", "-groupname",
				"secp256r1", "-sigalg", "SHA256withECDSA", "-validity", Long.toString(validity.toDays()), "-storetype",
				"PKCS12", "-keystore", store.toString(), "-storepass:env", PASSWORD_VARIABLE));
		arguments.addAll(List.of(extensions));
		run(arguments, store.resolveSibling("keytool.log"), password);
	}

	private void run(List<String> arguments, Path log, String password) throws IOException {
		// To a file, because a pipe would have to be read during the wait
		ProcessBuilder builder = new ProcessBuilder(arguments).redirectErrorStream(true).redirectOutput(log.toFile());
		Map<String, String> environment = builder.environment();
		JVM_OPTION_VARIABLES.forEach(environment::remove);
		environment.put(PASSWORD_VARIABLE, password);
		Process process = start(builder);
		try {
			if (!process.waitFor(this.timeout.toMillis(), TimeUnit.MILLISECONDS)) {
				throw failure("did not finish within %s".formatted(this.timeout), null);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw failure("was interrupted", ex);
		}
		finally {
			process.destroyForcibly();
		}
		if (process.exitValue() != 0) {
			throw failure("exited with status %d: %s".formatted(process.exitValue(), Files.readString(log).strip()),
					null);
		}
	}

	private Process start(ProcessBuilder builder) {
		try {
			Process process = builder.start();
			// Makes keytool fail at once if it asks a question, instead of at the timeout
			process.getOutputStream().close();
			return process;
		}
		catch (IOException ex) {
			throw failure("cannot be started: %s".formatted(ex.getMessage()), ex);
		}
	}

	private FailureAnalyzedException failure(String what, @Nullable Exception cause) {
		String description = "Development certificates cannot be created: '%s' %s".formatted(command(), what);
		return (cause != null) ? new FailureAnalyzedException(description, ACTION, cause)
				: new FailureAnalyzedException(description, ACTION);
	}

	private String command() {
		return this.javaHome.resolve("bin").resolve("keytool").toString();
	}

	private CertificateSet read(Path store, char[] password) throws IOException {
		try {
			return CertificateSet.of(KeyStore.getInstance(store.toFile(), password), "node", password);
		}
		catch (GeneralSecurityException ex) {
			throw failure("created a key store that cannot be read: %s".formatted(ex.getMessage()), ex);
		}
	}

}
