{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "sordini.fullname" . }}
  {{- include "sordini.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "sordini.nodeLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 9093 }, { port: 9094 }]
      from:
        - podSelector:
            matchLabels:
              {{- include "sordini.nodeLabels" . | nindent 14 }}
    - ports: [{ port: 9092 }, { port: 8080 }]
      from:
        # The nodes and the hooks use the client listener too.
        - podSelector:
            matchLabels:
              {{- include "sordini.releaseLabels" . | nindent 14 }}
        {{- with .Values.networkPolicy.clients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with .Values.networkPolicy.httpClients }}
    - ports: [{ port: 8080 }]
      from:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- if .Values.externalAccess.enabled }}
    - ports: [{ port: 9095 }]
    {{- end }}
{{- end }}
