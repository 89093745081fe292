spring:
  ssl:
    bundle:
      pem:
        node:
          keystore:
            certificate: file:/etc/shop/certs/shop.pem
            private-key: file:/etc/shop/certs/shop-key.pem
          truststore:
            certificate: file:/etc/shop/certs/ca.pem
rpcnet:
  server:
    port: 7945
    ssl:
      bundle: node
  cluster:
    enabled: false
