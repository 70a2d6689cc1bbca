// Checks the steps of docs/migrate/live-migration.md and way-back.md. MirrorMaker copies the
// records. This script reads how far it got, and refuses a step that would double or skip some.

import { execFileSync } from "node:child_process";
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Cluster, type Copied, nameOf, type Partition } from "./cluster.ts";

const usage = `Run one of these commands in the directory of mirror.properties:
  wait TOPIC...                       Wait until Sordini has the records that Kafka has now
  cut-over [--force] TOPIC...         Save where the mirrored records end
  prepare-return [--except TOPIC]...  Reverse the mirror, starting after those records
  finish-return                       Wait until Kafka has all new records
  group-offsets GROUP                 Print the offsets at which a group continues on Kafka`;

const settingsFile = "mirror.properties";
const returnFile = "return.json";

interface Clusters {
  readonly kafka: Cluster;
  readonly sordini: Cluster;
}

/** Where the records that both clusters have end in each. `source` is Kafka's offset. */
interface Cutover extends Copied {
  /** The timestamp of the last of those records, or null if Sordini does not have it. */
  readonly timeMs: number | null;
}

interface ReturnPlan {
  readonly except: readonly string[];
  /** Where the reverse mirror starts, by partition name. `source` is Sordini's offset. */
  readonly starts: Readonly<Record<string, Copied>>;
}

const nothingCopied: Cutover = { source: 0, target: 0, timeMs: null };

try {
  await main();
} catch (error) {
  console.error(`Error: ${(error as Error).message}`);
  process.exitCode = 1;
}

async function main(): Promise<void> {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      force: { type: "boolean", default: false },
      except: { type: "string", multiple: true, default: [] },
    },
  });
  const [command, ...names] = positionals;
  if (!existsSync(settingsFile)) throw new Error(usage);
  const clusters = { kafka: clusterOf("kafka"), sordini: clusterOf("sordini") };
  const [first, second] = names;
  if (first === undefined) {
    if (command === "prepare-return") return prepareReturn(clusters, values.except);
    if (command === "finish-return") return finishReturn(clusters);
  } else {
    if (command === "wait") return waitForTopics(clusters, names);
    if (command === "cut-over") return cutOver(clusters, names, values.force);
    if (command === "group-offsets" && second === undefined) return groupOffsets(clusters, first);
  }
  throw new Error(usage);
}

function clusterOf(alias: string): Cluster {
  const line = new RegExp(`^${alias}\\.bootstrap\\.servers *= *(.+)`, "m");
  const address = line.exec(readFileSync(settingsFile, "utf8"))?.[1]?.replaceAll(" ", "");
  if (address === undefined) throw new Error(`Set ${alias}.bootstrap.servers in ${settingsFile}.`);
  return new Cluster({ alias, address });
}

async function waitForTopics({ kafka, sordini }: Clusters, topics: string[]): Promise<void> {
  const partitions = topics.flatMap((topic) => partitionsOf(kafka, topic));
  await waitForMirror(partitions, { source: kafka, target: sordini, starts: {} });
}

function partitionsOf(cluster: Cluster, topic: string): Partition[] {
  const partitions = cluster.partitions().filter((each) => each.topic === topic);
  if (partitions.length === 0) throw new Error(`Topic ${topic} not found on ${cluster.alias}.`);
  return partitions.toSorted((a, b) => a.partition - b.partition);
}

async function waitForMirror(
  partitions: readonly Partition[],
  { source, target, starts }: { source: Cluster; target: Cluster; starts: ReturnPlan["starts"] },
): Promise<void> {
  let pending = partitions.map((partition) => ({ ...partition, end: source.end(partition) }));
  for (;;) {
    const existing = new Set(target.partitions().map(nameOf));
    const copied = target.copiedFrom(source);
    pending = pending.filter((partition) => {
      const name = nameOf(partition);
      if (!existing.has(name)) return true;
      const next = (copied.get(name) ?? starts[name] ?? nothingCopied).source;
      if (next >= partition.end) return false;
      return (source.recordFrom(partition, next)?.offset ?? Infinity) < partition.end;
    });
    if (pending.length === 0) return;
    console.error(`Waiting for MirrorMaker to copy ${pending.map(nameOf).join(", ")}`);
    await setTimeout(3000);
  }
}

async function cutOver(clusters: Clusters, topics: string[], force: boolean): Promise<void> {
  const { kafka, sordini } = clusters;
  await waitForTopics(clusters, topics);
  const copied = sordini.copiedFrom(kafka);
  mkdirSync("cutover", { recursive: true });
  for (const topic of topics) {
    const file = cutoverFile(topic);
    if (existsSync(file)) {
      throw new Error(
        `${topic} was already cut over. Delete ${file} only if no producer has used Sordini yet.`,
      );
    }
    const cutovers = partitionsOf(kafka, topic).map((partition): Cutover => {
      const { source, target } = copied.get(nameOf(partition)) ?? nothingCopied;
      checkStopped(kafka, partition, source);
      if (!force && (target > source || !sordini.endsAt(partition, target))) {
        throw new Error(
          `${nameOf(partition)} has more records on Sordini than were mirrored. Add --force if ` +
            "its producers started there only after the mirror had copied Kafka's last record.",
        );
      }
      return { source, target, timeMs: timeBefore(sordini, partition, target) };
    });
    writeFileSync(file, JSON.stringify(cutovers), { flag: "wx", flush: true });
    console.log(`Cut over ${topic}`);
  }
}

function cutoverFile(topic: string): string {
  return `cutover/${topic}.json`;
}

function checkStopped(cluster: Cluster, partition: Partition, offset: number): void {
  if (cluster.endsAt(partition, offset)) return;
  throw new Error(
    `${nameOf(partition)} has new records or an open transaction on ${cluster.alias}. ` +
      "Stop its producers, and run this again while the mirror runs.",
  );
}

function timeBefore(cluster: Cluster, partition: Partition, offset: number): number | null {
  const record = offset === 0 ? null : cluster.recordFrom(partition, offset - 1);
  return record?.offset === offset - 1 ? record.timeMs : null;
}

/** Checks every partition before it changes anything. */
function prepareReturn(clusters: Clusters, except: readonly string[]): void {
  const { kafka, sordini } = clusters;
  const offsetsTopic = "mm2-offsets.sordini.internal";
  if (existsSync(returnFile)) throw new Error("The return is already prepared. Start the mirror.");
  const active = ["Stable", "PreparingRebalance", "CompletingRebalance"];
  const filter = active.flatMap((state) => ["--state", state]);
  if (
    runCli(sordini, ["group", "list", "--names", ...filter])
      .split("\n")
      .includes("kafka-mm2")
  ) {
    throw new Error("The mirror to Sordini is still running, so records would loop. Stop it.");
  }
  if (partitionsOf(kafka, offsetsTopic).some((partition) => kafka.end(partition) > 0)) {
    throw new Error(
      `${offsetsTopic} is not empty. If an earlier attempt left it, delete Kafka's topics ` +
        "mm2-*.sordini.internal, and create this one again.",
    );
  }
  const onKafka = new Set(kafka.partitions().map(nameOf));
  const copied = sordini.copiedFrom(kafka);
  const starts: Record<string, Copied> = {};
  const positions: string[] = [];
  for (const each of returningPartitions(sordini, except)) {
    const name = nameOf(each);
    const isOnKafka = onKafka.has(name);
    const start = checkedStart(clusters, each, { isOnKafka, copied: copied.get(name) });
    starts[name] = { source: start, target: isOnKafka ? kafka.end(each) : 0 };
    // MirrorMaker compares keys as bytes, so the order of these fields matters.
    const key = { cluster: "sordini", partition: each.partition, topic: each.topic };
    if (start === 0) continue;
    positions.push(`["MirrorSourceConnector",${JSON.stringify(key)}]|{"offset":${start - 1}}\n`);
  }
  const producer = ["-P", "-t", offsetsTopic, "-K", "|", "-X", "partitioner=murmur2"];
  kafka.kcat(producer, positions.join(""));
  appendFileSync(settingsFile, reversedSettings(except));
  writeFileSync(returnFile, JSON.stringify({ except, starts } satisfies ReturnPlan));
  console.log(`${settingsFile} now mirrors from Sordini to Kafka`);
}

/** Lists the partitions on Sordini, so that a topic cannot be forgotten. */
function returningPartitions(sordini: Cluster, except: readonly string[]): Partition[] {
  const excluded = new RegExp(`^(${excludedPatterns(except).join("|")})$`);
  return sordini.partitions().filter(({ topic }) => !excluded.test(topic));
}

function excludedPatterns(except: readonly string[]): string[] {
  const internal = ["__.*", "mm2-.*[.]internal", ".*[.]checkpoints[.]internal"];
  return [...internal, ...except.map((topic) => topic.replaceAll(".", "[.]"))];
}

