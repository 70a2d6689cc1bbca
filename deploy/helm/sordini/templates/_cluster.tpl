{{/*
Everything that the templates derive from the values, as YAML. They read it with
`$cluster := include "sordini.cluster" . | fromYaml`.
*/}}
{{- define "sordini.cluster" -}}
{{- $name := include "sordini.fullname" . }}
{{- $domain := printf "%s.svc.%s" .Release.Namespace (trimSuffix "." .Values.clusterDomain) }}
{{- $firstBrokerId := 100 }}
{{- $combinedIds := ternary list (until (int .Values.controller.replicaCount)) .Values.controller.controllerOnly }}
{{- $brokerOnlyIds := untilStep $firstBrokerId (add $firstBrokerId .Values.broker.replicaCount | int) 1 }}
{{- $client := .Values.listeners.client.protocol }}
{{- $external := .Values.listeners.external.protocol | default $client }}
{{- $protocols := list $client (ternary $external $client .Values.externalAccess.enabled) }}
{{- $tls := contains "SSL" (join "," $protocols) }}
{{- $sasl := contains "SASL" (join "," $protocols) }}
{{- $certificates := eq .Values.tls.sslClientAuth "required" }}
{{- $access := .Values.externalAccess }}
{{- $usesCertificates := and $certificates (has "SSL" $protocols) }}
{{- $logins := or $sasl $usesCertificates }}
{{- $clientsAuthenticate := or (contains "SASL" $client) (and (eq $client "SSL") $certificates) }}
{{- $config := .Values.extraConfig }}
{{- /* After `helm upgrade --reuse-values`, the values that an older chart lacked are missing. */}}
{{- $aclChoice := .Values.acls | default dict | dig "enabled" "auto" | toString }}
{{- $namesAuthorizer := hasKey $config "authorizer.class.name" }}
{{- if $namesAuthorizer }}
  {{- $named := get $config "authorizer.class.name" | empty | not | toString }}
  {{- if not (has $aclChoice (list "auto" $named)) }}
    {{- fail "acls.enabled contradicts authorizer.class.name. Remove that setting from extraConfig." }}
  {{- end }}
  {{- $aclChoice = $named }}
{{- end }}
{{- $impliesAcls := and $logins (eq $aclChoice "auto") }}
{{- $acls := or $impliesAcls (eq $aclChoice "true") }}
{{- $metricsAreOpen := or (not $logins) (eq (get $config "sordini.http.allow.anonymous.metrics" | toString) "true") }}
name: {{ $name | quote }}
bootstrapHost: {{ $name }}.{{ $domain }}
podDomain: {{ $name }}-headless.{{ $domain }}
firstBrokerId: {{ $firstBrokerId }}
voters:
  {{- range $id := until (int .Values.controller.replicaCount) }}
  - {{ $id }}@{{ $name }}-controller-{{ $id }}.{{ $name }}-headless.{{ $domain }}:9093
  {{- end }}
brokerIds: {{ concat $combinedIds $brokerOnlyIds | default list | toStrings | toJson }}
clientProtocol: {{ $client }}
externalProtocol: {{ $external }}
nodeProtocol: {{ if $tls }}SSL{{ else if $sasl }}SASL_PLAINTEXT{{ else }}PLAINTEXT{{ end }}
usesTls: {{ $tls }}
usesSasl: {{ $sasl }}
hasLogins: {{ $logins }}
clientsAuthenticate: {{ $clientsAuthenticate }}
usesCertificates: {{ $usesCertificates }}
usesAcls: {{ $acls }}
impliesAcls: {{ $impliesAcls }}
{{- /* If only external clients log in, the hooks are anonymous, like all other clients inside. */}}
trustsAnonymous: {{ and $acls $logins (not $clientsAuthenticate) (not $namesAuthorizer) }}
externalIsSecure: {{ or (eq $external "SASL_SSL") (and (eq $external "SSL") $certificates) }}
httpNeedsCertificate: {{ and $usesCertificates (not $sasl) }}
scraperLogin: {{ if $metricsAreOpen }}none{{ else if $sasl }}password{{ else }}certificate{{ end }}
httpScheme: {{ ternary "https" "http" $tls }}
passwordSecret: {{ .Values.sasl.existingSecret | default (printf "%s-passwords" $name) | quote }}
readsServices: {{ and $access.enabled (or (eq $access.service.type "NodePort") (empty $access.host)) }}
{{- end }}

