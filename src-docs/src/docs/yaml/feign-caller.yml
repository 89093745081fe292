rpcnet:
  client:
    discovery: spring-cloud
    contracts:
      "[shop.Prices]":
        protocol: rpc # http to roll back
  cluster:
    enabled: false
