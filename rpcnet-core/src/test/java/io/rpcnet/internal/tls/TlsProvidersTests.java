package io.rpcnet.internal.tls;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

import io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.OverridingClassLoader;
import org.springframework.test.util.ReflectionTestUtils;

import io.rpcnet.TestCertificates;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TlsProviders}.
 */
@ExtendWith(OutputCaptureExtension.class)
class TlsProvidersTests {

	private final TlsMaterial material = TlsMaterial.of(new TestCertificates().bundle("node"));

	@TempDir
	private Path directory;

	@Test
	void whenProcessRunsOnMuslThenBoringSslIsNotTried(CapturedOutput output) throws IOException {
		TlsProviders providers = providers("7f00-7f01 r-xp 0 08:01 1234 /lib/ld-musl-x86_64.so.1");
		assertThat(providers.choose("node", this.material)).isEqualTo(SslProvider.JDK);
		assertThat(providers.choose("other", this.material)).isEqualTo(SslProvider.JDK);
		assertThat(output.toString().split("the musl C library")).hasSize(2);
	}

	@Test
	void whenProcessRunsOnAnotherLibraryThenBoringSslIsUsed() throws IOException {
		TlsProviders providers = providers("7f00-7f01 r-xp 0 08:01 1234 /usr/lib/x86_64-linux-gnu/libc.so.6");
		assertThat(providers.choose("node", this.material)).isEqualTo(SslProvider.OPENSSL);
		assertThat(new TlsProviders(this.directory.resolve("missing")).choose("node", this.material))
			.isEqualTo(SslProvider.OPENSSL);
	}

	@Test
	void whenNativeLibraryIsMissingThenOneWarningNamesTheGradleDependency(CapturedOutput output) throws Exception {
		Object providers = BeanUtils
			.instantiateClass(new WithoutNativeLibraries().loadClass(TlsProviders.class.getName()));
		for (String bundle : List.of("node", "other")) {
			Object chosen = ReflectionTestUtils.invokeMethod(providers, "choose", bundle, this.material);
			assertThat(chosen).hasToString("JDK");
		}
		assertThat(output).containsOnlyOnce("its native library cannot be loaded")
			.containsPattern("runtimeOnly\\(\"io.netty:netty-tcnative-boringssl-static::(linux|osx|windows)-\\w+\"\\)");
	}

	private TlsProviders providers(String loaded) throws IOException {
		return new TlsProviders(Files.writeString(this.directory.resolve("maps"), loaded));
	}

	/**
	 * Loads Netty again, from the classpath that Gradle creates without a classifier.
	 */
	private static final class WithoutNativeLibraries extends OverridingClassLoader {

		private WithoutNativeLibraries() {
			super(TlsProvidersTests.class.getClassLoader());
		}

		@Override
		protected boolean isEligibleForOverriding(String name) {
			return name.startsWith("io.netty.") || name.equals(TlsProviders.class.getName());
		}

		@Override
		public Enumeration<URL> getResources(String name) throws IOException {
			return name.startsWith("META-INF/native/") ? Collections.emptyEnumeration() : super.getResources(name);
		}

	}

}
