rpcnet:
  server:
    port: 7945
  cluster:
    enabled: false # keep the registry
eureka:
  instance:
    metadata-map:
      rpcnet.port: ${rpcnet.server.port}
