import { isFailure } from "@sordini/base";
import { type BrokerApi, type Caller, offsetsTopic, type TopicState } from "@sordini/broker";
import { checkTopicName } from "@sordini/metadata";
import { topicCreationMsMax, topicCreationsMax } from "./limits.ts";

/**
 * Creates topics that a client names and that there are none of, where `auto.create.topics.enable`
 * allows it: with `num.partitions` and `default.replication.factor`, which the controllers know.
 * Whoever names the same topic meanwhile waits for the same.
 */
export class TopicCreator {
  readonly #broker: Pick<BrokerApi, "submit" | "metadata" | "groups">;
  readonly #underWay = new Map<string, Promise<void>>();

  constructor(broker: Pick<BrokerApi, "submit" | "metadata" | "groups">) {
    this.#broker = broker;
  }

  /** Resolves when all of them are known here, or cannot be in a while. Never rejects. */
  async create(names: readonly string[], caller: Caller): Promise<void> {
    if (!this.#broker.metadata.setting("auto.create.topics.enable")) return;
    const missing = names.filter((name) => this.#isMissing(name));
    await Promise.all(missing.map((name) => this.#createOnce(name, caller)));
  }

  #isMissing(name: string): boolean {
    if (checkTopicName(name) !== null) return false;
    const found = this.#broker.metadata.topicState(name);
    return isFailure<TopicState>(found) && found.error === "UNKNOWN_TOPIC_OR_PARTITION";
  }

  #createOnce(name: string, caller: Caller): Promise<void> {
    const underWay = this.#underWay.get(name);
    if (underWay !== undefined) return underWay;
    if (this.#underWay.size >= topicCreationsMax) return Promise.resolve(); // asked again soon
    const creation = this.#create(name, caller).finally(() => this.#underWay.delete(name));
    this.#underWay.set(name, creation);
    return creation;
  }

  async #create(name: string, caller: Caller): Promise<void> {
    const call = { caller, timeoutMs: topicCreationMsMax };
    if (name === offsetsTopic) {
      // Looking up any group's coordinator creates the topic with its `offsets.topic.*` settings.
      await this.#broker.groups.coordinatorOf("", call);
      return;
    }
    const topic = { name, partitions: -1, replicationFactor: -1, assignments: [], configs: [] };
    const command = { kind: "createTopics", topics: [topic], validateOnly: false } as const;
    // The caller reads the outcome from the metadata, which shows it when this resolves.
    await this.#broker.submit(command, call);
  }
}
