package io.rpcnet.data.library;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jackson.JacksonMixin;

/**
 * An application with JPA, Bean Validation and Spring MVC.
 */
@SpringBootApplication
class LibraryApplication {

	@JacksonMixin(Book.class)
	@JsonIgnoreProperties("supplier")
	interface WithoutSupplier {

	}

}
