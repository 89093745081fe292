package io.rpcnet.internal.codec.jackson;

import java.io.File;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.annotation.Nulls;
import org.jspecify.annotations.Nullable;

/**
 * The model in which a {@code MultipartFile} or {@code Resource} is sent. The sender
 * chooses the strings, so they lose what could traverse a path or inject a header.
 *
 * @param name the name of the form field, or null
 * @param filename the name of the file without its directories, or null
 * @param contentType the MIME type, or null
 * @param content the bytes
 */
@JsonView(Object.class)
public record FileContent(@Nullable String name, @Nullable String filename, @Nullable String contentType,
		@JsonProperty(required = true) @JsonSetter(nulls = Nulls.FAIL) byte[] content) {

	private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

	private static final Pattern DRIVES = Pattern.compile("^(?:[A-Za-z]:)++");

	// What Windows or Unix takes for the current or parent directory
	private static final Pattern DIRECTORY = Pattern.compile("[. ]*+");

	public FileContent {
		name = (name != null) ? printable(name) : null;
		filename = (filename != null) ? lastSegment(printable(filename), File.separatorChar == '\\') : null;
		contentType = (contentType != null) ? printable(contentType) : null;
	}

	private static String printable(String text) {
		return CONTROL.matcher(text).replaceAll("");
	}

	/**
	 * Remove the location from a path.
	 * @param windows whether this system resolves a name such as {@code C:a.txt} against
	 * a drive, instead of the directory that the application chooses
	 */
	static String lastSegment(String path, boolean windows) {
		String name = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
		String withoutDrive = DRIVES.matcher(name).replaceFirst("");
		if (DIRECTORY.matcher(withoutDrive).matches()) {
			return "";
		}
		return windows ? withoutDrive : name;
	}

}
