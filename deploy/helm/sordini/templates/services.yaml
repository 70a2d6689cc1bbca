{{- $cluster := include "sordini.cluster" . | fromYaml -}}
# Clients bootstrap from this name, which resolves to the brokers that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $cluster.name }}
  {{- include "sordini.metadata" . | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "sordini.brokerLabels" . | nindent 4 }}
  ports:
    - { name: tcp-client, port: 9092 }
    - { name: {{ $cluster.httpScheme }}, port: 8080 }
---
# This Service gives each pod its name. The nodes must reach each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $cluster.name }}-headless
  {{- include "sordini.metadata" . | nindent 2 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "sordini.nodeLabels" . | nindent 4 }}
  ports:
    - { name: tcp-client, port: 9092 }
    - { name: tcp-controller, port: 9093 }
    - { name: tcp-internal, port: 9094 }
    - { name: {{ $cluster.httpScheme }}, port: 8080 }
{{- if .Values.console.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $cluster.name }}-console
  {{- include "sordini.metadata" . | nindent 2 }}
  {{- with .Values.console.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.console.service.type }}
  # A login exists only on the broker that accepted it.
  sessionAffinity: ClientIP
  selector:
    {{- include "sordini.brokerLabels" . | nindent 4 }}
  ports:
    - { name: {{ $cluster.httpScheme }}, port: 8080{{ with .Values.console.service.nodePort }}, nodePort: {{ . }}{{ end }} }
{{- end }}
{{- if .Values.externalAccess.enabled }}
{{- $service := .Values.externalAccess.service }}
{{- range $id := $cluster.brokerIds }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $cluster.name }}-external-{{ $id }}
  {{- include "sordini.metadata" $ | nindent 2 }}
    app.kubernetes.io/component: external
  {{- with $service.annotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ $key }}: {{ replace "{id}" $id $value | quote }}
    {{- end }}
  {{- end }}
spec:
  type: {{ $service.type }}
  # A broker can lead partitions before it is ready.
  publishNotReadyAddresses: true
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    {{- include "sordini.nodeLabels" $ | nindent 4 }}
    apps.kubernetes.io/pod-index: {{ quote $id }}
  ports:
    - { name: tcp-external, port: 9095{{ with $service.nodePortBase }}, nodePort: {{ add . $id }}{{ end }} }
{{- end }}
{{- end }}
