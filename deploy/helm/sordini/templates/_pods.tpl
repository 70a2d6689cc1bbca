{{/* The parts that the pods of nodes, hooks and tests have in common. */}}

{{- define "sordini.podDefaults" -}}
# Otherwise a Service named sordini or kafka adds variables that the server reads as settings.
enableServiceLinks: false
automountServiceAccountToken: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ dict $key $value | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "sordini.containerDefaults" -}}
image: {{ .Values.image.repository }}:{{ include "sordini.scalar" (.Values.image.tag | default .Chart.AppVersion) }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* The resources of a container that runs the CLI or a short script. */}}
{{- define "sordini.smallResources" -}}
resources:
  requests: { cpu: 50m, memory: 128Mi }
  limits: { memory: 512Mi }
{{- end }}

{{- define "sordini.cliEnv" -}}
- { name: XDG_CONFIG_HOME, value: /etc }
- { name: SORDINI_PROFILE, value: cluster }
{{- end }}

{{/* No mount uses subPath, with which a pod would never see a changed Secret. */}}
{{- define "sordini.mounts" -}}
{{- $cluster := include "sordini.cluster" . | fromYaml -}}
- { name: tmp, mountPath: /tmp }
- { name: cli, mountPath: /etc/sordini/profiles, readOnly: true }
{{- if $cluster.usesTls }}
- { name: tls, mountPath: /etc/sordini/tls, readOnly: true }
{{- end }}
{{- if $cluster.usesSasl }}
- { name: passwords, mountPath: /etc/sordini/passwords, readOnly: true }
{{- end }}
{{- end }}

{{/*
The volumes of sordini.mounts. Takes `root`, the `users` whose passwords the pod needs, and
`optional`, which lets the pod start before the release's objects exist.
*/}}
{{- define "sordini.volumes" -}}
{{- $cluster := include "sordini.cluster" .root | fromYaml -}}
- name: tmp
  emptyDir: { sizeLimit: 256Mi }
- name: cli
  configMap:
    name: {{ include "sordini.cliConfigMap" .root }}
    optional: {{ .optional }}
{{- if $cluster.usesTls }}
- name: tls
  secret:
    secretName: {{ .root.Values.tls.existingSecret | quote }}
    optional: {{ .optional }}
{{- end }}
{{- if $cluster.usesSasl }}
- name: passwords
  secret:
    secretName: {{ $cluster.passwordSecret | quote }}
    optional: {{ .optional }}
    items:
      {{- range prepend .users "admin" }}
      - { key: {{ quote . }}, path: {{ quote . }} }
      {{- end }}
{{- end }}
{{- end }}

{{/*
The spec of a pod that runs a shell `script` with the CLI. Also takes what sordini.volumes does, and
optionally the name of the ConfigMap with the nodes' `settings`.
*/}}
{{- define "sordini.cliPodSpec" -}}
restartPolicy: Never
{{ include "sordini.podDefaults" .root }}
containers:
  - name: sordini
    {{- include "sordini.containerDefaults" .root | nindent 4 }}
    {{- include "sordini.smallResources" . | nindent 4 }}
    command: [bash, -euc]
    args:
      {{- /* Kubernetes would expand $(NAME) and $$ in an argument. */}}
      - |
        {{- .script | trim | replace "$" "$$" | nindent 8 }}
    terminationMessagePolicy: FallbackToLogsOnError
    env:
      {{- include "sordini.cliEnv" . | nindent 6 }}
      {{- range $name, $value := .env }}
      - { name: {{ $name }}, value: {{ quote $value }} }
      {{- end }}
    volumeMounts:
      {{- include "sordini.mounts" .root | nindent 6 }}
      {{- if .settings }}
      - { name: chart, mountPath: /etc/sordini/chart, readOnly: true }
      {{- end }}
volumes:
  {{- include "sordini.volumes" . | nindent 2 }}
  {{- with .settings }}
  - { name: chart, configMap: { name: {{ . }}, optional: true } }
  {{- end }}
{{- end }}
