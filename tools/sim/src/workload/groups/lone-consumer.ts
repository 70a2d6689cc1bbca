import type { NodeId } from "@sordini/base";
import { Commits } from "../../checkers/groups/commits.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { lastingTopic } from "../topics.ts";
import { GroupClient, nonMember } from "./group-client.ts";

const place = { topic: lastingTopic, partition: 0 };

/**
 * Assigns itself a partition, and only keeps its offset in a group. Under faults members spend
 * their time joining; this one commits as soon as there is a coordinator. Then it asks what it has
 * committed, often the coordinator before, which may not know that it was replaced (B59).
 */
export class LoneConsumer extends LoadLoop {
  readonly #group: GroupClient;
  readonly #commits = new Commits();
  /** Who was seen to coordinate the group, the latest last. */
  readonly #coordinators: NodeId[] = [];

  constructor(groupId: string, client: ClusterClient) {
    super();
    this.#group = new GroupClient(groupId, client);
  }

  /** Where its group is kept. */
  get partition() {
    return this.#group.partition;
  }

  /** Throws at the first answer about its offset that cannot be. */
  judge(): void {
    this.#commits.judge(`${this.#group.groupId} in ${place.topic}-${place.partition}`);
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.#group.client;
    await process.sleep(chance.within(20, 300));
    const leader = this.partition?.leader ?? -1;
    if (leader === -1) return;
    if (leader !== this.#coordinators.at(-1)) this.#coordinators.push(leader);
    this.#group.turnTo(leader);
    if (chance.isHit(0.7)) await this.#group.commit({ ...place, ...nonMember }, this.#commits);
    this.#group.turnTo(chance.pick(this.#coordinators.slice(-2)));
    await this.#group.look(place, this.#commits);
  }
}
