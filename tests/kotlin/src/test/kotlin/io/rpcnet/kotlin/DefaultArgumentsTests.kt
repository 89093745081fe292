package io.rpcnet.kotlin

import io.rpcnet.RpcContext
import io.rpcnet.RpcContract
import io.rpcnet.RpcException
import io.rpcnet.RpcService
import io.rpcnet.internal.codec.ContractHints
import io.rpcnet.internal.codec.PayloadCodecs
import io.rpcnet.internal.contract.Contract
import io.rpcnet.internal.contract.KotlinDefaults
import io.rpcnet.internal.schema.ContractSchemas
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.springframework.aot.hint.RuntimeHints
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates
import org.springframework.beans.factory.support.StaticListableBeanFactory

/** Tests that parameters that an earlier caller does not send get their default values. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DefaultArgumentsTests {

	private val applications = Applications("test.Search", SearchService::class.java)

	private val earlier = applications.client(EarlierSearch::class.java)

	@AfterAll
	fun close() = applications.close()

	@Test
	fun omittedArgumentsGetTheirDefaultValues() {
		assertThat(earlier.find("tea", 2)).isEqualTo("10 by TEA from 20, null")
	}

	@Test
	fun sentArgumentsStayEvenIfTheyAreZeroOrNull() {
		assertThat(applications.client(Search::class.java).find("tea", 2, 0, "x", null)).isEqualTo("0 by x from null, null")
	}

	@Test
	fun suspendFunctionInheritsDefaultValuesAndSkipsParametersThatAreNotSent() {
		assertThat(runBlocking { earlier.count("tea", 2) }).isEqualTo(7)
	}

	@Test
	fun requiredParameterWithoutADefaultValueFailsTheCall() {
		assertThatExceptionOfType(RpcException::class.java).isThrownBy { earlier.save("tea", 2) }
			.withMessageContaining("must not be null or missing")
		assertThatExceptionOfType(RpcException::class.java).isThrownBy { earlier.skip("tea") }
			.withMessageContaining("'pages' must not be null or missing")
	}

	@Test
	fun swappedParametersOfASuspendFunctionAreRejected() {
		val swapped = applications.client(SwappedSearch::class.java)
		assertThatExceptionOfType(RpcException::class.java).isThrownBy { runBlocking { swapped.count(2, "tea") } }
			.withMessageContaining("in the order (text, page, limit)")
	}

	@Test
	fun descriptionNamesDefaultValuesOfNonNullParameters() {
		val schemas = ContractSchemas(PayloadCodecs.jsonMapper(), StaticListableBeanFactory())
		val methods = schemas.describe(Contract.of(Search::class.java), Search::class.java).json["methods"]
		assertThat(methods["find"]["arguments"].values().map { it.has("hasDefault") })
			.containsExactly(false, false, true, true, false, false)
	}

	@Test
	fun nativeImageCanComputeDefaultValues() {
		val hints = RuntimeHints().apply { ContractHints.register(Contract.of(Search::class.java), reflection()) }
		val generated = KotlinDefaults.find(Search::class.java.methods.single { it.name == "find" })!!
		assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(generated)).accepts(hints)
	}

	interface Counting {

		suspend fun count(context: RpcContext?, text: String, page: Int, limit: Int = 7): Int

	}

	@RpcContract(name = "test.Search")
	interface Search : Counting {

		fun find(text: String, page: Int, limit: Int = 10, order: String = text.uppercase(), offset: Int? = page * limit,
				note: String? = null): String

		override suspend fun count(context: RpcContext?, text: String, page: Int, limit: Int): Int

		fun save(text: String, page: Int = 1, owner: String): String

		fun skip(text: String, pages: Int): Int

	}

	@RpcContract(name = "test.Search")
	interface EarlierSearch {

		fun find(text: String, page: Int): String

		suspend fun count(text: String, page: Int): Int

		fun save(text: String, page: Int): String

		fun skip(text: String): Int

	}

	@RpcContract(name = "test.Search")
	interface SwappedSearch {

		suspend fun count(page: Int, text: String): Int

	}

	@RpcService
	class SearchService : Search {

		override fun find(text: String, page: Int, limit: Int, order: String, offset: Int?, note: String?) =
			"$limit by $order from $offset, $note"

		override suspend fun count(context: RpcContext?, text: String, page: Int, limit: Int) = limit

		override fun skip(text: String, pages: Int) = pages

		override fun save(text: String, page: Int, owner: String) = owner

	}

}
