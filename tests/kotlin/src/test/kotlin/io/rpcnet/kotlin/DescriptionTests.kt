package io.rpcnet.kotlin

import io.rpcnet.internal.codec.PayloadCodecs
import io.rpcnet.internal.contract.Contract
import io.rpcnet.internal.schema.ContractSchemas
import io.rpcnet.internal.schema.Keywords
import io.rpcnet.internal.schema.PayloadSchemas
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.support.StaticListableBeanFactory

/**
 * Tests for the schemas of Kotlin types.
 */
class DescriptionTests {

	private val description = ContractSchemas(PayloadCodecs.jsonMapper(), StaticListableBeanFactory())
		.describe(Contract.of(Orders::class.java), Orders::class.java)

	private val schemas = PayloadSchemas(description, description.method("place"))

	private val request = schemas.arguments()!!

	@Test
	fun nonNullPropertyWithoutDefaultValueIsRequired() {
		assertThat(request["required"].values().map { it.asString() }).containsExactly("item", "tags", "notes", "count")
		assertThat(request.at("/properties/item").toString()).isEqualTo("""{"type":"string"}""")
	}

	@Test
	fun nullablePropertyAndDefaultValueAreOptional() {
		assertThat(request.at("/properties/coupon").toString())
			.isEqualTo("""{"type":["string","null"],"x-optional":true}""")
		assertThat(request.at("/properties/currency").toString()).isEqualTo("""{"type":"string","x-optional":true}""")
	}

	@Test
	fun itemsMayBeNullOnlyIfDeclared() {
		assertThat(request.at("/properties/tags/items/type").toString()).isEqualTo("\"string\"")
		assertThat(request.at("/properties/notes/items/type").toString()).isEqualTo("""["string","null"]""")
	}

	@Test
	fun primitiveParameterAndElementsAreNonNull() {
		val arguments = description.method("cancel")["arguments"]
		assertThat(arguments[0].has(Keywords.NON_NULL)).isTrue()
		assertThat(arguments.at("/1/items/type").toString()).isEqualTo("\"array\"")
		assertThat(arguments.at("/1/items/items/type").toString()).isEqualTo("""["integer","null"]""")
	}

	@Test
	fun defaultValueIsFoundBesideAValueClass() {
		val tagged = description.method("tag")
		assertThat(PayloadSchemas(description, tagged).arguments()!!["required"].values().map { it.asString() })
			.contains("count").doesNotContain("tax")
	}

	@Test
	fun resultOfSuspendFunctionMayBeNullable() {
		assertThat(schemas.response()!!["type"].toString()).isEqualTo("""["string","null"]""")
	}

	data class Order(val item: String, val tags: List<String>, val notes: List<String?>, val coupon: String?,
			val count: Int, val currency: String = "EUR", val tax: Int = 19)

	@JvmInline
	value class Sku(val value: String)

	data class Tagged(val sku: Sku, val count: Int, val tax: Int = 19)

	interface Orders {

		suspend fun place(order: Order): String?

		fun tag(tagged: Tagged)

		fun cancel(id: Long, lines: List<List<Int?>>)

	}

}
