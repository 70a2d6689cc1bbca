import type { AdminCommand, ConfigResource } from "@sordini/metadata";
import { configsOf, topicByName } from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";
import type { TopicResponse, TopicCall } from "../checkers/metadata/topic-model.ts";
import { topicWithChosenFactor } from "../checkers/moves/factor-checker.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { ClusterClient, type PartitionName } from "./cluster-client.ts";
import { groupConfigCommand } from "./group-configs.ts";
import { fuzzedCommand } from "./fuzzed-commands.ts";
import { responseOf, TopicHistory, withoutEffect } from "./topic-history.ts";

/** The permanent topic, which exists for the whole of every run. */
export const permanentTopic = "lasting";
const sizedByDefault = "churn-b";
const churningTopics = [topicWithChosenFactor, sizedByDefault];
const submitMs = 2_000;
const partitionsMax = 8;

type Outcome = TopicResponse | null | typeof withoutEffect;

/** Manages the topics of a run, as administrators would. */
export class Topics {
  readonly history: TopicHistory;
  readonly #cluster: SimCluster;
  readonly #client: ClusterClient;
  readonly #sizes = new Map<string, number>();
  /** The number of temporary topics so far. */
  #temporaryCount = 0;

  constructor(cluster: SimCluster) {
    this.#cluster = cluster;
    this.#client = new ClusterClient(cluster);
    this.history = new TopicHistory(() => cluster.nowMs);
  }

  /** Returns every partition that the administrators know of. */
  readonly partitions = (): readonly PartitionName[] =>
    [...this.#sizes].flatMap(([topic, size]) =>
      Array.from({ length: size }, (_, partition) => ({ topic, partition })),
    );

  /** Retries until the permanent topic exists. */
  async createPermanent(): Promise<void> {
    while (!this.#sizes.has(permanentTopic)) {
      await this.#create(permanentTopic);
      await this.#client.process.sleep(20);
    }
  }

  /** Starts a random admin operation and returns its description. */
  runRandomOperation(chance: Chance): string {
    const name = chance.pick(churningTopics);
    const operation = chance.pick([
      "create",
      "create",
      "delete",
      "grow",
      "describe",
      "describe",
      "elect",
      "configure",
      "configure-group",
      "fuzz",
    ] as const);
    switch (operation) {
      case "create":
        void this.#create(name);
        break;
      case "delete":
        void this.#delete(name);
        break;
      case "grow":
        void this.#grow(chance.pick([name, permanentTopic]));
        break;
      case "describe":
        void this.#describe(chance.pick([...churningTopics, permanentTopic]));
        break;
      case "configure":
        void this.configure(name, { "max.message.bytes": `${chance.between(1, 9) * 100_000}` });
        break;
      case "configure-group":
        void this.#submit(groupConfigCommand(chance));
        break;
      case "fuzz":
        void this.#submit(fuzzedCommand(chance));
        break;
      default:
        this.electPreferred();
    }
    return `${operation} ${name}`;
  }

  /** Triggers a preferred leader election for all partitions. */
  electPreferred(): void {
    void this.#submit({ kind: "electLeaders", election: "preferred", partitions: null });
  }

  /**
   * Creates and deletes a topic with a unique name, so that the checker cannot attribute a wrong
   * response to some other command with an unknown outcome. It awaits `between` in between.
   */
  async createAndDelete(between?: () => Promise<void>): Promise<void> {
    const name = `once-${this.#temporaryCount++}`;
    await this.#create(name);
    await between?.();
    await this.#delete(name);
  }

  /** Makes one attempt to change the configs of one of these topics, and records it. */
  async configure(name: string, configs: Readonly<Record<string, string>>): Promise<void> {
    const resource: ConfigResource = { type: "topic", name };
    const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
    await this.#record(
      { kind: "configure", name, configs },
      { kind: "alterConfigs", changes, validateOnly: false },
    );
  }

  async #create(name: string): Promise<void> {
    const { partitions, replicationFactor, hasAutomaticFactors } = this.#cluster.shape;
    // The brokers' defaults have the same values, unless the factor is automatic.
    const usesDefaults = hasAutomaticFactors
      ? name !== topicWithChosenFactor
      : name === sizedByDefault;
    const sizes = usesDefaults
      ? { partitions: -1, replicationFactor: -1 }
      : { partitions, replicationFactor };
    const topics = [{ name, ...sizes, assignments: [], configs: [] }];
    const response = await this.#record(
      { kind: "create", name, partitions },
      { kind: "createTopics", validateOnly: false, topics },
    );
    const exists = isResponse(response, "done") || isResponse(response, "exists");
    if (exists && !this.#sizes.has(name)) this.#sizes.set(name, partitions);
  }

  async #delete(name: string): Promise<void> {
    const command = { kind: "deleteTopics", names: [name], topicIds: [] } as const;
    const response = await this.#record({ kind: "delete", name }, command);
    if (isResponse(response, "done") || isResponse(response, "absent")) this.#sizes.delete(name);
  }

  async #grow(name: string): Promise<void> {
    const count = (this.#sizes.get(name) ?? 0) + 1;
    if (count === 1 || count > partitionsMax) return;
    const response = await this.#record(
      { kind: "grow", name, count },
      { kind: "createPartitions", topics: [{ name, count, assignments: [] }], validateOnly: false },
    );
    if (isResponse(response, "done") && this.#sizes.has(name)) this.#sizes.set(name, count);
  }

  /** Describes the topic with a quorum read on a random controller. */
  async #describe(name: string): Promise<void> {
    const { chance } = this.#client;
    const controllers = this.#cluster.nodes().filter(({ controller }) => controller !== null);
    const node = controllers.length === 0 ? undefined : chance.pick(controllers);
    const { controller, process } = node ?? {};
    if (controller === null || controller === undefined) return;
    process?.run(() => {
      const ended = this.history.begin({ kind: "describe", name });
      void controller.raft.readIndex().then((read) => {
        ended(read.outcome === "ready" ? this.#describedAt(controller.image, name) : withoutEffect);
      });
    });
  }

  #describedAt(image: SimCluster["image"], name: string): TopicResponse {
    const topic = topicByName(image, name);
    if (topic === undefined) return { kind: "absent" };
    const { topicId, partitions } = topic;
    const configs = new Map(configsOf(image, { type: "topic", name }));
    return { kind: "described", topic: { topicId, partitions: partitions.size, configs } };
  }

  async #record(call: TopicCall, command: AdminCommand): Promise<Outcome> {
    const ended = this.history.begin(call);
    const response = responseOf(command, await this.#submit(command));
    ended(response);
    return response;
  }

  #submit(command: AdminCommand) {
    return this.#client.submit(command, submitMs);
  }
}

function isResponse(outcome: Outcome, kind: TopicResponse["kind"]): boolean {
  return outcome !== null && outcome !== withoutEffect && outcome.kind === kind;
}
