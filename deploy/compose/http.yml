# Also offers the word count over HTTP, at https://localhost:8443/rpc, to callers with a token from your issuer:
#   export ISSUER_URI=https://id.example.com/shop AUDIENCE=rpcnet
#   docker compose -f deploy/compose/docker-compose.yml -f deploy/compose/http.yml up
# Directors verify the token and pass it on, so workers need the issuer as well.
x-issuer: &issuer
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUERURI: ${ISSUER_URI:?Set it to the issuer of your tokens}
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES: ${AUDIENCE:?Set it to the audience of your tokens}

services:
  director-1: &director
    environment: { <<: *issuer, SPRING_PROFILES_INCLUDE: http }
  director-2: *director
  director-3: *director

  worker-1: &worker
    environment: *issuer
  worker-2: *worker
  worker-3: *worker

  balancer:
    command: [haproxy, -f, /usr/local/etc/haproxy/haproxy.cfg, -f, /usr/local/etc/haproxy/http.cfg]
    ports: ["8443:8443"]
    volumes: ["../balancer/http.cfg:/usr/local/etc/haproxy/http.cfg:ro"]
