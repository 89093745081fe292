spring:
  application:
    name: shop
shop:
  ca: file:/etc/shop/certs/ca.pem # not a secret
rpcnet:
  server:
    ssl:
      bundle: node # registered by SecretsManagerBundle
