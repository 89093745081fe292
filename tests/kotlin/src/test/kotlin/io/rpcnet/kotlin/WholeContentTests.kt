package io.rpcnet.kotlin

import com.fasterxml.jackson.annotation.JsonInclude
import io.rpcnet.codec.PayloadCodec
import io.rpcnet.internal.codec.PayloadCodecs
import io.rpcnet.internal.codec.RandomObjects
import io.rpcnet.internal.codec.RandomObjects.Place
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatException
import org.junit.jupiter.api.Test
import java.util.Random
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds

/** Tests that objects of Kotlin's kinds of classes arrive whole. Their content is random, but the same in each run. */
class WholeContentTests {

	private val types = listOf(Line::class, Basket::class, Flags::class, Box::class, Tea::class).map { it.java }

	private val objects = RandomObjects(Random(40), listOf(), false)

	@Test
	fun `what is sent arrives whole`() {
		val formats = PayloadCodecs.with(listOf()).filter { it.mimeType() in listOf(PayloadCodecs.CBOR, PayloadCodecs.JSON) }
		val differences = formats.flatMap { format ->
			types.flatMap { type -> List(20) { difference(format, type) } }
		}
		assertThat(differences).containsOnlyNulls()
	}

	@Test
	fun `a Duration fails with the type to use instead`() {
		val codec = PayloadCodecs.with(listOf()).first().value(Offer::class.java)
		assertThatException().isThrownBy { codec.decode(codec.encode(Offer(5.seconds))) }
			.withMessageContaining("Use java.time.Duration instead")
	}

	@Test
	fun `null replaces a default value despite JsonInclude`() {
		val codec = PayloadCodecs.with(listOf()).first().value(Sparse::class.java)
		assertThat(codec.decode(codec.encode(Sparse(listOf(), null)))).isEqualTo(Sparse(listOf(), null))
	}

	private fun difference(format: PayloadCodec, type: Class<*>): Place? {
		val sent = objects.make(type)
		val codec = format.value(type)
		return RandomObjects.difference(sent, codec.decode(codec.encode(sent)), Place(type, ""))
	}

	data class Line(val id: UUID, val aCount: Int = 1, val note: String? = null, val prices: Map<String, Double>)

	class Basket(val lines: List<Line>) {
		val tags: MutableList<String> = mutableListOf()
		var owner: String = ""
		val size get() = lines.size
	}

	data class Flags(val isOpen: Boolean, var isPaid: Boolean, val open: String)

	data class Offer(val validFor: Duration)

	@JsonInclude(JsonInclude.Include.NON_EMPTY)
	data class Sparse(val tags: List<String>, val note: String? = "initial")

	class Box { lateinit var line: Line }

	open class Article(val name: String) { var price: Long = 0 }

	class Tea(name: String, val grams: Int) : Article(name)

}
