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
anonymousIsSuperUser: {{ get $config "super.users" | toString | nospace | splitList ";" | has "User:ANONYMOUS" }}
externalIsSecure: {{ or (eq $external "SASL_SSL") (and (eq $external "SSL") $certificates) }}
httpNeedsCertificate: {{ and $usesCertificates (not $sasl) }}
scraperLogin: {{ if $metricsAreOpen }}none{{ else if $sasl }}password{{ else }}certificate{{ end }}
httpScheme: {{ ternary "https" "http" $tls }}
passwordSecret: {{ .Values.sasl.existingSecret | default (printf "%s-passwords" $name) | quote }}
readsServices: {{ and $access.enabled (or (eq $access.service.type "NodePort") (empty $access.host)) }}
{{- end }}

{{/* The StatefulSets, as a YAML list, with the flags that the templates of _nodes.tpl take. */}}
{{- define "sordini.sets" -}}
{{- $isCombined := not .Values.controller.controllerOnly }}
- set: controller
  firstId: 0
  isController: true
  isBroker: {{ $isCombined }}
  isExternal: {{ and $isCombined .Values.externalAccess.enabled }}
{{- if .Values.broker.replicaCount }}
- set: broker
  firstId: {{ (include "sordini.cluster" . | fromYaml).firstBrokerId }}
  isController: false
  isBroker: true
  isExternal: {{ .Values.externalAccess.enabled }}
{{- end }}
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
{{- /* A release that names its authorizer and super users may have given the hooks ACLs instead. */}}
{{- $admitsAnonymous := or $cluster.anonymousIsSuperUser $isOpen (and (get $config "authorizer.class.name") (get $config "super.users")) }}
{{- if and $cluster.usesAcls $cluster.hasLogins (not $cluster.clientsAuthenticate) (not $admitsAnonymous) }}
  {{- fail (printf "Only the external listener has logins, so the hooks would be anonymous, like every other pod. Set listeners.client.protocol to %s too; an installed release must be reinstalled for that (see docs/operations/kubernetes.md). To let every pod do everything instead, even change passwords, add User:ANONYMOUS to super.users in extraConfig." $cluster.externalProtocol) }}
{{- end }}
{{- $hooksAllowed := or (contains "SASL" $cluster.clientProtocol) (get $config "super.users") $isOpen }}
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
{{- include "sordini.validateSettings" . }}
{{- include "sordini.validateAdditions" . }}
{{- end }}

{{/* Fails for a setting that the chart cannot honor, whether it is in extraConfig or a variable. */}}
{{- define "sordini.validateSettings" -}}
{{- $given := list }}
{{- range $key, $value := .Values.extraConfig }}
  {{- /* In a properties file, "node.id " and "node\.id" would both set node.id. */}}
  {{- if not (regexMatch `^[\w.-]+$` $key) }}
    {{- fail (printf "The key %q in extraConfig may contain only letters, digits, dots, hyphens and underscores." $key) }}
  {{- end }}
  {{- $given = append $given (dict "key" $key "value" $value "remove" "Remove it from extraConfig") }}
{{- end }}
{{- range .Values.extraEnvVars }}
  {{- if regexMatch "^(KAFKA|SORDINI)_" .name }}
    {{- $key := regexReplaceAll "^KAFKA_(CFG_)?|_FILE$" .name "" | lower | replace "_" "." }}
    {{- if has $key (list "super.users" "authorizer.class.name" "allow.everyone.if.no.acl.found") }}
      {{- fail (printf "The chart must know %s to authorize its hooks. Set it in extraConfig, and remove %s from extraEnvVars." $key .name) }}
    {{- end }}
    {{- $given = append $given (dict "key" $key "value" .value "remove" (printf "Remove %s from extraEnvVars" .name)) }}
  {{- end }}
{{- end }}
{{- $reserved := concat
  (list "node.id" "broker.id" "process.roles" "listeners" "advertised.listeners" "log.dir" "sordini.host.id")
  (list "controller.quorum.bootstrap.servers" "initial.controllers" "security.inter.broker.protocol")
  (ternary (list "broker.rack") list .Values.rackAwareness.enabled)
  (include "sordini.fixedSettings" . | fromYaml | keys) }}
{{- range $given }}
  {{- $value := toString .value }}
  {{- if has .key $reserved }}
    {{- fail (printf "The chart sets %s itself. %s." .key .remove) }}
  {{- end }}
  {{- if or (and (eq .key "sordini.broker.count") (ne $value "1")) (has .key (list "sordini.broker.id.step" "sordini.broker.port.step")) }}
    {{- fail (printf "A pod runs one broker, so the chart cannot honor %s. %s, and raise broker.replicaCount to use more cores." .key .remove) }}
  {{- end }}
  {{- if and (eq .key "metadata.log.dir") (not (hasPrefix "/var/lib/kafka/data/" (clean $value))) }}
    {{- fail (printf "metadata.log.dir must be on the node's volume, below /var/lib/kafka/data. %s." .remove) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Fails for labels, volumes, containers and ports that conflict with the chart's own. */}}
{{- define "sordini.validateAdditions" -}}
{{- range $option, $labels := pick .Values "commonLabels" "podLabels" }}
  {{- range $key, $_ := $labels }}
    {{- $isVersion := and (eq $option "commonLabels") (eq $key "app.kubernetes.io/version") }}
    {{- if or $isVersion (regexMatch `^(sordini/(node|broker|revision)|app\.kubernetes\.io/(name|instance|component))$` $key) }}
      {{- fail (printf "The chart sets the label %s itself. Remove it from %s." $key $option) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $volumes := list "data" "chart" }}
{{- range include "sordini.mounts" . | fromYamlArray }}
  {{- $volumes = append $volumes .name }}
{{- end }}
{{- range .Values.extraVolumes }}
  {{- if has .name (concat $volumes (list "discovered" "kubernetes")) }}
    {{- fail (printf "The volume name %s is taken. Choose another in extraVolumes." .name) }}
  {{- end }}
  {{- $volumes = append $volumes .name }}
{{- end }}
{{- $mounts := .Values.extraVolumeMounts | default list }}
{{- range $mounts }}
  {{- if regexMatch `^/(mnt/shared/config|var/lib/kafka/data|etc/sordini/(chart|profiles))(/|$)` (clean .mountPath) }}
    {{- fail (printf "A volume at %s would hide the node's settings or data. Choose another mountPath in extraVolumeMounts." .mountPath) }}
  {{- end }}
{{- end }}
{{- range .Values.sidecars }}
  {{- if has .name (list "sordini" "discover") }}
    {{- fail (printf "The container name %s is taken. Choose another in sidecars." .name) }}
  {{- end }}
  {{- $mounts = concat $mounts (.volumeMounts | default list) }}
{{- end }}
{{- range $mounts }}
  {{- if not (has .name $volumes) }}
    {{- fail (printf "The volume %s is mounted at %s, but does not exist. Add it to extraVolumes." .name .mountPath) }}
  {{- end }}
{{- end }}
{{- with .Values.externalAccess.service }}
  {{- if and .nodePortBase (ne .type "NodePort") }}
    {{- fail "externalAccess.service.nodePortBase needs externalAccess.service.type=NodePort." }}
  {{- end }}
{{- end }}
{{- with .Values.console.service }}
  {{- if and .nodePort (eq .type "ClusterIP") }}
    {{- fail "console.service.nodePort needs console.service.type=NodePort." }}
  {{- end }}
{{- end }}
{{- end }}
