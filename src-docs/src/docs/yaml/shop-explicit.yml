rpcnet:
  client:
    token:
      relay: true
      relay-from: explicit
