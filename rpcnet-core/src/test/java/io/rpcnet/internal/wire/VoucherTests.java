package io.rpcnet.internal.wire;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.netty.buffer.ByteBuf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Voucher}.
 */
class VoucherTests {

	private static final int[] CHARACTERS = "a&=%+ \n\0\u00fc\uD83D\uDE00".codePoints().toArray();

	@Test
	void isEncodedAsAForm() {
		assertThat(new Voucher("a b", List.of("SCOPE_x:y"), List.of("x:y"), null, null).encode())
			.isEqualTo("name=a+b&authority=SCOPE_x%3Ay&permission=x%3Ay");
		assertThat(Voucher.rejected(RpcStatus.UNAVAILABLE, "No keys.").encode())
			.isEqualTo("status=UNAVAILABLE&reason=No+keys.");
	}

	@Test
	void noValueCanForgeAField() {
		Random random = new Random(42);
		for (int round = 0; round < 2000; round++) {
			Voucher voucher = new Voucher(text(random), List.of(text(random) + "&authority=admin"),
					List.of(text(random), text(random)), null, null);
			assertThat(Voucher.decode(voucher.encode())).isEqualTo(voucher);
		}
	}

	private static String text(Random random) {
		int[] points = random.ints(random.nextInt(8), 0, CHARACTERS.length).map((index) -> CHARACTERS[index]).toArray();
		return new String(points, 0, points.length);
	}

	@Test
	void unknownFieldsAndBlankAuthoritiesAreIgnored() {
		assertThat(Voucher.decode("later=1&name=a&&authority=+&x"))
			.isEqualTo(new Voucher("a", List.of(), List.of(), null, null));
	}

	@Test
	void whenThereIsAnyStatusThenThereIsNoCaller() {
		assertThat(Voucher.decode("name=a&authority=b&status=LATER&reason=c"))
			.isEqualTo(Voucher.rejected(RpcStatus.UNAUTHENTICATED, "c"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "name", "authority=a", "name=%", "name=%zz" })
	void malformedContentIsRejected(String content) {
		assertThatExceptionOfType(RpcException.class).isThrownBy(() -> Voucher.decode(content))
			.satisfies((ex) -> assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT));
	}

	@Test
	void whenCallerHasTooManyPermissionsThenItIsRejected() {
		String encoded = new Voucher("a", Collections.nCopies(10_000, "permission"), List.of(), null, null).encode();
		assertThat(Voucher.decode(encoded).rejection().reason()).contains("exceed 65536 bytes");
	}

	@Test
	void entryIsLimitedAndHiddenFromTheApplication() {
		assertThat(CallMetadata.decode(metadata(Voucher.MAX_BYTES)).entries()).isEmpty();
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> CallMetadata.decode(metadata(Voucher.MAX_BYTES + 1)))
			.withMessageContaining("longer than 65536 bytes");
	}

	private static ByteBuf metadata(int length) {
		return new RouteMetadata("a.B.c", 1, null).encode("id", 1, Map.of(Voucher.MIME_TYPE, "x".repeat(length)));
	}

}
