# Prometheus for the cluster of deploy/ha/inventory.toml. Put in your own addresses, and copy it to
# /etc/prometheus/prometheus.yml, with rules.yml beside it. The firewall lets only the three hosts
# ask etcd. If the cluster uses TLS, Patroni and etcd need `scheme: https` and a `tls_config`.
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
      - targets: ["10.77.0.11:18090", "10.77.0.12:18090", "10.77.0.13:18090"]
      - targets: ["10.77.0.11:18441", "10.77.0.12:18441", "10.77.0.13:18441"] # the lanes for alarms
  - job_name: saferoute-live
    static_configs:
      - targets: ["10.77.0.11:18092", "10.77.0.12:18092", "10.77.0.13:18092"]
  - job_name: saferoute-workers
    static_configs:
      - targets: ["10.77.0.11:18094", "10.77.0.12:18094", "10.77.0.13:18094"]
  - job_name: saferoute-routing
    static_configs:
      - targets: ["10.77.0.11:18096", "10.77.0.12:18096", "10.77.0.13:18096"]
  - job_name: saferoute-patroni
    static_configs:
      - targets: ["10.77.0.11:8008", "10.77.0.12:8008", "10.77.0.13:8008"]
  - job_name: saferoute-etcd
    static_configs:
      - targets: ["10.77.0.11:2379", "10.77.0.12:2379", "10.77.0.13:2379"]
  # Probes the public address through prometheus-blackbox-exporter.
  - job_name: saferoute-public
    metrics_path: /probe
    params:
      module: [http_2xx]
      target: ["https://walks.example/.well-known/jwks.json"]
    static_configs:
      - targets: ["127.0.0.1:9115"]
