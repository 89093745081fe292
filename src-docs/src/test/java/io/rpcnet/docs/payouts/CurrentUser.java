package io.rpcnet.docs.payouts;

import org.springframework.stereotype.Component;

import io.rpcnet.RpcCallLocal;
import io.rpcnet.RpcContext;
import io.rpcnet.docs.payouts.Users.User;

// tag::local[]
@Component
record CurrentUser(Users.Store store) implements RpcCallLocal<User> {

	public User get() {
		return Users.current();
	}

	public void set(User user) {
		Users.set(user);
	}

	public void send(User user, RpcContext.Builder call) {
		call.metadata("text/x.shop.user", user.id());
	}

	public User receive(RpcContext call) {
		String id = call.metadata().get("text/x.shop.user");
		return (id != null) ? this.store.find(id) : null;
	}

}
// end::local[]
