{{/*
The parts of a node's pod. Each takes `root`, `cluster` (see sordini.cluster), and the flags
`isController`, `isBroker` and `isExternal`.
*/}}

{{/* The whole pod. Also takes `set` ("controller" or "broker") and an optional `revision`. */}}
{{- define "sordini.nodePod" -}}
{{- $root := .root }}
{{- $values := get $root.Values .set }}
{{- /* A pod that is only a broker waits for the restart of each controller before its own. */}}
{{- $restarts := ternary 1 (add1 $root.Values.controller.replicaCount) .isController }}
{{- $graceSeconds := mul $root.Values.terminationGracePeriodSeconds $restarts }}
{{- $discovers := or .isExternal (and .isBroker $root.Values.rackAwareness.enabled) -}}
metadata:
  labels:
    {{- include "sordini.nodeLabels" $root | nindent 4 }}
    sordini/broker: {{ quote .isBroker }}
    app.kubernetes.io/component: {{ .set }}
    {{- with .revision }}
    sordini/revision: {{ quote . }}
    {{- end }}
    {{- with merge dict ($root.Values.podLabels | default dict) ($root.Values.commonLabels | default dict) }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    checksum/settings: {{ include "sordini.serverProperties" $root | sha256sum | quote }}
    {{- with and .isExternal $root.Values.externalAccess.service.nodePortBase }}
    # A broker reads its node port when it starts, so a change must restart it.
    sordini/node-port-base: {{ quote . }}
    {{- end }}
    {{- with $root.Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ .cluster.name }}
  terminationGracePeriodSeconds: {{ $graceSeconds }}
  {{- include "sordini.podDefaults" $root | nindent 2 }}
  {{- include "sordini.placement" . | nindent 2 }}
  {{- if $discovers }}
  initContainers:
    {{- include "sordini.discoveryContainer" . | nindent 4 }}
  {{- end }}
  containers:
    - name: sordini
      {{- include "sordini.containerDefaults" $root | nindent 6 }}
      resources:
        {{- mergeOverwrite (deepCopy $root.Values.resources) $values.resources | toYaml | nindent 8 }}
      env:
        {{- include "sordini.nodeEnv" . | nindent 8 }}
      ports:
        {{- if .isBroker }}
        - { name: client, containerPort: 9092 }
        - { name: internal, containerPort: 9094 }
        {{- end }}
        {{- if .isExternal }}
        - { name: external, containerPort: 9095 }
        {{- end }}
        {{- if .isController }}
        - { name: controller, containerPort: 9093 }
        {{- end }}
        - { name: http, containerPort: 8080 }
      # A node is ready once its replicas are back in sync, which paces a rolling update.
      readinessProbe:
        httpGet: { path: /healthz/ready, port: http, scheme: {{ upper .cluster.httpScheme }} }
        periodSeconds: 2
        timeoutSeconds: 5
      livenessProbe:
        httpGet: { path: /healthz/live, port: http, scheme: {{ upper .cluster.httpScheme }} }
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
        # A node that hangs serves no client, so it does not wait until the cluster can spare it.
        terminationGracePeriodSeconds: 30
      lifecycle:
        preStop:
          exec:
            command:
              - bash
              - -c
              # Kubernetes discards a hook's output, so it goes to the server's log.
              - >-
                bash /etc/sordini/chart/before-stop.sh {{ sub $graceSeconds 45 }}
                {{- if not .isController }}
                {{ .cluster.name }}-updated.{{ $root.Release.Namespace }}.svc.{{ $root.Values.clusterDomain }}
                {{ $root.Values.controller.replicaCount }}
                {{- end }}
                &>/proc/1/fd/2
      terminationMessagePolicy: FallbackToLogsOnError
      volumeMounts:
        - { name: data, mountPath: /var/lib/kafka/data }
        - { name: {{ ternary "discovered" "chart" $discovers }}, mountPath: /mnt/shared/config, readOnly: true }
        - { name: chart, mountPath: /etc/sordini/chart, readOnly: true }
        {{- include "sordini.mounts" $root | nindent 8 }}
        {{- with $root.Values.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with $root.Values.sidecars }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  volumes:
    - name: chart
      configMap:
        name: {{ .cluster.name }}-server
    {{- include "sordini.volumes" (dict "root" $root "users" list "optional" false) | nindent 4 }}
    {{- if $discovers }}
    {{- include "sordini.discoveryVolumes" $root | nindent 4 }}
    {{- end }}
    {{- with $root.Values.extraVolumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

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

{{- define "sordini.roles" -}}
{{ list (ternary "broker" "" .isBroker) (ternary "controller" "" .isController) | compact | join "," }}
{{- end }}

{{- define "sordini.listeners" -}}
{{- $listeners := list }}
{{- if .isBroker }}
  {{- $listeners = append $listeners "CLIENT://:9092,INTERNAL://:9094" }}
{{- end }}
{{- if .isExternal }}
  {{- $listeners = append $listeners "EXTERNAL://:9095" }}
{{- end }}
{{- if .isController }}
  {{- $listeners = append $listeners "CONTROLLER://:9093" }}
{{- end }}
{{- join "," $listeners }}
{{- end }}

{{- define "sordini.nodeEnv" -}}
{{- include "sordini.identityEnv" . }}
# The default is the pod's own name, with which two replicas could share a machine unnoticed.
- name: SORDINI_HOST_ID
  valueFrom:
    fieldRef:
      fieldPath: spec.nodeName
- name: KAFKA_PROCESS_ROLES
  value: {{ include "sordini.roles" . }}
- name: KAFKA_LISTENERS
  value: {{ include "sordini.listeners" . }}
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
      {{- if .isController }}
      # If pods must share machines, it matters most that no machine has a majority of the voters.
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- include "sordini.releaseLabels" .root | nindent 14 }}
              app.kubernetes.io/component: controller
      {{- end }}
      - weight: 25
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
