rpcnet:
  node:
    role: client
  dev:
    enabled: true
