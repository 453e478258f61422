# Prometheus on the machine of a one-server installation. Copy this file and rules.yml to
# /etc/prometheus. docs/reference/metrics.md has the ports of other installations.
global:
  scrape_interval: 15s # the rules need this to page within two minutes
  evaluation_interval: 15s

rule_files: [rules.yml]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  - job_name: saferoute-api
    static_configs:
      - targets: ["127.0.0.1:18090", "127.0.0.1:18091", "127.0.0.1:18441"] # no 18091 with saferoute-api.service
  - job_name: saferoute-live
    static_configs:
      - targets: ["127.0.0.1:18092"]
  - job_name: saferoute-workers
    static_configs:
      - targets: ["127.0.0.1:18094"]
  - job_name: saferoute-routing
    static_configs:
      - targets: ["127.0.0.1:18095"] # 18096 with the unit saferoute-routing.service
  # Probes the public address through prometheus-blackbox-exporter. Put in your own address.
  - job_name: saferoute-public
    metrics_path: /probe
    params:
      module: [http_2xx]
      target: ["https://walks.example/.well-known/jwks.json"]
    static_configs:
      - targets: ["127.0.0.1:9115"]
