import { isFailure, type Offset } from "@sordini/base";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { sessionMs } from "../../cluster/shape.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { permanentTopic } from "../topics.ts";
import { GroupClient } from "./group-client.ts";

const groupId = "workers";
const instanceId = "worker";
const source = { topic: permanentTopic, partition: 0 };

/** One process with the instance id, in one generation. */
interface Incarnation {
  readonly memberId: string;
  readonly generation: number;
  hasCommitted: boolean;
}

/**
 * A static member (KIP-345) that is alone in its group and restarts occasionally. It fetches the
 * committed offset and commits the next one. It checks that a replaced process cannot commit (I42),
 * and that its offset does not expire while it is a member, despite a retention of 1 ms (I41).
 */
export class StaticWorker extends LoadLoop {
  readonly #group: GroupClient;
  #running: Incarnation | null = null;
  /** The member id of the previous process. */
  #replacedId: string | null = null;
  #violation: InvariantViolation | null = null;

  constructor(client: ClusterClient) {
    super();
    this.#group = new GroupClient(groupId, client);
  }

  /** The partition that stores the group. */
  get partition() {
    return this.#group.partition;
  }

  /** Throws the first violation, if any. */
  check(): void {
    if (this.#violation !== null) throw this.#violation;
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.#group.client;
    await process.sleep(chance.within(50, 500));
    const running = this.#running;
    if (running === null) await this.#join();
    else if (chance.isHit(0.1)) this.#end(running);
    else if (chance.isHit(0.2)) await this.#commitAsReplaced(running);
    else await this.#work(running);
  }

  async #join(): Promise<void> {
    const joined = await this.#group.submit({
      kind: "joinGroup",
      groupId,
      memberId: "",
      instanceId,
      supportsMemberIdRequired: true,
      canSkipAssignment: true,
      sessionTimeoutMs: sessionMs,
      rebalanceTimeoutMs: sessionMs,
      protocolType: "worker",
      protocols: [{ name: "all", metadata: new Uint8Array(0) }],
    });
    if (joined === null || isFailure<typeof joined>(joined)) return;
    const { memberId, generation } = joined;
    const synced = await this.#group.submit({
      kind: "syncGroup",
      groupId,
      memberId,
      instanceId,
      generation,
      protocolType: null,
      protocol: null,
      assignments: [],
    });
    if (synced === null || isFailure<typeof synced>(synced)) return;
    this.#running = { memberId, generation, hasCommitted: false };
  }

  #end({ memberId }: Incarnation): void {
    this.#replacedId = memberId;
    this.#running = null;
  }

  async #commitAsReplaced(running: Incarnation): Promise<void> {
    const memberId = this.#replacedId;
    if (memberId === null || !(await this.#commit({ ...running, memberId }, 0))) return;
    const text = `${memberId} committed after ${running.memberId} had replaced it`;
    this.#violation ??= new InvariantViolation("I42", text);
  }

  async #work(running: Incarnation): Promise<void> {
    const committed = await this.#group.committed(source);
    if (committed === undefined) return;
    if (!(await this.#commit(running, (committed ?? 0) + 1))) return this.#end(running);
    this.#group.client.cluster.counts.add("offsets committed by a static member");
    // Two commits in one generation prove that the group was never empty in between.
    if (running.hasCommitted && committed === null) {
      const text = `the offset of ${groupId} was gone while ${running.memberId} was a member`;
      this.#violation ??= new InvariantViolation("I41", text);
    }
    running.hasCommitted = true;
  }

  /** Returns true if the commit was acknowledged. */
  async #commit({ memberId, generation }: Incarnation, offset: Offset): Promise<boolean> {
    const reply = await this.#group.submit({
      kind: "commitOffsets",
      groupId,
      memberId,
      instanceId,
      generation,
      retentionMs: 1,
      offsets: [{ ...source, offset, leaderEpoch: -1, metadata: "" }],
    });
    return reply !== null && !isFailure<typeof reply>(reply) && reply.offsets[0]?.failure === null;
  }
}
