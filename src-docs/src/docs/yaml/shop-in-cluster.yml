spring:
  application:
    name: shop
  ssl:
    bundle:
      pem:
        callers: # trusts the CAs of nodes and of external callers
          keystore:
            certificate: file:/etc/shop/certs/shop.pem
            private-key: file:/etc/shop/certs/shop-key.pem
          truststore:
            certificate: file:/etc/shop/certs/nodes-and-clients-ca.pem
        nodes: # trusts only the CA of the nodes
          keystore:
            certificate: file:/etc/shop/certs/shop.pem
            private-key: file:/etc/shop/certs/shop-key.pem
          truststore:
            certificate: file:/etc/shop/certs/ca.pem
rpcnet:
  server:
    port: 7945
    ssl:
      bundle: callers
  client:
    ssl:
      bundle: nodes
  cluster:
    ssl:
      bundle: nodes
