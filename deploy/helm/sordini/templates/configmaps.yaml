{{- include "sordini.validate" . }}
{{- $cluster := include "sordini.cluster" . | fromYaml -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $cluster.name }}-server
  {{- include "sordini.metadata" . | nindent 2 }}
data:
  server.properties: |
    {{- include "sordini.serverProperties" . | trim | nindent 4 }}
  before-stop.sh: |
    broker_count={{ len $cluster.brokerIds }}
    {{- .Files.Get "scripts/before-stop.sh" | trim | nindent 4 }}
  {{- if or .Values.rackAwareness.enabled .Values.externalAccess.enabled }}
  discover.mjs: |
    {{- .Files.Get "scripts/discover.mjs" | trim | nindent 4 }}
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sordini.cliConfigMap" . }}
  {{- include "sordini.metadata" . | nindent 2 }}
data:
  cluster.json: |
    {{- include "sordini.cliProfile" . | nindent 4 }}
  # The hook that runs before an upgrade compares these with the new values.
  broker-ids: {{ join "," $cluster.brokerIds | quote }}
  immutable-values: |
    {{- include "sordini.immutableValues" . | nindent 4 }}
