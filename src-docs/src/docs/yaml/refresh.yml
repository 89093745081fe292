spring:
  config:
    import: optional:file:/etc/policies/application.yml
management:
  endpoints:
    web:
      exposure:
        include: health, prometheus, rpcnet, refresh
