package io.rpcnet.internal.codec.jackson;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FileContent}.
 */
class FileContentTests {

	@Test
	@DisabledOnOs(OS.WINDOWS)
	void nameMayBeginWithALetterAndAColon() {
		assertThat(new FileContent(null, "A:B test.txt", null, new byte[0]).filename()).isEqualTo("A:B test.txt");
	}

	@ParameterizedTest
	@CsvSource({ "C:\\a.txt, a.txt, a.txt", "C:docs/a.txt, a.txt, a.txt", "C:.., '', ''", "C:, '', ''",
			"C:a.txt, C:a.txt, a.txt", "docs/C:D:a.txt, C:D:a.txt, a.txt" })
	void driveIsRemovedWhereItIsALocation(String path, String onUnix, String onWindows) {
		assertThat(FileContent.lastSegment(path, false)).isEqualTo(onUnix);
		assertThat(FileContent.lastSegment(path, true)).isEqualTo(onWindows);
	}

}