{{/* Fails for values that the schema allows, but that would not give a working cluster. */}}
{{- define "sordini.validate" -}}
{{- $cluster := include "sordini.cluster" . | fromYaml }}
{{- $sasl := .Values.sasl }}
{{- if not $cluster.brokerIds }}
  {{- fail "With controller.controllerOnly, the cluster has no broker. Set broker.replicaCount." }}
{{- end }}
{{- if and $cluster.usesTls (not .Values.tls.existingSecret) }}
  {{- fail "A listener uses TLS. Set tls.existingSecret to a Secret with tls.crt, tls.key and ca.crt." }}
{{- end }}
{{- if and (not $cluster.usesTls) (or .Values.tls.existingSecret (ne .Values.tls.sslClientAuth "none")) }}
  {{- fail "tls is set, but no listener uses it. Set listeners.client.protocol to SSL or SASL_SSL." }}
{{- end }}
{{- if and (eq .Values.tls.sslClientAuth "required") (not $cluster.usesCertificates) }}
  {{- fail "tls.sslClientAuth applies only to a listener with the protocol SSL. Clients of SASL_SSL log in instead." }}
{{- end }}
{{- if and (not $cluster.usesSasl) (or $sasl.client.users $sasl.existingSecret $sasl.passwords) }}
  {{- fail "sasl is set, but no listener uses it. Set listeners.client.protocol to SASL_SSL or SASL_PLAINTEXT." }}
{{- end }}
{{- if and $sasl.existingSecret $sasl.passwords }}
  {{- fail "Set only one of sasl.existingSecret and sasl.passwords." }}
{{- end }}
{{- if or (has "admin" $sasl.client.users) (has "node" $sasl.client.users) }}
  {{- fail "The chart reserves the users admin and node. Remove them from sasl.client.users." }}
{{- end }}
{{- if and $cluster.usesSasl (not $sasl.existingSecret) }}
  {{- range concat (list "admin") (ternary list (list "node") $cluster.usesTls) $sasl.client.users }}
    {{- if not (hasKey $sasl.passwords .) }}
      {{- fail (printf "The user %s has no password. Set sasl.existingSecret or sasl.passwords.%s." . .) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if eq $cluster.nodeProtocol "SASL_PLAINTEXT" }}
  {{- /* Kubernetes puts this password into a JAAS entry without escaping it. */}}
  {{- $password := get $sasl.passwords "node" }}
  {{- with $sasl.existingSecret }}
    {{- $password = lookup "v1" "Secret" $.Release.Namespace . | dig "data" "node" "" | b64dec }}
  {{- end }}
  {{- if regexMatch `["\\\n]` $password }}
    {{- fail "The password of the user node contains a double quote, a backslash or a line break. Choose another." }}
  {{- end }}
{{- end }}
{{- range keys (omit $sasl.passwords "admin" "node") | sortAlpha }}
  {{- if not (has . $sasl.client.users) }}
    {{- fail (printf "The user %s has a password, but would not be created. Add %s to sasl.client.users." . .) }}
  {{- end }}
{{- end }}
{{- $monitor := .Values.metrics.serviceMonitor }}
{{- if and $monitor.enabled (eq $cluster.scraperLogin "password") (not (has "metrics" $sasl.client.users)) }}
  {{- fail "Prometheus needs a user of its own. Add metrics to sasl.client.users, and give it a password." }}
{{- end }}
{{- if and $monitor.enabled (eq $cluster.scraperLogin "certificate") (not (and ($monitor.certificate).existingSecret ($monitor.certificate).principal)) }}
  {{- fail "Prometheus needs a certificate of its own. Set existingSecret and principal in metrics.serviceMonitor.certificate." }}
{{- end }}
{{- $config := .Values.extraConfig }}
{{- $isOpen := eq (get $config "allow.everyone.if.no.acl.found" | toString) "true" }}
{{- $hooksAllowed := or (contains "SASL" $cluster.clientProtocol) $cluster.trustsAnonymous (get $config "super.users") $isOpen }}
{{- if and $cluster.usesAcls (not $hooksAllowed) }}
  {{- if $cluster.clientsAuthenticate }}
    {{- fail "The authorizer would deny the hooks, which present the nodes' certificate. Add its subject to super.users in extraConfig, as in User:CN=sordini, or set acls.enabled=false." }}
  {{- end }}
  {{- fail "The authorizer would deny the hooks. Use SASL in listeners.client.protocol, or add their principal to super.users in extraConfig." }}
{{- end }}
{{- $brokerCount := len $cluster.brokerIds }}
{{- range .Values.provisioning.topics }}
  {{- if gt (int .replicationFactor) $brokerCount }}
    {{- fail (printf "The topic %s has replicationFactor %v, but the cluster has only %d brokers." .name .replicationFactor $brokerCount) }}
  {{- end }}
{{- end }}
{{- with .Values.externalAccess }}
  {{- if and .enabled .host (eq .service.type "LoadBalancer") (gt $brokerCount 1) (not (contains "{id}" .host)) }}
    {{- fail "All brokers would advertise the same address. externalAccess.host must contain {id}, as in kafka-{id}.example.com." }}
  {{- end }}
{{- end }}
{{- if not .Values.externalAccess.allowInsecure }}
  {{- if and .Values.externalAccess.enabled (not $cluster.externalIsSecure) }}
    {{- fail (printf "External access needs both TLS and logins, but its protocol is %s. Set listeners.client.protocol and listeners.external.protocol to SASL_SSL, or set externalAccess.allowInsecure=true." $cluster.externalProtocol) }}
  {{- end }}
  {{- if and .Values.console.enabled (ne .Values.console.service.type "ClusterIP") (not (and $cluster.usesTls $cluster.hasLogins)) }}
    {{- fail "External access to the console needs both TLS and logins. Set console.service.type to ClusterIP, use SASL_SSL, or set externalAccess.allowInsecure=true." }}
  {{- end }}
{{- end }}
{{- $reserved := list "node.id" "broker.id" "process.roles" "listeners" "advertised.listeners" "log.dir" }}
{{- range concat $reserved (keys (include "sordini.fixedSettings" . | fromYaml) | sortAlpha) }}
  {{- if hasKey $.Values.extraConfig . }}
    {{- fail (printf "The chart sets %s itself. Remove it from extraConfig." .) }}
  {{- end }}
{{- end }}
{{- end }}
