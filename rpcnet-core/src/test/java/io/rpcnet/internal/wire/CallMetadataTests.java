package io.rpcnet.internal.wire;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.metadata.AuthMetadataCodec;
import io.rsocket.metadata.CompositeMetadata;
import io.rsocket.metadata.CompositeMetadataCodec;
import io.rsocket.metadata.RoutingMetadata;
import io.rsocket.metadata.TaggingMetadataCodec;
import io.rsocket.metadata.TracingMetadataCodec;
import io.rsocket.metadata.TracingMetadataCodec.Flags;
import io.rsocket.metadata.WellKnownMimeType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link CallMetadata}.
 */
class CallMetadataTests {

	private static final RouteMetadata route = new RouteMetadata("a.B.c", 2, null);

	@Test
	void whatIsWrittenIsRead() {
		ByteBuf written = new RouteMetadata("a.B.c", 2, "application/json", true, ArgumentForm.VALUE, -2, "ab-_")
			.encode("id-1", 1500, Map.of("text/x.tenant", "acme"));
		assertThat(CallMetadata.decode(written)).isEqualTo(new CallMetadata("a.B.c", 2, "id-1", "application/json",
				1500, null, null, Map.of(), Map.of("text/x.tenant", "acme"), null, null, null, false, true, false,
				false, ArgumentForm.VALUE, -2, "ab-_"));
	}

	@Test
	void everyArgumentFormIsRead() {
		for (ArgumentForm form : ArgumentForm.values()) {
			assertThat(CallMetadata.decode(route.with(form).encode("id-1", 1500, Map.of())).arguments())
				.isEqualTo(form);
		}
	}

	@Test
	void markOfAnItemFollowsTheTagThatOlderNodesRead() {
		assertThat(route.with(ArgumentForm.ITEM).encode("id-1", 1500, Map.of()).toString(StandardCharsets.US_ASCII))
			.contains("\3a=0\1i");
	}

	@Test
	void entryThatIsCutWithinASurrogatePairIsSent() {
		ByteBuf written = new RouteMetadata("a.B.c", 0, null).encode("id-1", 1500, Map.of("text/x.title", "\uD83D…"));
		assertThat(CallMetadata.decode(written).entries()).isEqualTo(Map.of("text/x.title", "?…"));
	}

