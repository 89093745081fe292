package io.rpcnet.internal.codec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.UrlResource;
import org.springframework.web.multipart.MultipartFile;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import io.rpcnet.RpcException;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.jackson.JacksonMappers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for files in payloads.
 */
class FileTypesTests {

	@ParameterizedTest
	@EnumSource
	void resourceIsSentAsItsContentWhereverItIsDeclared(Format format, @TempDir Path directory) throws IOException {
		Resource file = new FileSystemResource(Files.writeString(directory.resolve("tea.txt"), "tea"));
		for (Class<?> declared : List.of(Resource.class, FileSystemResource.class, Object.class)) {
			MultipartFile received = (MultipartFile) format.value(MultipartFile.class)
				.decode(format.value(declared).encode(file));
			assertThat(received.getInputStream()).hasContent("tea");
			assertThat(List.of(received.getOriginalFilename(), received.getContentType())).containsExactly("tea.txt",
					"text/plain");
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Resource.class, MultipartFile.class, FileSystemResource.class, UrlResource.class,
			ClassPathResource.class })
	void payloadCannotNameALocation(Class<?> declared) {
		for (String json : List.of("\"file:pom.xml\"", "{\"path\":\"pom.xml\"}",
				"{\"filename\":\"pom.xml\",\"content\":null}")) {
			assertThatExceptionOfType(RpcException.class).isThrownBy(() -> Format.JSON.decode(declared, json));
		}
	}

	@Test
	void receivedNameNeverLeavesADirectory() {
		List<String> parts = List.of("..", ".", "/", "\\", "C:", "\0", "\r\n", " ", "a");
		Random random = new Random(94);
		ValueCodec codec = Format.CBOR.value(Resource.class);
		for (int i = 0; i < 1000; i++) {
			String name = random.ints(random.nextInt(6), 0, parts.size())
				.mapToObj(parts::get)
				.collect(Collectors.joining());
			Resource file = (Resource) codec
				.decode(Unpooled.wrappedBuffer(Format.CBOR.bytes(Map.of("filename", name, "content", new byte[0]))));
			assertThat(file.getFilename()).as(name)
				.doesNotContain("/", "\\", "\0", "\n")
				.isNotIn(".", "..", "C:", "C:..");
		}
	}

	@Test
	void serializerOfTheApplicationWins() {
		ObjectMapper mapper = JacksonMappers
			.json(List.of(new SimpleModule().addSerializer(Resource.class, ToStringSerializer.instance)));
		assertThat(mapper.writerFor(Resource.class).writeValueAsString(new ClassPathResource("tea")))
			.isEqualTo("\"class path resource [tea]\"");
	}

}
