package io.rpcnet.cli;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpServer;

import io.rpcnet.internal.cli.session.Session;
import io.rpcnet.internal.cli.terminal.UsageException;

/**
 * Serves the page of the cluster to browsers on this machine, until the process exits.
 *
 * @param session the command line, the terminal and the cluster
 */
record UiCommand(Session session) {

	private static final int LAST_PORT = 65535;

	private static final int SECRET_BITS = 128;

	private static final int HEXADECIMAL = 16;

	void run() {
		this.session.line().require();
		int port = this.session.line().number("--port", 0);
		if (port > LAST_PORT) {
			throw new UsageException("--port needs a number up to %d".formatted(LAST_PORT));
		}
		// Other users of this machine can also connect, so the URL contains a secret
		String path = "/" + new BigInteger(SECRET_BITS, new SecureRandom()).toString(HEXADECIMAL);
		try (PageContent content = new PageContent(this.session)) {
			content.connect();
			InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
			HttpServer server = HttpServer.create(address, 0);
			server.setExecutor(Executors.newCachedThreadPool());
			server.createContext(path, new PageHandler(path, content));
			server.start();
			this.session.terminal().print("http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path));
			this.session.terminal().report("Open this URL in a browser. Press Ctrl-C to exit.");
			new CountDownLatch(1).await();
		}
		catch (IOException ex) {
			throw new UsageException("port %d cannot be used: %s".formatted(port, ex.getMessage()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
