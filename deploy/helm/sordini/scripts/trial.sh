# Refuses an upgrade or rollback with whose image or settings a node cannot start. An update tells
# one pod of each StatefulSet to stop, and Kubernetes cannot take that back. So this pod first runs
# an empty cluster with the first node of each StatefulSet, whose host names resolve to loopback
# here. It does not need the installed cluster, which may be down.
#
# Each line of NODES has a node's id, host name, roles and listeners.
installed=/etc/sordini/profiles
config=/mnt/shared/config/server.properties

# Argo CD also runs this hook before the first installation.
[[ -e $installed/broker-ids ]] || exit 0
# The next hook refuses this change, with a more useful message.
[[ $(<$installed/immutable-values) == "$IMMUTABLE_VALUES" ]] || exit 0

refuse() {
  echo "$1 with the new image and settings, so nothing was changed."
  echo "Correct the values. If they need what only a node's pod has, such as a sidecar, set skipTrial=true."
  exit 1
}

printf '%s\n' "$SETTINGS" >$config

# The trial must never write to the real object store, so that URL is only parsed.
if sordini health --config $config 2>&1 | grep -F 'sordini.object.store.url: '; then
  refuse "No node can start"
fi

while read -r id host roles listeners; do
  log=/tmp/node-$id.log
  # With a cluster id of its own, the node could not join the real cluster even if it reached it.
  node /opt/sordini/lib/server.js --config $config \
    --override sordini.cluster.id=TrialOfTheHelmChart00A \
    --override "controller.quorum.voters=0@$POD_HOST:9093" \
    --override "node.id=$id" \
    --override "process.roles=$roles" \
    --override "listeners=$listeners" \
    --override "sordini.http.listeners=$HTTP_SCHEME://$host:8080" \
    --override "log.dirs=/var/lib/kafka/data/log/$id" \
    --override "metadata.log.dir=/var/lib/kafka/data/metadata/$id" \
    --override sordini.object.store.url=file:///tmp/store &>"$log" &
  until grep -qs "^sordini node $id .* is serving" "$log"; do
    if ! kill -0 $! 2>/dev/null || ((SECONDS > 240)); then
      tail -n 20 "$log"
      refuse "Node $id ($roles) does not start"
    fi
    sleep 1
  done
  echo "Node $id ($roles) starts."
done <<<"$NODES"
