{{- if .Values.sasl.passwords }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ (include "sordini.cluster" . | fromYaml).passwordSecret }}
  {{- include "sordini.metadata" . | nindent 2 }}
data:
  {{- range $user, $password := .Values.sasl.passwords }}
  {{ quote $user }}: {{ b64enc $password }}
  {{- end }}
{{- end }}
