package io.rpcnet.internal.cli.call;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.rpcnet.internal.cli.call.Method.Parameter;
import io.rpcnet.internal.cli.input.Assignment;
import io.rpcnet.internal.cli.input.Spelling;
import io.rpcnet.internal.cli.input.ValueAssembler;
import io.rpcnet.internal.cli.input.Words;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.schema.InvalidValueException;
import io.rpcnet.internal.cli.schema.Schema;
import io.rpcnet.internal.cli.schema.Schema.Kind;
import io.rpcnet.internal.cli.schema.Validator;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Assigns the words of the command line to a method's parameters, by name or by position.
 */
final class MethodArguments {

	private static final int BASE64_BLOCK = 4;

	private final Method method;

	private final List<Parameter> parameters;

	private final Validator validator;

	private final List<List<Assignment>> assignments = new ArrayList<>();

	/** Warnings about positional words that may be meant for an omitted parameter. */
	private final List<String> doubts = new ArrayList<>();

	private MethodArguments(Method method, List<Parameter> parameters, Validator validator) {
		this.method = method;
		this.parameters = parameters;
		this.validator = validator;
		parameters.forEach((parameter) -> this.assignments.add(new ArrayList<>()));
	}

	/**
	 * Read and validate the arguments of a method.
	 * @return the payload, or null if the method takes none
	 */
	static @Nullable Json read(Method method, List<String> words, Validator validator) {
		words.forEach(Words::requireDecoded);
		List<Parameter> parameters = method.parameters();
		if (method.whyUnknown() != null) {
			parameters = new ArrayList<>();
			for (String word : words) {
				requireNoFile(word);
				parameters.add(new Parameter("", parameters.size(), Schema.ANYTHING));
			}
		}
		return new MethodArguments(method, parameters, validator).read(words);
	}

	/**
	 * Without a type, a file cannot be told from text that starts with {@code @}.
	 */
	private static void requireNoFile(String word) {
		int end = word.indexOf("=@");
		if (word.startsWith("@") || (end > 0 && isIdentifier(word.substring(0, end)))) {
			throw new InvalidValueException(
					"'%s' cannot be read as a file, because its type is unknown".formatted(word))
				.withQuotingHint(word);
		}
	}

	private @Nullable Json read(List<String> words) {
		boolean anyNamed = words.stream().anyMatch(this::isNamed);
		for (String word : words) {
			if (isNamed(word)) {
				addNamed(word);
			}
			else {
				addPositional(word, anyNamed);
			}
		}
		List<@Nullable Json> values = new ArrayList<>();
		for (Parameter parameter : this.parameters) {
			List<Assignment> given = this.assignments.get(parameter.index());
			values.add(given.isEmpty() ? null
					: new ValueAssembler(this.validator).assemble(given, parameter.type(), parameter.label()));
		}
		Json payload = this.method.payload(this.parameters, values, this.validator);
		if (values.contains(null)) {
			this.doubts.forEach(this.validator::warn);
		}
		return payload;
	}

	private boolean isNamed(String word) {
		return word.indexOf('=') > 0 && !Words.startsLikeJson(word) && (parameter(word) != null || takesOneObject());
	}

	private boolean takesOneObject() {
		return this.parameters.size() == 1 && this.parameters.get(0).type().isObject();
	}

	private @Nullable Parameter parameter(String word) {
		String name = name(word);
		return first((parameter) -> !name.isEmpty() && parameter.name().equals(name));
	}

	private @Nullable Parameter first(Predicate<Parameter> condition) {
		return this.parameters.stream().filter(condition).findFirst().orElse(null);
	}

	/**
	 * Return the first name of a word such as {@code order.customer=ada}.
	 */
	private static String name(String word) {
		String path = word.substring(0, word.indexOf('='));
		return path.contains(".") ? path.substring(0, path.indexOf('.')) : path;
	}

	private void addNamed(String word) {
		int end = word.indexOf('=');
		Assignment assignment = new Assignment(word.substring(0, end), word.substring(end + 1));
		Parameter parameter = parameter(word);
		if (parameter == null || isFieldWithSameName(assignment, parameter)) {
			this.assignments.get(0).add(assignment);
		}
		else {
			this.assignments.get(parameter.index()).add(assignment.below(parameter.name()));
		}
	}

	/**
	 * For {@code greet(Name name)}, {@code name=ada} can only mean a field.
	 */
	private boolean isFieldWithSameName(Assignment assignment, Parameter parameter) {
		return takesOneObject() && parameter.name().equals(assignment.field())
				&& parameter.type().field(parameter.name()) != null && !Words.startsLikeJson(assignment.word())
				&& !assignment.word().equals("null");
	}

	private void addPositional(String word, boolean anyNamed) {
		Parameter next = nextParameter();
		boolean json = next != null && next.type().kind() != Kind.STRING && Words.startsLikeJson(word);
		if (word.indexOf('=') > 0 && !json) {
			requireUnambiguous(word, next, anyNamed);
		}
		if (next == null) {
			throw new UsageException("unexpected argument '%s'; %s".formatted(word, this.method.usage()));
		}
		this.assignments.get(next.index()).add(new Assignment(null, word));
	}

	private @Nullable Parameter nextParameter() {
		boolean takesOneList = this.parameters.size() == 1 && this.parameters.get(0).type().kind() == Kind.LIST;
		return first((parameter) -> takesOneList || this.assignments.get(parameter.index()).isEmpty());
	}

	/**
	 * A word with {@code =} that names no parameter is either a value, such as a URL, or
	 * a mistake.
	 */
	private void requireUnambiguous(String word, @Nullable Parameter next, boolean anyNamed) {
		String name = name(word);
		boolean likeName = isIdentifier(word.substring(0, word.indexOf('=')).replace(".", "")) && !isPaddedBase64(word);
		Parameter similar = likeName ? similarParameter(name) : null;
		if (similar != null || anyNamed) {
			String problem = (similar != null) ? "did you mean '%s'?".formatted(similar.name())
					: this.method.usage() + ".";
			String fix = (next == null || next.name().isEmpty()) ? "use -d"
					: "write '%s=%s'".formatted(next.name(), word);
			throw new UsageException("there is no parameter '%s'; %s To send the whole argument as a value, %s"
				.formatted(name, problem, fix));
		}
		// For an unknown method, a single warning covers all arguments
		if (!likeName || next == null || this.method.whyUnknown() != null) {
			return;
		}
		if (next.name().isEmpty()) {
			this.validator.warn(("the node does not report the parameter names of %s, so all of '%s' is sent as "
					+ "the value; pass values by position, or with -d")
				.formatted(this.method.route(), word));
		}
		else {
			this.doubts.add("there is no parameter '%s', so all of '%s' is sent as %s; %s".formatted(name, word,
					next.name(), this.method.usage()));
		}
	}

	private @Nullable Parameter similarParameter(String name) {
		return first((parameter) -> !parameter.name().isEmpty()
				&& (Spelling.resembles(name, parameter.name()) || Spelling.abbreviates(name, parameter.name())));
	}

	static boolean isIdentifier(String name) {
		return !name.isEmpty() && Character.isJavaIdentifierStart(name.charAt(0))
				&& name.chars().allMatch((next) -> Character.isLetterOrDigit(next) || next == '_' || next == '-');
	}

	private static boolean isPaddedBase64(String word) {
		String padding = word.substring(word.indexOf('='));
		return word.length() % BASE64_BLOCK == 0 && (padding.equals("=") || padding.equals("=="));
	}

}
