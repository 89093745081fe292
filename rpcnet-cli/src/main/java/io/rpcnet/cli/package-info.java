/**
 * The command {@code rpcnet}: shows a cluster, calls it and controls its nodes. Open
 * {@link io.rpcnet.cli.RpcNetCommand} first.
 * <p>
 * It uses only small parts of libraries that every application already has, because each
 * run starts a JVM, and because every application has the CLI on its classpath.
 */
@NullMarked
package io.rpcnet.cli;

import org.jspecify.annotations.NullMarked;
