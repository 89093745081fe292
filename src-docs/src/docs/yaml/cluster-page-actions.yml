management:
  endpoint:
    rpcnet:
      access: unrestricted # the default on a separate management port
  endpoints:
    web:
      exposure:
        include: health, rpcnet, rpcnetui
