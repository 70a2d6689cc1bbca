# shellcheck shell=bash
# Bash functions that stand in for a Kafka cluster and its applications in
# docs/migrate/live-migration.md and way-back.md, and that check the outcome. They need Kafka's
# scripts, kcat and jq, and the guide's KAFKA, SORDINI and `migration`.
#
# Every order has the value RUN.NUMBER. Run 0 is the topic's history, and each start of the
# producer begins the next run.

rehearsal=$(mktemp -d)
producer_runs=0
consumer_runs=0
transactions=0

# start_kafka ADDRESS CONTROLLER_ADDRESS: starts one Kafka node with the guide's topics.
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
  kafka-topics.sh --bootstrap-server "$1" --create --topic payments --partitions 4
  kafka-topics.sh --bootstrap-server "$1" --create --topic _schemas --config cleanup.policy=compact
  # Partition 0 gets records on both clusters, 1 only on Kafka, 2 only on Sordini, and 3 on neither.
  write_transaction "$1" payments 0
  audit_payments "$1"
  write_transaction "$1" payments 1
  jq -jnc '{subject: "orders-value", version: 1} |
    {keytype: "SCHEMA"} + . + {magic: 1}, "|", . + {id: 41, schema: "\"string\"", deleted: false}' |
    kcat -P -m 60 -b "$1" -t _schemas -K '|'
}

# write_transaction ADDRESS TOPIC PARTITION: commits five records, so that a marker ends the log.
write_transaction() {
  ((++transactions))
  seq -f "$3 $transactions.%g" 5 | tee -a "$rehearsal/written-$2" |
    kcat -P -q -m 60 -b "$1" -t "$2" -p "$3" -X transactional.id=rehearsal
}

# audit_payments ADDRESS: the group "audit" reads the payments that it has not read yet.
audit_payments() {
  kcat -q -e -m 60 -b "$1" -X auto.offset.reset=earliest -G audit payments >>"$rehearsal/audited"
}

# Uses Sordini after the cutover, while the first mirror still runs.
rehearse_changes() {
  kafka-topics.sh --bootstrap-server "$SORDINI" --alter --topic payments --partitions 5
  sordini topic create refunds --partitions 1
  write_transaction "$SORDINI" payments 0
  write_transaction "$SORDINI" payments 2
  write_transaction "$SORDINI" payments 4
  write_transaction "$SORDINI" refunds 0
  sordini schema get --id 41
  echo '"long"' >"$rehearsal/refund.avsc"
  sordini schema register refunds-value "$rehearsal/refund.avsc"
  refuses "already cut over" cut-over payments
  refuses "not found" cut-over paiments
  refuses "still running" prepare-return
}

# Makes mistakes before the return, and follows the advice of each refusal.
rehearse_mistakes() {
  mv cutover/payments.json "$rehearsal"
  refuses "payments was never cut over" prepare-return
  refuses "more records on Sordini" cut-over payments
  migration cut-over --force payments
  cmp cutover/payments.json "$rehearsal/payments.json"

  kafka-topics.sh --bootstrap-server "$KAFKA" --create --topic clicks
  sordini topic create clicks --partitions 1
  local input writer_pid
  exec {input}> >(exec kcat -P -q -m 60 -b "$KAFKA" -t clicks -X transactional.id=rehearsal)
  writer_pid=$!
  seq 4000 >&"$input"
  kcat -C -q -m 60 -b "$KAFKA" -t clicks -c 1 -X isolation.level=read_uncommitted >/dev/null
  refuses "open transaction" cut-over clicks
  kill -KILL "$writer_pid"
  exec {input}>&-
  kcat -P -q -m 60 -b "$KAFKA" -t clicks -X transactional.id=rehearsal </dev/null
  migration cut-over clicks
  write_transaction "$KAFKA" clicks 0
  write_transaction "$SORDINI" clicks 0
  refuses "clicks-0 has changed on Kafka" prepare-return
}

# Lets both groups read everything on Sordini, and stops them.
drain_consumers() {
  refuses "already prepared" prepare-return
  refuses "has members" group-offsets billing
  sordini topic create receipts --partitions 1
  write_transaction "$SORDINI" receipts 0
  audit_payments "$SORDINI"
  write_transaction "$SORDINI" payments 0
  migration finish-return
  refuses "unread records" group-offsets audit
  audit_payments "$SORDINI"
  list_acknowledged
  wait_until has_processed_everything
  stop_consumers
}

# refuses TEXT ARGUMENT...: fails unless `migration ARGUMENT...` fails with that text.
refuses() {
  local output
  if output=$(migration "${@:2}" 2>&1) || [[ $output != *"$1"* ]]; then
    echo "Expected \"migration ${*:2}\" to fail with \"$1\", but it printed: $output" >&2
    return 1
  fi
  echo "Refused as expected: $output"
}

# Fails unless Kafka has each record of the other topics once, and "audit" has read each payment once.
check_other_topics() {
  local topic reader=(kcat -C -q -e -m 60)
  write_transaction "$KAFKA" payments 1
  audit_payments "$KAFKA"
  refuses "already in use on Kafka" group-offsets audit || return 1
  refuses "another producer's records" finish-return || return 1
  for topic in payments refunds receipts; do
    "${reader[@]}" -b "$KAFKA" -t $topic | sort -s -k 1,1 |
      diff - <(sort -s -k 1,1 "$rehearsal/written-$topic") || return 1
  done
  "${reader[@]}" -b "$KAFKA" -t clicks | diff - <(head -n 5 "$rehearsal/written-clicks") || return 1
  "${reader[@]}" -b "$KAFKA" -t _schemas -K '|' |
    diff - <("${reader[@]}" -b "$SORDINI" -t _schemas -K '|') || return 1
  sort "$rehearsal/audited" | diff - <(sort "$rehearsal/written-payments") || return 1
  echo "The other topics, the schemas and the second group are complete, without duplicates."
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

stop_rehearsal() {
  stop_producers
  stop_consumers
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
  list_acknowledged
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

list_acknowledged() {
  jq -rR 'fromjson? | select(.name == "producer_send_success").value' "$rehearsal"/producer-* |
    sort - "$rehearsal/history" >"$rehearsal/acknowledged"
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
