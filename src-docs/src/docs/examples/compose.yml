x-node: &node
  depends_on:
    certificates: { condition: service_completed_successfully }
  volumes: ["certificates:/etc/rpcnet:ro"]
  stop_grace_period: 60s # time to drain
  environment:
    RPCNET_CLUSTER_SEEDS: shop:7946
    RPCNET_DEV_ENABLED: "false"
    RPCNET_SERVER_SSL_BUNDLE: node
    SPRING_SSL_BUNDLE_PEM_NODE_KEYSTORE_CERTIFICATE: file:/etc/rpcnet/certs/tls.crt
    SPRING_SSL_BUNDLE_PEM_NODE_KEYSTORE_PRIVATEKEY: file:/etc/rpcnet/certs/tls.key
    SPRING_SSL_BUNDLE_PEM_NODE_TRUSTSTORE_CERTIFICATE: file:/etc/rpcnet/trust/ca.crt
    MANAGEMENT_SERVER_PORT: "9090" # for the image's health check

services:
  shop:
    <<: *node
    image: shop
  checkout:
    <<: *node
    image: checkout
  certificates:
    image: shop
    user: root
    entrypoint: [sh, -ec, "make-certificates /etc/rpcnet && chown -R 10001 /etc/rpcnet"]
    volumes: ["certificates:/etc/rpcnet"]

volumes:
  certificates:
