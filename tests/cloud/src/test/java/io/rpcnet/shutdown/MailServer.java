package io.rpcnet.shutdown;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.RpcContract;
import io.rpcnet.RpcService;

/**
 * The called application, which responds with its label and the caller's tenant.
 */
@EnableAutoConfiguration
@Import({ MailServer.MailService.class, MailServer.Tenant.class })
class MailServer {

	@RpcContract(name = "stopping.Mail")
	interface Mail {

		String send();

	}

	@RpcService
	static class MailService implements Mail {

		@Value("${rpcnet.node.label}")
		private String label;

		@Override
		public String send() {
			return this.label + " for " + Tenant.current.get();
		}

	}

	static class Tenant implements RpcCallLocal<String> {

		static final ThreadLocal<String> current = new ThreadLocal<>();

		private static final String TYPE = "text/x.tenant";

		@Override
		public String get() {
			return current.get();
		}

		@Override
		public void set(String tenant) {
			current.set(tenant);
		}

		@Override
		public void send(String tenant, RpcContext.Builder call) {
			call.metadata(TYPE, tenant);
		}

		@Override
		public String receive(RpcContext call) {
			return call.metadata().get(TYPE);
		}

	}

}
