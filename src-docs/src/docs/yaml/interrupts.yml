rpcnet:
  server:
    handlers:
      interrupt-on-cancel: false # all blocking handlers
      contracts:
        "[shop.Stock]":
          methods:
            count:
              interrupt-on-cancel: true # except this one