/** Returns the offset of the first record that Kafka lacks. Throws if that is uncertain. */
function checkedStart(
  { kafka, sordini }: Clusters,
  partition: Partition,
  { isOnKafka, copied }: { isOnKafka: boolean; copied: Copied | undefined },
): number {
  const { topic } = partition;
  const file = cutoverFile(topic);
  const leaveOut = `leave it out with --except ${topic}`;
  // A missing ACL hides a topic, which must not be copied whole.
  const notFound =
    `${nameOf(partition)} not found on Kafka. Let kcat's user read it. ` +
    `If you have deleted the topic there, write [] into ${file}.`;
  if (!existsSync(file)) {
    if (copied === undefined && (!isOnKafka || kafka.endsAt(partition, 0))) return 0;
    if (!isOnKafka) throw new Error(notFound);
    throw new Error(`${topic} was never cut over. Run cut-over ${topic}, or ${leaveOut}.`);
  }
  const cutovers = JSON.parse(readFileSync(file, "utf8")) as Cutover[];
  const { source, target, timeMs } = cutovers[partition.partition] ?? nothingCopied;
  if (!isOnKafka) {
    if (target === 0) return 0;
    throw new Error(notFound);
  }
  if ((copied ?? nothingCopied).target !== target || !kafka.endsAt(partition, source)) {
    throw new Error(
      `${nameOf(partition)} has changed on Kafka, or was mirrored, since the cutover at Kafka's ` +
        `offset ${source} and Sordini's offset ${target}. Merge it by hand, and ${leaveOut}.`,
    );
  }
  const timeNowMs = timeBefore(sordini, partition, target) ?? timeMs;
  if (sordini.end(partition) < target || timeNowMs !== timeMs) {
    throw new Error(
      `${topic} was recreated on Sordini, so ${leaveOut}. ` +
        "If you no longer need its old records, you can delete it on Kafka instead.",
    );
  }
  return target;
}

/** Both directions share one file, so that the first mirror cannot be started again by mistake. */
function reversedSettings(except: readonly string[]): string {
  return `
# prepare-return added these lines, which override those above.
kafka->sordini.enabled = false
sordini->kafka.enabled = true
topics = .*
topics.exclude = ${excludedPatterns(except).join(", ")}
groups.exclude = console-consumer-.*, __.*
sync.topic.configs.enabled = false
sordini.consumer.isolation.level = read_committed
kafka.producer.enable.idempotence = true
`;
}

function readPlan(): ReturnPlan {
  if (!existsSync(returnFile)) throw new Error("Run prepare-return first.");
  return JSON.parse(readFileSync(returnFile, "utf8")) as ReturnPlan;
}

async function finishReturn({ kafka, sordini }: Clusters): Promise<void> {
  const { except, starts } = readPlan();
  const direction = { source: sordini, target: kafka, starts };
  await waitForMirror(returningPartitions(sordini, except), direction);
  const copied = kafka.copiedFrom(sordini);
  const surplus = returningPartitions(sordini, except).flatMap((partition) => {
    const start = starts[nameOf(partition)] ?? nothingCopied;
    const end = copied.get(nameOf(partition)) ?? start;
    checkStopped(sordini, partition, end.source);
    if (kafka.end(partition) - start.target <= end.source - start.source) return [];
    return [`${nameOf(partition)} from offset ${start.target}`];
  });
  if (surplus.length > 0) {
    throw new Error(
      "Kafka has every record, but also duplicates or another producer's records. Before you " +
        `continue, inspect ${surplus.join(", ")}.`,
    );
  }
  console.log("Kafka has every record");
}

/** Prints CSV for `kafka-consumer-groups.sh --reset-offsets --from-file`. */
function groupOffsets({ kafka, sordini }: Clusters, group: string): void {
  const { except, starts } = readPlan();
  const { members, partitions } = describeGroup(sordini, group);
  if (members.length > 0) throw new Error(`Group ${group} has members on Sordini. Stop them.`);
  const copied = kafka.copiedFrom(sordini);
  const lines = partitions.flatMap(({ offset, ...partition }) => {
    if (offset === null || except.includes(partition.topic)) return [];
    const name = nameOf(partition);
    const { source, target } = copied.get(name) ?? starts[name] ?? nothingCopied;
    checkStopped(sordini, partition, source);
    if (!sordini.endsAt(partition, offset)) {
      throw new Error(`Group ${group} has unread records in ${name}. Let it finish on Sordini.`);
    }
    if (!kafka.endsAt(partition, target)) {
      throw new Error(
        `${name} is already in use on Kafka, so a reset could set ${group} back. If the group ` +
          `has not run there yet, reset this partition to offset ${target} by hand.`,
      );
    }
    return [`${partition.topic},${partition.partition},${target}\n`];
  });
  process.stdout.write(lines.join(""));
}

function runCli({ address }: Cluster, options: readonly string[]): string {
  const env = { ...process.env, SORDINI_BOOTSTRAP: address };
  return execFileSync("sordini", options, { encoding: "utf8", stdio: "pipe", env });
}

function describeGroup(sordini: Cluster, group: string) {
  return JSON.parse(runCli(sordini, ["group", "describe", group, "--output", "json"])) as {
    members: unknown[];
    partitions: (Partition & { offset: number | null })[];
  };
}
