spring:
  application:
    name: shop
  ssl:
    bundle:
      pem:
        shop:
          keystore:
            certificate: file:/etc/shop/certs/shop.pem
            private-key: file:/etc/shop/certs/shop-key.pem
          truststore:
            certificate: file:/etc/shop/certs/clients-ca.pem
# tag::want[]
rpcnet:
  server:
    port: 7945
    ssl:
      bundle: shop
      client-auth: want # a client certificate is optional
# end::want[]
  cluster:
    enabled: false # a standalone server, called by its address
