package io.rpcnet.internal.codec

import com.fasterxml.jackson.annotation.JsonInclude
import io.netty.buffer.ByteBufUtil
import io.netty.buffer.Unpooled
import io.rpcnet.RpcException
import io.rpcnet.codec.ValueCodec
import io.rpcnet.internal.cbor.CborInput
import io.rpcnet.internal.cbor.CborValueCodec
import java.math.BigDecimal
import kotlin.random.Random
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Tests that shapes write and read Kotlin's classes as its module for Jackson does. */
class KotlinShapesTests {

	private val cbor = PayloadCodecs.with(listOf()).first()

	private val order = Order(1, null, listOf(Line("tea", BigDecimal.ONE)), Paid(2))

	@Test
	fun dataClassesNeedNoJacksonOnceTheyAreKnown() {
		val codec = cbor.value(Order::class.java) as CborValueCodec
		val reader = (codec.jackson() as JacksonCodec).shape().reader()
		val inputs = List(2) { CborInput(codec.encode(order)) }
		assertThat(inputs.map(reader::read)).containsOnly(order)
		assertThat(inputs.last().attachment()).isNull()
	}

	@Test
	fun nullsDefaultsAndDamageHaveTheSameResultAsWithJackson() {
		val random = Random(1)
		for (value in listOf(order, order.copy(state = Open), Paid(1), Sparse(1), Special(Id(1), 2u, Hidden.of("a")))) {
			val codec = cbor.value(value.javaClass) as CborValueCodec
			val bytes = ByteBufUtil.getBytes(codec.encode(value))
			assertThat(bytes).isEqualTo(ByteBufUtil.getBytes(codec.jackson().encode(value)))
			val tree = cbor.value(Any::class.java)
			val fields = tree.decode(Unpooled.wrappedBuffer(bytes)) as Map<*, *>
			val changed = fields.keys.flatMap { listOf(fields - it, fields + (it to null), fields + (it to listOf(null))) } +
				mapOf("id" to 1, "count" to 2, "hidden" to mapOf("text" to null))
			val damaged = List(300) { bytes.clone().also { it[random.nextInt(it.size)] = random.nextInt().toByte() } }
			for (sent in changed.map { ByteBufUtil.getBytes(tree.encode(it)) } + damaged + listOf(bytes)) {
				assertThat(outcome(codec, sent)).isEqualTo(outcome(codec.jackson(), sent))
			}
		}
	}

	@Test
	fun primitiveIsRequiredUnlessItHasADefaultValueOrIsOmittedIfZero() {
		fun read(type: Class<*>, vararg fields: Pair<String, Any?>) =
			outcome(cbor.value(type), ByteBufUtil.getBytes(cbor.value(Any::class.java).encode(mapOf(*fields))))
		assertThat(read(Stock::class.java, "count" to 0, "open" to false, "added" to 1)).isEqualTo(Stock(0, false))
		assertThat(read(Stock::class.java, "count" to 0)).asString().contains("'open' is missing or null")
		assertThat(read(Stock::class.java, "count" to null, "open" to true)).asString().contains("'count' is missing")
		assertThat(read(Order::class.java, "lines" to listOf(null))).asString().contains("'lines' contains null")
		assertThat(read(Sparse::class.java)).isEqualTo(Sparse(0))
	}

	private fun outcome(codec: ValueCodec, bytes: ByteArray): Any? = try {
		codec.decode(Unpooled.wrappedBuffer(bytes))
	} catch (ex: RpcException) {
		ex.message
	}

	data class Order(val id: Long = 7, val note: String? = "none", val lines: List<Line>, val state: State)

	data class Stock(val count: Int, val open: Boolean, val shelf: Int = 7)

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	data class Sparse(val count: Int)

	data class Line(val product: String, val price: BigDecimal)

	sealed interface State

	data class Paid(val amount: Int) : State

	data object Open : State

	@JvmInline
	value class Id(val value: Long)

	@ConsistentCopyVisibility
	data class Hidden private constructor(val text: String) {

		companion object {

			fun of(text: String) = Hidden(text)

		}

	}

	data class Special(val id: Id, val count: UInt, val hidden: Hidden)

}
