import type { Admin, NewTopic, PartitionDescription } from "@sordini/client";
import { untilWithRetries } from "@sordini/toolkit/until";

/** Queries the state of the cluster and of one topic, to choose victims and to await recovery. */
export class ClusterView {
  readonly #admin: Admin;
  readonly #topic: string;

  constructor(admin: Admin, topic: string) {
    this.#admin = admin;
    this.#topic = topic;
  }

  async partitions(): Promise<readonly PartitionDescription[]> {
    const [topic] = await this.#admin.describeTopics([this.#topic]);
    return topic?.partitions ?? [];
  }

  async activeController(): Promise<number> {
    return (await this.#admin.describeQuorum()).leaderId;
  }

  async compactedTopicIds(): Promise<string[]> {
    const topics = await this.#admin.listTopics();
    const resources = topics.map(({ name }) => ({ type: "topic", name }) as const);
    const described = await this.#admin.describeConfigs(resources);
    return topics.flatMap(({ topicId }, index) => {
      const policy = described[index]?.entries.find(({ key }) => key === "cleanup.policy");
      return policy?.value?.includes("compact") ? topicId : [];
    });
  }

  /** Waits until `count` controllers are voters and have caught up. Throws after `maxMs`. */
  async untilAllVote({ count, maxMs }: { count: number; maxMs: number }): Promise<void> {
    await untilWithRetries(
      { what: "every controller is a voter and has caught up", maxMs },
      async () => {
        const { voters, highWatermark } = await this.#admin.describeQuorum();
        return voters.filter(({ logEndOffset }) => logEndOffset >= highWatermark).length === count;
      },
    );
  }

  /** Waits until no broker is fenced and every replica is in sync. Throws after `maxMs`. */
  async untilInSync(maxMs: number): Promise<void> {
    await untilWithRetries({ what: "every replica is in sync", maxMs }, async () => {
      const { brokers } = await this.#admin.describeCluster();
      if (brokers.some(({ fenced }) => fenced)) return false;
      const partitions = await this.partitions();
      return partitions.every(isInSync);
    });
  }

  /** Works like `untilInSync`, but for all topics, including the internal ones. */
  async untilAllInSync(maxMs: number): Promise<void> {
    await this.untilInSync(maxMs);
    let behind: string[] = [];
    const what = () => `every replica is in sync, unlike those of ${behind.join(", ")}`;
    await untilWithRetries({ what, maxMs, pollMs: 100 }, async () => {
      const names = (await this.#admin.listTopics()).map(({ name }) => name);
      const topics = await this.#admin.describeTopics(names);
      behind = topics.flatMap(({ name, partitions }) => (partitions.every(isInSync) ? [] : name));
      return behind.length === 0;
    });
  }
}

/** Defines a topic that stays writable while one of three nodes is down. */
export function replicated(name: string, partitions = 1, config = {}): NewTopic {
  const all = { "min.insync.replicas": "2", ...config };
  return { name, partitions, replicationFactor: 3, config: all };
}

function isInSync({ leader, isr, replicas }: PartitionDescription): boolean {
  return leader !== null && isr.length === replicas.length;
}
