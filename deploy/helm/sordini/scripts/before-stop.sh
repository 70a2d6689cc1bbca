# Delays the stop of a node until no partition and no quorum depends on it.
# Usage: before-stop.sh SECONDS [HOST COUNT], where SECONDS is the longest wait.
# The ConfigMap sets broker_count, because a changed argument would restart every pod.
#
# Kubernetes updates both StatefulSets at once, and two nodes that check at the same moment would
# both be allowed to stop. So a node that is only a broker also waits until all COUNT controllers
# are updated and ready. HOST is the Service that lists those controllers.
seconds_max=$1
updated_host=$2
controller_count=$3

# The pods' domain stops resolving when the release is deleted, and waiting is pointless then.
# A single failure does not prove that, because a drain may be moving the DNS server too.
failed_lookups=0
may_wait() {
  while ((SECONDS < seconds_max && failed_lookups < 5)); do
    if getent hosts "${POD_HOST#*.}" >/dev/null; then
      failed_lookups=0
      return 0
    fi
    ((failed_lookups += 1))
    sleep 2
  done
  return 1
}

controllers_are_updated() {
  [[ -z $updated_host ]] || (($(getent hosts "$updated_host" | wc -l) >= controller_count))
}

while may_wait; do
  timeout $((seconds_max - SECONDS + 1)) \
    sordini broker can-stop "$KAFKA_NODE_ID" --accept-unavoidable --wait-timeout 10s
  code=$?
  # Exit code 3 means "not yet".
  ((code == 3)) && continue
  # An error is no permission to stop either. The exception is a cluster with one broker: once that
  # is told to stop, the bootstrap Service lists no broker, and waiting would prolong the outage.
  if ((code != 0 && broker_count != 1)); then
    sleep 2
    continue
  fi
  controllers_are_updated && exit 0

  echo "Waiting until all $controller_count controllers are updated and ready."
  while may_wait && ! controllers_are_updated; do sleep 1; done
done

if ((SECONDS >= seconds_max)); then
  echo "Stopping after $seconds_max s of waiting. To wait longer, raise terminationGracePeriodSeconds."
fi
