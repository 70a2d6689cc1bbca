import {
  type Clock,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type Offset,
  sleep,
  type Timers,
} from "@sordini/base";
import {
  type AdminCommand,
  adminCommands,
  type QuorumDescription,
  type ReplyTo,
} from "@sordini/metadata";
import type { Call } from "../admission/caller.ts";
import { busyPeerTimeoutMs, metadataCatchUpMsMax, reconnectBackoff } from "../limits.ts";
import type { ControllerClient } from "./controller-client.ts";

export interface MetadataSyncOptions {
  readonly client: Pick<ControllerClient, "submit" | "describeQuorum">;
  readonly clock: Clock;
  readonly timers: Timers;
  /** Whether the broker has a session with the active controller, over which metadata arrives. */
  readonly hasSession: () => boolean;
}

/**
 * A read barrier on the metadata log. Brokers replay that log independently, so a client may know
 * of a change before this broker does. The barrier asks the active controller for its high
 * watermark, which the controller confirms with the quorum (Raft's ReadIndex), and waits until this
 * broker has replayed that far. Concurrent waiters share a request, and one request is in flight
 * at a time.
 */
export class MetadataSync {
  readonly #options: MetadataSyncOptions;
  /** Waiters that still need a high watermark. It must be read after they arrived. */
  readonly #queued = new Set<Waiter>();
  /** Waiters that know the offset up to which the broker must replay. */
  readonly #replaying = new Map<Waiter, Offset>();
  #nextOffset: Offset = 0;
  #isRequesting = false;

  constructor(options: MetadataSyncOptions) {
    this.#options = options;
  }

  /** A broker without a session receives no metadata, so it has nothing to wait for. */
  get canCatchUp(): boolean {
    return this.#options.hasSession();
  }

  /** Called when the broker has replayed every entry below `nextOffset`. */
  onReplayed(nextOffset: Offset): void {
    this.#nextOffset = nextOffset;
    for (const [waiter, target] of this.#replaying) if (target <= nextOffset) waiter.end(true);
  }

  /**
   * Resolves when the broker has replayed everything that was committed before this call, or after
   * `metadataCatchUpMsMax`. Resolves immediately if the broker has no session.
   */
  async catchUp(): Promise<void> {
    if (this.canCatchUp) await this.barrier(metadataCatchUpMsMax);
  }

  /**
   * Forwards a command to the active controller, and resolves when this broker has replayed its
   * effect, so that the client's next request sees it. Never rejects.
   *
   * A change of topics or ACLs fails with REQUEST_TIMED_OUT if it is not replayed within
   * `timeoutMs`. If it reported success instead, the client could still write to a topic that it
   * has just deleted. Other commands wait only as long as `catchUp` does, because operators send
   * them to repair a broker that has no session.
   */
  async submit<C extends AdminCommand>(
    command: C,
    { caller, timeoutMs }: Call,
  ): Promise<ReplyTo<C> | Failure> {
    const { client, clock } = this.#options;
    const deadlineMs = clock.monotonicMs() + timeoutMs;
    const reply = await client.submit(command, timeoutMs, caller);
    if (isFailure(reply) || ("validateOnly" in command && command.validateOnly)) return reply;
    if (!adminCommands[command.kind].awaitsReplay) {
      await this.catchUp();
      return reply;
    }
    if (await this.barrier(Math.max(0, deadlineMs - clock.monotonicMs()))) return reply;
    return failure(
      "REQUEST_TIMED_OUT",
      `This broker did not replay the result of ${command.kind} in time. It may have succeeded.`,
    );
  }

  /**
   * Resolves to true once the broker has replayed everything that was committed before this call,
   * and to false if that takes longer than `timeoutMs`.
   */
  barrier(timeoutMs: Millis): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = this.#options.timers.after(timeoutMs, () => waiter.end(false));
      const waiter: Waiter = {
        end: (isCaughtUp) => {
          timer.cancel();
          this.#queued.delete(waiter);
          this.#replaying.delete(waiter);
          resolve(isCaughtUp);
        },
      };
      this.#queued.add(waiter);
      if (!this.#isRequesting) void this.#requestHighWatermarks();
    });
  }

  async #requestHighWatermarks(): Promise<void> {
    const { client, timers } = this.#options;
    this.#isRequesting = true;
    while (this.#queued.size > 0) {
      const waiters = [...this.#queued];
      const quorum = await client.describeQuorum(busyPeerTimeoutMs);
      if (isFailure<QuorumDescription>(quorum)) {
        await sleep(timers, reconnectBackoff.firstMs);
        continue;
      }
      for (const waiter of waiters) {
        if (this.#queued.delete(waiter)) this.#replaying.set(waiter, quorum.highWatermark);
      }
      this.onReplayed(this.#nextOffset);
    }
    this.#isRequesting = false;
  }
}

interface Waiter {
  readonly end: (isCaughtUp: boolean) => void;
}
