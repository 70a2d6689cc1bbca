import type { Scenario } from "../scenario.ts";

const describe = "kafka-configs.sh --describe";
const alter = "kafka-configs.sh --alter";
const exception = /org\.apache\.kafka\.common\.errors\.\w+: .*/;
const firstLine = /.+/;

const orders = "--entity-type topics --entity-name orders";

export const configs: Scenario = {
  name: "configs",
  async prepare({ client }) {
    await client.admin().createTopics([{ name: "orders" }, { name: "audit" }]);
  },
  steps: [
    { line: `${alter} ${orders} --add-config retention.ms=60000,cleanup.policy=[compact,delete]` },
    {
      line: `${alter} --topic audit --add-config-file FILE --delete-config retention.ms`,
      files: { FILE: "# Large records\nmax.message.bytes = 2000000\n" },
    },
    { line: `${alter} --broker-defaults --add-config log.retention.ms=5000000` },
    { line: `${alter} --broker 1 --add-config log.retention.ms=7000000` },
    { line: `${describe} --entity-type topics` },
    { line: `${describe} ${orders} --all` },
    { line: `${describe} --entity-type brokers` },
    { line: `${describe} --topic missing` },
    { line: `${alter} --broker 1 --delete-config log.retention.ms` },
    { line: `${alter} --entity-type brokers --entity-default --delete-config log.retention.ms` },
    { line: `${alter} --group billing --add-config consumer.session.timeout.ms=50000` },
    { line: `${describe} --entity-type groups` },
    { line: `${alter} --group billing --delete-config consumer.session.timeout.ms` },
    { line: `${describe} --group billing` },
    { line: `${alter} ${orders} --add-config retention.ms=soon`, stderr: exception },
    { line: `${alter} ${orders} --add-config cleanup.policy=compact,delete`, stderr: firstLine },
    { line: `${alter} --entity-type topics --add-config retention.ms=1`, stderr: firstLine },
  ],
};

const rates = "producer_byte_rate=1024,consumer_byte_rate=20000000,request_percentage=12.5";
const rateNames = "producer_byte_rate,consumer_byte_rate,request_percentage";
const aliceDefault =
  "--entity-type users --entity-name alice --entity-type clients --entity-default";

export const quotas: Scenario = {
  name: "quotas",
  async prepare({ client }) {
    const limits = { producerByteRate: 500 };
    const entities = [{ user: "bob" }, { user: null }, { clientId: "web" }, { clientId: "cron" }];
    await client.admin().alterQuotas(entities.map((entity) => ({ entity, limits })));
  },
  steps: [
    { line: `${alter} --user alice --add-config ${rates}` },
    { line: `${alter} ${aliceDefault} --add-config producer_byte_rate=1,consumer_byte_rate=2` },
    { line: `${alter} --ip-defaults --add-config connection_creation_rate=1000` },
    { line: `${describe} --entity-type users`, normalize: sortQuotas },
    { line: `${describe} --entity-type clients` },
    { line: `${describe} --user alice --client-defaults` },
    { line: `${describe} --entity-type ips` },
    { line: `${alter} --user alice --delete-config ${rateNames}` },
    { line: `${alter} --user alice --delete-config producer_byte_rate`, stderr: firstLine },
    { line: `${alter} --client web --add-config retention.ms=1`, stderr: /Only .* names:/ },
  ],
};

/** Java lists two quotas whose hashes collide in the order in which the broker stores them. */
function sortQuotas(stdout: string): string {
  return stdout.replaceAll(/(?<= are ).*/g, (values) => values.split(", ").sort().join(", "));
}

export const users: Scenario = {
  name: "users",
  steps: [
    { line: `${alter} --user alice --add-config SCRAM-SHA-256=[iterations=8192,password=a=b,c]` },
    { line: `${alter} --user alice --add-config SCRAM-SHA-512=[password=secret]` },
    { line: `${describe} --entity-type users` },
    { line: `${alter} --user alice --delete-config SCRAM-SHA-256` },
    { line: `${describe} --user alice` },
    { line: `${alter} --user alice --delete-config SCRAM-SHA-512` },
    { line: `${describe} --user alice` },
    { line: `${alter} --user alice --delete-config SCRAM-SHA-512`, stderr: exception },
  ],
};
