package io.rpcnet.data.library;

import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jackson.JacksonMixin;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.StaticMessageSource;

/**
 * An application with JPA, Bean Validation and Spring MVC.
 */
@SpringBootApplication
class LibraryApplication {

	@Bean
	MessageSource messageSource() {
		StaticMessageSource messages = new StaticMessageSource();
		messages.addMessage("library.lent", Locale.getDefault(), "Lent");
		return messages;
	}

	@JacksonMixin(Book.class)
	@JsonIgnoreProperties("supplier")
	interface WithoutSupplier {

	}

}
