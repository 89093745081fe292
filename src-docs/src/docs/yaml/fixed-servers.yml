rpcnet:
  client:
    contracts:
      "[shop.Orders]":
        addresses: 10.0.0.7:7945
        peer-identities: orders.example.com # checked instead of 10.0.0.7
