# A configuration of Prometheus for a cluster. List every master, also the standbys, and every agent.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

# The alert rules expect these names of jobs. For TLS and credentials add to each job:
#
#   scheme: https
#   tls_config: {ca_file: /etc/meseta/ca.pem}
#   basic_auth: {username: prometheus, password_file: /etc/prometheus/meseta.secret}
scrape_configs:
  - job_name: meseta-master
    static_configs:
      - targets: ["127.0.0.1:5050"]
  - job_name: meseta-agent
    static_configs:
      - targets: ["127.0.0.1:5051"]
