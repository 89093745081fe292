rpcnet:
  server:
    handlers:
      contracts:
        "[shop.Stock]":
          methods:
            count:
              interrupt-on-cancel: true
