# settled with its sandbox and a PostgreSQL, for a trial. All ports are open to this machine only.
#   docker compose up                           the first run compiles settled; --build compiles it again
#   docker compose exec settled settlectl demo
#   docker compose --profile monitoring up      also Prometheus and Grafana
name: settled

services:
  settled:
    build:
      context: .
      args: [SETTLED_COMMIT] # what `settled --version` names, if this variable is set
    image: settled
    pull_policy: never # An image of this name in a registry is not ours.
    platform: linux/amd64
    init: true
    environment:
      DATABASE_URL: postgresql://settled:${POSTGRES_PASSWORD:-settled}@postgres/settled
    ports:
      - 127.0.0.1:8086:8086
      - 127.0.0.1:50056:50056
      - 127.0.0.1:9090:9090 # of Prometheus, which shares this network
    volumes:
      - settled:/var/lib/settled
    depends_on:
      postgres:
        condition: service_healthy
    restart: unless-stopped
    stop_grace_period: 60s
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  postgres:
    image: postgres:15
    environment:
      POSTGRES_USER: settled
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-settled}
      POSTGRES_INITDB_ARGS: --data-checksums
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      # Over TCP: during the first start, a provisional server answers on the socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=settled]
      interval: 2s
      retries: 60
    restart: unless-stopped

  prometheus:
    profiles: [monitoring]
    image: prom/prometheus:v2.53.0
    # In development, /metrics needs no key on loopback.
    network_mode: service:settled
    volumes:
      - ./deploy/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus

  grafana:
    profiles: [monitoring]
    image: grafana/grafana:11.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/settled.json
    ports:
      - 127.0.0.1:3000:3000
    volumes:
      - ./deploy/grafana/settled.json:/etc/grafana/dashboards/settled.json:ro
      - ./deploy/grafana/datasource.yml:/etc/grafana/provisioning/datasources/settled.yml:ro
      - ./deploy/grafana/provider.yml:/etc/grafana/provisioning/dashboards/settled.yml:ro
    depends_on: [prometheus]

volumes:
  settled:
  postgres:
  prometheus:
