package io.rpcnet.docs.payouts;

/**
 * The application's own holder of the current user.
 */
final class Users {

	private static final ThreadLocal<User> current = new ThreadLocal<>();

	private Users() {
	}

	static User current() {
		return current.get();
	}

	static void set(User user) {
		current.set(user);
	}

	record User(String id) {
	}

	interface Store {

		User find(String id);

	}

}
