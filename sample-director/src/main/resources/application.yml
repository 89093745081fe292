# Every value can be overridden from the environment: RPCNET_NODE_LABEL, RPCNET_SERVER_PORT, SERVER_PORT, ...
spring:
  application:
    name: sample-director

rpcnet:
  node:
    role: director
    label: ${spring.application.name}
    tags:
      node: ${rpcnet.node.label}
  server:
    port: 8080
  cluster:
    port: 7946

# Without the 'http' profile, the web server serves only the management endpoints.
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
# Clients outside the cluster call the workers through this node.
spring:
  config:
    activate:
      on-profile: "!client"
rpcnet:
  director:
    forward: text.WordCount
    # Without an issuer, a director that accepts attached workers must set this. They never get a token.
    withhold-tokens: true

---
# Whoever has a certificate of the cluster's authority may call: name fewer, or an issuer of tokens.
spring:
  config:
    activate:
      on-profile: "!dev"
rpcnet:
  security:
    identities:
      "[*]": text:analyze, rpcnet:read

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

---
# Offers the word count as JSON over HTTP to callers with a token, on a separate port with TLS. SERVER_PORT then sets that
# port, and MANAGEMENT_SERVER_PORT the management port.
spring:
  config:
    activate:
      on-profile: http
rpcnet:
  http:
    contracts: text.WordCount
server:
  port: 8443
  ssl:
    # The node's certificate, or that of development mode
    bundle: ${rpcnet.server.ssl.bundle:rpcnet-dev}
management:
  server:
    port: 9090
    # With an address, the application fails to start if the two ports are not separate
    address: ${server.address:0.0.0.0}
    ssl:
      enabled: false

---
# Submits files and ends: joins the cluster, hosts nothing, prints nothing but results and progress.
spring:
  config:
    activate:
      on-profile: client
  main:
    web-application-type: none
    banner-mode: "off"
logging:
  threshold:
    console: "off"
rpcnet:
  node:
    role: client
    label: sample-client
  cluster:
    port: 0
    seeds: localhost:7946
