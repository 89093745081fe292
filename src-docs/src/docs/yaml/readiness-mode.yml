rpcnet:
  lifecycle:
    readiness-mode: last-resort
