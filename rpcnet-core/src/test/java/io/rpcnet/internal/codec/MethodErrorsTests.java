package io.rpcnet.internal.codec;

import java.io.IOException;
import java.io.Serializable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.rsocket.exceptions.CustomRSocketException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedRuntimeException;
import org.springframework.util.Assert;

import io.rpcnet.RpcError;
import io.rpcnet.RpcException;
import io.rpcnet.RpcStatus;
import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.wire.FailureOrigin;
import io.rpcnet.internal.wire.WireErrors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link MethodErrors}: which exception classes can be rebuilt, and from what.
 */
@ExtendWith(OutputCaptureExtension.class)
class MethodErrorsTests {

	private static final List<PayloadCodec> FORMATS = PayloadCodecs.with(List.of());

	private static final MethodErrors errors = errors(Usable.class);

	static Stream<Throwable> exceptionSurvivesTheWire() {
		WithSetter settable = new WithSetter();
		settable.setLeft(7);
		return Stream.of(new WithMessage("Sold out"), new WithMessage(null), new Decorating("aa"), new Decorating(""),
				settable, new WithAccessors("Sold \"out\"\n\uD83C\uDF75", "tea", true, Long.MAX_VALUE),
				new WithAccessors("Nothing", null, false, 0), new ExtendingRpcException(3), new WithAlternatives(),
				new WithAlternatives("Custom"), new WithAlternatives("tea", 2),
				new WithOddMembers("tea", 7, "secret").setOpen(true), new Inheriting("Gone"), new Declined(),
				new WithRenamedFields("Declined", 402).add("no address"), new ChangingItsArgument("closed"));
	}

	@ParameterizedTest
	@MethodSource
	void exceptionSurvivesTheWire(Throwable thrown) {
		RpcException sent = errors.encode(thrown);
		assertThat(
				receive(WireErrors.encode(sent, "id", errors.details().json(sent), FailureOrigin.UNKNOWN).getMessage()))
			.hasSameClassAs(thrown)
			.hasMessage(thrown.getMessage())
			.hasToString(thrown.toString());
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void serverWarnsOnceAboutAValueThatCallersCannotRestore(CapturedOutput output) {
		exceptionSurvivesTheWire().forEach(errors::encode);
		errors.encode(new ChangingItsField("closed"));
		errors.encode(new ChangingItsField("closed"));
		assertThat(output).containsOnlyOnce("with other values")
			.contains("ChangingItsField with other values for the properties [key]");
	}

	@ParameterizedTest
	@ValueSource(classes = { Reason.class, Reason.SoldOut.class })
	void detailsOfASealedTypeCanBeRead(Class<?> type) {
		RpcException sent = new RpcException(RpcStatus.INVALID_ARGUMENT, "No").withDetails(new Reason.SoldOut("tea"));
		RpcException received = (RpcException) receive(
				WireErrors.encode(sent, "id", errors.details().json(sent), FailureOrigin.UNKNOWN).getMessage());
		assertThat(received.details(type)).isEqualTo(new Reason.SoldOut("tea"));
	}

	@Test
	void onlyPropertiesOfTheApplicationAreSent() {
		assertThat(errors.details().json(errors.encode(new WithAccessors("", "tea", true, 1))))
			.isEqualTo("{\"computed\":2,\"count\":1,\"item\":\"tea\",\"open\":true}");
		assertThat(errors.details().json(errors.encode(new ExtendingRpcException(3)))).isEqualTo("{\"left\":3}");
	}

	@Test
	void causeDoesNotLeaveTheServerAsTheMessage() {
		assertThat(errors.encode(new WithAlternatives(new IOException("secret")))).hasMessage("alternatives");
	}

	@Test
	void missingPropertiesGetDefaultValuesAndUnknownOnesAreIgnored() {
		assertThat(receive(frame("accessors", "{\"item\":\"tea\",\"added\":[1]}"))).hasToString("tea false 0");
	}

	@ParameterizedTest
	@ValueSource(strings = { "null", "[]", "7", "{\"count\":\"many\"}", "{\"count\":1e999999999}", "{\"count\":-1}" })
	void whenDetailsDoNotFitTheClassThenTheRpcExceptionSaysSo(String details) {
		assertThat(receive(frame("accessors", details))).isExactlyInstanceOf(RpcException.class)
			.hasStackTraceContaining("Cannot rebuild " + WithAccessors.class.getName());
	}

	@Test
	void renamedPropertyIsReportedOnceButNotAnAddedOrRemovedOne(CapturedOutput output) {
		MethodErrors caller = errors(Usable.class);
		String common = "{\"computed\":2,\"item\":null,\"open\":true";
		receive(caller, frame("accessors", common + "}"));
		receive(caller, frame("accessors", common + ",\"count\":1,\"added\":1}"));
		assertThat(output).doesNotContain("renamed");
		assertThat(receive(caller, frame("accessors", common + ",\"total\":\"1\"}"))).isInstanceOf(WithAccessors.class);
		assertThat(receive(caller, frame("accessors", common + ",\"total\":1}")))
			.isExactlyInstanceOf(RpcException.class)
			.hasStackTraceContaining("lacks [count]");
		assertThat(output).containsOnlyOnce("WithAccessors lacks [count] and has the unknown properties [total]");
	}

	@Test
	void errorThatCannotBeRebuiltIsLogged(CapturedOutput output) {
		errors(Usable.class).decode(receive(frame("accessors", "[]")));
		assertThat(output).contains("WithAccessors cannot be rebuilt");
	}

	@Test
	void receivedDetailsAboveTheLimitAreIgnored() {
		RpcException failure = (RpcException) receive(frame("other", '"' + "x".repeat(DetailsCodec.MAX_BYTES) + '"'));
		assertThat(failure.details(String.class)).isNull();
	}

	@Test
	void undeclaredTypeInstantiatesNothing() {
		assertThat(receive(frame("java.lang.IllegalStateException", "{}"))).isExactlyInstanceOf(RpcException.class);
	}

	@Test
	void damagedFrameBecomesADeclaredExceptionOrAnRpcException() {
		Random random = new Random(63);
		String alphabet = "{}[]\":,\\-.0e9tnu";
		for (int i = 0; i < 2000; i++) {
			StringBuilder data = new StringBuilder(frame("accessors", "{\"item\":\"tea\",\"count\":12,\"open\":true}"));
			for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
				int at = random.nextInt(data.length());
				data.replace(at, at + random.nextInt(2),
						String.valueOf(alphabet.charAt(random.nextInt(alphabet.length()))));
			}
			assertThat(receive(data.toString())).as("%s", data)
				.isInstanceOfAny(RpcException.class, WithAccessors.class);
		}
	}

