package io.rpcnet.internal.tls;

/**
 * The reason why an SSL bundle cannot be used, and how to correct it.
 *
 * @param description what is wrong
 * @param action how to correct it
 */
record BundleProblem(String description, String action) {

}
