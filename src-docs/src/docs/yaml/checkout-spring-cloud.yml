rpcnet:
  client:
    discovery: spring-cloud
    contracts:
      "[shop.Stock]":
        service-id: stock # the name of the service in the registry
