spring:
  application:
    name: greeter
rpcnet:
  node:
    role: worker
  dev:
    enabled: true # generates certificates on this machine; for development only
