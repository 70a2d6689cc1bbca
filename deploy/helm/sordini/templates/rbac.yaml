{{- $cluster := include "sordini.cluster" . | fromYaml -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $cluster.name }}
  {{- include "sordini.metadata" . | nindent 2 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- if $cluster.readsServices }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $cluster.name }}
  {{- include "sordini.metadata" . | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [services]
    verbs: [get]
    resourceNames:
      {{- range $cluster.brokerIds }}
      - {{ $cluster.name }}-external-{{ . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $cluster.name }}
  {{- include "sordini.metadata" . | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $cluster.name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $cluster.name }}, namespace: {{ quote .Release.Namespace }} }
{{- end }}
{{- if .Values.rackAwareness.enabled }}
{{- $name := printf "%s:%s" .Release.Namespace $cluster.name | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "sordini.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "sordini.labels" . | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $cluster.name }}, namespace: {{ quote .Release.Namespace }} }
{{- end }}
