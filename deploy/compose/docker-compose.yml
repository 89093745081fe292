# Three directors behind a load balancer, three workers and monitoring, on one machine:
#   ./mvnw package -Dquick -DskipTests -pl sample-worker,sample-director -am
#   docker compose -f deploy/compose/docker-compose.yml up
# Clients call localhost:8080, and Grafana is at http://localhost:3000. Nodes may start in any order.
x-node: &node
  restart: unless-stopped
  read_only: true
  tmpfs: ["/tmp:exec"] # Netty unpacks native code there
  depends_on: { certificates: { condition: service_completed_successfully } }
  # Draining takes at most 20 s, and the rest of the shutdown a few more seconds
  stop_grace_period: 60s

x-settings: &settings
  SPRING_PROFILES_ACTIVE: prod,json-logs
  RPCNET_CLUSTER_SEEDS: director-1:7946,director-2:7946,director-3:7946

services:
  certificates:
    image: sample-worker
    build:
      context: ../..
      dockerfile: deploy/image/Dockerfile
      args: { JAR: sample-worker/target/sample-worker-0.1.0-SNAPSHOT.jar }
    # Only the owner of a key can read it, and nodes run as user 10001. Workers cannot read the directors' key, because
    # they trust the caller identity that a director forwards
    user: root
    entrypoint:
      - sh
      - -ec
      - |
        make-certificates --ca /authority /directors rpcnet-director director-1 director-2 director-3 balancer
        make-certificates --ca /authority /workers rpcnet-worker
        chown -R 10001 /directors /workers
    volumes: ["directors:/directors", "workers:/workers"]
    restart: on-failure

  director-1: &director
    <<: *node
    image: sample-director
    volumes: ["directors:/etc/rpcnet:ro"]
    build:
      context: ../..
      dockerfile: deploy/image/Dockerfile
      args: { JAR: sample-director/target/sample-director-0.1.0-SNAPSHOT.jar }
    environment: { <<: *settings, RPCNET_NODE_LABEL: director-1 }
  director-2:
    <<: *director
    environment: { <<: *settings, RPCNET_NODE_LABEL: director-2 }
  director-3:
    <<: *director
    environment: { <<: *settings, RPCNET_NODE_LABEL: director-3 }

  worker-1: &worker-node
    <<: *node
    image: sample-worker
    volumes: ["workers:/etc/rpcnet:ro"]
    environment: { <<: *settings, RPCNET_NODE_LABEL: worker-1 }
  worker-2:
    <<: *worker-node
    environment: { <<: *settings, RPCNET_NODE_LABEL: worker-2 }
  worker-3:
    <<: *worker-node
    environment: { <<: *settings, RPCNET_NODE_LABEL: worker-3 }

  balancer:
    image: haproxy:3.0
    restart: unless-stopped
    ports: ["8080:8080"]
    volumes: ["../balancer/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    volumes: ["../prometheus:/etc/prometheus:ro"]
  alertmanager:
    image: prom/alertmanager:v0.28.1
    restart: unless-stopped
    volumes: ["../prometheus/alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro"]
  grafana:
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    ports: ["3000:3000"]
    environment: { GF_AUTH_ANONYMOUS_ENABLED: "true" }
    volumes:
      - ../grafana/provisioning:/etc/grafana/provisioning:ro
      - ../grafana/rpcnet.json:/var/lib/grafana/dashboards/rpcnet.json:ro

volumes:
  directors:
  workers:
