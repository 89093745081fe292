package io.rpcnet.data.library;

import java.util.List;
import java.util.Optional;

import jakarta.validation.Valid;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;

import io.rpcnet.RpcService;
import io.rpcnet.client.RpcClient;

/**
 * A controller that has become a service without any other change.
 */
@RestController
@RpcService
class LibraryController implements Library {

	private final Books books;

	private final Library self;

	LibraryController(Books books, @RpcClient Library self) {
		this.self = self;
		this.books = books;
		books.saveAll(List.of(new Book(1, "Assam"), new Book(2, "Ceylon"), new Book(3, "Bancha")));
	}

	@Override
	@PostMapping("/book")
	public Book book(@RequestParam long id) {
		return maybe(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND, "No such book"));
	}

	@Override
	@PostMapping("/maybe")
	public Optional<Book> maybe(long id) {
		return this.books.findById(id);
	}

	@Override
	@PostMapping("/loan")
	public Loan loan(@RequestParam long id) {
		// An uninitialized proxy, as in a lazy to-one association
		return new Loan(this.books.getReferenceById(id));
	}

	@Override
	@PostMapping("/page")
	public Page<Book> page(Pageable request) {
		return this.books.findAll(request);
	}

	@Override
	@PostMapping("/summaries")
	public Page<Book> summaries(Pageable request) {
		return page(request);
	}

	@Override
	@PostMapping("/titles")
	public Slice<Title> titles(Pageable request) {
		return this.books.findTitlesBy(request);
	}

	@Override
	@PostMapping("/rename")
	public void rename(@RequestParam long id, @RequestParam String title) {
		book(id).setTitle(title);
		// This transaction writes the book only if it is still managed
		this.books.flush();
	}

	@Override
	@PostMapping("/refund")
	public int refund(@Valid @RequestBody Refund refund) {
		return refund.cents();
	}

	@Override
	@PostMapping("/fail")
	public void fail(@RequestParam String how) {
		throw switch (how) {
			case "annotated" -> new OverdueException();
			case "subclass" -> new OverdueException() {
			};
			case "wrapped" -> new IllegalStateException("secret", new OverdueException());
			case "problem" -> new ErrorResponseException(HttpStatus.GONE, new IllegalStateException("secret"));
			case "key" -> new ResponseStatusException(HttpStatus.CONFLICT, "library.lent");
			case "client" -> new HttpClientErrorException(HttpStatus.NOT_FOUND);
			default -> new ResponseStatusException(HttpStatusCode.valueOf(Integer.parseInt(how)), "Declared",
					new IllegalStateException("secret"));
		};
	}

	@Override
	@PostMapping("/nested")
	public void failInNestedCall(@RequestParam String how) {
		this.self.fail(how);
	}

	@Override
	@PostMapping("/reserve")
	public void reserve(long id) throws ReservedException {
		throw new ReservedException(book(id).getTopics());
	}

	@Override
	@PostMapping("/stream")
	public Flux<Book> stream() {
		return Flux.empty();
	}

	@Override
	@PostMapping("/stream-titles")
	public Flux<Title> streamTitles() {
		return Flux.empty();
	}

	@ResponseStatus(code = HttpStatus.FORBIDDEN, reason = "Overdue")
	static class OverdueException extends RuntimeException {

		OverdueException() {
			super("secret");
		}

	}

}
