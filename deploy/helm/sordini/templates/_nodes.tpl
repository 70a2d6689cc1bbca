{{/*
The parts of a node's pod. Each takes `root`, `cluster` (see sordini.cluster), and the flags
`isController`, `isBroker` and `isExternal`.
*/}}

{{- define "sordini.identityEnv" -}}
- name: KAFKA_NODE_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: POD_HOST
  value: $(POD_NAME).{{ .cluster.podDomain }}
{{- end }}

{{- define "sordini.advertisedInside" -}}
CLIENT://$(POD_HOST):9092,INTERNAL://$(POD_HOST):9094
{{- end }}

{{- define "sordini.nodeEnv" -}}
{{- $roles := list }}
{{- $listeners := list }}
{{- if .isBroker }}
  {{- $roles = append $roles "broker" }}
  {{- $listeners = append $listeners "CLIENT://:9092,INTERNAL://:9094" }}
{{- end }}
{{- if .isExternal }}
  {{- $listeners = append $listeners "EXTERNAL://:9095" }}
{{- end }}
{{- if .isController }}
  {{- $roles = append $roles "controller" }}
  {{- $listeners = append $listeners "CONTROLLER://:9093" }}
{{- end }}
{{- include "sordini.identityEnv" . }}
- name: KAFKA_PROCESS_ROLES
  value: {{ join "," $roles }}
- name: KAFKA_LISTENERS
  value: {{ join "," $listeners }}
{{- if and .isBroker (not .isExternal) }}
- name: KAFKA_ADVERTISED_LISTENERS
  value: {{ include "sordini.advertisedInside" . }}
{{- end }}
{{- if and .cluster.usesSasl .isController }}
- name: SORDINI_INITIAL_USERS_FILE
  value: /etc/sordini/passwords
{{- end }}
{{- if eq .cluster.nodeProtocol "SASL_PLAINTEXT" }}
- name: NODE_PASSWORD
  valueFrom:
    secretKeyRef: { name: {{ quote .cluster.passwordSecret }}, key: node }
- name: KAFKA_SASL_JAAS_CONFIG
  value: org.apache.kafka.common.security.scram.ScramLoginModule required username="node" password="$(NODE_PASSWORD)";
{{- end }}
{{- $store := .root.Values.objectStore }}
{{- if and .isBroker $store.existingSecret }}
{{- $_ := required "objectStore.existingSecret needs objectStore.url." $store.url }}
{{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
- name: {{ . }}
  valueFrom:
    secretKeyRef: { name: {{ quote $store.existingSecret }}, key: {{ . }} }
{{- end }}
{{- end }}
{{ include "sordini.cliEnv" . }}
{{- with .root.Values.extraEnvVars }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "sordini.placement" -}}
{{- $values := .root.Values -}}
affinity:
  {{- if $values.affinity }}
  {{- toYaml $values.affinity | nindent 2 }}
  {{- else }}
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- include "sordini.nodeLabels" .root | nindent 14 }}
  {{- end }}
{{- if $values.rackAwareness.enabled }}
topologySpreadConstraints:
  - topologyKey: {{ $values.rackAwareness.topologyKey }}
    maxSkew: 1
    whenUnsatisfiable: DoNotSchedule
    # Each StatefulSet is spread on its own, so that the voters never end up in one zone.
    labelSelector:
      matchLabels:
        {{- include "sordini.releaseLabels" .root | nindent 8 }}
        app.kubernetes.io/component: {{ ternary "controller" "broker" .isController }}
{{- end }}
{{- end }}

{{/* The init container that adds the rack and the external address to the settings. */}}
{{- define "sordini.discoveryContainer" -}}
{{- $values := .root.Values -}}
- name: discover
  {{- include "sordini.containerDefaults" .root | nindent 2 }}
  {{- include "sordini.smallResources" . | nindent 2 }}
  command: [node, /etc/sordini/chart/discover.mjs]
  terminationMessagePolicy: FallbackToLogsOnError
  env:
    {{- include "sordini.identityEnv" . | nindent 4 }}
    - { name: NODE_EXTRA_CA_CERTS, value: /var/run/kubernetes/ca.crt }
    {{- if $values.rackAwareness.enabled }}
    - { name: RACK_LABEL, value: {{ quote $values.rackAwareness.topologyKey }} }
    - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
    {{- end }}
    {{- if .isExternal }}
    - { name: ADVERTISED_INSIDE, value: {{ include "sordini.advertisedInside" . | quote }} }
    - { name: EXTERNAL_TYPE, value: {{ $values.externalAccess.service.type }} }
    - { name: EXTERNAL_HOST, value: {{ $values.externalAccess.host | replace "{id}" "$(KAFKA_NODE_ID)" | quote }} }
    - { name: EXTERNAL_SERVICE, value: "{{ .cluster.name }}-external-$(KAFKA_NODE_ID)" }
    - { name: NAMESPACE, value: {{ quote .root.Release.Namespace }} }
    - { name: NODE_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
    {{- end }}
  volumeMounts:
    - { name: chart, mountPath: /etc/sordini/chart, readOnly: true }
    - { name: discovered, mountPath: /mnt/shared/config }
    - { name: kubernetes, mountPath: /var/run/kubernetes, readOnly: true }
{{- end }}

{{/* Only the init container mounts the token, so the server cannot reach the Kubernetes API. */}}
{{- define "sordini.discoveryVolumes" -}}
- name: discovered
  emptyDir: { sizeLimit: 1Mi }
- name: kubernetes
  projected:
    sources:
      - serviceAccountToken: { path: token }
      - configMap: { name: kube-root-ca.crt }
{{- end }}
