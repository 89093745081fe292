package io.rpcnet.data.library;

import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.rpcnet.NodesExtension;
import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClientFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which handlers have an open entity manager by default.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OpenInViewTests {

	@RegisterExtension
	private final NodesExtension nodes = NodesExtension.withGossip()
		.webServer()
		.properties("rpcnet.client.timeout=60s", "rpcnet.serialization.apply-modules-and-views=true");

	@Test
	void serviceBesideAControllerHasNoEntityManager(CapturedOutput output) {
		RpcClientFactory clients = start("--spring.jpa.open-in-view=true").getBean(RpcClientFactory.class);
		assertThat(clients.create(Shelf.class).isOpen()).isFalse();
		assertThat(output).contains("'Shelf.first' returns entities").doesNotContain("'library.Library.book' returns");
	}

	@Test
	void withoutOpenInViewAControllerHasNoEntityManager() {
		ConfigurableApplicationContext node = start("--spring.jpa.open-in-view=false");
		node.getBean(RpcClientFactory.class).create(Library.class).rename(1, "Lost");
		assertThat(node.getBean(Books.class).findById(1L)).map(Book::getTitle).hasValue("Assam");
	}

	private ConfigurableApplicationContext start(String argument) {
		return this.nodes.start(LibraryApplication.class,
				(builder) -> builder.sources(ShelfService.class).profiles("shelf"), argument);
	}

	interface Shelf {

		boolean isOpen();

		Book first();

	}

	@RpcService
	@Profile("shelf")
	record ShelfService(EntityManagerFactory factory) implements Shelf {

		@Override
		public boolean isOpen() {
			return TransactionSynchronizationManager.hasResource(this.factory);
		}

		@Override
		public Book first() {
			return null;
		}

	}

}
