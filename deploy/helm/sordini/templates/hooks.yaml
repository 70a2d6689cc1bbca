{{- $cluster := include "sordini.cluster" . | fromYaml }}
{{- $brokerIds := join "," $cluster.brokerIds }}

{{- define "sordini.provisioningScript" -}}
sordini cluster resize "$BROKER_IDS" --timeout 30m
{{- range .Values.sasl.client.users }}
sordini user set {{ . }} --password-stdin </etc/sordini/passwords/{{ . }}
{{- end }}
{{- /* If resources without ACLs are open, the first ACL on the cluster would lock out other users. */}}
{{- $isOpen := eq (get .Values.extraConfig "allow.everyone.if.no.acl.found" | toString) "true" }}
{{- $scraper := ternary "metrics" "" (has "metrics" .Values.sasl.client.users) }}
{{- with (.Values.metrics.serviceMonitor.certificate).principal }}
  {{- $scraper = $scraper | default (include "sordini.shellWord" .) }}
{{- end }}
{{- if and $scraper (include "sordini.cluster" . | fromYaml).usesAcls (not $isOpen) }}
# During the upgrade that enables ACLs, a node refuses this until it has restarted.
until sordini acl allow {{ $scraper }} --cluster --operation describe; do
  ((SECONDS < 1800)) || exit 1
  sleep 5
done
{{- end }}
{{- range .Values.provisioning.topics }}
sordini topic create {{ .name }} --if-not-exists
  {{- with .partitions }} --partitions {{ int . }}{{ end }}
  {{- with .replicationFactor }} --replication-factor {{ int . }}{{ end }}
  {{- range $key, $value := .config }}
    {{- "" }} --config {{ include "sordini.shellWord" (printf "%s=%s" $key (include "sordini.scalar" $value)) }}
  {{- end }}
{{- end }}
{{- end }}

{{- $before := dict
  "name" "prepare"
  "events" "pre-upgrade,pre-rollback"
  "retries" 0
  "script" (.Files.Get "scripts/before-upgrade.sh")
  "env" (dict "BROKER_IDS" $brokerIds "IMPLIES_ACLS" $cluster.impliesAcls "IMMUTABLE_VALUES" (include "sordini.immutableValues" .))
  "users" list
  "settings" (printf "%s-server" $cluster.name)
  "optional" true }}
{{- $after := dict
  "name" "provision"
  "events" "post-install,post-upgrade,post-rollback"
  "retries" 2
  "script" (include "sordini.provisioningScript" .)
  "env" (dict "BROKER_IDS" $brokerIds)
  "users" .Values.sasl.client.users
  "optional" false }}
{{- range list $before $after }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $cluster.name }}-{{ .name }}
  {{- include "sordini.metadata" $ | nindent 2 }}
  annotations:
    helm.sh/hook: {{ .events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: {{ .retries }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "sordini.labels" $ | nindent 8 }}
        app.kubernetes.io/component: hook
    spec:
      {{- include "sordini.cliPodSpec" (set . "root" $) | nindent 6 }}
{{- end }}