	static Stream<Arguments> classThatCannotBeRebuiltPreventsStartup() {
		return Stream.of(Arguments.of(DeclaresUnmatched.class, "parameter 'item' is not 'message', and has no getter"),
				Arguments.of(DeclaresUnset.class, "no constructor sets its property 'at'"),
				Arguments.of(DeclaresAbstract.class, "it is abstract"),
				Arguments.of(DeclaresRetryable.class, "its status is UNAVAILABLE"),
				Arguments.of(DeclaresReserved.class, "its type is 'rpcnet/no_worker'"),
				Arguments.of(DeclaresUnreadable.class, "its property 'task' cannot be sent"),
				Arguments.of(DeclaresClass.class, "its property 'entity' is a Class"),
				Arguments.of(DeclaresSameType.class, "has the same type, 'message'"));
	}

	@ParameterizedTest
	@MethodSource
	void classThatCannotBeRebuiltPreventsStartup(Class<?> contract, String reason) {
		assertThatExceptionOfType(FailureAnalyzedException.class).isThrownBy(() -> errors(contract))
			.withMessageContainingAll(contract.getSimpleName() + ".call", reason);
	}

	@Test
	void nativeImageCanRebuildTheException() {
		RuntimeHints hints = new RuntimeHints();
		ContractHints.register(Contract.of(Usable.class), hints.reflection());
		assertThat(RuntimeHintsPredicates.reflection()
			.onConstructorInvocation(WithMessage.class.getDeclaredConstructors()[0])).accepts(hints);
	}

	private static MethodErrors errors(Class<?> contract) {
		return new MethodCodecs(Contract.of(contract).methods().get(0), FORMATS).errors();
	}

	private static String frame(String type, String details) {
		return "{\"message\":\"m\",\"type\":\"%s\",\"business\":true,\"details\":%s}".formatted(type, details);
	}

	private static Throwable receive(String data) {
		return receive(errors, data);
	}

	private static Throwable receive(MethodErrors caller, String data) {
		return caller.decode(WireErrors.decode(new CustomRSocketException(RpcStatus.INVALID_ARGUMENT.errorCode(), data),
				"id", false, errors.details()::received, errors::declares));
	}

	interface Usable {

		void call() throws WithMessage, Decorating, WithSetter, WithAccessors, ExtendingRpcException, WithAlternatives,
				WithOddMembers, Inheriting, PaymentException, WithRenamedFields, ChangingItsArgument, ChangingItsField;

	}

	sealed interface Reason {

		record SoldOut(String item) implements Reason {

		}

	}

	@RpcError(type = "renamed")
	static class WithRenamedFields extends RuntimeException {

		private final List<String> list = new ArrayList<>();

		private int errorCode = 500;

		WithRenamedFields(String message) {
			super(message);
		}

		WithRenamedFields(String message, int errorCode) {
			super(message);
			this.errorCode = errorCode;
		}

		WithRenamedFields add(String problem) {
			this.list.add(problem);
			return this;
		}

		int getCode() {
			return this.errorCode;
		}

		List<String> getProblems() {
			return this.list;
		}

		@Override
		public String toString() {
			return this.errorCode + " " + this.list;
		}

	}

	@RpcError(type = "argument")
	static class ChangingItsArgument extends RuntimeException {

		private final String key;

		ChangingItsArgument(String key) {
			this.key = "errors." + key;
		}

		String getKey() {
			return this.key;
		}

		@Override
		public String toString() {
			return this.key;
		}

	}

	@RpcError(type = "field")
	static class ChangingItsField extends RuntimeException {

