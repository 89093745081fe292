package io.rpcnet.http;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;

/**
 * Keeps Jetty from replacing Tomcat and Netty in the tests that do not ask for it.
 */
public class WithoutJetty implements AutoConfigurationImportFilter {

	@Override
	public boolean[] match(String[] classNames, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[classNames.length];
		for (int i = 0; i < matches.length; i++) {
			matches[i] = classNames[i] == null || !classNames[i].contains(".jetty.");
		}
		return matches;
	}

}
