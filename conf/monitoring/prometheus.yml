# Prometheus for the cloud of ../node-1.conf to ../node-3.conf.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: lazuli
    scheme: https                                         # http for a cloud without TLS
    tls_config: {ca_file: /etc/prometheus/lazuli-ca.pem}  # a copy of the cloud's ca.pem
    authorization:
      credentials_file: /etc/prometheus/lazuli-token      # holds lazuli.metrics.token, or lazuli.admin.token
    static_configs:
      # Every node, by a name or address that its certificate has. One without the duty edge has the port 27529.
      - targets: ["10.0.0.11:10080", "10.0.0.12:10080", "10.0.0.13:10080"]
