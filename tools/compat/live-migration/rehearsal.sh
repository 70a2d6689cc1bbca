# shellcheck shell=bash
# Bash functions that stand in for a Kafka cluster and its applications in
# docs/migrate/live-migration.md, and that check the outcome. They need Kafka's scripts, kcat and jq.
#
# Every record has the value RUN.NUMBER. Run 0 is the topic's history, and each start of the
# producer begins the next run.

rehearsal=$(mktemp -d)
producer_runs=0
consumer_runs=0

# start_kafka ADDRESS CONTROLLER_ADDRESS: starts one Kafka node with the topic "orders".
start_kafka() {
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
END
  kafka-storage.sh format --cluster-id cmVoZWFyc2FsLWthZmthMQ --config "$config" >/dev/null
  kafka-server-start.sh "$config" >"$rehearsal/kafka.log" 2>&1 &
  kafka_pid=$!
  wait_until grep -qs "Kafka Server started" "$rehearsal/kafka.log"
  kafka-topics.sh --bootstrap-server "$1" --create --topic orders --partitions 3 \
    --config retention.ms=2592000000
  write_history "$1"
}

# Writes an aborted transaction and then a committed one. The mirror leaves out the first, so a
# record has different offsets in the two clusters, and an untranslated offset would skip records.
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

stop_kafka() {
  stop_process "$kafka_pid"
}

# start_producers ADDRESS: writes 100 records a second, and logs each acknowledgement.
start_producers() {
  local log=$rehearsal/producer-$((++producer_runs))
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

# check_rehearsal ADDRESS MAX_REPEATS: fails unless that cluster has every acknowledged record once
# and in order, and the group has processed them all. The group may have processed up to
# MAX_REPEATS records again since it last moved.
check_rehearsal() {
  local dir=$rehearsal lost duplicated reordered aborted repeats
  jq -rR 'fromjson? | select(.name == "producer_send_success").value' "$dir"/producer-* |
    sort - "$dir/history" >"$dir/acknowledged"
  wait_until has_processed_everything || return 1
  # kcat finds the end of a partition only when a fetch returns nothing. The producer is still
  # writing, so a fetch must not wait for its next batch.
  kcat -C -q -e -m 60 -b "$1" -t orders -X fetch.wait.max.ms=1 -f '%s %p\n' >"$dir/log" || return 1
  cut -d ' ' -f 1 "$dir/log" | sort >"$dir/stored"

  lost=$(comm -23 "$dir/acknowledged" "$dir/stored" | wc -l)
  duplicated=$(uniq -d "$dir/stored" | wc -l)
  reordered=$(awk -F '[. ]' '{ n = $1 * 1e9 + $2; if (n < last[$3]) print; last[$3] = n }' \
    "$dir/log" | wc -l)
  aborted=$(sed -n '/aborted/p' "$dir/stored" | wc -l)
  repeats=$(($(count_repeats "$consumer_runs") - $(count_repeats $((consumer_runs - 1)))))

  echo "$(wc -l <"$dir/acknowledged") records were acknowledged, and the group has processed them all."
  echo "Lost: $lost. Stored twice: $duplicated. Out of order: $reordered. Aborted, but visible: $aborted."
  echo "Processed again after the move: $repeats."
  ((lost + duplicated + reordered + aborted == 0 && repeats <= $2))
}

has_processed_everything() {
  [[ -z $(sort -u "$rehearsal"/consumer-* | comm -23 "$rehearsal/acknowledged" -) ]]
}

# count_repeats RUNS: prints how often the first RUNS consumers received a record again. It leaves
# out a line that the running consumer has not finished writing.
count_repeats() {
  local run
  for ((run = 1; run <= $1; run++)); do
    head -n "$(wc -l <"$rehearsal/consumer-$run")" "$rehearsal/consumer-$run"
  done | awk 'seen[$0]++' | wc -l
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
