rpcnet:
  client:
    token:
      relay: true
