# Refuses an unsafe upgrade or rollback, and drains the brokers that it removes. The mounted files
# still describe the installed release, and the variables describe the new one.
installed=/etc/sordini/profiles

# Argo CD also runs this hook before the first installation.
[[ -e $installed/broker-ids ]] || exit 0

if [[ $(<$installed/immutable-values) != "$IMMUTABLE_VALUES" ]]; then
  echo "A rolling update cannot make this change, so nothing was changed."
  grep -vxF "$IMMUTABLE_VALUES" $installed/immutable-values | sed 's/^/  installed: /'
  grep -vxFf $installed/immutable-values <<<"$IMMUTABLE_VALUES" | sed 's/^/  requested: /'
  echo "Go back to the installed values. To add capacity, raise broker.replicaCount."
  exit 1
fi

# A cluster without an authorizer accepts no ACLs, so a default must not enable one under its users.
if [[ $IMPLIES_ACLS == true ]] && ! grep -q '^authorizer.class.name=.' /etc/sordini/chart/server.properties; then
  echo "This upgrade would enable ACLs and deny the users that have none, so nothing was changed."
  echo "Set acls.enabled=true, with sordini.acl.audit.only=true in extraConfig until you have granted"
  echo "access (see docs/operations/kubernetes.md). To stay without ACLs, set acls.enabled=false."
  exit 1
fi

# An upgrade may be the repair of a cluster that is down, so it needs the cluster only to resize it.
if [[ $(<$installed/broker-ids) == "$BROKER_IDS" ]] && ! sordini quorum status --timeout 10s; then
  echo "The cluster does not respond. Continuing, because the brokers stay the same."
  exit 0
fi

if ! sordini cluster resize "$BROKER_IDS" --prepare; then
  echo "No broker was removed. If this upgrade also adds brokers, add them in a separate one first."
  exit 1
fi
