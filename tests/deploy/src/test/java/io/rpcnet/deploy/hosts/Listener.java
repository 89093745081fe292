package io.rpcnet.deploy.hosts;

import java.net.ServerSocket;

/**
 * Accepts connections at the ports that are its arguments, as a process on a host of its
 * own.
 */
public final class Listener {

	private Listener() {
	}

	public static void main(String... ports) throws Exception {
		for (String port : ports) {
			ServerSocket server = new ServerSocket(Integer.parseInt(port));
			new Thread(() -> accept(server)).start();
		}
	}

	private static void accept(ServerSocket server) {
		try {
			while (true) {
				server.accept().close();
			}
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
