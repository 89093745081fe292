package io.rpcnet.data.library;

import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.jpa.repository.JpaRepository;

/**
 * The repository of books.
 */
interface Books extends JpaRepository<Book, Long> {

	Slice<Library.Title> findTitlesBy(Pageable request);

}
