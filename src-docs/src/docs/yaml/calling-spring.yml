spring:
  application:
    name: checkout
  ssl:
    bundle:
      pem:
        shop-client:
          keystore:
            certificate: file:/etc/shop/certs/client.pem
            private-key: file:/etc/shop/certs/client-key.pem
          truststore:
            certificate: file:/etc/shop/certs/ca.pem
# tag::client[]
rpcnet:
  node:
    role: client
  client:
    ssl:
      bundle: shop-client
    contracts:
      "[shop.Orders]":
        addresses: shop.example.org:7000 # one or several, separated by commas
  cluster:
    enabled: false
# end::client[]
