# Checks that every node has joined, and that a record can be written and read.
sordini cluster wait --brokers "$BROKER_COUNT" --voters "$VOTER_COUNT" --timeout 2m

topic=helm-test-$(date +%s)
sordini topic create "$topic" --partitions 1
trap 'sordini topic delete "$topic"' EXIT
echo hello | sordini produce "$topic"
sordini consume "$topic" --from start --exit-at-end | grep hello
