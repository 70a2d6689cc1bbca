import {
  type Clock,
  type Failure,
  failure,
  isFailure,
  type LogSink,
  type Timers,
  unreachable,
} from "@sordini/base";
import {
  type CallId,
  type CoordinatorRecord,
  type CoordinatorState,
  done,
  emptyState,
  type GroupCommand,
  type GroupReply,
  groupsSubscribedTo,
  type Image,
  memberBytesOf,
  offsetsOfGoneTopics,
  plan as planGroup,
  type Plan,
  type PlanContext,
  replay,
  takeOver,
  unlessOvertaken,
} from "@sordini/coordinators";
import { type Answer, type Decision, Pipeline } from "@sordini/pipeline";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { groupBytesInFlightMax, groupCommandsInFlightMax, groupRetryMs } from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import { Alarms } from "./alarms.ts";
import type { MemberName, MemberSession, MemberEvents } from "./api.ts";
import { GroupLog, type GroupLogOptions } from "./group-log.ts";
import type { MemberMemory } from "./member-memory.ts";
import { MemberSessions } from "./member-sessions.ts";
import type { OpenCall } from "./open-call.ts";
import { ResolvedPatterns, type ResolvedPatternsOptions } from "./resolved-patterns.ts";

export interface CoordinatorHost
  extends Pick<GroupLogOptions, "view" | "sync" | "isInTouch">,
    Pick<ResolvedPatternsOptions, "matchTopics" | "scheduler"> {
  /** Encodes the records as a batch that can be appended. */
  readonly encode: (records: readonly CoordinatorRecord[]) => Uint8Array;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
  readonly log: LogSink;
  readonly memory: MemberMemory;
  /** What there is besides the groups at this moment. */
  readonly context: (patterns: PlanContext["patterns"]) => PlanContext;
  readonly onLoaded: () => void;
  /** It has lost track of its log: another one may begin anew in its place. */
  readonly onLost: () => void;
  /** Another broker leads the partition: it is this one's coordinator no more. */
  readonly onEnded: () => void;
}

/** A command, and what it was found to lead to. */
interface Question {
  readonly command: GroupCommand;
  plan: Plan | null;
}

type Groups = Pipeline<Image, Question, CoordinatorRecord, null>;

/**
 * Coordinates the groups of one partition of `__consumer_offsets`, for as long as this broker leads
 * it: carries out what packages/coordinators decides, as its README asks for.
 */
export class Coordinator {
  readonly #led: LeaderReplica;
  readonly #host: CoordinatorHost;
  readonly #log: GroupLog;
  readonly #alarms: Alarms;
  readonly #sessions: MemberSessions;
  readonly #patterns: ResolvedPatterns;
  /** Null while the log is loaded. */
  #pipeline: Groups | null = null;
  /** Those of the last plan, whatever became of its records. */
  #rosters = emptyState.rosters;
  /** What the log says once all that is under way has committed. */
  #planned = emptyState.image;
  /** Joins and syncs: they may wait for other members. */
  readonly #open = new Map<CallId, { readonly call: OpenCall; readonly command: GroupCommand }>();
  /** By group, what is counted for it in the memory of the broker. */
  readonly #memberBytes = new Map<string, number>();
  /** Why it can coordinate nothing. */
  #trouble: Failure | null = null;

