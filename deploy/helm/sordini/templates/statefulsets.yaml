{{- $cluster := include "sordini.cluster" . | fromYaml }}
{{- range $set := ternary (list "controller") (list "controller" "broker") (empty .Values.broker.replicaCount) }}
{{- $values := get $.Values $set }}
{{- $isController := eq $set "controller" }}
{{- $isBroker := not $values.controllerOnly }}
{{- $isExternal := and $isBroker $.Values.externalAccess.enabled }}
{{- $discovers := or $isExternal (and $isBroker $.Values.rackAwareness.enabled) }}
{{- $node := dict "root" $ "cluster" $cluster "isController" $isController "isBroker" $isBroker "isExternal" $isExternal }}
{{- $persistence := mergeOverwrite (deepCopy $.Values.persistence) $values.persistence }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $cluster.name }}-{{ $set }}
  {{- include "sordini.metadata" $ | nindent 2 }}
spec:
  replicas: {{ $values.replicaCount }}
  # The number in a pod's name is its node id.
  ordinals:
    start: {{ ternary 0 $cluster.firstBrokerId $isController }}
  serviceName: {{ $cluster.name }}-headless
  # No node is ready without a quorum, so the pods start together. Updates still go one by one.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "sordini.releaseLabels" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $set }}
  template:
    metadata:
      labels:
        {{- include "sordini.nodeLabels" $ | nindent 8 }}
        sordini/broker: {{ quote $isBroker }}
        app.kubernetes.io/component: {{ $set }}
        {{- with $.Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        checksum/settings: {{ include "sordini.serverProperties" $ | sha256sum | quote }}
        {{- with $.Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ $cluster.name }}
      terminationGracePeriodSeconds: {{ $.Values.terminationGracePeriodSeconds }}
      {{- include "sordini.podDefaults" $ | nindent 6 }}
      {{- include "sordini.placement" $node | nindent 6 }}
      {{- if $discovers }}
      initContainers:
        {{- include "sordini.discoveryContainer" $node | nindent 8 }}
      {{- end }}
      containers:
        - name: sordini
          {{- include "sordini.containerDefaults" $ | nindent 10 }}
          resources:
            {{- mergeOverwrite (deepCopy $.Values.resources) $values.resources | toYaml | nindent 12 }}
          env:
            {{- include "sordini.nodeEnv" $node | nindent 12 }}
          ports:
            {{- if $isBroker }}
            - { name: client, containerPort: 9092 }
            - { name: internal, containerPort: 9094 }
            {{- end }}
            {{- if $isExternal }}
            - { name: external, containerPort: 9095 }
            {{- end }}
            {{- if $isController }}
            - { name: controller, containerPort: 9093 }
            {{- end }}
            - { name: http, containerPort: 8080 }
          # A node is ready once its replicas are back in sync, which paces a rolling update.
          readinessProbe:
            httpGet: { path: /healthz/ready, port: http, scheme: {{ upper $cluster.httpScheme }} }
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: { path: /healthz/live, port: http, scheme: {{ upper $cluster.httpScheme }} }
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
                  - /etc/sordini/chart/before-stop.sh
                  - "{{ sub $.Values.terminationGracePeriodSeconds 45 }}"
                  {{- if not $isController }}
                  # Both StatefulSets update at the same time, so the controllers go first.
                  - --stable-for=15s
                  {{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - { name: data, mountPath: /var/lib/kafka/data }
            - { name: {{ ternary "discovered" "chart" $discovers }}, mountPath: /mnt/shared/config, readOnly: true }
            - { name: chart, mountPath: /etc/sordini/chart, readOnly: true }
            {{- include "sordini.mounts" $ | nindent 12 }}
      volumes:
        - name: chart
          configMap:
            name: {{ $cluster.name }}-server
        {{- include "sordini.volumes" (dict "root" $ "users" list "optional" false) | nindent 8 }}
        {{- if $discovers }}
        {{- include "sordini.discoveryVolumes" $ | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $persistence.size }}
{{- end }}
