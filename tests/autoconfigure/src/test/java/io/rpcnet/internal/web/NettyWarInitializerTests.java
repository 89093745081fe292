package io.rpcnet.internal.web;

import io.netty.util.internal.PlatformDependent;
import org.junit.jupiter.api.Test;
import org.springframework.core.OverridingClassLoader;
import org.springframework.mock.web.MockServletContext;
import org.springframework.web.WebApplicationInitializer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NettyWarInitializer}.
 */
class NettyWarInitializerTests {

	@Test
	void onlyTheCopyOfNettyInTheWarHasNoJfrEvents() throws Exception {
		assertThat(PlatformDependent.isJfrEnabled()).isTrue();
		ClassLoader war = new OverridingClassLoader(getClass().getClassLoader()) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.startsWith("io.netty.") || name.equals(NettyWarInitializer.class.getName());
			}

		};
		Object initializer = war.loadClass(NettyWarInitializer.class.getName()).getConstructor().newInstance();
		((WebApplicationInitializer) initializer).onStartup(new MockServletContext() {

			@Override
			public ClassLoader getClassLoader() {
				return war;
			}

		});
		assertThat(System.getProperty(NettyWarInitializer.PROPERTY)).isNull();
		assertThat(war.loadClass(PlatformDependent.class.getName()).getMethod("isJfrEnabled").invoke(null))
			.isEqualTo(false);
	}

}
