package io.rpcnet.internal.cli.report;

import java.util.ArrayList;
import java.util.List;

import io.rpcnet.internal.cli.call.Catalog;
import io.rpcnet.internal.cli.connection.Address;
import io.rpcnet.internal.cli.connection.CallFailedException;
import io.rpcnet.internal.cli.json.Json;
import io.rpcnet.internal.cli.session.NodeClient;
import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.Table;

/**
 * Lists older nodes, which cannot report on their cluster. Each is queried separately,
 * and has no metrics.
 *
 * @param session the command line, the terminal and the cluster
 */
public record OlderNodes(Session session) {

	public void show() {
		Table table = new Table("ADDRESS", "STATE", "VERSION", "SERVICES");
		for (Address address : this.session.target().addresses()) {
			Json node = describe(address);
			if (this.session.json()) {
				this.session.terminal().print(node, true);
			}
			List<String> services = node.stream("services").map(Json::text).toList();
			table.add(address.toString(), node.text("state"), node.text("applicationVersion"),
					String.join(", ", services));
		}
		if (!this.session.json()) {
			this.session.terminal().print(table);
			this.session.terminal()
				.warn("This node runs an older RpcNet version, so only the queried nodes are listed.");
		}
	}

	private Json describe(Address address) {
		Json described = Json.EMPTY.with("rpcAddress", address.toString());
		try (NodeClient node = this.session.target().connect(address)) {
			List<String> services = new ArrayList<>(Catalog.names(Catalog.all(node).contracts()));
			services.removeIf(Catalog::isBuiltIn);
			return described.with("state", "UP")
				.with("applicationVersion", node.request("rpcnet.Health.health", null).at("version"))
				.with("services", Json.ofStrings(services));
		}
		catch (CallFailedException ex) {
			return described.with("state", ex.status()).with("failure", ex.text());
		}
	}

}
