open module shop {

	requires rpcnet.spring.boot.autoconfigure;
	requires spring.beans;
	requires spring.boot;
	requires spring.boot.autoconfigure;
	requires spring.context;
	requires spring.core;

}
