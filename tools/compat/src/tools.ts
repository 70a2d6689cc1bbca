import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "@sordini/toolkit/install";
import { javaCommand } from "@sordini/toolkit/java";
import { toolClasses } from "@sordini/toolkit/kafka-scripts";
import { kafkajs } from "./clients/kafkajs.ts";
import { platformatic } from "./clients/platformatic.ts";
import type { Result } from "./checks/run-checks.ts";
import { invoke } from "./checks/context.ts";

/** An invocation of one of Kafka's shell tools. */
export interface ToolCall {
  /**
   * The command line. SERVER stands for the bootstrap servers, which are otherwise appended, and
   * FILE for a file that contains `input`.
   */
  readonly line: string;
  /** The pattern that the tool's stdout must match. */
  readonly prints: RegExp;
  /** Whether the tool must exit with an error. `prints` then applies to stdout and stderr. */
  readonly fails?: true;
  /** The text for stdin and for FILE. */
  readonly input?: string;
}

const deleteRecordsSpec = { partitions: [{ topic: "shop", partition: 0, offset: 1 }], version: 1 };

const groupsTool = "kafka-consumer-groups.sh";
const featuresTool = "kafka-features.sh --bootstrap-server SERVER";
const transactionsTool = "kafka-transactions.sh --bootstrap-server SERVER";
const reset = `${groupsTool} --reset-offsets --group us`;

/** The groups that have an active member, which consumes the topic "till" while the tools run. */
const activeGroups = [
  { group: "old", client: kafkajs, protocol: "classic" },
  { group: "new", client: platformatic, protocol: "consumer" },
] as const;

/** Each of these ids has an open transaction with one record in the topic of the same name. */
const openTransactions = ["payments", "refunds"];

/** The order matters, because later calls depend on the effects of earlier ones. */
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
    input: JSON.stringify(deleteRecordsSpec),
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
  { line: `${transactionsTool} list`, prints: /payments\s+\d\s+\d+\s+Ongoing/ },
  {
    line: `${transactionsTool} describe --transactional-id payments`,
    prints: /Ongoing\s+900000\s.*payments-0/,
  },
  {
    line: `${transactionsTool} describe-producers --topic payments --partition 0`,
    prints: /StartOffset\s+\d+\s+0\s+-1\s+0\s+\d+\s+0$/,
  },
  {
    line: `${transactionsTool} find-hanging --topic payments --max-transaction-timeout 0`,
    prints: /Duration\(min\)$/,
  },
  {
    line: `${transactionsTool} abort --topic payments --partition 0 --start-offset 0`,
    prints: /^$/,
  },
  ...[1, 2, 3].map((id) => ({
    line: `${transactionsTool} describe-producers --topic payments --partition 0 --broker-id ${id}`,
    prints: /None$/,
  })),
  { line: `${transactionsTool} forceTerminateTransaction --transactionalId refunds`, prints: /^$/ },
  {
    line: `${transactionsTool} describe-producers --topic refunds --partition 0`,
    prints: /None$/,
  },
  { line: `${featuresTool} describe`, prints: /transaction\.version.*FinalizedVersionLevel: 2/ },
  { line: `${featuresTool} downgrade --feature transaction.version=1`, prints: /downgraded to 1/ },
  { line: `${featuresTool} upgrade --feature transaction.version=2`, prints: /upgraded to 2/ },
  { line: "kafka-cluster.sh cluster-id", prints: /Cluster ID:/ },
  { line: "kafka-topics.sh --delete --topic shop", prints: /^$/ },
];

/** Runs Kafka's shell tools. Rejects with a MissingRuntimeError if Java is not installed. */
export async function runTools(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand();
  await using members = new AsyncDisposableStack();
  for (const [index, { group, client, protocol }] of activeGroups.entries()) {
    const adapter = await (await client.prepare()).open(bootstrap);
    members.defer(() => adapter.close());
    const topic = { topic: "till", partitions: 2, replicationFactor: 3 };
    if (index === 0) await invoke({ adapter }, "createTopic", topic);
    await invoke({ adapter }, "join", { group, topic: topic.topic, protocol, instance: null });
  }
  for (const topic of openTransactions) {
    const adapter = await (await kafkajs.prepare()).open(bootstrap);
    members.defer(() => adapter.close());
    await invoke({ adapter }, "createTopic", { topic, partitions: 1, replicationFactor: 3 });
    await invoke({ adapter }, "beginTransaction", { transactionalId: topic });
    await invoke({ adapter }, "sendInTransaction", { topic, records: [{ key: "k", value: "v" }] });
  }
  const results: Result[] = [];
  for (const call of calls) {
    const result = await runToolCall(call, { java, bootstrap });
    results.push(result);
    onResult(result);
  }
  return results;
}

export interface ToolContext {
  readonly java: readonly string[];
  readonly bootstrap: string;
  /** The contents of further files, by the word that stands for each in a command line. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Runs one tool. If it does not exit or print as expected, the result says so. */
export async function runToolCall(call: ToolCall, context: ToolContext): Promise<Result> {
  const { line, prints, fails = false } = call;
  const { hasFailed, output } = await execute(call, context);
  if (hasFailed === fails && prints.test(output.trim())) {
    return { check: line, outcome: "passed", reason: null };
  }
  const reason = hasFailed ? output.slice(-outputLengthMax) : output.slice(0, outputLengthMax);
  return { check: line, outcome: "failed", reason };
}

async function execute(
  { line, input = "" }: ToolCall,
  { java, bootstrap, files }: ToolContext,
): Promise<{ readonly hasFailed: boolean; readonly output: string }> {
  const directory = mkdtempSync(join(tmpdir(), "sordini-compat-"));
  const replacements = new Map([["SERVER", bootstrap]]);
  for (const [word, contents] of Object.entries({ ...files, FILE: input })) {
    writeFileSync(join(directory, word), contents);
    replacements.set(word, join(directory, word));
  }
  const commandLine = line.includes("SERVER") ? line : `${line} --bootstrap-server SERVER`;
  const [script = "", ...args] = commandLine
    .split(" ")
    .map((word) => replacements.get(word) ?? word);
  const [program = "", ...options] = java;
  try {
    const output = await run(program, [...options, toolClasses[script] ?? script, ...args], {
      input,
      timeoutMs: toolMsMax,
    });
    return { hasFailed: false, output };
  } catch (error) {
    // The message ends with stderr, but some tools print their errors to stdout.
    const { message, cause } = error as Error & { cause?: { stdout?: string } };
    return { hasFailed: true, output: message + (cause?.stdout ?? "") };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

const outputLengthMax = 500;
/** The time after which a tool is killed. Some tools retry forever after an error. */
const toolMsMax = 60_000;
