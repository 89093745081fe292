package io.rpcnet.sample.director.text;

import java.util.List;

/**
 * The word count of a whole document.
 *
 * @param words the number of words
 * @param distinct the number of distinct words
 * @param top the most frequent words, by descending count and then by code point
 */
public record Result(long words, long distinct, List<Word> top) {
}
