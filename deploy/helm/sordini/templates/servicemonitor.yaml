{{- $monitor := .Values.metrics.serviceMonitor }}
{{- if $monitor.enabled }}
{{- $cluster := include "sordini.cluster" . | fromYaml }}
{{- if eq $cluster.scraperLogin "password" }}
# A ServiceMonitor can read a user name only from a Secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $cluster.name }}-metrics
  {{- include "sordini.metadata" . | nindent 2 }}
data:
  username: {{ b64enc "metrics" }}
---
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $cluster.name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge dict ($monitor.labels | default dict) (include "sordini.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "sordini.releaseLabels" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - port: {{ $cluster.httpScheme }}
      scheme: {{ $cluster.httpScheme }}
      path: /metrics
      interval: {{ $monitor.interval }}
      relabelings:
        # The alerts and the dashboard expect one job for each cluster, named sordini-something.
        - { action: replace, targetLabel: job, replacement: sordini-{{ .Release.Namespace }}-{{ .Release.Name }} }
        # A pod keeps its name when it restarts, but not its address.
        - { action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name] }
      {{- if eq $cluster.scraperLogin "password" }}
      basicAuth:
        username: { name: {{ $cluster.name }}-metrics, key: username }
        password: { name: {{ quote $cluster.passwordSecret }}, key: metrics }
      {{- end }}
      {{- if $cluster.usesTls }}
      tlsConfig:
        serverName: {{ $cluster.bootstrapHost }}
        ca:
          secret: { name: {{ quote .Values.tls.existingSecret }}, key: ca.crt }
        {{- if eq $cluster.scraperLogin "certificate" }}
        {{- $secret := quote $monitor.certificate.existingSecret }}
        cert:
          secret: { name: {{ $secret }}, key: tls.crt }
        keySecret: { name: {{ $secret }}, key: tls.key }
        {{- end }}
      {{- end }}
{{- end }}