		private final String key;

		ChangingItsField(String key) {
			this.key = key;
		}

		String getKey() {
			return "errors." + this.key;
		}

	}

	@RpcError(type = "message")
	static class WithMessage extends RuntimeException {

		WithMessage(String message) {
			super(message);
		}

	}

	@RpcError(type = "decorating")
	static class Decorating extends RuntimeException {

		Decorating(String message) {
			super("a Rejected: " + message + "a");
		}

	}

	@RpcError(type = "setter")
	static class WithSetter extends RuntimeException {

		private int left;

		int getLeft() {
			return this.left;
		}

		void setLeft(int left) {
			this.left = left;
		}

		@Override
		public String toString() {
			return "left " + this.left;
		}

	}

	@RpcError(type = "accessors")
	static class WithAccessors extends NestedRuntimeException {

		private final String item;

		private final boolean open;

		private final long count;

		private final transient Object session = new Object();

		WithAccessors(String message) {
			this(message, null, false, 0);
		}

		WithAccessors(String message, String item, boolean open, long count) {
			super(message);
			Assert.isTrue(count >= 0, "'count' must not be negative");
			this.item = item;
			this.open = open;
			this.count = count;
		}

		String item() {
			return this.item;
		}

		boolean isOpen() {
			return this.open;
		}

		long getCount() {
			return this.count;
		}

		long getComputed() {
			return this.count + 1;
		}

		Object getSession() {
			return this.session;
		}

		@JsonIgnore
		String getSecret() {
			return "secret";
		}

		@Override
		public String toString() {
			return this.item + " " + this.open + " " + this.count;
		}

	}

	@RpcError(type = "rpc")
	static class ExtendingRpcException extends RpcException {

		private final int left;

		ExtendingRpcException(int left) {
			super(RpcStatus.UNAVAILABLE, left + " left");
			this.left = left;
		}

		int left() {
			return this.left;
		}

	}

	@RpcError(type = "alternatives")
	static class WithAlternatives extends RuntimeException {

		private String item;

		private int left;

		WithAlternatives() {
		}

		WithAlternatives(String msg) {
			super(msg);
		}

		WithAlternatives(Throwable cause) {
			super(cause);
		}

		WithAlternatives(String item, int left) {
			super(left + " " + item);
			this.item = item;
			this.left = left;
		}

		String getItem() {
			return this.item;
		}

		int getLeft() {
			return this.left;
		}

	}

	@RpcError(type = "odd")
	static class WithOddMembers extends RuntimeException {

		private final String hint;

		private final Serializable id;

		private final transient String session;

		private boolean isOpen;

		WithOddMembers(String hint, Serializable id, String session) {
			this.hint = hint;
			this.id = id;
			this.session = session;
		}

		Optional<String> getHint() {
			return Optional.ofNullable(this.hint);
		}

		Serializable getId() {
			return this.id;
		}

		boolean isOpen() {
			return this.isOpen;
		}

		WithOddMembers setOpen(boolean open) {
			this.isOpen = open;
			return this;
		}

		@Override
		public String toString() {
			return this.hint + " " + this.id + " " + this.isOpen;
		}

	}

	@RpcError(type = "inherited")
	abstract static class Annotated extends RuntimeException {

		Annotated(String message) {
			super(message);
		}

	}

	static class Inheriting extends Annotated {

		Inheriting(String message) {
			super(message);
		}

	}

	abstract static sealed class PaymentException extends Exception permits Declined {

	}

	@RpcError(type = "declined")
	static final class Declined extends PaymentException {

	}

	interface Declares<E extends Exception> {

		void call() throws E;

	}

	interface DeclaresUnmatched extends Declares<Unmatched> {

	}

	@RpcError(type = "t")
	static class Unmatched extends Exception {

		Unmatched(String item) {
			super("No " + item);
		}

	}

	interface DeclaresUnset extends Declares<Unset> {

	}

	@RpcError(type = "t")
	static class Unset extends Exception {

		private final Instant at = Instant.now();

		Instant getAt() {
			return this.at;
		}

	}

	interface DeclaresAbstract extends Declares<AbstractError> {

	}

	@RpcError(type = "t")
	abstract static class AbstractError extends Exception {

	}

	interface DeclaresRetryable extends Declares<Retryable> {

	}

	@RpcError(type = "t", status = RpcStatus.UNAVAILABLE)
	static class Retryable extends Exception {

	}

	interface DeclaresReserved extends Declares<Reserved> {

	}

	@RpcError(type = "rpcnet/no_worker")
	static class Reserved extends Exception {

	}

	interface DeclaresUnreadable extends Declares<Unreadable> {

	}

	@RpcError(type = "t")
	static class Unreadable extends Exception {

		Runnable getTask() {
			return null;
		}

	}

	interface DeclaresClass extends Declares<WithClass> {

	}

	@RpcError(type = "t")
	static class WithClass extends Exception {

		Class<?> getEntity() {
			return String.class;
		}

	}

	interface DeclaresSameType {

		void call() throws WithMessage, SameType;

	}

	@RpcError(type = "message")
	static class SameType extends Exception {

	}

}
