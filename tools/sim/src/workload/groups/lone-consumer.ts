import type { NodeId } from "@sordini/base";
import { Commits } from "../../checkers/groups/commits.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { permanentTopic } from "../topics.ts";
import { GroupClient, nonMember } from "./group-client.ts";

const source = { topic: permanentTopic, partition: 0 };

/**
 * A consumer that assigns its own partition and only stores its offset in a group. Under faults,
 * members spend most of their time rejoining, while this consumer commits whenever there is a
 * coordinator. It then fetches the offset, often from the previous coordinator, which may not know
 * that it was deposed (B59).
 */
export class LoneConsumer extends LoadLoop {
  readonly #group: GroupClient;
  readonly #commits = new Commits();
  /** The brokers that have coordinated the group, oldest first. */
  readonly #coordinators: NodeId[] = [];

  constructor(groupId: string, client: ClusterClient) {
    super();
    this.#group = new GroupClient(groupId, client);
  }

  /** The partition that stores the group. */
  get partition() {
    return this.#group.partition;
  }

  /** Throws at the first OffsetFetch response that the commits cannot explain. */
  check(): void {
    this.#commits.check(`${this.#group.groupId} in ${source.topic}-${source.partition}`);
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.#group.client;
    await process.sleep(chance.within(20, 300));
    const leader = this.partition?.leader ?? -1;
    if (leader === -1) return;
    if (leader !== this.#coordinators.at(-1)) this.#coordinators.push(leader);
    this.#group.useCoordinator(leader);
    if (chance.isHit(0.7)) await this.#group.commit({ ...source, ...nonMember }, this.#commits);
    this.#group.useCoordinator(chance.pick(this.#coordinators.slice(-2)));
    await this.#group.fetchAndRecord(source, this.#commits);
  }
}
