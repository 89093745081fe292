package io.rpcnet.sample.director.text;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The progress of an analysis.
 *
 * @param chunks the number of chunks that have been counted
 * @param bytes the total size of those chunks, which are in UTF-8
 * @param inFlight the number of chunks that are waiting for a worker's response
 * @param retries the number of retries since the analysis started; includes RpcNet's
 * retries for other documents that are analyzed at the same time
 * @param workers the share of each known worker, by label
 * @param result the result, or null in all but the last progress
 */
public record Progress(long chunks, long bytes, int inFlight, long retries, Map<String, Share> workers,
		@Nullable Result result) {
}
