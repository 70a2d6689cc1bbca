import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import {
  type Adapter,
  type ClientUnderTest,
  heartbeatIntervalMs,
  type Questions,
  type ReadRecord,
  type SentRecord,
  sessionTimeoutMs,
  UnsupportedError,
} from "../adapter.ts";
import { run } from "./install.ts";

/** The program of Debian's package of that name. It has no words for administration. */
export const kcat: ClientUnderTest = {
  name: "kcat",
  partitioner: "crc32",
  isIdempotent: true,
  async prepare() {
    const version = await run("kcat", ["-V"]);
    const [, own = "?", library = "?"] = /Version (\S+).*librdkafka (\S+)/s.exec(version) ?? [];
    return {
      version: `${own} (librdkafka ${library})`,
      // The dead address last: kcat ends when the first is refused before it has noted the second.
      open: async (bootstrap) => open(bootstrap.split(",").toReversed().join(",")),
    };
  },
};

function open(bootstrap: string): Adapter {
  const ask = (...words: readonly string[]) => run("kcat", ["-b", bootstrap, ...words]);
  const list = async (...words: readonly string[]) =>
    JSON.parse(await ask("-L", "-J", ...words)) as Listing;
  let member: KcatMember | null = null;
  return {
    join: async (asked) => {
      member = join(bootstrap, asked);
      return null;
    },
    progress: async () => member?.progress() ?? { partitions: [], values: [] },
    kill: () => void member?.child.kill("SIGKILL"),
    produce: (asked) => produce(bootstrap, asked),
    read: async ({ topic, partition, from, count }) => {
      const start = "offset" in from ? String(from.offset) : `s@${from.timeMs}`;
      const words = ["-C", "-J", "-t", topic, "-p", String(partition), "-o", start];
      const lines = await ask(...words, "-c", String(count));
      return lines.trimEnd().split("\n").map(toRecord);
    },
    offsets: async ({ topic, partition }) => {
      const at = async (time: number): Promise<number> => {
        const said = await ask("-Q", "-t", `${topic}:${partition}:${time}`);
        return Number(/offset (\d+)/.exec(said)?.[1]);
      };
      return { earliest: await at(-2), latest: await at(-1) };
    },
    countPartitions: async ({ topic }) =>
      (await list("-t", topic)).topics[0]?.partitions.length ?? 0,
    listBrokers: async () => (await list()).brokers.map(({ id }) => id),
    close: async () => {
      if (member?.child.kill("SIGTERM") === true) await once(member.child, "close");
    },
  };
}

interface KcatMember {
  readonly child: ChildProcess;
  readonly progress: () => Questions["progress"]["answers"];
}

function join(
  bootstrap: string,
  { group, topic, protocol, instance }: Questions["join"]["asks"],
): KcatMember {
  if (protocol !== "classic") throw new UnsupportedError(`it knows no ${protocol} groups`);
  const settings = {
    "auto.offset.reset": "earliest",
    "session.timeout.ms": sessionTimeoutMs,
    "heartbeat.interval.ms": heartbeatIntervalMs,
    ...(instance === null ? {} : { "group.instance.id": instance }),
  };
  const words = Object.entries(settings).flatMap(([name, value]) => ["-X", `${name}=${value}`]);
  const child = spawn("kcat", ["-b", bootstrap, "-u", ...words, "-G", group, topic]);
  let [read, told] = ["", ""];
  child.stdout.on("data", (chunk: Buffer) => (read += chunk.toString()));
  child.stderr.on("data", (chunk: Buffer) => (told += chunk.toString()));
  const progress = () => {
    const assigned = [...told.matchAll(/rebalanced .*: (assigned|revoked): (.*)$/gm)].at(-1);
    const places = assigned?.[1] === "assigned" ? assigned[2]?.matchAll(/\[(\d+)\]/g) : [];
    const partitions = [...(places ?? [])].map(([, partition]) => Number(partition));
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
    /** Names and values in turn. */
    readonly headers?: readonly string[];
  };
  const { offset, key, payload: value, headers: words = [] } = record;
  const headers = words.flatMap((name, i) => (i % 2 === 0 ? [[name, words[i + 1] ?? ""]] : []));
  return { offset, key, value, headers: Object.fromEntries(headers) as Record<string, string> };
}

/** Headers are those of all records of one run of it, and so is whether there is a key. */
async function produce(bootstrap: string, asked: Questions["produce"]["asks"]): Promise<null> {
  const { topic, records, codec, acks } = asked;
  const acksWord = acks === "all" ? "-1" : String(acks);
  const idempotent = acks === "all" ? ["-X", "enable.idempotence=true"] : [];
  const words = ["-P", "-b", bootstrap, "-t", topic, "-z", codec, "-X", `acks=${acksWord}`];
  for (const run of runsOf(records)) {
    const [{ key, headers = {} }] = run as [SentRecord];
    const more = Object.entries(headers).flatMap(([name, value]) => ["-H", `${name}=${value}`]);
    const keyed = key === null ? [] : ["-K", delimiter];
    const child = spawn("kcat", [...words, ...idempotent, ...more, ...keyed, "-Z"]);
    let complaints = "";
    child.stderr.on("data", (chunk: Buffer) => (complaints += chunk.toString()));
    for (const record of run) {
      const start = record.key === null ? "" : `${record.key}${delimiter}`;
      child.stdin.write(`${start}${record.value ?? ""}\n`);
    }
    child.stdin.end();
    const [code] = (await once(child, "close")) as [number];
    if (code !== 0 || complaints.includes("Delivery failed")) throw new Error(complaints);
  }
  return null;
}

const delimiter = "|";

function runsOf(records: readonly SentRecord[]): readonly (readonly SentRecord[])[] {
  const runs: SentRecord[][] = [];
  let last = "";
  for (const record of records) {
    const kind = JSON.stringify([record.key === null, record.headers]);
    if (kind !== last) runs.push([]);
    runs.at(-1)?.push(record);
    last = kind;
  }
  return runs;
}
