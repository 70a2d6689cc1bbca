import { isFailure } from "@sordini/base";
import { storeTopics } from "../../checkers/remote/history.ts";
import { longRetentionMs } from "../../checkers/replication/log-starts.ts";
import type { ReplicationChecker } from "../../checkers/replication/replication-checker.ts";
import { jobsTopic } from "../../checkers/share/history.ts";
import { anyTimestampConfigs } from "../../cluster/shape.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { tieredConfigs } from "../../cluster/store-shape.ts";
import { callerNamed, ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { permanentTopic, type Topics } from "../topics.ts";
import { inputTopic, stateOf } from "../transactions/transaction-topics.ts";

type Configs = Readonly<Record<string, string>>;

const { tiered, expiring, switched, compacted, temporary } = storeTopics;
const submitMs = 1_000;

/** Creates the topics, and then deletes records and a topic, and switches tiering on and off. */
export class StoreAdmin extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #replication: ReplicationChecker;
  readonly #topics: Topics;
  #isSwitchedOn = false;

  constructor(cluster: SimCluster, replication: ReplicationChecker, topics: Topics) {
    super();
    this.#client = new ClusterClient(cluster);
    this.#replication = replication;
    this.#topics = topics;
  }

  async createTopics(): Promise<void> {
    const { chance, cluster } = this.#client;
    await this.#create(tiered, tieredConfigs);
    const limit = chance.pick(["retention.bytes", "retention.ms"]);
    await this.#create(expiring, { ...tieredConfigs, [limit]: "1500" });
    await this.#create(switched, { "segment.ms": "200", "remote.log.delete.on.disable": "true" });
    await this.#create(temporary, chance.pick([tieredConfigs, {}]));
    await this.#create(compacted, {
      "cleanup.policy": "compact",
      "min.cleanable.dirty.ratio": "0.01",
      "delete.retention.ms": chance.pick(["0", "100"]),
      "segment.ms": "50",
    });
    if (!cluster.shape.tiersOtherTopics) return;
    await this.#topics.configure(permanentTopic, tieredConfigs);
    // The controller refuses this for the topics that are compacted or missing in this run.
    for (const name of [inputTopic, jobsTopic]) {
      await alterTopic(this.#client, name, tieredConfigs);
    }
  }

  protected override async next(): Promise<void> {
    const client = this.#client;
    const { chance, process } = client;
    await process.sleep(chance.within(0, 800));
    if (this.isStopped) return;
    if (chance.isHit(0.4)) {
      this.#isSwitchedOn = !this.#isSwitchedOn;
      const configs = { ...tieredConfigs, "remote.storage.enable": `${this.#isSwitchedOn}` };
      await alterTopic(client, switched, configs);
    } else if (chance.isHit(0.15)) {
      await client.submit({ kind: "deleteTopics", names: [temporary], topicIds: [] }, submitMs);
    } else await this.#deleteRecords(chance.pick([tiered, switched]));
  }

  async #deleteRecords(topic: string): Promise<void> {
    const { chance, cluster } = this.#client;
    const state = stateOf(cluster, { topic, partition: 0 });
    if (state === undefined || state.leader < 0) return;
    const { topicId, partition, leader, leaderEpoch } = state;
    const beforeOffset = this.#replication.logStartOf(state) + chance.between(1, 6);
    this.#replication.onDeletionRequested(state, beforeOffset);
    const call = { caller: callerNamed("administrator"), timeoutMs: submitMs };
    const result = await this.#client.request(leader, "delete records", async ({ api }) =>
      api.deleteRecords([{ topicId, partition, leaderEpoch, beforeOffset }], call),
    );
    if (result.outcome !== "responded" || isFailure(result.reply)) return;
    const [deleted] = result.reply;
    if (deleted === undefined || !("lowWatermark" in deleted)) return;
    this.#replication.onDeletionAcknowledged(state, deleted.lowWatermark);
  }

  async #create(name: string, own: Configs): Promise<void> {
    const { cluster, process } = this.#client;
    const configs = Object.entries({
      "max.message.bytes": "100000",
      "retention.ms": `${longRetentionMs}`,
      "retention.bytes": "-1",
      ...anyTimestampConfigs,
      ...own,
    }).map(([key, value]) => ({ key, value }));
    const { replicationFactor } = cluster.shape;
    const topics = [{ name, partitions: 1, replicationFactor, assignments: [], configs }];
    while (!cluster.image.topicIds.has(name)) {
      await this.#client.submit({ kind: "createTopics", validateOnly: false, topics }, submitMs);
      await process.sleep(5);
    }
  }
}

/** Makes one attempt to change the settings of a topic. */
export async function alterTopic(client: ClusterClient, name: string, configs: Configs) {
  const resource = { type: "topic", name } as const;
  const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
  await client.submit({ kind: "alterConfigs", changes, validateOnly: false }, submitMs);
}
