package demo.greeter;

import io.rpcnet.RpcService;

@RpcService
class GreeterService implements Greeter {

	@Override
	public String greet(String name) {
		return "Hello " + name;
	}

}
