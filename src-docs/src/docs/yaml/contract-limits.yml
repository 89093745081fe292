rpcnet:
  server:
    handlers:
      contracts:
        "[shop.Stock]":
          max-concurrent-requests: 50
          methods:
            count:
              max-concurrent-requests: 10
