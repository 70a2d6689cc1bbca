apiVersion: 1
providers:
  - name: Sordini
    type: file
    options:
      path: /etc/grafana/dashboards
