package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.RpcCallLocal
import io.rpcnet.RpcContext
import io.rpcnet.RpcService
import io.rpcnet.client.RpcClientFactory
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.asContextElement
import kotlinx.coroutines.async
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.ReactorContext
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatIllegalStateException
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.RegisterExtension
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.context.annotation.Import
import reactor.core.publisher.Hooks
import reactor.util.context.Context

private const val CONFLICT = "other RpcCallLocal values"

private val tenant = ThreadLocal<String?>()

/** Tests that a call of a coroutine has the coroutine's own caller, or fails. */
class CoroutineCallerTests {

	@RegisterExtension
	private val nodes =
		NodesExtension.withGossip().properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m")

	@AfterEach
	fun reset() {
		Hooks.disableAutomaticContextPropagation()
		tenant.remove()
	}

	@Test
	fun entryOfALibraryDoesNotHideTheTenantOfTheThread() {
		val tenants = start(true)
		assertThat(mono { tenants.first(null) }.block()).isEqualTo("acme")
		assertThat(runBlocking { tenants.first(RpcContext.capture()) }).isEqualTo("acme")
		// Spring Security adds such an entry to each subscription
		assertThat(runBlocking(ReactorContext(Context.of("other", "entry"))) { tenants.first(null) }).isEqualTo("acme")
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun flowHasTheTenantOfItsThreadLikeASuspendFunction(auto: Boolean) {
		val tenants = start(auto)
		assertThat(runBlocking { listOf(tenants.second(), tenants.all().single(), tenants.second()) }).containsOnly("acme")
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun tenantThatACoroutineHasSwitchedIsSentOrFailsTheCall(auto: Boolean) {
		val tenants = start(auto)
		fun switched(call: suspend () -> String?) = mono(tenant.asContextElement("other")) { call() }.contextCapture().block()
		assertThat(switched { tenants.first(RpcContext.capture()) }).isEqualTo("other")
		assertThat(mono { tenants.all().single() + tenants.second() }.contextCapture().block()).isEqualTo("acmeacme")
		assertThatIllegalStateException().isThrownBy { switched { tenants.second() } }.withMessageContaining(CONFLICT)
		assertThatIllegalStateException().isThrownBy { switched { tenants.all().single() } }.withMessageContaining(CONFLICT)
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun unconfinedCoroutineThatAnotherTenantResumesFails(nested: Boolean) {
		val tenants = start(false)
		val shared = CompletableDeferred<Unit>()
		val waiting = CoroutineScope(Dispatchers.Unconfined).async { shared.await().let { tenants.second() } }
		tenant.set("other")
		if (nested) CoroutineScope(Dispatchers.Unconfined).launch { shared.complete(Unit) } else shared.complete(Unit)
		assertThatIllegalStateException().isThrownBy { runBlocking { waiting.await() } }
			.withMessageContaining("may work for another user")
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun coroutineThatCarriesItsTenantKeepsItAfterEachSuspension(unconfined: Boolean) {
		val tenants = start(false)
		val seen = runBlocking((if (unconfined) Dispatchers.Unconfined else Dispatchers.IO) + tenant.asContextElement()) {
			listOf(tenants.second(), tenants.second(), delay(1).let { tenants.second() }, tenants.all().single(), tenants.second())
		}
		assertThat(seen).containsOnly("acme")
	}

	private fun start(auto: Boolean): Tenants {
		val tenants = nodes.start(Service::class.java).getBean(RpcClientFactory::class.java).create(Tenants::class.java)
		if (auto) {
			Hooks.enableAutomaticContextPropagation()
		}
		tenant.set("acme")
		return tenants
	}

	interface Tenants {

		fun all(): Flow<String>

		suspend fun first(context: RpcContext?): String?

		suspend fun second(): String?

	}

	@RpcService
	@EnableAutoConfiguration
	@Import(CurrentTenant::class)
	class Service : Tenants {

		override suspend fun first(context: RpcContext?) = tenant.get()

		override suspend fun second() = tenant.get()

		override fun all() = flowOf(tenant.get().orEmpty())

	}

	class CurrentTenant : RpcCallLocal<String> {

		override fun get(): String? = tenant.get()

		override fun set(value: String?) = tenant.set(value)

		override fun send(value: String, call: RpcContext.Builder) {
			call.metadata("text/x.tenant", value)
		}

		override fun receive(call: RpcContext): String? = call.metadata()["text/x.tenant"]

	}

}
