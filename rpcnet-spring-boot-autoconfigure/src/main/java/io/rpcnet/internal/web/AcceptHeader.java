package io.rpcnet.internal.web;

import java.util.Comparator;
import java.util.List;

import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * Chooses between the error page and a problem in JSON, by the {@code Accept} header of a
 * request.
 */
final class AcceptHeader {

	/**
	 * What {@code HttpURLConnection} sends up to JDK 18 if the program sets no header.
	 */
	private static final String JDK_DEFAULT = "text/html, image/gif, image/jpeg, *";

	private static final Comparator<MediaType> PREFERRED_FIRST = Comparator.comparingDouble(MediaType::getQualityValue)
		.thenComparing(MediaType::isConcrete)
		.reversed();

	private AcceptHeader() {
	}

	/**
	 * Return whether the client prefers HTML to JSON, as browsers do. A malformed header
	 * is ignored.
	 * @param values the values of the header
	 */
	static boolean prefersPage(List<String> values) {
		if (values.size() == 1 && values.get(0).startsWith(JDK_DEFAULT)) {
			return false;
		}
		try {
			return MediaType.parseMediaTypes(values)
				.stream()
				.filter((type) -> type.getQualityValue() > 0 && (isHtml(type) || includesJson(type)))
				.min(PREFERRED_FIRST)
				.filter(AcceptHeader::isHtml)
				.isPresent();
		}
		catch (InvalidMediaTypeException ex) {
			return false;
		}
	}

	private static boolean isHtml(MediaType type) {
		return type.equalsTypeAndSubtype(MediaType.TEXT_HTML);
	}

	private static boolean includesJson(MediaType type) {
		return type.includes(MediaType.APPLICATION_PROBLEM_JSON) || type.includes(MediaType.APPLICATION_JSON);
	}

}
