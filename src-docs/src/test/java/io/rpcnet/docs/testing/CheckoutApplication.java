package io.rpcnet.docs.testing;

import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.rpcnet.client.ImportRpcClients;
import io.rpcnet.docs.shop.Orders;

@SpringBootApplication
@ImportRpcClients(types = Orders.class)
class CheckoutApplication {

}
