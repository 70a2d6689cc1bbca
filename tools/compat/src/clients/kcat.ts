import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { run } from "@sordini/toolkit/install";
import { until } from "@sordini/toolkit/until";
import {
  type Adapter,
  type ClientUnderTest,
  heartbeatIntervalMs,
  NotTestedError,
  type Operations,
  type ReadRecord,
  type Security,
  type SentRecord,
  sessionTimeoutMs,
  UnsupportedError,
} from "../adapter.ts";
import { librdkafkaSettings } from "./librdkafka.ts";

/** The kcat command-line client, as installed on the system. */
export const kcat: ClientUnderTest = {
  name: "kcat",
  partitioner: "crc32",
  isIdempotent: true,
  async prepare() {
    const version = await run("kcat", ["-V"]);
    const [, own = "?", library = "?"] = /Version (\S+).*librdkafka (\S+)/s.exec(version) ?? [];
    return {
      version: `${own} (librdkafka ${library})`,
      canReauthenticate: library.localeCompare("2.2.0", "en", { numeric: true }) >= 0,
      open: async (bootstrap, security) => open(connectionArguments(bootstrap, security)),
    };
  },
};

function connectionArguments(bootstrap: string, security?: Security): readonly string[] {
  // kcat has no token callback, and Debian builds librdkafka without its OIDC support.
  if (security?.sasl?.mechanism === "OAUTHBEARER") {
    throw new UnsupportedError("a way to supply a signed OAUTHBEARER token (in Debian's build)");
  }
  // The unreachable address goes last. kcat exits if the first connection is refused before it has
  // registered the second address.
  const brokers = bootstrap.split(",").toReversed().join(",");
  return ["-b", brokers, ...settingArguments(security ? librdkafkaSettings(security) : {})];
}

function settingArguments(settings: object): readonly string[] {
  return Object.entries(settings).flatMap(([name, value]) => ["-X", `${name}=${value}`]);
}

function open(connection: readonly string[]): Adapter {
  const kcatOutput = (...args: readonly string[]) => run("kcat", [...connection, ...args]);
  const list = async (...args: readonly string[]) =>
    JSON.parse(await kcatOutput("-L", "-J", ...args)) as Listing;
  const transactions = transactionOperations(connection);
  let member: KcatMember | null = null;
  return {
    join: async (request) => {
      member = join(connection, request);
      return null;
    },
    progress: async () => member?.progress() ?? { partitions: [], values: [] },
    kill: () => void member?.child.kill("SIGKILL"),
    produce: (request) => produce(connection, request),
    commit: () => Promise.reject(new UnsupportedError("manual offset commits")),
    createTopic: () => Promise.reject(new UnsupportedError("admin commands")),
    ...transactions,
    // librdkafka reads committed records by default.
    read: async ({ topic, partition, from, count }) => {
      const start = "offset" in from ? String(from.offset) : `s@${from.timeMs}`;
      const args = ["-C", "-J", "-t", topic, "-p", String(partition), "-o", start];
      const lines = await kcatOutput(...args, "-c", String(count));
      return lines.trimEnd().split("\n").map(toRecord);
    },
    offsets: async ({ topic, partition }) => {
      const at = async (time: number): Promise<number> => {
        const output = await kcatOutput("-Q", "-t", `${topic}:${partition}:${time}`);
        return Number(/offset (\d+)/.exec(output)?.[1]);
      };
      return { earliest: await at(-2), latest: await at(-1) };
    },
    countPartitions: async ({ topic }) =>
      (await list("-t", topic)).topics[0]?.partitions.length ?? 0,
    listBrokers: async () => (await list()).brokers.map(({ id }) => id),
    close: async () => {
      await transactions.close();
      if (member?.child.kill("SIGTERM") === true) await once(member.child, "close");
    },
  };
}

/** One kcat process is one transaction. It commits when its input ends, and aborts on SIGINT. */
function transactionOperations(connection: readonly string[]): Adapter {
  let id = "";
  let child: ChildProcess | undefined;
  let stderr = "";
  return {
    beginTransaction: async ({ transactionalId }) => {
      id = transactionalId;
      return null;
    },
    sendInTransaction: async ({ topic, records }) => {
      const args = [...connection, "-t", topic];
      // Without -E, kcat exits when it has lost all of its connections.
      const transactional = ["-X", `transactional.id=${id}`, "-m", "60", "-E"];
      child = spawn("kcat", ["-P", ...args, ...transactional, "-K", delimiter]);
      child.stderr?.on("data", (chunk: Buffer) => (stderr += chunk.toString()));
      for (const { key, value } of records) child.stdin?.write(`${key}${delimiter}${value}\n`);
      // kcat reads its input in blocks, and skips empty lines.
      child.stdin?.write("\n".repeat(4096));
      await until(
        () => `kcat has sent the records. ${stderr}`,
        async () => {
          const uncommitted = ["-X", "isolation.level=read_uncommitted"];
          const stored = await run("kcat", ["-C", ...args, ...uncommitted, "-e"]);
          return records.every(({ value }) => stored.includes(value));
        },
      );
      return null;
    },
    endTransaction: async ({ result }) => {
      if (child === undefined) throw new Error("No transaction is open");
      if (result === "abort") child.kill("SIGINT");
      child.stdin?.end();
      const [code] = (await once(child, "close")) as [number];
      if (code !== 0) throw new Error(stderr);
      return null;
    },
    transform: () => Promise.reject(new UnsupportedError("offsets in transactions")),
    close: async () => void child?.kill("SIGKILL"),
  };
}

