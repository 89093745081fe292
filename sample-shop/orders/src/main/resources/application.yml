spring:
  application:
    name: orders
rpcnet:
  client:
    token:
      relay: true
---
spring:
  config:
    activate:
      on-profile: dev
rpcnet:
  dev:
    enabled: true
