package io.rpcnet.deploy.released;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.data.web.PagedModel;
import org.springframework.util.Assert;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import io.rpcnet.codec.PayloadCodec;
import io.rpcnet.codec.ValueCodec;
import io.rpcnet.internal.codec.PayloadCodecs;
import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.schema.ContractSchemas;

/**
 * Writes a payload of each supported type to a directory, or reads and compares them. It
 * also writes the description of a contract with these types. It runs with the current
 * library and with a released one.
 */
public final class PayloadProgram {

	private static final ZonedDateTime TIME = ZonedDateTime.parse("1995-03-17T00:30:00.123456789+01:00[Europe/Berlin]");

	private static final Card CARD = new Card("4711");

	private static final Pageable REQUEST = PageRequest.of(2, 20, Sort.by("name").descending());

	private static final Page<String> PAGE = new PageImpl<>(List.of("tea"), REQUEST, 41);

	private PayloadProgram() {
	}

	public static void main(String[] arguments) throws Exception {
		JsonMapper.shared()
			.writeValue(Path.of(arguments[1], arguments[0] + "-contract.json"),
					new ContractSchemas(PayloadCodecs.jsonMapper(), new DefaultListableBeanFactory())
						.describe(Contract.of(Exchange.class), Exchange.class)
						.json());
		for (PayloadCodec format : PayloadCodecs.with(List.of()).subList(0, 2)) {
			for (Field sample : Samples.class.getDeclaredFields()) {
				Path file = Path.of(arguments[1], sample.getName() + format.mimeType().replace("application/", "."));
				ValueCodec codec = format.value(sample.getGenericType());
				Object value = sample.get(new Samples());
				if (arguments[0].equals("write")) {
					Files.write(file, ByteBufUtil.getBytes(codec.encode(value)));
				}
				else {
					Object read = codec.decode(Unpooled.wrappedBuffer(Files.readAllBytes(file)));
					Assert.state(Objects.deepEquals(comparable(value), comparable(read)),
							file + " was read as " + read);
				}
			}
		}
	}

	private static Object comparable(Object value) {
		if (value instanceof Calendar calendar) {
			return List.of(calendar.getTime(), calendar.get(Calendar.HOUR_OF_DAY));
		}
		return (value instanceof Title title) ? title.getTitle()
				: (value instanceof Holder<?> holder) ? holder.getContent() : value;
	}

	interface Exchange {

		Samples echo(Samples samples);

	}

	@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
	static final class Samples {

		final boolean booleanValue = true;

		final byte byteValue = (byte) -7;

		final short shortValue = (short) 300;

		final char charValue = 'ß';

		final int intValue = Integer.MIN_VALUE;

		final long longValue = Long.MAX_VALUE;

		final float floatValue = 0.1f;

		final double doubleValue = 1e-300;

		final String stringValue = "größe 🍵";

		final BigDecimal bigDecimalValue = new BigDecimal("1.50");

		final BigInteger bigIntegerValue = BigInteger.TEN.pow(30);

		final UUID uuidValue = new UUID(1, 2);

		final URI uriValue = URI.create("urn:tea");

		final Locale localeValue = Locale.CANADA_FRENCH;

		final Currency currencyValue = Currency.getInstance("EUR");

		final DayOfWeek dayOfWeekValue = DayOfWeek.FRIDAY;

		final Instant instantValue = TIME.toInstant();

		final ZonedDateTime zonedDateTimeValue = TIME;

		final OffsetDateTime offsetDateTimeValue = TIME.toOffsetDateTime();

		final LocalDateTime localDateTimeValue = TIME.toLocalDateTime();

		final LocalDate localDateValue = TIME.toLocalDate();

		final LocalTime localTimeValue = TIME.toLocalTime();

		final YearMonth yearMonthValue = YearMonth.from(TIME);

		final ZoneId zoneIdValue = TIME.getZone();

		final Duration durationValue = Duration.ofNanos(1_500_000_001);

		final Period periodValue = Period.of(1, 2, 3);

		final Date dateValue = Date.from(TIME.toInstant());

		final java.sql.Date sqlDateValue = java.sql.Date.valueOf("1995-03-17");

		final Time timeValue = Time.valueOf("12:34:56");

		final Timestamp timestampValue = Timestamp.from(TIME.toInstant());

		final Calendar calendarValue = GregorianCalendar.from(TIME);

		final byte[] bytesValue = { 0, -1 };

		final ByteBuffer byteBufferValue = ByteBuffer.wrap(new byte[] { 1 });

		final ByteBuf byteBufValue = Unpooled.wrappedBuffer(new byte[] { 2 });

		final int[] arrayValue = { 1, 2 };

		final List<Card> listValue = List.of(CARD);

		final Set<DayOfWeek> setValue = Set.of(DayOfWeek.MONDAY);

		final SortedSet<String> sortedSetValue = new TreeSet<>(Set.of("a", "b"));

		final Map<UUID, Card> mapValue = Map.of(new UUID(3, 4), CARD);

		final Optional<String> optionalValue = Optional.of("tea");

		final Object objectValue = Map.of("a", List.of(1, "b"));

		final JsonNode jsonNodeValue = JsonNodeFactory.instance.objectNode().put("a", 1);

		final Payment paymentValue = CARD;

		final Line lineValue = new Line("tea", 2);

		final Birthday birthdayValue = new Birthday(new Date(0));

		final Holder<Line> holderValue = new Holder<>(new Line("tea", 2));

		final Title titleValue = () -> "tea";

		final Sort sortValue = REQUEST.getSort();

		final Pageable pageableValue = REQUEST;

		final Pageable unpagedValue = Pageable.unpaged();

		final Page<String> pageValue = PAGE;

		final PagedModel<String> pagedModelValue = new PagedModel<>(
				new PageImpl<>(List.of("tea"), PageRequest.of(2, 20), 41));

		final Slice<String> sliceValue = new SliceImpl<>(List.of("tea"), REQUEST, true);

	}

	sealed interface Payment {

	}

	record Card(String number) implements Payment {
	}

	record Line(String article, int pieces) {
	}

	record Birthday(@JsonFormat(pattern = "yyyy-MM-dd") Date day) {
	}

	public interface Title {

		String getTitle();

	}

	public static final class Holder<T> {

		private T content;

		Holder() {
		}

		Holder(T content) {
			this.content = content;
		}

		public T getContent() {
			return this.content;
		}

	}

}
