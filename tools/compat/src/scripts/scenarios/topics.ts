import type { Scenario } from "../scenario.ts";

const tool = "kafka-topics.sh";
const exception = /org\.apache\.kafka\.common\.errors\.\w+: .*/;
const firstLine = /.+/;

export const initContainer: Scenario = {
  name: "init-container",
  steps: [
    { line: "kafka-broker-api-versions.sh" },
    { line: `${tool} --create --if-not-exists --topic orders --partitions 2` },
    { line: `${tool} --describe --topic orders` },
  ],
};

const settings = "--config retention.ms=60000 --config cleanup.policy=compact,delete";

export const topics: Scenario = {
  name: "topics",
  async prepare({ client }) {
    await client.admin().createTopics(["audit", "payments", "refunds"].map((name) => ({ name })));
  },
  steps: [
    { line: `${tool} --list --topic nothing` },
    { line: `${tool} --create --topic orders --partitions=2 --replication-factor 1 ${settings}` },
    { line: `${tool} --create --topic orders --if-not-exists` },
    { line: `${tool} --create --topic page_views.v1 --replica-assignment 1,1,1` },
    { line: `${tool} -list --bootstrap-server PLAINTEXT://SERVER --exclude-internal` },
    { line: `${tool} --alter --topic audit,refunds --partitions 2` },
    { line: `${tool} --alter --topic audit --partitions 3 --replica-assignment 1,1,1` },
    { line: `${tool} --describe` },
    { line: `${tool} --describe --topic-id ID(orders)` },
    { line: `${tool} --describe --topics-with-overrides --topic 'o.*|audit'` },
    { line: `${tool} --delete --topic pa.*` },
    { line: `${tool} --delete --topic payments --if-exists` },
    { line: `${tool} --list` },
  ],
};

export const topicErrors: Scenario = {
  name: "topic-errors",
  async prepare({ client }) {
    await client.admin().createTopics([{ name: "orders", partitions: 2 }]);
  },
  steps: [
    { line: `${tool} --create --topic orders`, stderr: exception },
    { line: `${tool} --create --topic wide --replication-factor 3`, stderr: exception },
    { line: `${tool} --create --topic empty --partitions 0` },
    { line: `${tool} --create --topic odd --config retention.ms` },
    { line: `${tool} --alter --topic orders --partitions 1`, stderr: exception },
    { line: `${tool} --describe --topic missing` },
    { line: `${tool} --delete --topic missing` },
    { line: `${tool} --create`, stderr: firstLine },
    { line: `${tool} --list --describe`, stderr: firstLine },
    { line: `${tool} --list --partitions 3`, stderr: /Option .* can't be used with option/ },
    { line: `${tool} --lis`, stderr: firstLine },
  ],
};
