spring:
  application:
    name: checkout
  ssl:
    bundle:
      pem:
        node: # the certificate of this node
          keystore:
            certificate: file:/etc/shop/certs/checkout.pem
            private-key: file:/etc/shop/certs/checkout-key.pem
          truststore:
            certificate: file:/etc/shop/certs/ca.pem
# tag::client[]
rpcnet:
  node:
    role: client # joins the cluster, but opens no RPC port
  client:
    ssl:
      bundle: node # also secures gossip
  cluster:
    seeds: shop.example.org:7946
# end::client[]