	@Test
	void tagsForADirectorAreRead() {
		RouteMetadata route = new RouteMetadata("a.B.c", 0, null);
		ByteBuf written = route.encode("id-1", RouteMetadata.ANY_TIME, null, Map.of("gpu", "true", "zone", "ü"),
				Map.of(), null, RouteMetadata.Destination.THIS_REGION);
		CallMetadata read = CallMetadata.decode(written);
		assertThat(read.tags()).isEqualTo(Map.of("gpu", "true", "zone", "ü"));
		assertThat(read.version()).isZero();
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> route.encode("id-1", RouteMetadata.ANY_TIME, null, Map.of("a", "b".repeat(255)), Map.of(),
					null, RouteMetadata.Destination.THIS_REGION))
			.withMessageContaining("255 bytes");
	}

	@Test
	void callToAnotherRegionIsMarked() {
		ByteBuf written = route.encode("a", RouteMetadata.ANY_TIME, null, Map.of(), Map.of(), null,
				RouteMetadata.Destination.OTHER_REGION);
		assertThat(ByteBufUtil.hexDump(written)).endsWith("020161" + "0700");
		assertThat(CallMetadata.decode(written).fromRegion()).isTrue();
	}

	@Test
	void oneWayCallToAnotherRegionIsMarked() {
		ByteBuf written = route.encode("a", RouteMetadata.ANY_TIME, null, Map.of(), Map.of(), null,
				RouteMetadata.Destination.OTHER_REGION_ONE_WAY);
		assertThat(ByteBufUtil.hexDump(written)).endsWith("0700" + "0800");
		assertThat(CallMetadata.decode(written).oneWay()).isTrue();
	}

	@Test
	void onlyTheCallHeaderMarksAOneWayCall() {
		for (RouteMetadata.Destination destination : RouteMetadata.Destination.values()) {
			ByteBuf written = route.encode("a", 8, null, Map.of(), Map.of("message/x.rpcnet.fake.v0", "\b\0"), null,
					destination);
			assertThat(CallMetadata.decode(written).oneWay()).isEqualTo(!destination.name().endsWith("REGION"));
		}
	}

	@Test
	void namesOfEntriesCannotForgeOthers() {
		String name = "text/x." + "\uD83D\uDE00".repeat(9);
		ByteBuf forged = Unpooled.buffer().writeZero(2);
		MetadataEntry.writeHeader(forged, CallMetadata.CALLER_MIME_TYPE, 5)
			.writeBytes("admin".getBytes(StandardCharsets.US_ASCII));
		String text = forged.toString(StandardCharsets.UTF_8);
		CallMetadata read = CallMetadata
			.decode(new RouteMetadata("a.B.c", 1, null).encode("id-1", 1, Map.of(name, text)));
		assertThat(read.entries()).containsExactly(Map.entry("text/x." + "?".repeat(9), text));
		assertThat(read.caller()).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "s=", "s=1", "s=0123456789abcdef0", "s=0123456789abcdeg", "s=-123456789abcdef",
			"s=0123456789abcd\u00e9", "t=0123456789abcdef" })
	void malformedSignatureIsIgnored(String tag) {
		assertThat(withTag(tag).signature()).isZero();
	}

	@Test
	void randomSignatureIsReadOnlyIfItIsWellFormed() {
		Random random = new Random(42);
		for (int round = 0; round < 20_000; round++) {
			StringBuilder digits = new StringBuilder(HexFormat.of().toHexDigits(random.nextLong()));
			int position = random.nextInt(16);
			digits.replace(position, position + random.nextInt(3), Character.toString(random.nextInt(256)));
			String text = digits.toString();
			assertThat(withTag("s=" + text).signature())
				.isEqualTo(text.matches("\\p{XDigit}{16}") ? Long.parseUnsignedLong(text, 16) : 0);
		}
	}

	@Test
	void markOfAnItemKeepsTheSignature() {
		RouteMetadata signed = new RouteMetadata("a.B.c", 2, null, false, ArgumentForm.NONE, 7, "abcd");
		assertThat(CallMetadata.decode(signed.with(ArgumentForm.ITEM).encode("id-1", 1, Map.of())))
			.returns(7L, CallMetadata::signature)
			.returns("abcd", CallMetadata::parameters);
	}

	@Test
	void randomParameterNamesAreReadOnlyIfTheyCanBeForwarded() {
		Random random = new Random(42);
		for (int round = 0; round < 20_000; round++) {
			StringBuilder hashes = new StringBuilder("Az9-".repeat(1 + random.nextInt(62)));
			int position = random.nextInt(hashes.length());
			String text = hashes
				.replace(position, position + random.nextInt(3), Character.toString(random.nextInt(256)))
				.toString();
			assertThat(withTag("p=" + text).parameters()).isEqualTo(text.matches("([\\w.-]{4})+") ? text : "");
		}
	}

	private static CallMetadata withTag(String tag) {
		byte[] text = tag.getBytes(StandardCharsets.UTF_8);
		return CallMetadata.decode(Unpooled.buffer()
			.writeByte(CallMetadata.WELL_KNOWN | CallMetadata.ROUTING)
			.writeMedium(3 + text.length)
			.writeByte(1)
			.writeByte('a')
			.writeByte(text.length)
			.writeBytes(text));
	}

	@Test
	void whatIsNotSaidIsNotRead() {
		assertThat(CallMetadata.decode(metadata()))
			.isEqualTo(new CallMetadata("a.B.c", 2, "id-1", null, RouteMetadata.ANY_TIME, null, null, Map.of(),
					Map.of(), null, null, null, false, false, false, false, ArgumentForm.UNKNOWN, 0, ""));
	}

	@Test
	void mimeTypeThatIsNotWellKnownIsWrittenByName() {
		ByteBuf written = new RouteMetadata("a.B.c", 2, "application/protobuf").encode("id", RouteMetadata.ANY_TIME,
				Map.of());
		assertThat(CallMetadata.decode(written).dataMimeType()).isEqualTo("application/protobuf");
		ByteBuf foreign = new RouteMetadata("a.B.c", 2, "application/x.shop").encode("id", RouteMetadata.ANY_TIME,
				Map.of());
		assertThat(CallMetadata.decode(foreign).dataMimeType()).isEqualTo("application/x.shop");
	}

	@Test
	void remainingTimeThatDoesNotFitIsTheLongestThatDoes() {
		ByteBuf written = route.encode("id", Duration.ofDays(100).toMillis(), Map.of());
		assertThat(CallMetadata.decode(written).remaining()).isEqualTo(Duration.ofMillis(0xFFFF_FFFFL));
	}

	private static ByteBuf metadata() {
		return route.encode("id-1", RouteMetadata.ANY_TIME, Map.of());
	}

	@Test
	void anonymousCallIsNoneWithATokenForOthers() {
		ByteBuf written = route.encode("id-1", RouteMetadata.ANY_TIME, null, Map.of(), Map.of(), BearerToken.NOBODY,
				RouteMetadata.Destination.THIS_REGION);
		CompositeMetadata.Entry last = new CompositeMetadata(written, false).stream()
			.reduce((first, second) -> second)
			.orElseThrow();
		assertThat(last.getMimeType()).isEqualTo("message/x.rsocket.authentication.v0");
		// Spring Security ignores all other types, and fails on an empty token
		assertThat(AuthMetadataCodec.isWellKnownAuthType(last.getContent())).isFalse();
		assertThat(CallMetadata.decode(written).token()).isSameAs(BearerToken.NOBODY);
	}

	@Test
	void emptyTokenIsNobodys() {
		CompositeByteBuf written = ByteBufAllocator.DEFAULT.compositeBuffer();
		CompositeMetadataCodec.encodeAndAddMetadata(written, ByteBufAllocator.DEFAULT,
				WellKnownMimeType.MESSAGE_RSOCKET_AUTHENTICATION,
				AuthMetadataCodec.encodeBearerMetadata(ByteBufAllocator.DEFAULT, new char[0]));
		assertThat(CallMetadata.decode(written).token()).isSameAs(BearerToken.NOBODY);
		written.release();
	}

	@Test
	void rsocketsOwnCodecReadsTheRoute() {
		CompositeMetadata.Entry first = new CompositeMetadata(metadata(), false).iterator().next();
		assertThat(first.getMimeType()).isEqualTo("message/x.rsocket.routing.v0");
		assertThat(new RoutingMetadata(first.getContent())).containsExactly("a.B.c", "v=2");
	}

	@Test
	void callHeaderIsTypeLengthBytes() {
		CompositeMetadata.Entry second = new CompositeMetadata(metadata(), false).stream()
			.skip(1)
			.findFirst()
			.orElseThrow();
		assertThat(second.getMimeType()).isEqualTo("message/x.rpcnet.call.v0");
		assertThat(ByteBufUtil.hexDump(second.getContent())).isEqualTo("0204" + "69642d31");
	}

	@Test
	void remainingTimeIsMillisecondsInFourBytes() {
		CompositeMetadata.Entry second = new CompositeMetadata(route.encode("a", 258, Map.of()), false).stream()
			.skip(1)
			.findFirst()
			.orElseThrow();
		assertThat(ByteBufUtil.hexDump(second.getContent())).isEqualTo("0104" + "00000102" + "0201" + "61");
	}

	@Test
	void foreignMetadataIsReadAndUnknownEntriesAreSkipped() {
		CompositeByteBuf foreign = composite("x/unknown", Unpooled.wrappedBuffer(new byte[] { 1, 2, 3 }));
		CompositeMetadataCodec.encodeAndAddMetadata(foreign, ByteBufAllocator.DEFAULT,
				WellKnownMimeType.MESSAGE_RSOCKET_ROUTING,
				TaggingMetadataCodec.createTaggingContent(ByteBufAllocator.DEFAULT, List.of("x.Y.z", "zone=a")));
		CallMetadata read = CallMetadata.decode(foreign);
		assertThat(read.route()).isEqualTo("x.Y.z");
		assertThat(read.version()).isZero();
		assertThat(read.requestId()).matches("[0-9a-f]{16}");
		foreign.release();
	}

	@Test
	void dataMimeTypeIsReadByIdAndByName() {
		CompositeByteBuf byId = composite("message/x.rsocket.mime-type.v0", Unpooled
			.wrappedBuffer(new byte[] { (byte) (0x80 | WellKnownMimeType.APPLICATION_JSON.getIdentifier()) }));
		assertThat(CallMetadata.decode(byId).dataMimeType()).isEqualTo("application/json");
		CompositeByteBuf byName = composite("message/x.rsocket.mime-type.v0",
				Unpooled.wrappedBuffer(new byte[] { 2, 'a', '/', 'b' }));
		assertThat(CallMetadata.decode(byName).dataMimeType()).isEqualTo("a/b");
		byId.release();
		byName.release();
	}

	@Test
	void malformedRequestIdIsReplacedAndUnknownItemsAreSkipped() {
		CompositeByteBuf bad = composite(CallMetadata.CALL_MIME_TYPE,
				Unpooled.wrappedBuffer(new byte[] { 9, 1, 0, 2, 2, 'a', '\n' }));
		assertThat(CallMetadata.decode(bad).requestId()).matches("[0-9a-f]{16}");
		CompositeByteBuf good = composite(CallMetadata.CALL_MIME_TYPE,
				Unpooled.wrappedBuffer(new byte[] { 9, 1, 0, 2, 2, 'a', 'b' }));
		assertThat(CallMetadata.decode(good).requestId()).isEqualTo("ab");
		bad.release();
		good.release();
	}

	@Test
	void traceIsWrittenAndRead() {
		TraceParent trace = TraceParent.of("0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331", TraceParent.SAMPLED);
		ByteBuf written = route.encode("a", RouteMetadata.ANY_TIME, trace, Map.of(), Map.of(), null,
				RouteMetadata.Destination.THIS_REGION);
		CompositeMetadata.Entry second = new CompositeMetadata(written, false).stream()
			.skip(1)
			.findFirst()
			.orElseThrow();
		assertThat(ByteBufUtil.hexDump(second.getContent()))
			.isEqualTo("020161" + "031a" + "00" + "0af7651916cd43dd8448eb211c80319c" + "b7ad6b7169203331" + "01");
		assertThat(CallMetadata.decode(written).trace()).isEqualTo(trace);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "00", "000af7651916cd43dd8448eb211c80319cb7ad6b71692033310100",
			"ff0af7651916cd43dd8448eb211c80319cb7ad6b716920333101",
			"0000000000000000000000000000000000b7ad6b716920333101",
			"000af7651916cd43dd8448eb211c80319c000000000000000001" })
	void malformedTraceIsIgnored(String item) {
		byte[] bytes = HexFormat.of().parseHex(item);
		CompositeByteBuf metadata = composite(CallMetadata.CALL_MIME_TYPE,
				Unpooled.buffer().writeByte(3).writeByte(bytes.length).writeBytes(bytes));
		assertThat(CallMetadata.decode(metadata).trace()).isNull();
		metadata.release();
	}

	@Test
	void tracesOfZipkinAreRead() {
		assertThat(zipkin(TracingMetadataCodec.encode128(ByteBufAllocator.DEFAULT, 1, 2, 3, 4, Flags.SAMPLE)))
			.isEqualTo(new TraceParent(1, 2, 3, TraceParent.SAMPLED));
		assertThat(zipkin(TracingMetadataCodec.encode128(ByteBufAllocator.DEFAULT, 1, 2, 3, Flags.NOT_SAMPLE)))
			.isEqualTo(new TraceParent(1, 2, 3, 0));
		assertThat(zipkin(TracingMetadataCodec.encode64(ByteBufAllocator.DEFAULT, 2, 3, 4, Flags.DEBUG)))
			.isEqualTo(new TraceParent(0, 2, 3, TraceParent.SAMPLED));
		assertThat(zipkin(TracingMetadataCodec.encode64(ByteBufAllocator.DEFAULT, 2, 3, Flags.UNDECIDED)))
			.isEqualTo(new TraceParent(0, 2, 3, TraceParent.UNDECIDED));
	}

	@Test
	void malformedTracesOfZipkinAreIgnored() {
		assertThat(zipkin(TracingMetadataCodec.encodeEmpty(ByteBufAllocator.DEFAULT, Flags.SAMPLE))).isNull();
		assertThat(zipkin(TracingMetadataCodec.encode64(ByteBufAllocator.DEFAULT, 0, 0, Flags.SAMPLE))).isNull();
		assertThat(zipkin(Unpooled.EMPTY_BUFFER)).isNull();
		assertThat(zipkin(Unpooled.wrappedBuffer(new byte[] { (byte) 0xFF, 1, 2 }))).isNull();
	}

	@Test
	void traceOfTheCallHeaderWinsOverZipkins() {
		TraceParent trace = new TraceParent(1, 2, 3, 0);
		CompositeByteBuf both = composite("message/x.rsocket.tracing-zipkin.v0",
				TracingMetadataCodec.encode64(ByteBufAllocator.DEFAULT, 8, 9, Flags.SAMPLE));
		both.addComponent(true, route.encode("a", RouteMetadata.ANY_TIME, trace, Map.of(), Map.of(), null,
				RouteMetadata.Destination.THIS_REGION));
		CompositeMetadataCodec.encodeAndAddMetadata(both, ByteBufAllocator.DEFAULT,
				WellKnownMimeType.MESSAGE_RSOCKET_TRACING_ZIPKIN,
				TracingMetadataCodec.encode64(ByteBufAllocator.DEFAULT, 8, 9, Flags.SAMPLE));
		assertThat(CallMetadata.decode(both).trace()).isEqualTo(trace);
		both.release();
	}

	private static @Nullable TraceParent zipkin(ByteBuf content) {
		CompositeByteBuf metadata = composite("message/x.rsocket.tracing-zipkin.v0", content);
		try {
			return CallMetadata.decode(metadata).trace();
		}
		finally {
			metadata.release();
		}
	}

	@Test
	void cutOffMetadataIsAnInvalidArgument() {
		byte[] whole = ByteBufUtil.getBytes(metadata());
		assertThatExceptionOfType(RpcException.class)
			.isThrownBy(() -> CallMetadata.decode(Unpooled.wrappedBuffer(whole, 0, whole.length - 1)))
			.withMessageContaining("composite metadata");
	}

	@Test
	void anyBytesAreReadOrRejectedAsInvalidArgument() {
		Random random = new Random(42);
		TraceParent trace = new TraceParent(1, 2, 3, TraceParent.SAMPLED);
		byte[] whole = ByteBufUtil.getBytes(route.encode("id-1", 1000, trace, Map.of(),
				Map.of("text/x.tenant", "acme", "x/y", "z", Voucher.MIME_TYPE, "name=a%40b&authority=c&permission=d"),
				null, RouteMetadata.Destination.OTHER_REGION));
		for (int round = 0; round < 50_000; round++) {
			byte[] bytes = whole.clone();
			for (int mutation = random.nextInt(8); mutation >= 0; mutation--) {
				bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
			}
			readOrRefuse(Unpooled.wrappedBuffer(bytes, 0, random.nextInt(bytes.length + 1)));
		}
	}

	private static void readOrRefuse(ByteBuf bytes) {
		try {
			CallMetadata read = CallMetadata.decode(bytes);
			assertThat(read.requestId()).matches("[A-Za-z0-9._-]{1,64}");
			if (read.voucher() != null) {
				assertThat(Voucher.decode(read.voucher()).authorities()).noneMatch(String::isBlank);
			}
		}
		catch (RpcException ex) {
			assertThat(ex.status()).isEqualTo(RpcStatus.INVALID_ARGUMENT);
		}
	}

	private static CompositeByteBuf composite(String mimeType, ByteBuf content) {
		CompositeByteBuf composite = ByteBufAllocator.DEFAULT.compositeBuffer();
		CompositeMetadataCodec.encodeAndAddMetadata(composite, ByteBufAllocator.DEFAULT, mimeType, content);
		return composite;
	}

}
