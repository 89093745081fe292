package io.rpcnet.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.rpcnet.NodesExtension;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.json.JsonReader;
import io.rpcnet.internal.cli.terminal.Terminal;
import io.rpcnet.transport.RpcServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code rpcnet call} sends what was typed or nothing, and that a real node
 * accepts the examples of {@code rpcnet describe}.
 */
class CallCommandTests {

	@RegisterExtension
	private static final NodesExtension nodes = NodesExtension.standalone();

	@TempDir
	private static Path directory;

	private static String address;

	private static Desk desk;

	@BeforeAll
	static void start() {
		ConfigurableApplicationContext node = nodes.start(Shop.class);
		address = "127.0.0.1:" + node.getBean(RpcServer.class).address().getPort();
		desk = node.getBean(Desk.class);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			ping -d {}                                  | pong
			say null                                    | <null>
			say https://example.com/?text=a             | <https://example.com/?text=a>
			say a=b                                     | <a=b>
			say tex=                                    | <tex=>
			say text=txt=a                              | <txt=a>
			say -d {"a":1}                              | <{"a":1}>
			upload -d {"a":1}                           | 7b2261223a317d
			label article=tea tags=green tags=cheap     | tea [green, cheap]
			label tea tags=["a=b"] tags=null            | tea [a=b, null]
			label article=tea ["a=b"]                   | tea [a=b]
			search -d ["ada"]                           | ada null Optional.empty
			search customer=ada                         | ada null Optional.empty
			search ada null null                        | ada null Optional.empty
			search ada after=x                          | ada null Optional[x]
			search ada SETTLED                          | ada PAID Optional.empty
			search -d {"customer":"ada","after":"null"} | ada null Optional[null]
			configure server.port=80 url=a=b            | {server.port=80, url=a=b}
			configure {"url":"a=b"}                     | {url=a=b}
			configure -d {"settings":"a"}               | {settings=a}
			stock a.1.item=tea a.1.pieces=2             | {a.1=Line[article=tea, pieces=2]}
			stock a.1={"item":"tea"} a.1.pieces=2       | {a.1=Line[article=tea, pieces=2]}
			pay number=4711 @type=Card                  | Card[number=4711]
			pay payment={"@type":"Cash","cents":"5"}    | Cash[cents=5]
			pay -d {"payment":{"@type":"Cash"}}         | Cash[cents=0]
			pay @type=Cash tip=x --allow-unknown        | Cash[cents=0]
			place -d {"total":7}                        | "total":7
			place -d {"x":1} --allow-unknown            | "total":7
			place lines={"item":"a"} lines={"pieces":2} | [{"article":"a","pieces":0},{"article":null,"pieces":2}]
			echo real=NaN single=0.1 int32=1e3          | "int32":1000
			book -d {"GUESTS":"ada"}                    | guests=[ada]
			book Day=28.02.2026                         | day=2026-02-28
			upload -d "dGVh"                            | 746561
			lines -d [{"item":"tea"}]                   | Line[article=tea, pieces=0]
			prefix width=1 -d ["a"]                     | 1a
			""")
	void sendsWhatWasTyped(String words, String response) {
		CommandRun run = call(words.split(" "));
		assertThat(run.err()).isEmpty();
		assertThat(run.out()).contains(response);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					ping -d [1]                                 | too many arguments
					say a b                                     | unexpected argument 'b'
					say txt=a                                   | did you mean 'text'? To send the whole argument as a value, write 'text=txt=a'
					search c=ada                                | did you mean 'customer'?
					search cstmr=ada                            | did you mean 'customer'?
					say -d "Hi,"she                             | write it as a JSON string: "\\"Hi,\\"she"
					book day=31.02.2026                         | must be an existing date
					echo duration=5s                            | must be Duration such as 'PT5M', not '5s'
					echo single=52.5200066                      | write 52.520008 instead
					say a text=b                                | text is given more than once
					say -d a -d b                               | -d is given more than once
					say J\uFFFDrgen                             | could not be decoded
					say a --raw                                 | --raw needs a method that returns bytes
					label colour=red tags=a                     | there is no parameter 'colour'
					label tea                                   | tags is missing
					label tea green -d ["milk",[]]              | unexpected argument 'tea' beside -d
					label -d ["tea",[],1]                       | too many arguments
					label -d {"article":"tea","tag":[]}         | there is no parameter 'tag'
					search ada OPEN                             | status must be one of NEW, PAID, not 'OPEN'
					search -d ["ada","OPEN"] --allow-unknown    | status must be one of NEW, PAID
					configure {"a":"1","a":"2"}                 | duplicate key 'a'
					configure {"a":"1"} a=2                     | settings.a is given more than once
					pay number=4711                             | needs the field '@type'; subtypes: Card {
					pay -d {"@type":"Cheque"}                   | has no subtype 'Cheque'
					pay @type=Cash number=1                     | payment has no field 'number'
					place total=1                               | order.total is computed
					place -d {"previous":{"lines":[{"x":1}]}}   | order.previous.lines[0] has no field 'x'
					place lines={"item":"a","article":"b"}      | order.lines[0].article is given more than once
					place lines={"pieces":null}                 | order.lines[0].pieces must be int32, not null
					place counts.OPEN=1                         | a key of order.counts must be one of NEW, PAID
					echo int8=128                               | from -128 to 127
					echo -d {"int32":1.5}                       | must be an integer
					echo -d {"int64":9007199254740993.0}        | may lose digits
					echo single=16777217                        | would read 16777217 as 1.6777216E7
					echo real=1e999                             | as Infinity
					echo -d {"flag":2}                          | must be boolean
					echo date=2026-01-31T09:30:00.0001Z         | precision of milliseconds
					echo date=2026-02-30T09:30:00Z              | values.date must be
					echo local=2026-01-31T09:30:00Z             | has no time zone
					echo day=                                   | must be LocalDate such as
					echo names.1=a names.01=b                   | values.names.1 is given more than once
					upload -d "?"                               | must be a Base64 string
					upload @missing.jpg                         | cannot read the file missing.jpg
					lines {} {"pieces":0.5}                     | item 2.pieces must be an integer
					lines -d [{},null]                          | item 2 is null
					lines {} -d {}                              | beside -d
					""")
	void rejectsWhatWouldBeChangedOrIgnored(String words, String message) {
		int calls = desk.calls.get();
		CommandRun run = call(words.split(" "));
		assertThat(run.err()).contains(message);
		assertThat(run.status()).isEqualTo(2);
		assertThat(desk.calls).hasValue(calls);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			search who=ada             | who=ada null         | all of 'who=ada' is sent as customer
			say -d {"text":"a"}        | <{"text":"a"}>       | the whole JSON object is sent as text
			upload -d {"content":1}    | 7b22636f6e74656e74   | the whole JSON object is sent as content
			label -d ["tea"]           | tea null             | the data omits tags
			echo instant=1700000000    | 2023-11-14T22:13:20Z | reads as seconds
			echo date=1700000000000    | 2023-11-14T22:13:20  | reads as milliseconds
			""")
	void warnsAboutWhatMayBeAMistake(String words, String response, String warning) {
		CommandRun run = call(words.split(" "));
		assertThat(run.err()).contains(warning).hasLineCount(1);
		assertThat(run.out()).contains(response);
	}

	@Test
	void invalidItemOnStandardInputCancelsTheChannel() {
		CommandRun run = CommandRun.withInput("[\"a\", null, \"b\"]",
				arguments("call", "shop.Desk.prefix", "1").toArray(String[]::new));
		assertThat(run.err()).contains("item 2 is null", "cancelled after 1 item");
		assertThat(run.status()).isEqualTo(2);
	}

	@Test
	void sendsAndPrintsBytesUnchanged() throws IOException {
		byte[] content = HexFormat.of().parseHex("fffe2022d80a");
		Path file = Files.write(directory.resolve("photo"), content);
		assertThat(call("upload", "-d", "@" + file).out()).isEqualToIgnoringNewLines("fffe2022d80a");
		assertThat(call("copy", "@" + file).out()).isEqualToIgnoringNewLines("//4gItgK");
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		new RpcNetCommand(new Terminal(new ByteArrayInputStream(content), new PrintStream(out), new PrintStream(out)))
			.run(arguments("call", "shop.Desk.copy", "-d", "-", "--raw"));
		assertThat(out.toByteArray()).isEqualTo(content);
	}

	@Test
	void readsTextFromAUtf16FileWithoutItsFinalLineBreak() throws IOException {
		Path file = Files.writeString(directory.resolve("note"), "\uFEFF Jürgen \r\n", StandardCharsets.UTF_16LE);
		assertThat(call("say", "-d", "@" + file).out()).startsWith("< Jürgen >");
	}

	@Test
	void describesTypesByName() {
		assertThat(run("describe", "shop.Desk").out().lines())
			.contains("search(customer: string, status: Status?, after: string?) -> string",
					"sum(stream of int64) -> int64", "lines(stream of Line) -> stream of string",
					"Payment = Card | Cash  (selected by @type)", "Status = NEW | PAID  (SETTLED means PAID)",
					"  counts: map of Status to int32", "  total: int32  (computed)")
			.containsSequence("pay(payment: Payment) -> string",
					"  throws shop/declined { status: Status }  (INVALID_ARGUMENT)")
			.containsSequence("Line {", "  article: string  (alias item)", "  pieces: int32", "}")
			.containsOnlyOnce("Line {", "Order {");
	}

	@Test
	void definesTheResultOfAMonoWithoutAQuestionMark() {
		assertThat(run("describe", "rpcnet.Catalog").out()).containsOnlyOnce("Services {").doesNotContain("Services?");
	}

	@Test
	@DisabledOnOs(OS.WINDOWS)
	void nodeAcceptsEachExampleAsTheShellSplitsIt() throws IOException {
		List<String> examples = run("describe", "shop.Desk").out()
			.lines()
			.filter((line) -> line.startsWith("  rpcnet call "))
			.toList();
		assertThat(examples).hasSize(15);
		for (String example : examples) {
			Process shell = new ProcessBuilder("sh", "-c", "rpcnet() { printf '%s\\n' \"$@\"; };" + example).start();
			String words = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			CommandRun run = CommandRun.of(words.split("\n"));
			assertThat(run.err()).as(example).isEmpty();
			assertThat(run.out()).as(example).isNotEmpty();
		}
	}

	@Test
	@Tag("slow")
	void whatIsAcceptedArrivesUnchanged() {
		Random random = new Random(Long.getLong("seed", 64));
		int rounds = Integer.getInteger("rounds", 300);
		int accepted = 0;
		for (int i = 0; i < rounds; i++) {
			Sample sample = Sample.random(random);
			CommandRun run = random.nextBoolean() ? call("echo", sample.field() + "=" + sample.value().text())
					: call("echo", "-d", Json.EMPTY.with(sample.field(), sample.value()).toString());
			if (run.status() != 2) {
				assertThat(run.err()).as("%s", sample).isEmpty();
				sample.assertSameAs(JsonReader.read(run.out()).at(sample.field()).text());
				accepted++;
			}
		}
		assertThat(accepted).isBetween(rounds / 4, rounds * 3 / 4);
	}

	private static CommandRun call(String... words) {
		List<String> arguments = new ArrayList<>(List.of("call", "shop.Desk." + words[0]));
		arguments.addAll(List.of(words).subList(1, words.length));
		return run(arguments.toArray(String[]::new));
	}

	private static CommandRun run(String... words) {
		return CommandRun.of(arguments(words).toArray(String[]::new));
	}

	private static List<String> arguments(String... words) {
		List<String> arguments = new ArrayList<>(List.of(words));
		arguments.addAll(List.of("--plain", "--to", address, "--timeout", "60"));
		return arguments;
	}

	/**
	 * A value for a field of {@link Desk.Values}, near the limits of the field's type.
	 */
	private record Sample(String field, Json value) {

		static Sample random(Random random) {
			String field = pick(random, "int8", "int16", "int32", "int64", "big", "single", "real", "decimal", "text",
					"letter", "status", "instant", "date");
			return new Sample(field, switch (field) {
				case "text", "letter" -> Json.of(text(random, "a=@\"\\ {[.é€\n\u001b", random.nextInt(4)));
				case "status" -> Json.of(pick(random, "NEW", "PAID", "new", "OPEN", "", "0"));
				case "instant", "date" -> Json.of("2026-02-%d%s.%sZ".formatted(20 + random.nextInt(9), "T09:30:00",
						text(random, "0019", 1 + random.nextInt(field.equals("date") ? 6 : 9))));
				default -> new Json.Literal(pick(random, "", "-") + (1 + random.nextInt(9))
						+ text(random, "0123456789", random.nextInt(1 + random.nextInt(22)))
						+ pick(random, "", "", "", ".0", ".5", ".1", "e2", "e-2", "e40"));
			});
		}

		void assertSameAs(String received) {
			if (this.field.equals("instant") || this.field.equals("date")) {
				assertThat(Instant.parse(received)).as("%s", this).isEqualTo(Instant.parse(this.value.text()));
			}
			else if (this.value instanceof Json.Literal) {
				BigDecimal typed = new BigDecimal(this.value.text()).stripTrailingZeros();
				// A float or double has more digits than Java prints
				BigDecimal exact = switch (this.field) {
					case "single" -> new BigDecimal(Float.parseFloat(received));
					case "real" -> new BigDecimal(Double.parseDouble(received));
					default -> new BigDecimal(received);
				};
				boolean binary = this.field.equals("single") || this.field.equals("real");
				assertThat(List.of(new BigDecimal(received),
						binary ? exact.round(new MathContext(typed.precision(), RoundingMode.HALF_EVEN)) : exact))
					.as("%s", this)
					.anyMatch((number) -> number.compareTo(typed) == 0);
			}
			else {
				assertThat(received).as("%s", this).isEqualTo(this.value.text());
			}
		}

		private static String pick(Random random, String... choices) {
			return choices[random.nextInt(choices.length)];
		}

		private static String text(Random random, String alphabet, int length) {
			return random.ints(length, 0, alphabet.length())
				.mapToObj((index) -> alphabet.substring(index, index + 1))
				.collect(Collectors.joining());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Desk.class)
	static class Shop {

	}

}
