# Two data centres in containers, each with a name server, a store and a web server. An agent at a third place checks them, too.
#
#   docker compose up --detach                                      # builds the image, if you do not have it
#   dig @127.0.0.1 -p 5301 www.gslb.example +subnet=81.2.69.0/24    # London gets Frankfurt
#   docker compose stop fra-ns fra-store fra-web                    # Frankfurt fails
#   dig @127.0.0.1 -p 5302 www.gslb.example +subnet=81.2.69.0/24    # a few seconds later: Ashburn
#   docker compose exec iad-ns windrose status
#
# The dashboards are at https://127.0.0.1:8441 and https://127.0.0.1:8442. Each has a certificate and a token of its own:
#
#   docker compose cp iad-ns:/var/lib/windrose/token iad.token
#
# Prometheus is at http://127.0.0.1:9090, Grafana at http://127.0.0.1:3000.
name: windrose

services:
  fra-ns: &name-server
    image: &windrose localhost/windrose:0.8.0
    build: ../..
    restart: &restart unless-stopped
    command: [serve, --config, /etc/windrose/windrose.yaml, --dashboard, "0.0.0.0:8443"]
    environment: { WINDROSE_VANTAGE: fra, WINDROSE_NAME: ns1 }
    configs: &configuration
      - { source: windrose.yaml, target: /etc/windrose/windrose.yaml }
      - { source: gslb.example.zone, target: /etc/windrose/gslb.example.zone }
    volumes: &fra-state ["fra-state:/var/lib/windrose"]
    networks: { default: { ipv4_address: 172.30.1.53 } }
    ports: ["127.0.0.1:5301:53/udp", "127.0.0.1:5301:53/tcp", "127.0.0.1:8441:8443"]
  # Looks for a newer geo database every week, and has the name server load it.
  fra-geo: &geo-update
    image: *windrose
    restart: *restart
    environment: { WINDROSE_TOKEN_FILE: /var/lib/windrose/token }
    command: [geo, update, --config, /etc/windrose/windrose.yaml, --every, 7d]
    configs: *configuration
    volumes: *fra-state
    network_mode: service:fra-ns
  fra-store: &store
    image: redis:7
    restart: *restart
    command: [redis-server, --save, "", --protected-mode, "no"]
    networks: { default: { ipv4_address: 172.30.1.63 } }
  fra-web: &web
    image: busybox:1.37
    restart: *restart
    command: [busybox, httpd, -f, -p, "8080", -h, /home]
    networks: { default: { ipv4_address: 172.30.1.80 } }

  iad-ns:
    <<: *name-server
    environment: { WINDROSE_VANTAGE: iad, WINDROSE_NAME: ns1 }
    volumes: &iad-state ["iad-state:/var/lib/windrose"]
    networks: { default: { ipv4_address: 172.30.2.53 } }
    ports: ["127.0.0.1:5302:53/udp", "127.0.0.1:5302:53/tcp", "127.0.0.1:8442:8443"]
  iad-geo:
    <<: *geo-update
    volumes: *iad-state
    network_mode: service:iad-ns
  iad-store:
    <<: *store
    networks: { default: { ipv4_address: 172.30.2.63 } }
  iad-web:
    <<: *web
    networks: { default: { ipv4_address: 172.30.2.80 } }

  sin-agent:
    image: *windrose
    restart: *restart
    command:
      [agent, --vantage, sin, --name, probe-1, --state-dir, /var/lib/windrose, --metrics, "0.0.0.0:9153", --no-control]
    environment: { WINDROSE_STORE: "redis://fra-store redis://iad-store" }
    networks: { default: { ipv4_address: 172.30.3.10 } }

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: *restart
    configs:
      - { source: prometheus.yml, target: /etc/prometheus/prometheus.yml }
      - { source: windrose.rules.yml, target: /etc/prometheus/windrose.rules.yml }
    networks: { default: { ipv4_address: 172.30.3.90 } }
    ports: ["127.0.0.1:9090:9090"]
  grafana:
    image: grafana/grafana:12.1.0
    restart: *restart
    environment: { GF_AUTH_ANONYMOUS_ENABLED: "true" }
    configs:
      - { source: grafana-source.yaml, target: /etc/grafana/provisioning/datasources/prometheus.yaml }
      - { source: grafana-dashboards.yaml, target: /etc/grafana/provisioning/dashboards/windrose.yaml }
      - { source: windrose.json, target: /var/lib/grafana/dashboards/windrose.json }
    networks: { default: { ipv4_address: 172.30.3.30 } }
    ports: ["127.0.0.1:3000:3000"]

networks:
  default: { ipam: { config: [{ subnet: 172.30.0.0/16 }] } }

volumes: { fra-state: {}, iad-state: {} }

configs:
  windrose.yaml:
    content: |
      listen: ["0.0.0.0:53"]
      control: { metrics: "0.0.0.0:9153" }
      # After SIGTERM it answers for this long, while /readyz tells load balancers to leave.
      server: { stop_delay: 5s }

      sites:
        fra: { country: DE }
        iad: { country: US }

      checks:
        web: { type: tcp, port: 8080 }

      services:
        web:
          policy: nearest
          checks: [web]
          pools:
            fra: [172.30.1.80]
            iad: [172.30.2.80]

      zones:
        gslb.example:
          records: gslb.example.zone
          steer: { www: web, whoami: whoami }

      health:
        stores: [redis://fra-store, redis://iad-store]
        vantages: { fra: {}, iad: {}, sin: {} }
        # Here no site can lose the Internet alone. In production leave this line out.
        control: []

      state_dir: /var/lib/windrose
  gslb.example.zone:
    content: |
      @    1h IN SOA ns1 hostmaster.example.com. ( 1 1h 15m 1w 30s )
           1h IN NS  ns1
           1h IN NS  ns2
      ns1  1h IN A   172.30.1.53
      ns2  1h IN A   172.30.2.53
  prometheus.yml:
    content: |
      global: { scrape_interval: 5s }
      rule_files: [windrose.rules.yml]
      scrape_configs:
        - job_name: windrose
          static_configs: [{ targets: ["fra-ns:9153", "iad-ns:9153", "sin-agent:9153"] }]
  windrose.rules.yml: { file: ../prometheus/windrose.rules.yml }
  grafana-source.yaml:
    content: |
      apiVersion: 1
      datasources: [{ name: Prometheus, type: prometheus, url: "http://prometheus:9090", isDefault: true }]
  grafana-dashboards.yaml:
    content: |
      apiVersion: 1
      providers: [{ name: windrose, type: file, options: { path: /var/lib/grafana/dashboards } }]
  windrose.json: { file: ../grafana/windrose.json }
