package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.RpcContract
import io.rpcnet.RpcService
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.asFlow
import kotlinx.coroutines.flow.emptyFlow
import kotlinx.coroutines.reactive.asPublisher
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.springframework.boot.WebApplicationType
import tools.jackson.databind.json.JsonMapper
import java.net.URI
import java.net.http.HttpClient
import java.net.http.HttpRequest
import java.net.http.HttpResponse

/** Tests for calls to a Kotlin service over HTTP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpCallTests {

	private val nodes = NodesExtension.standalone().webServer()

	private val port = nodes
		.start(Applications.Application::class.java,
			{ it.web(WebApplicationType.REACTIVE).sources(ShelfService::class.java) },
			"--rpcnet.http.contracts=*", "--rpcnet.http.anonymous=*", "--rpcnet.http.openapi.anonymous=true",
			"--rpcnet.client.timeout=1m")
		.environment.getProperty("local.server.port")

	private val client = HttpClient.newHttpClient()

	init {
		// Its first use reads files, which must not happen on an event loop
		emptyFlow<Int>().asPublisher()
	}

	@AfterAll
	fun close() = nodes.close()

	@Test
	fun omittedLastArgumentsGetTheirDefaultValues() {
		assertThat(post("find", """{"text":"tea"}""").body()).isEqualTo("\"tea, 10, name\"")
		assertThat(post("find", """{"limit":0,"text":"tea"}""").body()).isEqualTo("\"tea, 0, name\"")
	}

	@Test
	fun argumentWithDefaultValueIsRequiredIfALaterOneIsSent() {
		val response = post("find", """{"text":"tea","order":"price"}""")
		assertThat(response.statusCode()).isEqualTo(400)
		assertThat(response.body()).contains("'limit' is missing")
	}

	@Test
	fun omittedNonNullArgumentIsBadRequest() {
		assertThat(post("find", "{}").statusCode()).isEqualTo(400)
		assertThat(post("count", "{}").statusCode()).isEqualTo(400)
		assertThat(post("numbers", "{}").body()).contains("'to' must not be null or missing")
		assertThat(post("find", """{"text":"tea","limit":null}""").body()).contains("'limit' must not be null")
	}

	@Test
	fun nonNullPropertyWithoutDefaultValueIsRequired() {
		fun price(json: String) = post("price", """{"price":$json}""").body()
		assertThat(price("""{"article":"tea","cents":0}""")).isEqualTo("19")
		assertThat(price("""{"article":"tea"}""")).contains("400", "'cents' is missing or null")
		assertThat(price("""{"cents":1}""")).contains("400", "'article' is missing or null")
		assertThat(price("""{"article":"tea","cents":1,"tax":null}""")).contains("400", "'tax' is missing or null")
	}

	@Test
	fun elementsMayBeNullOnlyIfDeclared() {
		assertThat(post("sum", """{"sizes":[1],"notes":{"a":[null]}}""").body()).isEqualTo("1")
		assertThat(post("sum", """{"sizes":[1,null],"notes":{}}""").body()).contains("'sizes' must not contain null")
		assertThat(post("sum", """{"sizes":[],"notes":{"a":null}}""").body()).contains("'notes' must not contain null")
	}

	@Test
	fun suspendFunctionRespondsWithItsResult() {
		assertThat(post("count", """{"text":"tea"}""").body()).isEqualTo("3")
	}

	@Test
	fun unitHasNoContent() {
		assertThat(post("clear", "{}").statusCode()).isEqualTo(204)
	}

	@Test
	fun flowIsAnEventStream() {
		assertThat(post("numbers", """{"to":2}""").body())
			.containsSubsequence("data: 1\n", "data: 2\n", "event: complete\n")
	}

	@Test
	fun documentDescribesDataObjectsAndValueClasses() {
		val request = HttpRequest.newBuilder(URI("http://127.0.0.1:$port/rpc/openapi.json")).build()
		val document = client.send(request, HttpResponse.BodyHandlers.ofString()).body()
		val schemas = JsonMapper.shared().readTree(document).at("/components/schemas")
		assertThat(schemas.at("/TestShelfPaymentInput/discriminator/mapping").propertyNames())
			.containsExactly("Card", "Cash")
		assertThat(schemas.at("/TestShelfReceipt/properties/sku/type").toString()).contains("string")
		assertThat(schemas.at("/TestShelfReceipt/properties/others/items/type").toString()).contains("string")
		assertThat(post("sell", """{"payment":{"@type":"Cash"}}""").body())
			.isEqualTo("""{"sku":"tea","others":["cup"]}""")
	}

	private fun post(method: String, arguments: String): HttpResponse<String> {
		val request = HttpRequest.newBuilder(URI("http://127.0.0.1:$port/rpc/test.Shelf/v1/$method"))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(arguments))
		return client.send(request.build(), HttpResponse.BodyHandlers.ofString())
	}

	@JvmInline
	value class Sku(val value: String)

	data class Price(val article: String, val cents: Int, val tax: Int = 19)

	data class Receipt(val sku: Sku, val others: List<Sku>)

	sealed interface Payment {

		data class Card(val number: String) : Payment

		data object Cash : Payment

	}

	@RpcContract(name = "test.Shelf")
	interface Shelf {

		fun find(text: String, limit: Int = 10, order: String = "name"): String

		suspend fun count(text: String): Int

		suspend fun clear()

		fun numbers(to: Int): Flow<Int>

		fun sell(payment: Payment): Receipt

		fun price(price: Price): Int

		suspend fun sum(sizes: List<Int>, notes: Map<String, Array<String?>>): Int

	}

	@RpcService
	class ShelfService : Shelf {

		override fun find(text: String, limit: Int, order: String) = "$text, $limit, $order"

		override suspend fun count(text: String) = text.length.also { yield() }

		override suspend fun clear() = yield()

		override fun price(price: Price) = price.tax

		override suspend fun sum(sizes: List<Int>, notes: Map<String, Array<String?>>) = sizes.sum()

		override fun numbers(to: Int) = (1..to).asFlow()

		override fun sell(payment: Payment) = Receipt(Sku("tea"), listOf(Sku("cup")))

	}

}
