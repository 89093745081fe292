rpcnet:
  client:
    discovery: static
    contracts:
      "[shop.Orders]":
        addresses: dns:orders:7945 # or dns:///orders:7945, as in gRPC
