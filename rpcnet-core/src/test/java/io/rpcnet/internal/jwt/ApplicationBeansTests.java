package io.rpcnet.internal.jwt;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which decoder {@link ApplicationBeans} selects in a child context.
 */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationBeansTests {

	private final DefaultListableBeanFactory root = new DefaultListableBeanFactory();

	private final DefaultListableBeanFactory child = new DefaultListableBeanFactory(
			new DefaultListableBeanFactory(this.root));

	private final ApplicationBeans beans = new ApplicationBeans(this.child);

	private final JwtDecoder inherited = register("inherited", this.root);

	@Test
	void webApplicationUsesTheDecoderOfAnAncestor(CapturedOutput output) {
		assertThat(this.beans.decoders(this.beans.httpTokens(false), true).own()).isSameAs(this.inherited);
		assertThat(output).doesNotContain("ignore the bean");
	}

	@Test
	void decoderOfTheChildTakesPrecedence() {
		JwtDecoder own = register("own", this.child);
		assertThat(this.beans.decoders(this.beans.httpTokens(false), true).own()).isSameAs(own);
	}

	@Test
	void applicationWithoutWebServerKeepsUsingItsPropertiesAndWarns(CapturedOutput output) {
		assertThat(this.beans.decoders(HttpTokens.NONE, false).own()).isNull();
		assertThat(output).containsOnlyOnce("ignore the bean 'inherited' of a parent context");
	}

	private static JwtDecoder register(String name, DefaultListableBeanFactory context) {
		JwtDecoder decoder = (token) -> {
			throw new BadJwtException(name);
		};
		context.registerSingleton(name, decoder);
		return decoder;
	}

}
