spring:
  ssl:
    bundle:
      pem:
        node:
          keystore:
            certificate: file:/etc/shop/certs/checkout.pem
            private-key: file:/etc/shop/certs/checkout-key.pem
          truststore:
            certificate: file:/etc/shop/certs/ca.pem
rpcnet:
  node:
    role: client
  client:
    ssl:
      bundle: node
    contracts:
      "[shop.Orders]":
        addresses: shop.example.org:7945
  cluster:
    enabled: false
