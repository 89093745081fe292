package io.rpcnet.http;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;

import io.rpcnet.NodesExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for springdoc's Swagger UI, configured as in the guide. Needs {@code chromium},
 * {@code node} and {@code npm} on the path.
 */
@Tag("browser")
class SwaggerUiIT {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.standalone().webServer();

	@Test
	void exampleRequestSucceedsAfterAuthorizeAlsoWithAContextPath() throws Exception {
		ApplicationContext node = this.nodes.start(TicketsApplication.class, "--rpcnet.http.contracts=shop.Tickets",
				"--spring.config.import=classpath:swagger-ui.yml", "--server.servlet.context-path=/theatre");
		ClientDirectory directory = ClientDirectory.create("swagger-ui", TicketsApplication.variables(node));
		assertThat(directory.run("node", "swagger-ui.js")).containsExactly("withoutToken 401", "withToken 200",
				"owner ada", "errors 0");
	}

}
