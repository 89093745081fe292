package io.rpcnet.internal.codec.jackson;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaTypeFactory;
import org.springframework.web.multipart.MultipartFile;

/**
 * A received file as a {@link MultipartFile}. Requires Spring Web, which is optional.
 */
record ReceivedMultipartFile(FileContent file) implements MultipartFile {

	/**
	 * Create the model of a multipart file, or of a resource, whose name implies its
	 * type.
	 */
	static FileContent describe(Object value, @Nullable String filename, byte[] content) {
		return (value instanceof MultipartFile part)
				? new FileContent(part.getName(), part.getOriginalFilename(), part.getContentType(), content)
				: new FileContent(null, filename,
						MediaTypeFactory.getMediaType(filename).map(String::valueOf).orElse(null), content);
	}

	@Override
	public String getName() {
		return Objects.requireNonNullElse(this.file.name(), "file");
	}

	@Override
	public @Nullable String getOriginalFilename() {
		return this.file.filename();
	}

	@Override
	public @Nullable String getContentType() {
		return this.file.contentType();
	}

	@Override
	public boolean isEmpty() {
		return getSize() == 0;
	}

	@Override
	public long getSize() {
		return getBytes().length;
	}

	@Override
	public byte[] getBytes() {
		return this.file.content();
	}

	@Override
	public InputStream getInputStream() {
		return new ByteArrayInputStream(getBytes());
	}

	@Override
	public Resource getResource() {
		return new FileTypes.ReceivedResource(this.file);
	}

	@Override
	public void transferTo(File destination) throws IOException {
		transferTo(destination.toPath());
	}

}
