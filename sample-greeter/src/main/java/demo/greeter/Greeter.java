package demo.greeter;

import io.rpcnet.RpcContract;

@RpcContract(name = "demo.Greeter")
public interface Greeter {

	String greet(String name);

}
