import type { Admin, Client, RecordsOf, TopicDefinition, TopicPartition } from "@sordini/client";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { InstanceProcess } from "../cluster/instance-process.ts";

/** Kafka's session timeout of 45 s would make a run wait too long for a silent instance. */
export const shortSessions = {
  "group.consumer.session.timeout.ms": "6000",
  "group.consumer.heartbeat.interval.ms": "1000",
};

const waitMsMax = 90_000;

/** Observes an application from outside, through its consumer group and its topics. */
export class AppView {
  readonly #client: Client;
  readonly #admin: Admin;
  readonly #app: string;
  readonly #instances: () => readonly InstanceProcess[];

  constructor(client: Client, app: string, instances: () => readonly InstanceProcess[]) {
    this.#client = client;
    this.#admin = client.admin();
    this.#app = app;
    this.#instances = instances;
  }

  /** Polls until `holds` returns true. Throws on a timeout, and as soon as an instance fails. */
  until(what: string, holds: () => Promise<boolean>): Promise<void> {
    return untilWithRetries({ what, maxMs: waitMsMax }, () => {
      for (const instance of this.#instances()) instance.check();
      return holds();
    });
  }

  /** Returns the partitions of each instance that has any, by the instance's name. */
  async assignments(): Promise<Map<string, readonly TopicPartition[]>> {
    const groups = await this.#admin.listGroups();
    if (!groups.some(({ group }) => group === this.#app)) return new Map();
    const [group] = await this.#admin.describeGroups([this.#app]);
    const owners = group?.members.filter(({ assignment }) => assignment.length > 0) ?? [];
    return new Map(owners.map(({ clientId, assignment }) => [clientId, assignment]));
  }

  /** Waits until exactly the running instances have partitions. */
  untilBalanced(): Promise<void> {
    return this.until("every instance has partitions", async () => {
      const owners = await this.assignments();
      const running = this.#instances().filter(({ isRunning }) => isRunning);
      return owners.size === running.length && running.every(({ name }) => owners.has(name));
    });
  }

  /** Returns the end offsets, including open transactions. It waits for the end of an outage. */
  async ends(topics: readonly string[]) {
    const list = () => this.#admin.listOffsets(topics, "latest", { isolation: "read_uncommitted" });
    let ends: Awaited<ReturnType<typeof list>> = [];
    await this.until("the end offsets are known", async () => (ends = await list()).length > 0);
    return ends;
  }

  /** Waits until the app has committed, in each partition, a record written after this call. */
  async untilProgress(topics: readonly string[]): Promise<void> {
    const ends = await this.ends(topics);
    await this.until(`the app has processed new records of ${topics.join(" and ")}`, async () => {
      const offsets = await this.#admin.listGroupOffsets(this.#app);
      const committed = new Map(offsets.map((each) => [partitionName(each), each.offset]));
      return ends.every((end) => (committed.get(partitionName(end)) ?? 0) > (end.offset ?? 0));
    });
  }

  /** Waits until the app has committed every record of a topic that is not transactional. */
  untilProcessed(topic: string): Promise<void> {
    return this.until(`the app has processed all of ${topic}`, async () => {
      const [group] = await this.#admin.describeGroupLag([this.#app]);
      const partitions = group?.partitions.filter((each) => each.topic === topic) ?? [];
      return partitions.length > 0 && partitions.every(({ lag }) => lag === 0);
    });
  }

  /** Waits until a topic has no open transaction. A commit is visible only after its markers. */
  untilStable(topic: string): Promise<void> {
    const endOf = async (isolation: "read_committed" | "read_uncommitted"): Promise<number> => {
      const ends = await this.#admin.listOffsets([topic], "latest", { isolation });
      return ends.reduce((sum, { offset }) => sum + (offset ?? Number.NaN), 0);
    };
    return this.until(
      `every transaction in ${topic} has ended`,
      async () => (await endOf("read_committed")) === (await endOf("read_uncommitted")),
    );
  }

  /** Waits until a topic has `count` committed records, or has received none for `quietMs`. */
  async untilWritten(topic: string, { count, quietMs }: { count: number; quietMs: number }) {
    await using consumer = this.#client.consumer({ from: "earliest" });
    const quiet = setTimeout(() => void consumer.close(), quietMs);
    let read = 0;
    try {
      for await (const batch of consumer.batches(topic)) {
        read += Array.from(batch).length;
        if (read >= count) return;
        quiet.refresh();
      }
    } finally {
      clearTimeout(quiet);
    }
  }

  /** Returns all committed records of a topic. The instances must have stopped. */
  async read<const T extends TopicDefinition>(topic: T): Promise<RecordsOf<T>[]> {
    await this.untilStable(topic.name);
    await using consumer = this.#client.consumer({ from: "earliest", stopAtEnd: true });
    const records: RecordsOf<T>[] = [];
    for await (const record of consumer.subscribe<T>([topic])) records.push(record);
    return records;
  }
}

export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
