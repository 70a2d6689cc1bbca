import { javaCommand } from "@sordini/toolkit/java";
import type { Result } from "../checks/run-checks.ts";
import { javaSettings } from "../clients/java.ts";
import { runToolCall, type ToolCall } from "../tools.ts";
import type { SecureCluster } from "./secure-cluster.ts";

const acls = "kafka-acls.sh --command-config ADMIN";
const configs = "kafka-configs.sh --command-config ADMIN";
const tokens = "kafka-delegation-tokens.sh --command-config ADMIN";
const carol = "--entity-type users --entity-name carol";
const alterCarol = `${configs} --alter ${carol}`;
const allowCarol = "--allow-principal User:carol";
const producer = "kafka-producer-perf-test.sh --command-config CAROL --topic orders";
const produceOne = `${producer} --num-records 1 --record-size 9 --throughput 9`;
const carolLogin = { mechanism: "SCRAM-SHA-512", username: "carol", password: "secret" } as const;

/** The order matters, because later calls depend on the effects of earlier ones. */
const calls: readonly ToolCall[] = [
  {
    line: `${alterCarol} --add-config SCRAM-SHA-256=[iterations=8192,password=secret]`,
    prints: /Completed updating config for user carol/,
  },
  {
    line: `${alterCarol} --add-config SCRAM-SHA-512=[password=secret]`,
    prints: /Completed updating config for user carol/,
  },
  {
    line: `${configs} --describe ${carol}`,
    prints: /SCRAM-SHA-256=iterations=8192, SCRAM-SHA-512=iterations=4096/,
  },
  {
    line: "kafka-topics.sh --command-config CAROL --create --topic orders",
    fails: true,
    prints: /TopicAuthorizationException/,
  },
  { line: `${acls} --add ${allowCarol} --producer --topic orders`, prints: /Adding ACLs.*WRITE/s },
  {
    line:
      `${acls} --add ${allowCarol} --consumer --topic ord --group bill ` +
      "--resource-pattern-type prefixed",
    prints: /name=bill, patternType=PREFIXED/,
  },
  {
    line:
      `${acls} --add --deny-principal User:carol --deny-host 10.0.0.1 ` +
      "--operation Write --topic orders",
    prints: /host=10.0.0.1, operation=WRITE, permissionType=DENY/,
  },
  {
    line: `${acls} --list --topic orders --resource-pattern-type match`,
    prints: /^(?=.*name=ord, patternType=PREFIXED)(?=.*operation=CREATE)(?=.*permissionType=DENY)/s,
  },
  {
    line: "kafka-topics.sh --command-config CAROL --create --topic orders --partitions 1",
    prints: /Created topic/,
  },
  {
    line: `${produceOne} --print-metrics`,
    prints: /1 records sent.*produce-throttle-time-max:\S+ +: (0\.000|NaN)/s,
  },
  {
    line:
      "kafka-console-consumer.sh --command-config CAROL --topic orders " +
      "--group billing --from-beginning --max-messages 1",
    prints: /^[A-Z]{9}$/,
  },
  {
    line: `${alterCarol} --add-config producer_byte_rate=50000,consumer_byte_rate=90000`,
    prints: /Completed updating config for user carol/,
  },
  {
    line: `${configs} --describe --entity-type users`,
    prints: /user-principal 'carol' are consumer_byte_rate=90000.0, producer_byte_rate=50000.0/,
  },
  {
    line: `${producer} --num-records 700 --record-size 1000 --throughput -1 --print-metrics`,
    prints: /700 records sent, \d{2}\.\d+ records\/sec.*produce-throttle-time-max:\S+ +: [1-9]/s,
  },
  {
    line:
      `${configs} --alter --entity-type clients --entity-default ` +
      "--add-config request_percentage=200",
    prints: /Completed updating default config for clients/,
  },
  {
    line:
      `${alterCarol} --entity-type clients --entity-name app ` +
      "--add-config controller_mutation_rate=5",
    prints: /Completed updating config for user carol/,
  },
  {
    line: `${configs} --describe --entity-type clients`,
    prints: /default client-id are request_percentage=200.0/,
  },
  {
    line: `${configs} --describe ${carol} --entity-type clients --entity-name app`,
    prints: /'carol', client-id 'app' are controller_mutation_rate=5.0/,
  },
  {
    line:
      `${configs} --alter --entity-type ips --entity-name 10.0.0.1 ` +
      "--add-config connection_creation_rate=10",
    prints: /Completed updating config for ip 10.0.0.1/,
  },
  {
    line: `${configs} --describe --entity-type ips`,
    prints: /ip '10.0.0.1' are connection_creation_rate=10.0/,
  },
  {
    line: `${alterCarol} --delete-config producer_byte_rate`,
    prints: /Completed updating config for user carol/,
  },
  { line: `${acls} --remove --force ${allowCarol} --producer --topic orders`, prints: /^/ },
  {
    line: `${acls} --list --principal User:carol`,
    prints: /^(?!.*operation=CREATE)(?=.*operation=READ)(?=.*permissionType=DENY)/s,
  },
  {
    line: "kafka-acls.sh --command-config CAROL --list",
    fails: true,
    prints: /ClusterAuthorizationException/,
  },
  {
    line: `${alterCarol} --delete-config SCRAM-SHA-512`,
    prints: /Completed updating config for user carol/,
  },
  {
    line: "kafka-topics.sh --command-config CAROL --list",
    fails: true,
    prints: /SaslAuthenticationException/,
  },
  {
    line: `${tokens} --create --max-life-time-period -1`,
    fails: true,
    prints: /DelegationTokenDisabledException/,
  },
  { line: `${tokens} --describe`, fails: true, prints: /DelegationTokenDisabledException/ },
];

/**
 * Runs Kafka's shell tools over SASL_SSL. ADMIN stands for the properties file of a super user, and
 * CAROL for that of a user whom the tools create.
 */
export async function runSecurityTools(
  { superUser: { bootstrap, security } }: SecureCluster,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand({ logLevel: "error" });
  const files = {
    ADMIN: propertiesText(javaSettings(security)),
    CAROL: propertiesText(javaSettings({ ...security, sasl: carolLogin })),
  };
  const results: Result[] = [];
  for (const call of calls) {
    const result = await runToolCall(call, { java, bootstrap, files });
    results.push(result);
    onResult(result);
  }
  return results;
}

function propertiesText(settings: Readonly<Record<string, string>>): string {
  return Object.entries(settings)
    .map(([key, value]) => `${key}=${value}\n`)
    .join("");
}
