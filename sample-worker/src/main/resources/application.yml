# Every value can be overridden from the environment: RPCNET_NODE_LABEL, RPCNET_SERVER_PORT, SERVER_PORT, ...
spring:
  application:
    name: sample-worker

rpcnet:
  node:
    role: worker
    label: ${spring.application.name}
  server:
    port: 8080
  cluster:
    port: 7946

# The only HTTP server of the application. It serves the management endpoints.
server:
  port: 9090
management:
  endpoint:
    # Operators may drain the node through this port, which serves no callers
    rpcnet:
      access: unrestricted
    health:
      probes:
        enabled: true
      # Whoever may probe learns why a node is not ready, in figures that name no other node
      group:
        readiness:
          include: readinessState, rpcnetCluster
          show-details: always
      # Without a cluster there is no rpcnetCluster
      validate-group-membership: false
  endpoints:
    web:
      exposure:
        include: health, prometheus, rpcnet, rpcnetui

---
# One JSON object a line on the console, for what collects logs; Boot has gelf and logstash, too.
spring:
  config:
    activate:
      on-profile: json-logs
logging:
  structured:
    format:
      console: ecs

---
# Whoever has a certificate of the cluster's authority may call: name fewer, or an issuer of tokens.
spring:
  config:
    activate:
      on-profile: "!dev"
rpcnet:
  security:
    identities:
      "[*]": compute:execute, rpcnet:read

---
# Certificates are mounted files, and taken anew when they change. Only those of directors have the name below: they tell
# who makes the calls that they forward.
spring:
  config:
    activate:
      on-profile: prod
  ssl:
    bundle:
      pem:
        node:
          reload-on-update: true
          keystore:
            certificate: file:${certificates:/etc/rpcnet}/certs/tls.crt
            private-key: file:${certificates:/etc/rpcnet}/certs/tls.key
          truststore:
            certificate: file:${certificates:/etc/rpcnet}/trust/ca.crt
rpcnet:
  server:
    ssl:
      bundle: node
  security:
    directors: rpcnet-director
  certificates:
    revoked: optional:file:${certificates:/etc/rpcnet}/trust/revoked

---
# Certificates are made on first use, for this user and this machine only.
spring:
  config:
    activate:
      on-profile: dev
rpcnet:
  dev:
    enabled: true
