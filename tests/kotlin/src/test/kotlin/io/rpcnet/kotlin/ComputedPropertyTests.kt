package io.rpcnet.kotlin

import io.rpcnet.NodesExtension
import io.rpcnet.RpcService
import io.rpcnet.client.RpcClientFactory
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.RegisterExtension
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.context.annotation.Bean
import tools.jackson.databind.json.JsonMapper

/** Tests that the startup checks accept collections that a class computes. */
class ComputedPropertyTests {

	@RegisterExtension
	private val nodes =
		NodesExtension.withGossip().properties("rpcnet.client.wait-for-worker=1m", "rpcnet.client.timeout=1m")

	@Test
	fun applicationStartsAndTheValuesArrive() {
		val paths = nodes.start(Service::class.java).getBean(RpcClientFactory::class.java).create(Paths::class.java)
		assertThat(paths.count(Location("a/b"))).isEqualTo(4)
	}

	data class Location(val path: String) {

		val stored: List<String> = path.split("/")

		val computed: List<String> get() = path.split("/")

	}

	interface Paths {

		fun count(location: Location): Int

	}

	@RpcService
	@EnableAutoConfiguration
	class Service : Paths {

		override fun count(location: Location) = location.stored.size + location.computed.size

		@Bean
		fun mapper(): JsonMapper = JsonMapper.builder().findAndAddModules().build()

	}

}
