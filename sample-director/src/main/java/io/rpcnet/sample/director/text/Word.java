package io.rpcnet.sample.director.text;

/**
 * A word and its frequency.
 *
 * @param word the word in lower case
 * @param count the number of occurrences
 */
public record Word(String word, long count) {
}
