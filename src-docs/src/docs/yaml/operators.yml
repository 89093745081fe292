rpcnet:
  security:
    identities:
      "[operator.example.com]": rpcnet:read, rpcnet:messages, rpcnet:control
      "[*.nodes.example.com]": rpcnet:read # lets operators connect to any node
