import { setMaxListeners } from "node:events";
import type { Timer } from "@sordini/base";
import type { FetchedRecord } from "../consumer/record.ts";
import { isUnknownTopic, SordiniError } from "../errors.ts";
import { throwIfFatal } from "../retries/fatal-errors.ts";
import { consumerTickMs, lagMsMax } from "../limits.ts";
import { Notifier } from "../retries/notifier.ts";
import { Guard } from "../runtime/guard.ts";
import type { Handler } from "../types/group.ts";
import { Wait, WaitReporter } from "../retries/wait-reporter.ts";
import { abortable, pause, withinDeadline } from "../retries/waiting.ts";
import type { QueueContext } from "./context.ts";
import { JobRunner, tickMs } from "./job-runner.ts";
import type { WorkerSettings } from "./settings.ts";
import { type FailurePolicy, setUpQueue } from "./setup.ts";
import { ShareMember } from "./share-member.ts";
import type { SessionHost } from "./share-session.ts";
import { ShareSessions } from "./share-sessions.ts";
import type { Shutdown } from "./shutdown.ts";

export interface WorkerOptions {
  readonly context: QueueContext;
  readonly settings: WorkerSettings;
  readonly handler: Handler<FetchedRecord>;
  readonly shutdown: Shutdown;
  /** Called once the queue is set up, with the member that is about to join. */
  readonly onMember: (member: ShareMember) => void;
  readonly onSkippedTick: () => void;
}

/** How long a stopping worker waits for the confirmation of its last acknowledgements. */
const confirmationMs = 5_000;

/** Implements `queue.run`. A failure is reported to `shutdown`. */
export async function runWorker(options: WorkerOptions): Promise<void> {
  const { context, settings, shutdown } = options;
  const { signal } = shutdown;
  if (signal.aborted) return;
  const wait = new Wait(context.runtime.clock);
  const setup = abortable(setUpQueue({ ...context, signal, wait }, settings), signal);
  const policy = await new WaitReporter(context.runtime)
    .during(wait, setup)
    .catch((error: unknown) => {
      if (!signal.aborted) shutdown.fail(error);
      return null;
    });
  if (policy !== null && !signal.aborted) await new Worker(options, policy).run();
}

/** Connects a group member, its sessions and its running jobs. */
class Worker {
  readonly #options: WorkerOptions;
  readonly #member: ShareMember;
  readonly #sessions: ShareSessions;
  readonly #jobs: JobRunner;
  readonly #reporter: WaitReporter;
  readonly #guard = new Guard((error) => this.#options.shutdown.fail(error));
  readonly #changes = new Notifier();
  readonly #abandoned = new AbortController();
  readonly #ended = new AbortController();
  #timer: Timer | null = null;
  #isStepDue = false;

  constructor(options: WorkerOptions, policy: FailurePolicy) {
    const { settings, handler, shutdown } = options;
    const context = { ...options.context, signal: this.#abandoned.signal };
    setMaxListeners(0, context.signal);
    const events = { onChange: this.#wake, onFailed: (error: unknown) => shutdown.fail(error) };
    this.#options = options;
    this.#reporter = new WaitReporter(context.runtime);
    this.#member = new ShareMember(context);
    options.onMember(this.#member);
    this.#jobs = new JobRunner({
      context,
      settings,
      policy,
      handler,
      ...events,
      onSkippedTick: options.onSkippedTick,
      onBlocked: (nowMs, remainingMs) => this.#sessions.keepAlive(nowMs, remainingMs),
      isQuiet: () => this.#sessions.isQuiet,
    });
    let sessionCount = 0;
    const host: SessionHost = {
      ...events,
      context,
      memberId: this.#member.id,
      isSordini: policy.isSordini,
      nextSessionNumber: () => ++sessionCount,
      onAcquired: (locks, bytes) => void this.#jobs.add(locks, bytes),
      onLost: (locks, reason) => this.#jobs.onLost(locks, reason),
    };
    this.#sessions = new ShareSessions(host, settings.concurrency);
  }

  async run(): Promise<void> {
    const { context, shutdown } = this.#options;
    const { signal } = this.#ended;
    const stopListening = context.metadata.onChange(this.#route);
    shutdown.signal.addEventListener("abort", () => {
      this.#jobs.stop();
      this.#wake();
    });
    const heartbeats = this.#member.run(signal, this.#route, this.#jobs.limits.share);
    const loops = [heartbeats, this.#watchTopic(signal)].map((loop) =>
      loop.catch((error: unknown) => {
        if (!signal.aborted) shutdown.fail(error);
      }),
    );
    this.#tick();
    const isDrained = (): boolean => this.#jobs.size === 0 && this.#sessions.isSettled;
    await this.#changes.until(() => shutdown.isOverdue || (shutdown.signal.aborted && isDrained()));
    const reason = new SordiniError("CLIENT_CLOSED", "The worker stopped before the job finished");
    this.#abandoned.abort(reason);
    await this.#jobs.abandon(reason);
    await withinDeadline(context.runtime, this.#changes.until(isDrained), confirmationMs);
    stopListening();
    this.#timer?.cancel();
    this.#ended.abort(reason);
    await Promise.all([this.#sessions.close(), ...loops]);
  }

  /** Finds added partitions and replaced leaders. Rejects if the topic stays deleted. */
  async #watchTopic(signal: AbortSignal): Promise<void> {
    const { runtime, metadata, topic } = this.#options.context;
    const lookup = { topicTimeoutMs: lagMsMax, timeoutMs: 2 * lagMsMax, signal };
    for (;;) {
      await pause(runtime, consumerTickMs, signal);
      metadata.tick();
      await metadata.lookUp(topic.name, lookup).catch((error: unknown) => {
        throwIfFatal(runtime, error);
        if (!isUnknownTopic(error)) return;
        // No result can be stored any more, so the shutdown must not wait for that.
        void this.#sessions.close();
        throw error;
      });
    }
  }

  readonly #route = this.#guard.wrap((): void => {
    const { metadata, topic } = this.#options.context;
    metadata.topic(topic.name); // This keeps a deleted topic in the refreshes during a long join.
    if (!this.#member.hasJoined || this.#ended.signal.aborted) return;
    this.#sessions.route();
    this.#wake();
  });

  readonly #tick: () => void = this.#guard.wrap((): void => {
    const { clock, timers } = this.#options.context.runtime;
    this.#timer = timers.after(tickMs, this.#tick);
    this.#wake();
    this.#sessions.maintain(clock.monotonicMs());
    this.#jobs.maintain(clock.monotonicMs());
    this.#reporter.report([...this.#sessions.stuck(), ...(this.#member.wait?.stuck ?? [])]);
  });

  /** Schedules `#step` once, so that the jobs that end in one event-loop tick share a request. */
  readonly #wake = (): void => {
    if (this.#isStepDue) return;
    this.#isStepDue = true;
    this.#options.context.runtime.timers.soon(this.#step);
  };

  readonly #step = this.#guard.wrap((): void => {
    const { shutdown } = this.#options;
    this.#isStepDue = false;
    const { isolation } = this.#jobs;
    isolation.advance();
    // A request now would split 100 slots into fetches of, say, 80 and 20, which would stay split.
    if (this.#jobs.isStarting) return;
    if (!shutdown.signal.aborted && !isolation.isPaused)
      return this.#sessions.send(this.#jobs.demand);
    this.#changes.notify();
    this.#sessions.send(0);
    this.#sessions.interrupt();
  });
}
