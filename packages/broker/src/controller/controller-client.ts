import {
  Backoff,
  type Clock,
  type ControllerAddress,
  type ErrorName,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type Rng,
  type Timers,
} from "@sordini/base";
import type {
  AdminCommand,
  Command,
  DiskReport,
  LeaderCommand,
  LogReport,
  PlanBalance,
  PlanBalanceReply,
  QuorumChange,
  QuorumDescription,
  QuorumVoters,
  Redirect,
  ReplyTo,
} from "@sordini/metadata";
import type { Call, Caller } from "../admission/caller.ts";
import type { ActiveController } from "./active-controller.ts";
import { internalTimeoutMs, reconnectBackoff } from "../limits.ts";
import type { Peers } from "../ports/ports.ts";

export interface ControllerClientOptions {
  readonly peers: Peers;
  readonly active: ActiveController;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
}

/**
 * Forwards commands to the active controller. It follows redirects and tries other controllers
 * until the timeout.
 *
 * A command whose outcome is unknown is not resent unless a duplicate is harmless. For example, a
 * second createTopics would report "already exists" for the topic that the first one created. The
 * caller gets the error instead.
 */
export class ControllerClient {
  readonly #peers: Peers;
  readonly #active: ActiveController;
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #rng: Rng;

  constructor({ peers, active, clock, timers, rng }: ControllerClientOptions) {
    this.#peers = peers;
    this.#active = active;
    this.#clock = clock;
    this.#timers = timers;
    this.#rng = rng;
  }

  /** Sends a command. Never rejects. After REQUEST_TIMED_OUT the command may still take effect. */
  submit<C extends AdminCommand | LeaderCommand>(
    command: C,
    timeoutMs: Millis,
    caller: Caller | null = null,
  ): Promise<ReplyTo<C> | Failure> {
    return this.#send<ReplyTo<C>>({
      timeoutMs,
      repeatable: isRepeatable(command),
      // The reply always matches the command's kind, but the port's type cannot express that.
      attempt: (node, attemptMs) =>
        this.#peers.forward(node, { command, caller }, attemptMs) as Promise<ReplyTo<C> | Redirect>,
    });
  }

  describeQuorum(timeoutMs: Millis): Promise<QuorumDescription | Failure> {
    return this.#send({
      timeoutMs,
      repeatable: true,
      attempt: (node, attemptMs) => this.#peers.describeQuorum(node, attemptMs),
    });
  }

  /** Requests a dry run of the balancer. It changes nothing, so it may be resent. */
  planBalance(
    command: PlanBalance,
    { caller, timeoutMs }: Call,
  ): Promise<PlanBalanceReply | Failure> {
    return this.#send({
      timeoutMs,
      repeatable: true,
      attempt: (node, attemptMs) =>
        this.#peers.forward(node, { command, caller }, attemptMs) as Promise<
          PlanBalanceReply | Redirect
        >,
    });
  }

  /** Sends the report once, to the controller that is believed to be active. */
  reportDiskUsage(report: DiskReport): Promise<Failure | null> {
    return this.#peers.reportDiskUsage(this.#active.candidate, report, internalTimeoutMs);
  }

  /** Like `reportDiskUsage`, for the logs that an election compares. */
  reportLogs(report: LogReport): Promise<Failure | null> {
    return this.#peers.reportLogs(this.#active.candidate, report, internalTimeoutMs);
  }

  /** Changes the voters. It is not resent if the outcome is unknown, since it is not idempotent. */
  changeQuorum(
    command: QuorumChange,
    { caller, timeoutMs }: Call,
  ): Promise<QuorumVoters | Failure> {
    return this.#send({
      timeoutMs,
      repeatable: false,
      // Adding a voter may have to wait for that node to start.
      attemptMsMax: 3 * internalTimeoutMs,
      attempt: (node, attemptMs) =>
        this.#peers.forward(node, { command, caller }, attemptMs) as Promise<
          QuorumVoters | Redirect
        >,
    });
  }

  async #send<R extends object>(request: SendOptions<R>): Promise<R | Failure> {
    const { timeoutMs, repeatable } = request;
    let { attemptMsMax = repeatable ? internalTimeoutMs : timeoutMs } = request;
    const deadlineMs = this.#clock.monotonicMs() + timeoutMs;
    const backoff = new Backoff({ timers: this.#timers, rng: this.#rng });
    for (;;) {
      const node = this.#active.candidate;
      const remainingMs = deadlineMs - this.#clock.monotonicMs();
      const response = await request.attempt(node, Math.min(remainingMs, attemptMsMax));
      if (!isFailure<R>(response)) {
        this.#active.confirm(node);
        return response;
      }
      const unsent = unsentErrors.has(response.error);
      if (!unsent && !(repeatable && unknownOutcomeErrors.has(response.error))) return response;
      if (response.error === "REQUEST_TIMED_OUT") attemptMsMax *= 2;
      const hint = "controllerId" in response ? response : {};
      const pauseMs = this.#active.markInactive(node, hint)
        ? 0
        : backoff.nextDelayMs(reconnectBackoff);
      if (this.#clock.monotonicMs() + pauseMs >= deadlineMs) return timeoutError(response, request);
      if (pauseMs > 0) await this.#pause(pauseMs);
      // Stale hints can make two controllers redirect to each other, so a redirect also pauses.
      else await this.#pause(1);
    }
  }

  #pause(ms: Millis): Promise<void> {
    return new Promise((resolve) => {
      this.#timers.after(ms, resolve);
    });
  }
}

interface SendOptions<R> {
  readonly timeoutMs: Millis;
  readonly repeatable: boolean;
  /**
   * How long to wait for one controller. By default, a repeatable request tries the next one after
   * `internalTimeoutMs`, which doubles with each timeout. Any other request waits for its whole
   * timeout, because it cannot be resent and a busy controller may still complete it.
   */
  readonly attemptMsMax?: Millis;
  readonly attempt: (node: ControllerAddress, attemptMs: Millis) => Promise<R | Redirect>;
}

/** These errors mean that no active controller received the command, so it is safe to resend. */
const unsentErrors: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "NOT_CONTROLLER",
  "BROKER_NOT_AVAILABLE",
]);

/** After these errors it is unknown whether the command took effect. */
const unknownOutcomeErrors: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "REQUEST_TIMED_OUT",
  "NETWORK_EXCEPTION",
]);

/**
 * Returns true if the command may be resent while an earlier copy could still take effect at any
 * later time. This holds for allocateProducerIds: each copy allocates its own block, and a block
 * whose response is lost just stays unused (I29). The other two name a revision, which only one
 * copy can match.
 *
 * Commands that look idempotent do not qualify. A late copy of alterConfigs could undo another
 * client's newer change, and a late electLeaders could cause a second unclean election (I12). For
 * alterPartition, a rejection of the second copy would not prove that the first one failed (I19).
 */
function isRepeatable({ kind }: Command): boolean {
  return kind === "allocateProducerIds" || kind === "commitPointers" || kind === "setStoreState";
}

function timeoutError(last: Failure, { timeoutMs }: { readonly timeoutMs: Millis }): Failure {
  // `sordini quorum status` would not help, because it also needs an active controller.
  return failure(
    "REQUEST_TIMED_OUT",
    `No active controller accepted the request within ${timeoutMs} ms ` +
      `(last error: ${last.message}). The controllers may have lost their majority. ` +
      "The logs of the running controllers name the unreachable ones.",
  );
}
