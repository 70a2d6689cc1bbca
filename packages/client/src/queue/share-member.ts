import { Backoff, randomUuid } from "@sordini/base";
import { apis } from "@sordini/wire";
import { findCoordinator, throwIfError } from "../cluster/coordinators.ts";
import { SordiniError } from "../errors.ts";
import { throwIfFatal } from "../retries/fatal-errors.ts";
import { CoordinatorChannel } from "../group/coordinator-channel.ts";
import { leaveWaitMs } from "../limits.ts";
import { Wait } from "../retries/wait-reporter.ts";
import { abortable, pause } from "../retries/waiting.ts";
import type { QueueContext } from "./context.ts";
import { type MemberList, memberListIntervalMs, type RateShare } from "./rate-share.ts";
import { probeContact } from "../retries/probe.ts";
import type { Probe } from "../types/probe.ts";

/** Kafka assigns nothing until it has initialized the group's partitions. */
const unassignedPollMs = 200;
const rejoinErrors = new Set(["UNKNOWN_MEMBER_ID", "FENCED_MEMBER_EPOCH", "GROUP_ID_NOT_FOUND"]);

/**
 * Keeps a worker in its share group. The worker fetches from all partitions whatever its
 * assignment, so that no job waits for a busy or dead member.
 */
export class ShareMember {
  readonly id: string;
  /** Whether the group has ever assigned a partition, which shows that it is initialized. */
  hasJoined = false;
  /** Null while heartbeats succeed. */
  wait: Wait | null = null;
  readonly #context: QueueContext;
  #channel: CoordinatorChannel | null = null;
  #epoch = 0;
  #heartbeatAtMs: number | null = null;

  constructor(context: QueueContext) {
    this.#context = context;
    this.id = randomUuid(context.runtime.rng);
  }

  /** Returns null until the first heartbeat has succeeded. */
  probe(): Probe | null {
    if (this.#heartbeatAtMs === null) return null;
    return probeContact(this.#context.runtime.clock.monotonicMs() - this.#heartbeatAtMs, this.wait);
  }

  /**
   * Sends heartbeats, and tells `share` of the members, until the signal is aborted or an error is
   * final. Then leaves and rejects.
   */
  async run(signal: AbortSignal, onHeartbeat: () => void, share?: RateShare): Promise<void> {
    const { runtime, brokers } = this.#context;
    const backoff = new Backoff(runtime, signal);
    const listIntervalMs = share === undefined ? Infinity : memberListIntervalMs;
    try {
      for (;;) {
        try {
          const intervalMs = await abortable(this.#heartbeat(signal), signal);
          onHeartbeat();
          const nextMs =
            runtime.clock.monotonicMs() + (this.hasJoined ? intervalMs : unassignedPollMs);
          do {
            share?.update(await abortable(this.#listMembers(), signal));
            this.wait = null;
            backoff.reset();
            const leftMs = Math.max(0, Math.ceil(nextMs - runtime.clock.monotonicMs()));
            await pause(runtime, Math.min(leftMs, listIntervalMs), signal);
          } while (runtime.clock.monotonicMs() < nextMs);
        } catch (error) {
          if (signal.aborted || !(error instanceof SordiniError)) throw error;
          if (this.#epoch > 0 && rejoinErrors.has(error.code)) this.#epoch = 0;
          else throwIfFatal(runtime, error);
          (this.wait ??= new Wait(runtime.clock)).failed(error);
          this.#channel?.close(error);
          brokers.rotate();
          await backoff.pause();
        }
      }
    } finally {
      await this.#leave();
    }
  }

  async #heartbeat(signal: AbortSignal): Promise<number> {
    const { runtime, brokers, group: groupId, topic } = this.#context;
    if (this.#channel?.isOpen !== true) {
      const address = await findCoordinator({ runtime, brokers, signal }, { groupId });
      signal.throwIfAborted();
      const events = { onReplaced: () => {}, onClosed: () => {} };
      this.#channel = new CoordinatorChannel({ runtime, brokers, groupId, address, ...events });
      await this.#channel.ready();
      signal.throwIfAborted();
    }
    const response = await this.#channel.send(apis.shareGroupHeartbeat, {
      groupId,
      memberId: this.id,
      memberEpoch: this.#epoch,
      subscribedTopicNames: [topic.name],
      wantsAllPartitions: true,
    });
    const { memberEpoch, assignment, heartbeatIntervalMs } = throwIfError(response);
    if (this.#epoch === 0) {
      runtime.log?.info({ group: groupId, memberId: this.id }, "Joined a share group");
    }
    this.#epoch = memberEpoch;
    this.#heartbeatAtMs = runtime.clock.monotonicMs() + heartbeatIntervalMs;
    this.hasJoined ||= (assignment?.topicPartitions.length ?? 0) > 0;
    return heartbeatIntervalMs;
  }

  /** Lists the members of this queue. The group may also have members for other topics. */
  async #listMembers(): Promise<MemberList> {
    const { runtime, group, topic } = this.#context;
    const requestedMs = runtime.clock.wallMs();
    const channel = this.#channel as CoordinatorChannel;
    const body = { groupIds: [group], includeAuthorizedOperations: false };
    const [found] = (await channel.send(apis.shareGroupDescribe, body)).groups;
    if (found !== undefined) throwIfError(found);
    const ids = (found?.members ?? [])
      .filter(({ subscribedTopicNames }) => subscribedTopicNames.includes(topic.name))
      .map(({ memberId }) => memberId);
    const index = ids.sort().indexOf(this.id);
    return { epoch: found?.groupEpoch ?? -1, count: ids.length, index, requestedMs };
  }

  async #leave(): Promise<void> {
    if (this.#channel === null) return;
    const { runtime, group } = this.#context;
    const { connection } = this.#channel;
    const body = { groupId: group, memberId: this.id, memberEpoch: -1 };
    await connection
      .request({ api: apis.shareGroupHeartbeat, body, timeoutMs: leaveWaitMs })
      .catch((err: unknown) => runtime.log?.debug({ group, err }, "Could not leave a share group"));
    connection.close();
  }
}
