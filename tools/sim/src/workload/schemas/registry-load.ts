import { schemasTopic } from "@sordini/model/schemas";
import { brokersOf, configsOf, type PartitionState, topicByName } from "@sordini/metadata";
import { RegistryHistory } from "../../checkers/schemas/registry-history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { PartitionTruth } from "../groups/sdk-group.ts";
import type { LoadLoop } from "../load-loop.ts";
import { ForeignRegistry } from "./foreign-registry.ts";
import { listSchemas, register, takeOver } from "./operations.ts";
import { RegistryClient } from "./registry-client.ts";
import { SerdeLoad } from "./serde-load.ts";
import { isLive } from "../../checkers/definitions.ts";

/** With the default settings, a run would end long before the first compaction. */
const compactionConfigs = { "segment.ms": "50", "min.cleanable.dirty.ratio": "0.01" };
const retryMs = 50;
const submitMs = 1_000;

/** The clients of the schema registry. Their first change creates `_schemas`, under faults. */
export class RegistryLoad {
  readonly #cluster: SimCluster;
  readonly #truth: PartitionTruth;
  readonly #history: RegistryHistory;
  readonly #administrator: ClusterClient;
  readonly #serdes: SerdeLoad | null;
  readonly #loops: readonly LoadLoop[];
  #isStopped = false;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    const { shape } = cluster;
    const history = new RegistryHistory(truth.follow(() => this.#partition));
    this.#cluster = cluster;
    this.#truth = truth;
    this.#history = history;
    this.#administrator = new ClusterClient(cluster);
    const loops = [
      new RegistryClient({ cluster, history, isReadOnly: true }),
      ...Array.from(
        { length: shape.registryWriters },
        () => new RegistryClient({ cluster, history, isReadOnly: false }),
      ),
      shape.hasForeignRegistry ? new ForeignRegistry(new ClusterClient(cluster)) : null,
    ];
    this.#serdes = shape.usesSerdes ? new SerdeLoad(cluster) : null;
    this.#loops = [...loops, this.#serdes].filter((loop) => loop !== null);
  }

  start(): void {
    for (const loop of this.#loops) loop.start();
    if (this.#cluster.shape.cleanerBackoffMs > 0) void this.#speedUpCompaction();
  }

  stop(): void {
    this.#isStopped = true;
    for (const loop of this.#loops) loop.stop();
  }

  /**
   * Resolves once a new client has registered a schema (L14) and listed all versions, and the
   * consumer has decoded every record. It skips lost partitions. Rejects with a violation.
   */
  async check(): Promise<void> {
    const cluster = this.#cluster;
    const client = new RegistryClient({ cluster, history: this.#history, isReadOnly: false });
    const steps = [takeOver, register("final", { schema: '"final"', references: [] }), listSchemas];
    // A delayed record of the other registry can undo the takeover, so a retry repeats every step.
    for (let done = 0; done < steps.length && this.#isAvailable;) {
      done = (await client.run(steps[done] ?? takeOver)) ? done + 1 : 0;
      await client.process.sleep(retryMs);
    }
    this.#history.catchUp();
    if (this.#serdes !== null) await this.#checkSerdes(this.#serdes);
  }

  async #checkSerdes(serdes: SerdeLoad): Promise<void> {
    const isReadable = () =>
      serdes.partition !== undefined && !this.#truth.isLost(serdes.partition);
    while (!serdes.isCaughtUp && this.#isAvailable && isReadable()) {
      await this.#administrator.process.sleep(retryMs);
    }
    serdes.check();
  }

  get #partition(): PartitionState | undefined {
    return topicByName(this.#cluster.image, schemasTopic)?.partitions.get(0);
  }

  get #isAvailable(): boolean {
    const { image, shape } = this.#cluster;
    if (this.#partition !== undefined) return !this.#truth.isLost(this.#partition);
    const usable = brokersOf(image).filter(
      (it) => isLive(it) && (it.mode ?? "active") === "active",
    );
    return usable.length >= shape.replicationFactor;
  }

  async #speedUpCompaction(): Promise<void> {
    const { cluster, process } = this.#administrator;
    const resource = { type: "topic", name: schemasTopic } as const;
    const changes = Object.entries(compactionConfigs).map(([key, value]) => ({
      resource,
      key,
      value,
    }));
    const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
    while (!this.#isStopped && !new Map(configsOf(cluster.image, resource)).has("segment.ms")) {
      if (this.#partition !== undefined) await this.#administrator.submit(command, submitMs);
      await process.sleep(retryMs);
    }
  }
}
