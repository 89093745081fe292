management:
  endpoint:
    rpcnet:
      access: unrestricted # or read-only
