package io.rpcnet.internal.http.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.ObjectMapper;

import io.rpcnet.internal.export.Catalog;
import io.rpcnet.internal.log.Printable;
import io.rpcnet.internal.settings.RelaxedName;

/**
 * One version of a contract that can be called over HTTP.
 *
 * @param name the name
 * @param version the version
 * @param methods the offered methods, sorted by name
 * @param omitted why each of the other methods is not offered, by name
 */
public record OfferedContract(String name, int version, SortedMap<String, OfferedMethod> methods,
		SortedMap<String, String> omitted) {

	private static final Logger logger = LoggerFactory.getLogger(HttpSettings.LOGGER);

	public static OfferedContract of(Catalog.ContractEntry described, ObjectMapper json) {
		OfferedContract contract = new OfferedContract(described.name(), described.version(), new TreeMap<>(),
				new TreeMap<>());
		for (Catalog.MethodEntry entry : described.methods()) {
			String obstacle = OfferedMethod.obstacle(entry);
			if (obstacle != null) {
				contract.omitted.put(entry.name(), obstacle);
			}
			else {
				contract.methods.put(entry.name(), OfferedMethod.of(contract.name, contract.version, entry, json));
			}
		}
		return contract;
	}

	/**
	 * Log the channels of a contract, which are never offered.
	 * @return a warning for each other obstacle, which the application may not be aware
	 * of
	 */
	static List<String> reportOmitted(Catalog.ContractEntry contract) {
		List<String> warnings = new ArrayList<>();
		Map<String, List<Catalog.MethodEntry>> byObstacle = contract.methods()
			.stream()
			.collect(Collectors.groupingBy((entry) -> Objects.requireNonNullElse(OfferedMethod.obstacle(entry), ""),
					TreeMap::new, Collectors.toList()));
		byObstacle.remove("");
		byObstacle.forEach((obstacle, entries) -> {
			String message = "Not offering %s of '%s' (version %s) over HTTP, because %s".formatted(
					Printable.text(entries.stream().map(Catalog.MethodEntry::name).toList()),
					Printable.text(contract.name()), contract.version(), obstacle);
			if (OfferedMethod.isChannel(entries.get(0))) {
				logger.info("{}", message);
			}
			else {
				warnings.add(message);
			}
		});
		return warnings;
	}

	/**
	 * Return a method among the versions of a contract.
	 * @throws HttpRejection if it is not offered
	 */
	static OfferedMethod find(List<OfferedContract> versions, CallPath path) {
		for (OfferedContract contract : versions) {
			if (contract.version == path.version()) {
				return contract.method(path);
			}
		}
		throw versions.isEmpty() ? path.unknownContract()
				: new HttpRejection(HttpStatus.NOT_FOUND,
						"The contract '%s' has no version %d. Its versions are %s.".formatted(path.contract(),
								path.version(), versions.stream().map(OfferedContract::version).toList()));
	}

	private OfferedMethod method(CallPath path) {
		OfferedMethod method = this.methods.get(path.method());
		if (method != null) {
			return method;
		}
		String obstacle = this.omitted.get(path.method());
		if (obstacle != null) {
			throw new HttpRejection(HttpStatus.NOT_FOUND,
					"'%s' is not offered over HTTP, because %s.".formatted(path.route(), obstacle));
		}
		String similar = RelaxedName.similar(path.method(), this.methods.keySet());
		throw new HttpRejection(HttpStatus.NOT_FOUND,
				"The contract '%s' has no method '%s' in version %d.%s".formatted(this.name, path.method(),
						this.version, (similar != null) ? " The most similar method is '" + similar + "'." : ""));
	}

}
