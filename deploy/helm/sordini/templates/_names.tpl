{{/* The prefix of all names. It leaves space for suffixes within the 63 characters of a label. */}}
{{- define "sordini.fullname" -}}
{{- .Values.fullnameOverride | default (include "sordini.releaseName" .) | trunc 40 | trimSuffix "-" -}}
{{- end }}

{{- define "sordini.releaseName" -}}
{{- ternary .Release.Name (printf "%s-sordini" .Release.Name) (contains "sordini" .Release.Name) -}}
{{- end }}

{{/*
This name ignores fullnameOverride, so that the hook before an upgrade finds the installed values
even if that value changes. With new names, the upgrade would replace the nodes by empty ones.
*/}}
{{- define "sordini.cliConfigMap" -}}
{{ include "sordini.releaseName" . }}-cli
{{- end }}

{{/* The labels of all of the release's pods, including those of hooks. */}}
{{- define "sordini.releaseLabels" -}}
app.kubernetes.io/name: sordini
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The labels that select the pods of both StatefulSets. */}}
{{- define "sordini.nodeLabels" -}}
{{ include "sordini.releaseLabels" . }}
sordini/node: "true"
{{- end }}

{{/* The labels that select the nodes with the broker role. */}}
{{- define "sordini.brokerLabels" -}}
{{ include "sordini.releaseLabels" . }}
sordini/broker: "true"
{{- end }}

{{/* These may change, so no selector and no template of a volume may use them. */}}
{{- define "sordini.labels" -}}
{{ include "sordini.releaseLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The namespace and labels of an object's metadata. More labels may follow it. */}}
{{- define "sordini.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "sordini.labels" . | nindent 2 }}
{{- end }}

{{/* Formats a scalar. Helm reads numbers as floats, and would print 604800000 as 6.048e+08. */}}
{{- define "sordini.scalar" -}}
{{- kindIs "string" . | ternary . (toJson .) -}}
{{- end }}

{{/* Quotes text as one word of a shell command. */}}
{{- define "sordini.shellWord" -}}
'{{ replace "'" "'\\''" . }}'
{{- end }}
