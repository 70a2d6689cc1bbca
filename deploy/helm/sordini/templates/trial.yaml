{{- /* The hook that tries the new image and settings before any pod stops (see trial.sh). */}}
{{- if not .Values.skipTrial }}
{{- $cluster := include "sordini.cluster" . | fromYaml }}

{{- $nodes := list }}
{{- $aliases := list }}
{{- range $index, $node := include "sordini.sets" . | fromYamlArray }}
  {{- $host := printf "%s-%s-%v.%s" $cluster.name .set .firstId $cluster.podDomain }}
  {{- $listeners := include "sordini.listeners" . | replace "://" (print "://" $host) }}
  {{- $nodes = append $nodes (list .firstId $host (include "sordini.roles" .) $listeners | join " ") }}
  {{- $aliases = append $aliases (dict "ip" (printf "127.0.0.%d" (add1 $index)) "hostnames" (list $host)) }}
{{- end }}

{{- /* The chart's own Secret is written only after this hook, so the trial uses no real password. */}}
{{- $replaced := dict
  "KAFKA_NODE_ID" "0"
  "POD_NAME" (printf "%s-controller-0" $cluster.name)
  "KAFKA_ADVERTISED_LISTENERS" ""
  "SORDINI_INITIAL_USERS_FILE" ""
  "NODE_PASSWORD" "trial" }}
{{- $env := list }}
{{- range include "sordini.nodeEnv" (dict "root" . "cluster" $cluster "isController" true "isBroker" true) | fromYamlArray }}
  {{- $env = append $env (hasKey $replaced .name | ternary (dict "name" .name "value" (get $replaced .name)) .) }}
{{- end }}
{{- $volumes := include "sordini.volumes" (dict "root" . "users" list "optional" false) | fromYamlArray }}
{{- range $volumes }}
  {{- if or (eq .name "cli") (and (eq .name "passwords") $.Values.sasl.passwords) }}
    {{- $_ := set (or .configMap .secret) "optional" true }}
  {{- end }}
{{- end }}
{{- $volumes = concat $volumes (.Values.extraVolumes | default list | deepCopy) }}

{{- /*
A misspelled Secret keeps this pod from starting, as it would a node. But Argo CD, which renders each
sync as an installation, also runs this hook before it has created any Secret.
*/}}
{{- if .Release.IsInstall }}
  {{- range concat $env $volumes }}
    {{- range (.projected).sources | default (list (.valueFrom | default .)) }}
      {{- range pick . "secret" "configMap" "secretKeyRef" "configMapKeyRef" }}
        {{- $_ := set . "optional" true }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $cluster.name }}-trial
  {{- include "sordini.metadata" . | nindent 2 }}
  annotations:
    # A refused upgrade stays in the history, so a rollback can bring wrong settings too.
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 900
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "sordini.labels" . | nindent 8 }}
        app.kubernetes.io/component: hook
    spec:
      restartPolicy: Never
      {{- if lookup "v1" "ServiceAccount" .Release.Namespace $cluster.name }}
      serviceAccountName: {{ $cluster.name }}
      {{- end }}
      {{- include "sordini.podDefaults" . | nindent 6 }}
      hostAliases: {{ toJson $aliases }}
      containers:
        - name: sordini
          {{- include "sordini.containerDefaults" . | nindent 10 }}
          {{- include "sordini.smallResources" . | nindent 10 }}
          command: [bash, -euc]
          args:
            {{- /* Kubernetes would expand $(NAME) and $$ in an argument or a variable. */}}
            - |
              {{- .Files.Get "scripts/trial.sh" | trim | replace "$" "$$" | nindent 14 }}
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            {{- toYaml $env | nindent 12 }}
            - { name: NODES, value: {{ join "\n" $nodes | quote }} }
            - { name: HTTP_SCHEME, value: {{ $cluster.httpScheme }} }
            - { name: IMMUTABLE_VALUES, value: {{ include "sordini.immutableValues" . | quote }} }
            - name: SETTINGS
              value: |
                {{- include "sordini.serverProperties" . | trim | replace "$" "$$" | nindent 16 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/kafka/data }
            - { name: chart, mountPath: /mnt/shared/config }
            {{- include "sordini.mounts" . | nindent 12 }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - { name: data, emptyDir: {} }
        - { name: chart, emptyDir: {} }
        {{- toYaml $volumes | nindent 8 }}
{{- end }}
