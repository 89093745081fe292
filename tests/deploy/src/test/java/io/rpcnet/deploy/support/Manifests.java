package io.rpcnet.deploy.support;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads and checks Kubernetes manifests and other YAML documents.
 */
public final class Manifests {

	private static final List<String> OF_OTHERS = List.of("cert-manager.io", "monitoring.coreos.com", "keda.sh",
			"external-secrets.io", "secrets-store.csi.x-k8s.io", "kustomize", "builtin");

	private static final KubernetesSerialization kubernetes = new KubernetesSerialization();

	private Manifests() {
	}

	public static Stream<Map<String, Object>> documents(Path file) {
		try {
			return documents(Files.readString(file));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	public static Stream<Map<String, Object>> documents(String yaml) {
		return StreamSupport.stream(new Yaml().loadAll(yaml).spliterator(), false)
			.map(Manifests::map)
			.toList()
			.stream();
	}

	@SuppressWarnings("unchecked")
	public static Map<String, Object> map(Object value) {
		return (Map<String, Object>) value;
	}

	public static Stream<HasMetadata> resources(Stream<Map<String, Object>> documents) {
		return documents
			.filter((document) -> OF_OTHERS.stream().noneMatch(String.valueOf(document.get("apiVersion"))::contains))
			.map((document) -> (HasMetadata) kubernetes.unmarshal(new Yaml().dump(document)));
	}

	public static void requireKnown(Object value, String path) {
		if (value instanceof Collection<?> several) {
			several.forEach((one) -> requireKnown(one, path));
		}
		else if (value instanceof Map<?, ?> entries) {
			entries.values().forEach((one) -> requireKnown(one, path));
		}
		else if (value != null && value.getClass().getName().startsWith("io.fabric8.kubernetes.api.model.")) {
			for (Method method : value.getClass().getMethods()) {
				if (method.getName().startsWith("get") && method.getParameterCount() == 0
						&& method.getDeclaringClass() != Object.class && !value.getClass().isEnum()) {
					Object part = invoke(method, value);
					if (method.getName().equals("getAdditionalProperties")) {
						assertThat((Map<?, ?>) part).as("unknown at %s", path).isEmpty();
					}
					else {
						requireKnown(part, path + "/" + method.getName().substring(3));
					}
				}
			}
		}
	}

	private static Object invoke(Method method, Object value) {
		try {
			return method.invoke(value);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	public static Map<String, Object> certificate(Stream<Map<String, Object>> documents, String name) {
		return documents.filter((document) -> document.get("kind").equals("Certificate"))
			.filter((document) -> map(document.get("metadata")).get("name").equals(name))
			.map((document) -> map(document.get("spec")))
			.findFirst()
			.orElseThrow();
	}

}
