package io.rpcnet.internal.security;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.stream.IntStream;

import javax.crypto.spec.SecretKeySpec;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import io.rpcnet.internal.jwt.HttpTokens;
import io.rpcnet.internal.settings.JwtProperties;
import io.rpcnet.internal.thread.RpcThreads;
import io.rpcnet.internal.wire.BearerToken;

/**
 * Measures the heap that verified tokens take, in a process of its own.
 */
public final class HeapOfTokens {

	private static final byte[] secret = new byte[32];

	private HeapOfTokens() {
	}

	/**
	 * Print the estimated size of tokens divided by the heap that they take.
	 * @param arguments the name of a claim, the number of its values, and the number of
	 * tokens
	 */
	public static void main(String[] arguments) {
		System.out.println(ratio(arguments[0], Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2])));
	}

	private static double ratio(String claim, int values, int tokens) {
		JwtProperties properties = JwtProperties.of(new MockEnvironment());
		NimbusJwtDecoder decoder = NimbusJwtDecoder.withSecretKey(new SecretKeySpec(secret, "HmacSHA256")).build();
		TokenCallers verifier = new TokenCallers(
				new JwtVerifier((token, certificate) -> Mono.fromCallable(() -> decoder.decode(token)),
						new TokenReader(properties, HttpTokens.NONE, null), false, Schedulers::immediate,
						System::currentTimeMillis),
				RpcThreads.SHARED, Schedulers::immediate, System::currentTimeMillis, Long.MAX_VALUE);
		List<KnownCaller> known = new ArrayList<>();
		verifier.verify(BearerToken.of(token(claim, values, 0)), null).block();
		used();
		long before = used();
		for (int i = 1; i <= tokens; i++) {
			known.add(verifier.verify(BearerToken.of(token(claim, values, i)), null).block());
		}
		double taken = used() - before;
		return known.stream().mapToLong(KnownCaller::bytes).sum() / taken;
	}

	private static long used() {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		System.gc();
		return memory.getHeapMemoryUsage().getUsed();
	}

	private static String token(String claim, int values, int user) {
		List<String> list = IntStream.range(0, values)
			.mapToObj((value) -> "company:%05d:group:%05d".formatted(user, value))
			.toList();
		SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256),
				new JWTClaimsSet.Builder().subject("user-" + user)
					.issuer("https://issuer.example.com")
					.audience("shop")
					.expirationTime(Date.from(Instant.now().plusSeconds(600)))
					.claim(claim, list)
					.build());
		try {
			token.sign(new MACSigner(secret));
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
		return token.serialize();
	}

}