interface KcatMember {
  readonly child: ChildProcess;
  readonly progress: () => Operations["progress"]["response"];
}

function join(
  connection: readonly string[],
  { group, topic, protocol, instance }: Operations["join"]["request"],
): KcatMember {
  if (protocol === "consumer") throw new UnsupportedError("the KIP-848 protocol");
  if (protocol === "cooperative") {
    throw new NotTestedError(
      "The client has a cooperative assignor, but the test does not use it.",
    );
  }
  const settings = {
    "auto.offset.reset": "earliest",
    "session.timeout.ms": sessionTimeoutMs,
    "heartbeat.interval.ms": heartbeatIntervalMs,
    ...(instance === null ? {} : { "group.instance.id": instance }),
  };
  const args = settingArguments(settings);
  const child = spawn("kcat", [...connection, "-u", ...args, "-G", group, topic]);
  let [read, stderr] = ["", ""];
  child.stdout.on("data", (chunk: Buffer) => (read += chunk.toString()));
  child.stderr.on("data", (chunk: Buffer) => (stderr += chunk.toString()));
  const progress = () => {
    const assigned = [...stderr.matchAll(/rebalanced .*: (assigned|revoked): (.*)$/gm)].at(-1);
    const matches = assigned?.[1] === "assigned" ? assigned[2]?.matchAll(/\[(\d+)\]/g) : [];
    const partitions = [...(matches ?? [])].map(([, partition]) => Number(partition));
    return { partitions, values: read.split("\n").slice(0, -1) };
  };
  return { child, progress };
}

interface Listing {
  readonly brokers: readonly { readonly id: number }[];
  readonly topics: readonly { readonly partitions: readonly unknown[] }[];
}

function toRecord(line: string): ReadRecord {
  const record = JSON.parse(line) as {
    readonly offset: number;
    readonly key: string | null;
    readonly payload: string | null;
    /** Alternating header names and values. */
    readonly headers?: readonly string[];
  };
  const { offset, key, payload: value, headers: parts = [] } = record;
  const headers = parts.flatMap((name, i) => (i % 2 === 0 ? [[name, parts[i + 1] ?? ""]] : []));
  return { offset, key, value, headers: Object.fromEntries(headers) as Record<string, string> };
}

/**
 * Starts one kcat process for each group of similar records, because the headers and the presence
 * of a key are command-line options that apply to all of its input.
 */
async function produce(
  connection: readonly string[],
  request: Operations["produce"]["request"],
): Promise<null> {
  const { topic, records, codec, acks } = request;
  const acksValue = acks === "all" ? "-1" : String(acks);
  const idempotent = acks === "all" ? ["-X", "enable.idempotence=true"] : [];
  const args = ["-P", ...connection, "-t", topic, "-z", codec, "-X", `acks=${acksValue}`];
  for (const similar of groupConsecutive(records)) {
    const [{ key, headers = {} }] = similar as [SentRecord];
    const headerArgs = Object.entries(headers).flatMap(([name, value]) => [
      "-H",
      `${name}=${value}`,
    ]);
    const keyed = key === null ? [] : ["-K", delimiter];
    const child = spawn("kcat", [...args, ...idempotent, ...headerArgs, ...keyed, "-Z"]);
    let stderr = "";
    child.stderr.on("data", (chunk: Buffer) => (stderr += chunk.toString()));
    for (const record of similar) {
      const start = record.key === null ? "" : `${record.key}${delimiter}`;
      child.stdin.write(`${start}${record.value ?? ""}\n`);
    }
    child.stdin.end();
    const [code] = (await once(child, "close")) as [number];
    if (code !== 0 || stderr.includes("Delivery failed")) throw new Error(stderr);
  }
  return null;
}

const delimiter = "|";

function groupConsecutive(records: readonly SentRecord[]): readonly (readonly SentRecord[])[] {
  const groups: SentRecord[][] = [];
  let last = "";
  for (const record of records) {
    const kind = JSON.stringify([record.key === null, record.headers]);
    if (kind !== last) groups.push([]);
    groups.at(-1)?.push(record);
    last = kind;
  }
  return groups;
}
