{{- $cluster := include "sordini.cluster" . | fromYaml }}
{{- range $node := include "sordini.sets" . | fromYamlArray }}
{{- $set := .set }}
{{- $values := get $.Values $set }}
{{- $_ := set (set $node "root" $) "cluster" $cluster }}
{{- $persistence := mergeOverwrite (deepCopy $.Values.persistence) $values.persistence }}
{{- if .isController }}
{{- /* The revision is a digest of the rest of the pod, so it changes exactly when the pods restart. */}}
{{- $_ := include "sordini.nodePod" $node | fromYaml | toJson | sha256sum | trunc 16 | set $node "revision" }}
---
# This name resolves to the controllers that are updated and ready. The other brokers restart only
# when it lists all controllers (see before-stop.sh). Helm applies Services before StatefulSets.
apiVersion: v1
kind: Service
metadata:
  name: {{ $cluster.name }}-updated
  {{- include "sordini.metadata" $ | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "sordini.releaseLabels" $ | nindent 4 }}
    sordini/revision: {{ quote $node.revision }}
  ports:
    - { name: tcp-controller, port: 9093 }
{{- end }}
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
    start: {{ .firstId }}
  serviceName: {{ $cluster.name }}-headless
  # No node is ready without a quorum, so the pods start together. Updates still go one by one.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "sordini.releaseLabels" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $set }}
  template:
    {{- include "sordini.nodePod" $node | nindent 4 }}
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
