{{- $cluster := include "sordini.cluster" . | fromYaml }}
{{- $env := dict "BROKER_COUNT" (len $cluster.brokerIds) "VOTER_COUNT" (len $cluster.voters) }}
{{- $script := .Files.Get "scripts/round-trip.sh" -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $cluster.name }}-test
  {{- include "sordini.metadata" . | nindent 2 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- include "sordini.cliPodSpec" (dict "root" . "script" $script "env" $env "users" list "optional" false) | nindent 2 }}
