import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";

export interface Partition {
  readonly topic: string;
  readonly partition: number;
}

/** The offset that follows the last mirrored record of a partition, in each cluster. */
export interface Copied {
  readonly source: number;
  readonly target: number;
}

/** Returns Kafka's name for a partition, such as `orders-0`. */
export function nameOf({ topic, partition }: Partition): string {
  return `${topic}-${partition}`;
}

/** Reads Kafka or Sordini with kcat. Every method throws if kcat fails. */
export class Cluster {
  /** The cluster's alias in MirrorMaker's settings. */
  readonly alias: string;
  readonly address: string;
  readonly #copied = new Map<string, Copied>();
  #nextSyncOffset = 0;

  constructor({ alias, address }: { alias: string; address: string }) {
    this.alias = alias;
    this.address = address;
  }

  /** Lists the partitions of all topics. */
  partitions(): Partition[] {
    const { topics } = JSON.parse(this.kcat(["-L", "-J"]).toString()) as {
      topics: { topic: string; partitions: { partition: number }[] }[];
    };
    return topics.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition }) => ({ topic, partition })),
    );
  }

  /** Returns the high watermark, or with `read_committed` the last stable offset. */
  end({ topic, partition }: Partition, isolation = "read_uncommitted"): number {
    const query = ["-Q", "-t", `${topic}:${partition}:-1`, "-X", `isolation.level=${isolation}`];
    const text = this.kcat(query).toString();
    const offset = /offset (\d+)\s*$/.exec(text)?.[1];
    if (offset === undefined) throw new Error(`Cannot read an offset of ${this.alias}: ${text}`);
    return Number(offset);
  }

  /** Returns the first committed record at or after an offset, or null if there is none. */
  recordFrom(partition: Partition, from: number): { offset: number; timeMs: number } | null {
    const format = '{"offset":%o,"timeMs":%T}';
    return JSON.parse(this.#read(partition, { from, count: 1, format }).toString() || "null");
  }

  /** Whether no committed record and no open transaction lies at or after an offset. */
  endsAt(partition: Partition, offset: number): boolean {
    const end = this.end(partition);
    if (end <= offset) return end === offset;
    // Transaction markers and aborted records have offsets too, but are not mirrored.
    if (this.end(partition, "read_committed") < end) return false;
    return this.recordFrom(partition, offset) === null;
  }

  /**
   * Returns how far MirrorMaker has copied each partition to this cluster, by partition name.
   * With `offset.lag.max = 0`, it writes an offset sync for the last record of every partition.
   */
  copiedFrom(source: Cluster): ReadonlyMap<string, Copied> {
    const syncs = { topic: `mm2-offset-syncs.${source.alias}.internal`, partition: 0 };
    const end = this.partitions().some(({ topic }) => topic === syncs.topic) ? this.end(syncs) : 0;
    while (this.#nextSyncOffset < end) {
      const from = this.#nextSyncOffset;
      const count = Math.min(end - from, 200_000);
      let bytes = this.#read(syncs, { from, count, format: "%o:%k%s" });
      if (bytes.length === 0) break;
      while (bytes.length > 0) bytes = bytes.subarray(this.#applySync(bytes));
    }
    return this.#copied;
  }

  /** Runs kcat with the settings in `ALIAS.kcat.conf`, if that exists, and returns its output. */
  kcat(options: readonly string[], input = ""): Buffer {
    const file = `${this.alias}.kcat.conf`;
    const connection = ["-b", this.address, "-m", "30", ...(existsSync(file) ? ["-F", file] : [])];
    const limits = { maxBuffer: 2 ** 28, timeout: 120_000, killSignal: "SIGKILL" } as const;
    return execFileSync("kcat", [...connection, ...options], { input, stdio: "pipe", ...limits });
  }

  /** The key is a STRING and an INT32, and the value is two INT64s. Returns the bytes consumed. */
  #applySync(bytes: Buffer): number {
    const keyStart = bytes.indexOf(":") + 1;
    const topicEnd = keyStart + 2 + bytes.readInt16BE(keyStart);
    const topic = bytes.toString("utf8", keyStart + 2, topicEnd);
    this.#copied.set(nameOf({ topic, partition: bytes.readInt32BE(topicEnd) }), {
      source: Number(bytes.readBigInt64BE(topicEnd + 4)) + 1,
      target: Number(bytes.readBigInt64BE(topicEnd + 12)) + 1,
    });
    this.#nextSyncOffset = Number(bytes.toString("utf8", 0, keyStart - 1)) + 1;
    return topicEnd + 20;
  }

  #read(
    { topic, partition }: Partition,
    { from, count, format }: { from: number; count: number; format: string },
  ): Buffer {
    const range = ["-t", topic, "-p", `${partition}`, "-o", `${from}`, "-c", `${count}`];
    const settings = [
      "isolation.level=read_committed",
      "auto.offset.reset=earliest",
      "fetch.wait.max.ms=10",
    ].flatMap((setting) => ["-X", setting]);
    return this.kcat(["-C", "-e", "-q", "-f", format, ...range, ...settings]);
  }
}
