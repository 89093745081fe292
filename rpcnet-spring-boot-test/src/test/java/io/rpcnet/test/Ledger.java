package io.rpcnet.test;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * A contract with Jackson annotations that a released version left out of its file.
 */
interface Ledger {

	Entry book(Entry entry);

	record Entry(@JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Long> id,
			@JsonFormat(pattern = "dd.MM.yyyy") Optional<LocalDate> due,
			@JsonFormat(shape = JsonFormat.Shape.NUMBER) Optional<Instant> booked,
			@JsonIgnoreProperties("iban") List<Account> accounts, Number amount) {
	}

	record Account(String name, String iban) {
	}

}
