package io.rpcnet.internal.web;

import io.netty.util.internal.PlatformDependent;
import jakarta.servlet.ServletContext;
import org.springframework.core.Ordered;
import org.springframework.web.WebApplicationInitializer;

/**
 * Turns off the JDK Flight Recorder events of the copy of Netty in a WAR, unless the
 * container sets {@value #PROPERTY}. For these events, Netty registers a listener that
 * cannot be removed, and that keeps the application in memory after it is undeployed.
 * <p>
 * Only a standalone container runs this class. Netty reads the property once, so it is
 * set just while Netty is initialized.
 */
public final class NettyWarInitializer implements WebApplicationInitializer, Ordered {

	static final String PROPERTY = "io.netty.jfr.enabled";

	@Override
	public void onStartup(ServletContext context) {
		if (PlatformDependent.class.getClassLoader() != context.getClassLoader()) {
			return;
		}
		// Other applications of the container may be doing the same
		synchronized (System.getProperties()) {
			if (System.getProperty(PROPERTY) == null) {
				System.setProperty(PROPERTY, "false");
				try {
					context.log("Netty's JFR events are enabled: %s. Set -D%s to change that"
						.formatted(PlatformDependent.isJfrEnabled(), PROPERTY));
				}
				finally {
					System.clearProperty(PROPERTY);
				}
			}
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
