# Prometheus scrapes the nodes of ../../docker-compose.yml with this file. For another cluster,
# replace the targets. Give each cluster its own job, with a name that starts with "sordini".
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # Scrape /metrics on every node, including those that are only controllers. Do not add
  # /metrics/cluster to this job: it repeats series of the nodes, so sums would count them twice.
  - job_name: sordini
    static_configs:
      - targets: ["broker-1:8080", "broker-2:8080", "broker-3:8080"]
    # For each server with --brokers, also add a URL that lists its further brokers. It needs no
    # login, but with https it needs its own tls_config.
    # http_sd_configs:
    #   - url: http://broker-1:8080/metrics/targets
    # If clients must log in, Prometheus must too, as a user that may describe the cluster:
    # scheme: https
    # tls_config: { ca_file: /etc/prometheus/ca.crt }
    # basic_auth: { username: prometheus, password_file: /etc/prometheus/password }
