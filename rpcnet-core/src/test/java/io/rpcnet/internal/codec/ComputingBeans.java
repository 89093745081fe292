package io.rpcnet.internal.codec;

import java.util.Locale;

/**
 * Beans whose constructors compute their fields, and must be public for Jackson.
 */
public final class ComputingBeans {

	private ComputingBeans() {
	}

	public static class Account {

		public String name;

		public String password;

		public long cents;

		public boolean active = true;

		public Account() {
		}

		public Account(String name, String password, long cents, boolean active) {
			this.name = name.toUpperCase(Locale.ROOT);
			this.password = "#" + password;
			this.cents = 100 * cents;
			this.active = active;
		}

	}

}
