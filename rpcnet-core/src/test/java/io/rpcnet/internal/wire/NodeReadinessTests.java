package io.rpcnet.internal.wire;

import java.util.Random;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeReadiness}.
 */
class NodeReadinessTests {

	@ParameterizedTest
	@CsvSource({ "0, READY", "1, NOT_READY", "2, NO_WORKER", "3, REFUSING", "4, NOT_READY", "255, NOT_READY" })
	void stateIsTheFirstByte(int code, NodeReadiness state) {
		ByteBuf notice = MetadataEntry.writeHeader(Unpooled.buffer(), "message/x.rpcnet.readiness.v0", 2);
		assertThat(NodeReadiness.decode(notice.writeByte(code).writeByte(7))).isEqualTo(state);
	}

	@ParameterizedTest
	@CsvSource({ "READY, 00", "STARTING, 0101", "NOT_READY, 01", "NO_WORKER, 02", "REFUSING, 03" })
	void noticeBeginsWithTheByteThatEarlierVersionsRead(NodeReadiness state, String content) {
		assertThat(ByteBufUtil.hexDump(MetadataEntry.find(state.encode(""), "message/x.rpcnet.readiness.v0")))
			.isEqualTo(content);
		assertThat(NodeReadiness.decode(state.encode(""))).isEqualTo(state);
	}

	@Test
	void refusalCarriesAReasonOfLimitedLength() {
		ByteBuf notice = NodeReadiness.REFUSING.encode("x".repeat(100_000));
		assertThat(NodeReadiness.decode(notice)).isEqualTo(NodeReadiness.REFUSING);
		assertThat(NodeReadiness.decodeReason(notice)).isEqualTo("x".repeat(512));
		assertThat(NodeReadiness.decodeReason(NodeReadiness.REFUSING.encode(""))).isEmpty();
	}

	@Test
	void truncatedNoticeIsIgnoredWhateverItContains() {
		Random random = new Random(93);
		for (int i = 0; i < 10_000; i++) {
			ByteBuf notice = NodeReadiness.REFUSING.encode("");
			notice.setByte(random.nextInt(notice.writerIndex()), random.nextInt(256));
			assertThat(NodeReadiness.decode(notice.writerIndex(random.nextInt(notice.writerIndex())))).isNull();
		}
	}

}
