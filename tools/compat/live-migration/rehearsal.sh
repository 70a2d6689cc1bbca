# shellcheck shell=bash
# Bash functions that stand in for a Kafka cluster and its applications in
# docs/migrate/live-migration.md, and that check the outcome. They need Kafka's scripts, kcat and jq.
#
# Every order has the value RUN.NUMBER. Run 0 is the topic's history, and each start of the
# producer begins the next run.

rehearsal=$(mktemp -d)
producer_runs=0
consumer_runs=0

# start_rehearsal ADDRESS CONTROLLER_ADDRESS: starts one Kafka node with the guide's topics, and the
# applications.
start_rehearsal() {
  local config=$rehearsal/server.properties
  cat >"$config" <<END
process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://$1,CONTROLLER://$2
controller.listener.names=CONTROLLER
controller.quorum.voters=1@$2
log.dirs=$rehearsal/kafka
auto.create.topics.enable=false
group.initial.rebalance.delay.ms=0
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
END
  kafka-storage.sh format --cluster-id cmVoZWFyc2FsLWthZmthMQ --config "$config" >/dev/null
  kafka-server-start.sh "$config" >"$rehearsal/kafka.log" 2>&1 &
  kafka_pid=$!
  wait_until grep -qs "Kafka Server started" "$rehearsal/kafka.log"
  sordini acl allow shop -b "$1" --topic shop. --prefixed --operation write
  sordini topic create orders -b "$1" --partitions 3
  sordini topic create customers -b "$1" --partitions 1 --config cleanup.policy=compact
  sordini topic create _schemas -b "$1" --partitions 1 --config cleanup.policy=compact
  jq -jnc '{subject: "orders-value", version: 1} |
    {keytype: "SCHEMA"} + . + {magic: 1}, "|", . + {id: 41, schema: "\"string\"", deleted: false}' |
    kcat -P -m 60 -b "$1" -t _schemas -K '|'
  write_history "$1"
  start_producers "$1"
  start_consumers "$1"
}

# Writes an aborted transaction and then a committed one, so that the offsets have gaps.
write_history() {
  local writer=(kcat -P -q -m 60 -b "$1" -t orders -K : -X transactional.id=history) input writer_pid
  exec {input}> >(exec "${writer[@]}")
  writer_pid=$!
  seq 4000 | sed 's/.*/&:aborted/' >&"$input"
  timeout --foreground 120 kcat -C -q -m 60 -b "$1" -t orders -c 3000 -X isolation.level=read_uncommitted \
    >/dev/null
  kill -KILL "$writer_pid"
  exec {input}>&-
  # A new producer with the same transactional id makes Kafka abort the open transaction.
  seq -f 0.%g 10000 >"$rehearsal/history"
  sed 's/.*/&:&/' "$rehearsal/history" | "${writer[@]}"
}

# start_registry BROKER_ADDRESS HTTP_ADDRESS: starts a stand-in for a hosted schema registry.
start_registry() {
  sordini dev --brokers 1 --port "${1#*:}" --http-port "${2#*:}" >"$rehearsal/registry.log" 2>&1 &
  registry_pid=$!
  sordini cluster wait -b "$1" --brokers 1
  sordini schema mode -b "$1" --set IMPORT
  echo '"long"' | sordini schema register visits-value -b "$1" --type avro --id 100001 >/dev/null
}

# start_producers ADDRESS: writes 100 records a second, and logs each acknowledgement.
start_producers() {
  local log=$rehearsal/producer-$((++producer_runs))
  echo "$producer_runs:customer" | kcat -P -m 60 -b "$1" -t customers -K :
  echo linger.ms=200 >"$rehearsal/producer.properties"
  kafka-verifiable-producer.sh --bootstrap-server "$1" --topic orders --throughput 100 \
    --repeating-keys 30 --value-prefix "$producer_runs" \
    --command-config "$rehearsal/producer.properties" >"$log" &
  producer_pid=$!
  wait_until has_lines 300 "$log"
}

stop_producers() {
  stop_process "$producer_pid"
}

# start_consumers ADDRESS: joins the group "billing", and logs each record that it processes.
# kcat would not do, because it can commit a record without printing it when it is stopped.
start_consumers() {
  local log=$rehearsal/consumer-$((++consumer_runs))
  kafka-console-consumer.sh --bootstrap-server "$1" --topic orders --group billing --from-beginning \
    --isolation-level read_committed --command-property auto.commit.interval.ms=1000 >"$log" &
  consumer_pid=$!
  wait_until has_lines 300 "$log"
}

stop_consumers() {
  stop_process "$consumer_pid"
}

# finish_rehearsal ADDRESS: stops everything. Fails unless Java's consumer finds each acknowledged
# order there once and in order, and the group has processed each once.
finish_rehearsal() {
  local dir=$rehearsal
  stop_producers
  jq -rR 'fromjson? | select(.name == "producer_send_success").value' "$dir"/producer-* |
    sort - "$dir/history" >"$dir/acknowledged"
  wait_until has_processed_everything || return 1
  stop_consumers
  kafka-console-consumer.sh --bootstrap-server "$1" --topic orders --from-beginning --timeout-ms 15000 \
    --isolation-level read_committed --formatter-property print.partition=true >"$dir/log" 2>"$dir/errors"
  kcat -C -q -e -m 60 -b "$1" -t customers -f '%k\n' >"$dir/customers"
  stop_process "$kafka_pid"
  stop_process "$registry_pid"

  cut -f 2 "$dir/log" | sort | diff - "$dir/acknowledged" &&
    awk -F '[.\t]' '{ n = $2 * 1e9 + $3; if (n < last[$1]) { print "Out of order:", $0; exit 1 } last[$1] = n }' "$dir/log" &&
    sort "$dir"/consumer-* | diff - "$dir/acknowledged" &&
    seq "$producer_runs" | diff - "$dir/customers" &&
    sordini schema get --id 41 >/dev/null &&
    echo "Kafka has all $(wc -l <"$dir/log") orders once and in order, and the group has processed each once."
}

has_processed_everything() {
  [[ -z $(sort -u "$rehearsal"/consumer-* | comm -23 "$rehearsal/acknowledged" -) ]]
}

has_lines() {
  [[ -f $2 ]] && (($(wc -l <"$2") >= $1))
}

# A JVM exits with 143 after it has handled SIGTERM.
stop_process() {
  kill "$1"
  wait "$1" || (($? == 143))
}

wait_until() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    if ((SECONDS > deadline)); then
      echo "Timed out waiting for \"$*\". The logs are in $rehearsal." >&2
      return 1
    fi
    sleep 0.5
  done
}
