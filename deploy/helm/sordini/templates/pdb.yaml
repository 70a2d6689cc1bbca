{{- if .Values.pdb.create }}
# One budget covers both StatefulSets, because a partition can have replicas in both.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "sordini.fullname" . }}
  {{- include "sordini.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "sordini.nodeLabels" . | nindent 6 }}
{{- end }}
