# Delays the stop of a node until no partition and no quorum depends on it.
# Usage: before-stop.sh SECONDS [OPTION...], with the longest wait and options for `can-stop`.
seconds_max=$1
shift
exec &>/proc/1/fd/2 # Kubernetes discards a hook's output, so it goes to the server's log.

# The Service's name stops resolving when the release is deleted, and waiting is pointless then.
service=${POD_HOST#*.}
while ((SECONDS < seconds_max)) && getent hosts "$service" >/dev/null; do
  timeout $((seconds_max - SECONDS + 1)) \
    sordini broker can-stop "$KAFKA_NODE_ID" --accept-unavoidable --wait-timeout 10s "$@"
  # Exit code 3 means "not yet". After an error, another attempt would not do better.
  (($? == 3)) || break
done
