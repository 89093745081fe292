package io.rpcnet.data.library;

import java.util.List;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonView;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Positive;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcContract;
import io.rpcnet.RpcError;

/**
 * The contract that {@link LibraryController} also serves over REST.
 */
@RpcContract(name = "library.Library")
interface Library {

	Book book(@Min(1) long id);

	Optional<Book> maybe(long id);

	Loan loan(long id);

	Page<Book> page(Pageable request);

	@JsonView(Summary.class)
	Page<Book> summaries(Pageable request);

	Slice<Title> titles(Pageable request);

	void rename(long id, String title);

	int refund(@Valid Refund refund);

	void fail(String how);

	void failInNestedCall(String how);

	void reserve(long id) throws ReservedException;

	Flux<Book> stream();

	Flux<Title> streamTitles();

	interface Summary {

	}

	interface Title {

		String getTitle();

	}

	record Loan(Book book) {
	}

	record Refund(@Positive int cents) {
	}

	@RpcError(type = "library/reserved")
	class ReservedException extends Exception {

		private final List<String> topics;

		ReservedException(List<String> topics) {
			this.topics = topics;
		}

		List<String> getTopics() {
			return this.topics;
		}

	}

}
