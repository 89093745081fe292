package io.rpcnet.sample.director.text;

import java.util.List;

/**
 * The word count of one chunk.
 *
 * @param worker the label of the node that counted the chunk
 * @param words the distinct words
 * @param counts the number of occurrences of the word at the same index
 */
public record ChunkCounts(String worker, List<String> words, List<Integer> counts) {
}
