package io.rpcnet.internal.check.migration;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.ClassUtils;

import io.rpcnet.internal.contract.Contract;
import io.rpcnet.internal.injection.FallbackBeans;
import io.rpcnet.internal.injection.FeignClients;
import io.rpcnet.internal.injection.SwitchedClients;

/**
 * An HTTP client whose calls to one contract use RPC.
 *
 * @param bean the name of its bean
 * @param type its interface
 * @param contract the contract's interface
 * @param feign its {@code @FeignClient} annotation, which may be missing
 * @param id its Feign context or its HTTP service group
 * @param service the name under which a load balancer finds its instances
 * @param target what it calls over HTTP
 * @param hasFallback whether the contract has an RPC fallback
 */
record SwitchedClient(String bean, Class<?> type, Class<?> contract, MergedAnnotation<?> feign, String id,
		String service, String target, boolean hasFallback) {

	static SwitchedClient of(SwitchedClients.Client client, ConfigurableListableBeanFactory beans) {
		String bean = client.bean();
		MergedAnnotation<?> feign = FeignClients.annotation(client.type());
		boolean fallback = FallbackBeans.findName(client.contract(), beans) != null;
		if (!feign.isPresent()) {
			String group = bean.split("#")[0];
			return new SwitchedClient(bean, client.type(), client.contract(), feign, group, group, bean, fallback);
		}
		FeignClients reader = new FeignClients(beans);
		String id = reader.text(feign, feign.hasDefaultValue("contextId") ? "name" : "contextId");
		String target = reader.text(feign, "name") + " " + reader.text(feign, "url") + reader.text(feign, "path");
		return new SwitchedClient(bean, client.type(), client.contract(), feign, id, reader.service(feign),
				target.strip(), fallback);
	}

	String scope() {
		return Contract.nameOf(this.contract);
	}

	/** Return the methods that use RPC, as the HTTP interface declares them. */
	Stream<Method> methods() {
		return Stream.of(this.type.getMethods())
			.filter((method) -> !method.isDefault()
					&& ClassUtils.hasAtLeastOneMethodWithName(this.contract, method.getName()));
	}

}