  constructor(led: LeaderReplica, host: CoordinatorHost) {
    const { clock, timers, wheel, log, view, sync, isInTouch } = host;
    this.#led = led;
    this.#host = host;
    this.#alarms = new Alarms({ clock, wheel, wake: (groupId) => this.#wake(groupId) });
    this.#sessions = new MemberSessions({
      timers,
      image: () => this.#planned,
      carryOut: (command) => this.#carryOut(command),
    });
    this.#patterns = new ResolvedPatterns({
      ...host,
      onResolved: (groupId) => this.#wake(groupId),
    });
    this.#log = new GroupLog({
      led,
      timers,
      view,
      sync,
      isInTouch,
      onLoaded: () => {
        this.#begin();
        host.onLoaded();
      },
      onUnreadable: (why) => {
        log.error("groups cannot be coordinated", { partition: led.name, reason: why.message });
        this.#stop(why);
        host.onLost();
      },
      onEnded: () => {
        this.#stop(failure("NOT_COORDINATOR", `this broker does not lead ${led.name} any more`));
        host.onEnded();
      },
    });
  }

  start(): void {
    this.#log.start();
  }

  /** It will soon be able to say more. */
  get isLoading(): boolean {
    return this.#trouble === null && this.#pipeline === null;
  }

  /** Another one takes its place. */
  retire(): void {
    this.#log.stop();
  }

  /** Whoever waits is told `why`, and so is whoever comes later. */
  #stop(why: Failure): void {
    this.#trouble = why;
    this.#pipeline?.stop();
    this.#alarms.clear();
    this.#patterns.clear();
    for (const groupId of this.#memberBytes.keys()) this.#count(groupId, 0);
    this.#sessions.stop(why);
    const open = [...this.#open.values()];
    this.#open.clear();
    for (const { call } of open) call.answer(why);
  }

  /** Answers once the command has committed, or when a later one wakes the caller. */
  async submit(command: GroupCommand, call: OpenCall): Promise<void> {
    const refused = this.#whyNot ?? (this.#pipeline?.isFull === true ? tooMuch(this.#led) : null);
    if (refused !== null) return call.answer(refused);
    if (mayWait(command)) this.#open.set(call.id, { call, command });
    const reply = await this.#complete(command);
    if (reply === null) return call.keepOpen();
    this.#open.delete(call.id);
    call.answer(unlessOvertaken(this.#latest, command, reply));
  }

  openSession(member: MemberName, events: MemberEvents): MemberSession | Failure {
    return this.#whyNot ?? this.#sessions.open(member, events);
  }

  /**
   * What a question that changes nothing is answered from: all that has committed. With `isNewest`
   * also nothing less, wherever that was.
   */
  async state({ isNewest }: { readonly isNewest: boolean }): Promise<CoordinatorState | Failure> {
    if (this.#whyNot !== null) return this.#whyNot;
    const refused = await (isNewest ? this.#log.confirmLeadership() : this.#log.confirm());
    if (refused !== null) return this.#whyNot ?? unconfirmed(this.#led);
    return this.#whyNot ?? { image: this.#log.committed(), rosters: this.#rosters };
  }

  /** Topics of these names came, went, or have other partitions. */
  onTopics(names: ReadonlySet<string>): void {
    if (this.#pipeline === null) return;
    this.#patterns.onTopics(names);
    for (const groupId of groupsSubscribedTo(this.#planned, names)) this.#wake(groupId);
  }

  onTopicsGone(): void {
    if (this.#pipeline !== null) void this.#forgetGoneTopics();
  }

  /** As the last plan has left it. */
  get #latest(): CoordinatorState {
    return { image: this.#planned, rosters: this.#rosters };
  }

  #count(groupId: string, bytes: number): void {
    this.#host.memory.add(bytes - (this.#memberBytes.get(groupId) ?? 0));
    if (bytes === 0) this.#memberBytes.delete(groupId);
    else this.#memberBytes.set(groupId, bytes);
  }

  get #whyNot(): Failure | null {
    return this.#trouble ?? (this.#pipeline === null ? loading(this.#led) : null);
  }

  /** All that earlier coordinators have committed is known. */
  #begin(): void {
    const { timers, encode, context } = this.#host;
    const log = this.#log;
    const { image, rosters } = takeOver(log.committed(), context(this.#patterns));
    this.#rosters = rosters;
    this.#planned = image;
    this.#pipeline = new Pipeline({
      core: { plan: (before, question) => this.#plan(before, question), replay, encode },
      log,
      limits: {
        entryBytesMax: this.#led.config.maxMessageBytes,
        commandsInFlightMax: groupCommandsInFlightMax,
        bytesInFlightMax: groupBytesInFlightMax,
      },
      timers,
    });
    for (const [groupId, { wakeAt }] of rosters) {
      this.#alarms.set(groupId, wakeAt);
      this.#count(groupId, memberBytesOf(this.#latest, groupId));
    }
    this.#sessions.takeOver();
    void this.#forgetGoneTopics();
  }

  #plan(image: Image, question: Question): Decision<Image, CoordinatorRecord, null> {
    const { command } = question;
    const context = this.#host.context(this.#patterns);
    const plan = planGroup({ image, rosters: this.#rosters }, command, context);
    const group = plan.state.image.consumerGroups.get(command.groupId);
    // A refused heartbeat may have started to resolve a pattern too.
    const mayHaveUnusedPatterns =
      group?.members !== image.consumerGroups.get(command.groupId)?.members ||
      (plan.reply !== null && isFailure(plan.reply));
    if (mayHaveUnusedPatterns) this.#patterns.retain(command.groupId, group);
    question.plan = plan;
    this.#rosters = plan.state.rosters;
    if (plan.state.image.consumerGroups !== this.#planned.consumerGroups) {
      this.#sessions.onChanged(command.groupId);
    }
    this.#planned = plan.state.image;
    this.#alarms.set(command.groupId, plan.wakeAt);
    this.#count(command.groupId, memberBytesOf(plan.state, command.groupId));
    return { changes: plan.records, reply: null, state: plan.state.image };
  }

  /** Some have more to write than there is room for in one batch: they are carried out again. */
  async #complete(command: GroupCommand): Promise<GroupReply | null> {
    for (;;) {
      const reply = await this.#carryOut(command);
      if (reply === null || isFailure(reply) || reply.kind !== "remaining") return reply;
      if (reply.remaining === 0) return done;
    }
  }

  /** Null: whoever asks has to wait until a later command wakes him. */
  async #carryOut(command: GroupCommand): Promise<GroupReply | null> {
    const question: Question = { command, plan: null };
    const answer = await (this.#pipeline as Groups).submit(question);
    const lost = this.#whyLost(answer, command);
    const { plan } = question;
    if (plan === null) return lost;
    for (const { call, reply } of plan.woken) {
      const open = this.#open.get(call);
      open?.call.answer(lost ?? unlessOvertaken(this.#latest, open.command, reply));
      this.#open.delete(call);
    }
    // The image has gone back, and the roster has not.
    if (lost !== null && this.#trouble === null) this.#alarms.within(command.groupId, groupRetryMs);
    return lost ?? plan.reply;
  }

  #whyLost(answer: Answer<null>, { kind }: GroupCommand): Failure | null {
    switch (answer.outcome) {
      case "done":
        return null;
      case "failed":
        return answer.failure;
      case "tooLarge": {
        const { maxMessageBytes } = this.#led.config;
        const message = `a batch of ${answer.sizeBytes} bytes, and ${maxMessageBytes} may be`;
        const isCommit = kind === "commitOffsets";
        return failure(isCommit ? "INVALID_COMMIT_OFFSET_SIZE" : "UNKNOWN_SERVER_ERROR", message);
      }
      case "refused":
        return this.#trouble ?? notAvailable(this.#led);
      case "inDoubt":
        return notAvailable(this.#led);
      default:
        return unreachable(answer);
    }
  }

  #wake(groupId: string): void {
    if (this.#trouble === null) void this.#carryOut({ kind: "wakeGroup", groupId });
  }

  /** Also of topics that went while nobody coordinated these groups. */
  async #forgetGoneTopics(): Promise<void> {
    const images = { image: this.#planned, cluster: this.#host.view.image };
    for (const gone of offsetsOfGoneTopics(images)) {
      const reply = await this.#complete({ kind: "forgetTopic", ...gone });
      // What could not be forgotten now is found again by the next coordinator.
      if (reply === null || isFailure(reply)) return;
    }
  }
}

function mayWait({ kind }: GroupCommand): boolean {
  return kind === "joinGroup" || kind === "syncGroup";
}

function loading({ name }: LeaderReplica): Failure {
  return failure("COORDINATOR_LOAD_IN_PROGRESS", `${name} is being loaded: ask again soon`);
}

function tooMuch({ name }: LeaderReplica): Failure {
  const message = `too much is asked of the groups in ${name} at once: ask again soon`;
  return failure("COORDINATOR_NOT_AVAILABLE", message);
}

function unconfirmed({ name }: LeaderReplica): Failure {
  const message = `this broker could not confirm that it still leads ${name}; retry`;
  return failure("COORDINATOR_NOT_AVAILABLE", message);
}

function notAvailable(led: LeaderReplica): Failure {
  const why = led.checkAppendable(-1)?.message ?? `${led.name} may have got another leader`;
  return failure("COORDINATOR_NOT_AVAILABLE", `it is not certain to be written down: ${why}`);
}
