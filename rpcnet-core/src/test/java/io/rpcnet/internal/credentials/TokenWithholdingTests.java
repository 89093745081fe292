package io.rpcnet.internal.credentials;

import org.junit.jupiter.api.Test;

import io.rpcnet.internal.wire.BearerToken;
import io.rpcnet.internal.wire.Voucher;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TokenWithholding}.
 */
class TokenWithholdingTests {

	@Test
	void whenDirectorCannotVerifyTokensThenVoucherSaysWhatToSet() {
		TokenWithholding withholding = new TokenWithholding(true, true, () -> null);
		withholding.afterSingletonsInstantiated();
		Voucher voucher = Voucher.decode(withholding.of("shop.Stock").now(BearerToken.of("secret")));
		assertThat(voucher.rejection().reason()).contains("issuer-uri' on the director").doesNotContain("secret");
	}

}
