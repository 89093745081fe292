package io.rpcnet.docs.rest;

import java.util.Map;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

import io.rpcnet.docs.rest.Prices.Price;

@RestController
class PriceController {

	private final Map<String, Integer> cents = Map.of("tea", 350);

	@GetMapping("/prices/{article}")
	Price priceOf(@PathVariable String article) {
		Integer found = this.cents.get(article);
		if (found == null) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "No price of '%s'.".formatted(article));
		}
		return new Price(article, found);
	}

}
