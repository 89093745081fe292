package io.rpcnet.deploy.released;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.rpcnet.deploy.drills.DrillCluster;
import io.rpcnet.deploy.drills.DrillProgram;
import io.rpcnet.deploy.drills.StockService;
import io.rpcnet.deploy.support.SampleJars;

/**
 * Tests the diagnosis of a cluster that has released and current nodes.
 */
@Tag("released")
class ReleasedDiagnosisIT {

	private static final String RELEASED = "--libraries=released";

	@Test
	void eachCliReadsTheReportsOfBothVersions(@TempDir Path directory) throws Exception {
		Path released = ReleasedSamples.build();
		SampleJars.extractLibraries(released, directory.resolve("released"));
		try (DrillCluster cluster = new DrillCluster(directory, "stock-1")) {
			cluster.add("stock-1", StockService.class, RELEASED);
			cluster.add("stock-2", StockService.class);
			cluster.add("orders", DrillProgram.OrderService.class, "--rpcnet.client.token.provider=issuerTokens");
			cluster.add("shop", DrillProgram.Storefront.class, "--rpcnet.node.role=client",
					"--rpcnet.client.timeout=5s");
			cluster.awaitHealth();
			cluster.inject("database", "stock-1", "stock-2");
			String[] problem = { "shop.Stock.count times out on stock-1, stock-2", "Database.query(", "then shop" };
			cluster.awaitFirstProblem(problem);
			cluster.useCliOf(released);
			cluster.awaitFirstProblem(problem);
		}
	}

}
