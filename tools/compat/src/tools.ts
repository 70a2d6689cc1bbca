import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "./clients/install.ts";
import { javaCommand } from "./clients/java.ts";
import { kafkajs } from "./clients/kafkajs.ts";
import { platformatic } from "./clients/platformatic.ts";
import type { Result } from "./checks/run-checks.ts";
import { ask } from "./checks/context.ts";

/** A command line of one of Kafka's shell tools. FILE is a file with `input`. */
interface ToolCall {
  /** As a user types it; the bootstrap server is SERVER, or follows where that is missing. */
  readonly line: string;
  readonly prints: RegExp;
  readonly input?: string;
}

/** By script, as the scripts have them. */
const classes: Readonly<Record<string, string>> = {
  "kafka-broker-api-versions.sh": "org.apache.kafka.tools.BrokerApiVersionsCommand",
  "kafka-topics.sh": "org.apache.kafka.tools.TopicCommand",
  "kafka-configs.sh": "kafka.admin.ConfigCommand",
  "kafka-console-producer.sh": "org.apache.kafka.tools.ConsoleProducer",
  "kafka-console-consumer.sh": "org.apache.kafka.tools.consumer.ConsoleConsumer",
  "kafka-consumer-groups.sh": "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
  "kafka-consumer-perf-test.sh": "org.apache.kafka.tools.ConsumerPerformance",
  "kafka-verifiable-consumer.sh": "org.apache.kafka.tools.VerifiableConsumer",
  "kafka-producer-perf-test.sh": "org.apache.kafka.tools.ProducerPerformance",
  "kafka-verifiable-producer.sh": "org.apache.kafka.tools.VerifiableProducer",
  "kafka-get-offsets.sh": "org.apache.kafka.tools.GetOffsetShell",
  "kafka-delete-records.sh": "org.apache.kafka.tools.DeleteRecordsCommand",
  "kafka-leader-election.sh": "org.apache.kafka.tools.LeaderElectionCommand",
  "kafka-metadata-quorum.sh": "org.apache.kafka.tools.MetadataQuorumCommand",
  "kafka-features.sh": "org.apache.kafka.tools.FeatureCommand",
  "kafka-log-dirs.sh": "org.apache.kafka.tools.LogDirsCommand",
  "kafka-cluster.sh": "org.apache.kafka.tools.ClusterTool",
};

const below = { partitions: [{ topic: "shop", partition: 0, offset: 1 }], version: 1 };

const groupsTool = "kafka-consumer-groups.sh";
const reset = `${groupsTool} --reset-offsets --group us`;

/** Groups with a member that reads the topic "till" while the tools run. */
const activeGroups = [
  { group: "old", client: kafkajs, protocol: "classic" },
  { group: "new", client: platformatic, protocol: "consumer" },
] as const;

