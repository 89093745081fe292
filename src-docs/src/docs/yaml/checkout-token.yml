rpcnet:
  client:
    token:
      file: /var/run/secrets/tokens/rpc
