package io.rpcnet.internal.codec.jackson;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.exc.InvalidDefinitionException;

import io.rpcnet.internal.contract.Contract;

/**
 * Sends Spring's resources and multipart files as {@link FileContent}. They arrive in
 * memory, and no payload can name a location to read from.
 */
public final class FileTypes extends ModelTypes {

	/** The writer attribute with the number of bytes that files may still add. */
	public static final Object BUDGET = FileTypes.class;

	private static final long serialVersionUID = 1L;

	private static final String MULTIPART = "org.springframework.web.multipart.MultipartFile";

	private static final boolean WEB_PRESENT = ClassUtils.isPresent(MULTIPART, FileTypes.class.getClassLoader());

	private static final ThreadLocal<@Nullable Observer> observer = new ThreadLocal<>();

	/**
	 * Encode a payload on this thread.
	 * @param consuming is told of each file that can be read only once, at any depth
	 */
	public static <T> T observe(Supplier<T> encoding, Observer consuming) {
		Observer outer = observer.get();
		observer.set(consuming);
		try {
			return encoding.get();
		}
		finally {
			observer.set(outer);
		}
	}

	/** Return whether a declared type is sent as a file. */
	public static boolean isFile(Class<?> type) {
		return InputStreamSource.class.isAssignableFrom(type)
				&& (Contract.isOfFramework(type) || type.getPackage() == FileTypes.class.getPackage());
	}

	@Override
	boolean covers(Class<?> actual) {
		return InputStreamSource.class.isAssignableFrom(actual);
	}

	@Override
	@Nullable Class<?> modelOf(Class<?> declared) {
		return isFile(declared) ? FileContent.class : null;
	}

	// As a bean, a resource in an untyped value would reveal its location
	@Override
	JavaType declared(JavaType actual, JavaType place) {
		return covers(place.getRawClass()) ? super.declared(actual, place) : actual;
	}

	@Override
	Object toModel(Object value, JavaType model, DatabindContext context) {
		if (value instanceof ReceivedResource received) {
			return received.file;
		}
		Observer consuming = isReadableOnce(value) ? observer.get() : null;
		if (consuming != null) {
			consuming.beforeRead();
		}
		byte[] content = read((InputStreamSource) value, context);
		String filename = (value instanceof Resource resource) ? resource.getFilename() : null;
		FileContent file = WEB_PRESENT ? ReceivedMultipartFile.describe(value, filename, content)
				: new FileContent(null, filename, null, content);
		if (consuming != null) {
			consuming.afterRead(value, new ReceivedResource(file));
		}
		return file;
	}

	// The resource of a multipart file reports that it is open, but can be read again
	private static boolean isReadableOnce(Object value) {
		return value instanceof Resource file && file.isOpen()
				&& !file.getClass().getName().equals(MULTIPART + "Resource");
	}

	// The receiver checks the size only when the sender has the whole file in memory
	private static byte[] read(InputStreamSource source, DatabindContext context) {
		int budget = (context.getAttribute(BUDGET) instanceof Integer left) ? left : Integer.MAX_VALUE;
		try (InputStream input = source.getInputStream()) {
			byte[] content = (input.available() <= budget) ? input.readNBytes(budget) : null;
			if (content == null || (content.length == budget && input.read() >= 0)) {
				throw new TooLargeException();
			}
			context.setAttribute(BUDGET, budget - content.length);
			return content;
		}
		catch (IOException ex) {
			throw InvalidDefinitionException.from((JsonGenerator) null, "the file cannot be read", (JavaType) null)
				.withCause(ex);
		}
	}

	@Override
	public @Nullable ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
			BeanDescription.Supplier description) {
		ValueDeserializer<?> found = super.findBeanDeserializer(type, config, description);
		if (found != null && !type.isTypeOrSuperTypeOf(ReceivedResource.class)
				&& !type.getRawClass().getName().equals(MULTIPART)) {
			throw InvalidDefinitionException.from((JsonParser) null,
					"a file arrives in memory, not as a %s. Declare it as Resource"
						.formatted(type.getRawClass().getSimpleName()),
					type);
		}
		return found;
	}

	@Override
	Object fromModel(Object model, JavaType type, DatabindContext context) {
		FileContent file = (FileContent) model;
		return type.isTypeOrSuperTypeOf(ReceivedResource.class) ? new ReceivedResource(file)
				: new ReceivedMultipartFile(file);
	}

	/** Is told when encoding consumes a file that can be read only once. */
	public interface Observer {

		void beforeRead();

		void afterRead(Object file, Resource copy);

	}

	/** The files of a payload exceed the {@link #BUDGET}. */
	public static final class TooLargeException extends DatabindException {

		private static final long serialVersionUID = 1L;

		TooLargeException() {
			super("The files exceed the payload limit");
		}

	}

	static final class ReceivedResource extends ByteArrayResource {

		private final FileContent file;

		ReceivedResource(FileContent file) {
			super(file.content(), "received over RPC");
			this.file = file;
		}

		@Override
		public @Nullable String getFilename() {
			return this.file.filename();
		}

	}

}