/** In this order: later ones stand on what earlier ones did. */
const calls: readonly ToolCall[] = [
  { line: "kafka-broker-api-versions.sh", prints: /Produce\(0\): 0 to 13/ },
  { line: "kafka-topics.sh --create --topic shop --partitions 1", prints: /Created topic/ },
  { line: "kafka-topics.sh --describe --topic shop", prints: /PartitionCount: 1.*Isr: 1,2,3/s },
  { line: "kafka-topics.sh --list", prints: /shop/ },
  { line: "kafka-console-producer.sh --topic shop", input: "a line\n", prints: /^>*$/ },
  {
    line: "kafka-producer-perf-test.sh --topic shop --num-records 9 --record-size 9 --throughput 9",
    prints: /9 records sent/,
  },
  { line: "kafka-verifiable-producer.sh --topic shop --max-messages 9", prints: /"acked":9/ },
  { line: "kafka-get-offsets.sh --topic shop", prints: /shop:0:19/ },
  {
    line: "kafka-console-consumer.sh --topic shop --partition 0 --offset 0 --max-messages 1",
    prints: /a line/,
  },
  {
    line: "kafka-console-consumer.sh --topic shop --group us --from-beginning --max-messages 3",
    prints: /a line/,
  },
  { line: `${groupsTool} --list`, prints: /us/ },
  {
    line: `${groupsTool} --describe --group us`,
    prints: /us +shop +0 +3 +19 +16/,
  },
  { line: `${groupsTool} --describe --group us --state`, prints: /Empty +0/ },
  { line: `${groupsTool} --list --state stable --type consumer`, prints: /new +Consumer +Stable/ },
  { line: `${groupsTool} --describe --group old --members --verbose`, prints: /compat.*till:0,1/ },
  {
    line: `${groupsTool} --describe --group new --members --verbose`,
    prints: /till:0,1.*till:0,1/,
  },
  { line: `${groupsTool} --describe --group new --state --verbose`, prints: /uniform +Stable/ },
  { line: `${groupsTool} --describe --all-groups --offsets`, prints: /old +till.*us +shop/s },
  { line: `${groupsTool} --validate-regex sh.*`, prints: /is valid/ },
  { line: `${reset} --topic shop --shift-by 4 --dry-run`, prints: /us +shop +0 +7/ },
  { line: `${reset} --all-topics --to-latest --execute`, prints: /us +shop +0 +19/ },
  { line: `${reset} --topic shop:0 --to-offset 5 --execute`, prints: /us +shop +0 +5/ },
  { line: `${reset} --topic shop --by-duration PT1H --dry-run`, prints: /us +shop +0 +0/ },
  {
    line: `${reset} --topic shop --to-datetime 2020-01-01T00:00:00.000 --dry-run`,
    prints: /us +shop +0 +0/,
  },
  { line: `${reset} --from-file FILE --execute`, input: "shop,0,11\n", prints: /us +shop +0 +11/ },
  { line: `${reset} --topic shop --to-current --dry-run --export`, prints: /shop,0,11/ },
  { line: `${reset} --topic shop --to-earliest --execute`, prints: /us +shop +0 +0/ },
  {
    line: `${groupsTool} --reset-offsets --group new --topic till --to-earliest --execute`,
    prints: /can only be reset if the group 'new' is inactive/,
  },
  {
    line: `${groupsTool} --delete-offsets --group old --topic till`,
    prints: /actively subscribed/,
  },
  { line: `${groupsTool} --delete --group new`, prints: /GroupNotEmptyException/ },
  {
    line: `${groupsTool} --delete-offsets --group us --topic shop`,
    prints: /shop +0 +Successful/,
  },
  { line: `${groupsTool} --delete --group us`, prints: /was successful/ },
  { line: "kafka-consumer-perf-test.sh --topic shop --messages 19", prints: /, 19, / },
  {
    line: "kafka-verifiable-consumer.sh --topic shop --group-id verifying --max-messages 19",
    prints: /"records_consumed".*"count":19/s,
  },
  {
    line: "kafka-delete-records.sh --offset-json-file FILE",
    input: JSON.stringify(below),
    prints: /low_watermark: 1/,
  },
  { line: "kafka-topics.sh --alter --topic shop --partitions 2", prints: /^$/ },
  {
    line: "kafka-configs.sh --alter --topic shop --add-config retention.ms=86400000",
    prints: /Completed/,
  },
  { line: "kafka-configs.sh --describe --topic shop", prints: /retention.ms=86400000/ },
  { line: "kafka-configs.sh --describe --broker 1 --all", prints: /log.retention.ms=/ },
  { line: "kafka-log-dirs.sh --describe --topic-list shop", prints: /"partition":"shop-0"/ },
  {
    line: "kafka-leader-election.sh --election-type preferred --all-topic-partitions",
    prints: /^(?!.*Error)/s,
  },
  {
    line: "kafka-metadata-quorum.sh --bootstrap-server SERVER describe --status",
    prints: /CurrentVoters:.*"id": 3/s,
  },
  { line: "kafka-features.sh --bootstrap-server SERVER describe", prints: /FinalizedVersionLevel/ },
  { line: "kafka-cluster.sh cluster-id", prints: /Cluster ID:/ },
  { line: "kafka-topics.sh --delete --topic shop", prints: /^$/ },
];

/** Runs Kafka's own shell tools. Rejects with a MissingRuntimeError where there is no Java. */
export async function examineTools(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand();
  await using members = new AsyncDisposableStack();
  for (const [index, { group, client, protocol }] of activeGroups.entries()) {
    const adapter = await (await client.prepare()).open(bootstrap);
    members.defer(() => adapter.close());
    const topic = { topic: "till", partitions: 2, replicationFactor: 3 };
    if (index === 0) await ask({ adapter }, "createTopic", topic);
    await ask({ adapter }, "join", { group, topic: topic.topic, protocol, instance: null });
  }
  const results: Result[] = [];
  for (const call of calls) {
    const result = await outcomeOf(call, { java, bootstrap });
    results.push(result);
    onResult(result);
  }
  return results;
}

interface Surroundings {
  readonly java: readonly string[];
  readonly bootstrap: string;
}

async function outcomeOf(
  { line, prints, input = "" }: ToolCall,
  { java, bootstrap }: Surroundings,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), "sordini-compat-"));
  const file = join(folder, "input");
  writeFileSync(file, input);
  const whole = line.includes("SERVER") ? line : `${line} --bootstrap-server SERVER`;
  const [script = "", ...words] = whole
    .replace("FILE", file)
    .replace("SERVER", bootstrap)
    .split(" ");
  const [program = "", ...options] = java;
  try {
    const said = await run(program, [...options, classes[script] ?? script, ...words], {
      input,
      timeoutMs: toolMsMax,
    });
    const isExpected = prints.test(said.trim());
    return {
      check: line,
      outcome: isExpected ? "passed" : "failed",
      why: isExpected ? null : said.slice(0, saidMax),
    };
  } catch (error) {
    return { check: line, outcome: "failed", why: (error as Error).message.slice(-saidMax) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const saidMax = 500;
/** Some never end where they are refused. */
const toolMsMax = 60_000;
