package io.rpcnet.sample.worker;

import java.util.List;
import java.util.Map;

import org.springframework.beans.factory.annotation.Value;

import io.rpcnet.RequiresPermission;
import io.rpcnet.RpcService;

/**
 * Exports {@code text.WordCount.count} to the cluster. The method returns a plain value,
 * so it is called on a thread that may be busy for a while.
 */
@RpcService
@RequiresPermission("compute:execute")
class WordCountService implements WordCount {

	// Not "${rpcnet.node.label}", which evaluates an expression that the label contains
	private static final String LABEL = "#{environment['rpcnet.node.label']}";

	private final String label;

	private final Database database;

	WordCountService(@Value(LABEL) String label, Database database) {
		this.label = label;
		this.database = database;
	}

	@Override
	public ChunkCounts count(byte[] chunk) {
		this.database.query();
		Map<String, Integer> counts = Words.count(chunk);
		return new ChunkCounts(this.label, List.copyOf(counts.keySet()), List.copyOf(counts.values()));
	}

}
