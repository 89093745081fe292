package io.rpcnet.internal.connection.control;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.IntStream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DrainNotice}.
 */
class DrainNoticeTests {

	@Test
	void noticeIsReadAsItWasWritten() {
		assertThat(DrainNotice.decode(DrainNotice.encode(Duration.ofSeconds(20)))).isEqualTo(Duration.ofSeconds(20));
		assertThat(DrainNotice.decode(DrainNotice.encode(Duration.ofSeconds(-1)))).isEqualTo(Duration.ZERO);
		assertThat(DrainNotice.decode(DrainNotice.encode(Duration.ofDays(1000))))
			.isEqualTo(Duration.ofMillis(0xFFFF_FFFFL));
	}

	@Test
	void noticeForOneConnectionIsReadAsADrainByWhoKnowsNoOther() {
		assertThat(DrainNotice.decode(DrainNotice.encodeExpiry())).isEqualTo(Duration.ofMillis(0xFFFF_FFFFL));
		assertThat(DrainNotice.isExpiry(DrainNotice.encodeExpiry())).isTrue();
		assertThat(DrainNotice.isExpiry(DrainNotice.encode(Duration.ofSeconds(20)))).isFalse();
	}

	@Test
	void otherEntriesAreSkipped() {
		ByteBuf metadata = Unpooled.wrappedBuffer(new byte[] { (byte) 0xFE, 0, 0, 2, 7, 7 },
				new byte[] { 0, 'x', 0, 0, 0 }, ByteBufUtil.getBytes(DrainNotice.encode(Duration.ofMillis(1))));
		assertThat(DrainNotice.decode(metadata)).isEqualTo(Duration.ofMillis(1));
		assertThat(metadata.readerIndex()).isZero();
	}

	@Test
	void whateverIsCutOffIsNoNotice() {
		byte[] notice = ByteBufUtil.getBytes(DrainNotice.encode(Duration.ofSeconds(20)));
		IntStream.range(0, notice.length)
			.forEach((length) -> assertThat(DrainNotice.decode(Unpooled.wrappedBuffer(notice, 0, length))).isNull());
	}

	@Test
	void whateverElseIsNoNotice() {
		assertThat(DrainNotice.decode(entry(3))).isNull();
		assertThat(DrainNotice.decode(entry(8))).isNull();
		assertThat(DrainNotice.decode(Unpooled.wrappedBuffer(new byte[64 * 1024 + 1]))).isNull();
		assertThat(DrainNotice.decode(Unpooled.copiedBuffer("draining", StandardCharsets.UTF_8))).isNull();
	}

	static ByteBuf entry(int length) {
		byte[] name = DrainNotice.MIME_TYPE.getBytes(StandardCharsets.US_ASCII);
		return Unpooled.buffer().writeByte(name.length - 1).writeBytes(name).writeMedium(length).writeZero(length);
	}

}
