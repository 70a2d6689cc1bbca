import {
  type Clock,
  type Crc32c,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type LogSink,
  type Millis,
  type NodeId,
  quoted,
  randomUuid,
  type Rng,
  type Timers,
} from "@sordini/base";
import {
  checkNames,
  checkReader,
  type ConsumerGroupDescription,
  type CoordinatorState,
  describeConsumerGroup,
  describeGroup,
  type FetchedOffset,
  fetchOffsets,
  type GroupCommand,
  type GroupDescription,
  type GroupReply,
  type ListedGroup,
  listGroups,
  stateOf,
} from "@sordini/coordinators";
import { compareText, type TopicDelta } from "@sordini/metadata";
import type { Call } from "../admission/caller.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { MetadataChange } from "../controller/metadata-feed.ts";
import type { MetadataSync } from "../controller/metadata-sync.ts";
import {
  groupCallMsMax,
  groupLoadWaitMsMax,
  groupLogRetryMs,
  groupMentionsMax,
  patternMatchesPerTickMax,
  patternMsPerTickMax,
} from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type {
  AskedCommand,
  GroupCall,
  GroupsApi,
  MemberName,
  MemberSession,
  OffsetsAsked,
  ReplyOf,
  MemberEvents,
} from "./api.ts";
import { Conditions } from "./conditions.ts";
import { Coordinator, type CoordinatorHost } from "./coordinator.ts";
import { MemberMemory } from "./member-memory.ts";
import { sessionMemberPrefix } from "./member-sessions.ts";
import { parsePattern } from "./internal-topic-patterns.ts";
import { OffsetsTopic, offsetsTopic, type OffsetsTopicOptions } from "./offsets-topic.ts";
import { OpenCall } from "./open-call.ts";
import { RecordBatches } from "./record-batches.ts";
import { SettingsInForce } from "./settings.ts";
import type { MatchTopics } from "./resolved-patterns.ts";

export interface GroupsOptions extends OffsetsTopicOptions {
  readonly nodeId: NodeId;
  readonly view: ClusterView;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
  readonly rng: Rng;
  readonly crc32c: Crc32c;
  readonly log: LogSink;
  readonly matchTopics: MatchTopics;
  readonly sync: MetadataSync;
  /** See `GroupLogOptions`. */
  readonly isInTouch: () => boolean;
}

/** The consumer groups that this broker coordinates. */
export class Groups implements GroupsApi {
  readonly #options: GroupsOptions;
  readonly #topic: OffsetsTopic;
  readonly #host: Omit<CoordinatorHost, "onLoaded" | "onLost" | "onEnded">;
  /** By partition of `__consumer_offsets`, for those that are led here. */
  readonly #coordinators = new Map<number, Coordinator>();
  /** Who waits until a coordinator has loaded. */
  readonly #loading: Conditions;
  #lastCall = 0;

  constructor(options: GroupsOptions) {
    const { view, clock, rng, crc32c } = options;
    this.#options = options;
    this.#topic = new OffsetsTopic(options);
    this.#loading = new Conditions(options.wheel);
    const settings = new SettingsInForce(view);
    const batches = new RecordBatches({ clock, crc32c });
    const memory = new MemberMemory(options.log, () => settings.current.memberBytesMax);
    this.#host = {
      ...options,
      memory,
      scheduler: new FairScheduler({
        timers: options.timers,
        costPerTick: patternMatchesPerTickMax,
        timeSlice: { clock, ms: patternMsPerTickMax },
      }),
      encode: (records) => batches.encode(records),
      context: (patterns) => ({
        now: clock.monotonicMs(),
        wallMs: clock.wallMs(),
        rng,
        settings: settings.current,
        cluster: view.image,
        patterns,
        memberBytes: memory.bytes,
      }),
    };
  }

  /** This broker leads the partition, from now on or still. */
  begun(led: LeaderReplica): void {
    const { partition, topicId } = led.ref;
    if (this.#options.view.image.topicIds.get(offsetsTopic) !== topicId) return;
    if (!this.#coordinators.has(partition)) this.#coordinate(led);
  }

  #coordinate(led: LeaderReplica): void {
    const { partition } = led.ref;
    const coordinator: Coordinator = new Coordinator(led, {
      ...this.#host,
      onLost: () => {
        this.#options.timers.after(groupLogRetryMs, () => {
          if (this.#coordinators.get(partition) !== coordinator) return;
          coordinator.retire();
          this.#coordinate(led);
        });
      },
      onLoaded: () => this.#loading.look(),
      onEnded: () => {
        this.#coordinators.delete(partition);
        this.#loading.look();
      },
    });
    this.#coordinators.set(partition, coordinator);
    coordinator.start();
  }

  onMetadata({ delta }: MetadataChange): void {
    this.#topic.onNews();
    this.#loading.look();
    const names = new Set(delta.topics.filter(hasOtherPartitions).map(({ name }) => name));
    if (names.size === 0) return;
    const isAnyGone = delta.topics.some(({ change }) => change === "deleted");
    for (const coordinator of this.#coordinators.values()) {
      coordinator.onTopics(names);
      if (isAnyGone) coordinator.onTopicsGone();
    }
  }

  coordinatorOf(groupId: string, { timeoutMs }: Call): Promise<NodeId | Failure> {
    return this.#topic.leaderOf(groupId, timeoutMs);
  }

  submit<C extends AskedCommand>(asked: C, { caller, timeoutMs }: Call): GroupCall<C> {
    const { promise: reply, resolve } = Promise.withResolvers<ReplyOf<C> | Failure>();
    this.#lastCall += 1;
    // A coordinator answers a command in its own kind; only the types cannot say it.
    const tell = (answer: GroupReply): void => resolve(answer as ReplyOf<C> | Failure);
    const call = new OpenCall<GroupReply>(this.#lastCall, this.#options.wheel, tell);
    call.start(msOf({ timeoutMs }));
    const clientHost = `/${caller.address.replace(/:\d+$/, "")}`;
    const client = { call: call.id, clientId: caller.clientId, clientHost };
    void this.#carryOut({ ...client, ...asked }, call);
    return { reply, cancel: () => call.cancel() };
  }

  async #carryOut(command: GroupCommand, call: OpenCall): Promise<void> {
    const compiling = this.#compilePattern(command, call);
    if (compiling !== null) await compiling;
    const coordinator = this.#find(command.groupId) ?? (await this.#findSoon(command.groupId));
    if (call.isOver) return;
    if (isFailure<Coordinator>(coordinator)) return call.answer(coordinator);
    await coordinator.submit(command, call);
  }

  /**
   * A plan validates the pattern of a heartbeat by compiling it. Doing that first, within the
   * scheduler's budget, keeps a burst of large patterns from stalling the event loop.
   */
  #compilePattern(command: GroupCommand, call: OpenCall): Promise<void> | null {
    const pattern = command.kind === "consumerHeartbeat" ? command.subscribedTopicRegex : null;
    if (pattern === null || pattern === "") return null;
    const compile = (): void => {
      if (!call.isOver) this.#options.matchTopics(parsePattern(pattern).expression, []);
    };
    const { scheduler } = this.#host;
    if (scheduler.tryStart(call)) {
      compile();
      return null;
    }
    return new Promise((resolve) => scheduler.enqueue(call, () => resolve(compile())));
  }

  async openSession(asked: MemberName, events: MemberEvents): Promise<MemberSession | Failure> {
    const { groupId } = asked;
    const memberId = asked.memberId || sessionMemberPrefix + randomUuid(this.#options.rng);
    const refused = checkNames(groupId, [memberId]);
    if (refused !== null) return refused;
    const coordinator = this.#find(groupId) ?? (await this.#findSoon(groupId));
    if (isFailure<Coordinator>(coordinator)) return coordinator;
    return coordinator.openSession({ groupId, memberId }, events);
  }

  fetchOffsets(
    asked: readonly OffsetsAsked[],
    call: Call,
  ): Promise<readonly (readonly FetchedOffset[] | Failure)[]> {
    const refused = checkMentions(
      "group",
      asked.map(({ groupId }) => groupId),
    );
    const answers = asked.map(async ({ groupId, partitions, reader }) => {
      if (refused !== null) return refused;
      const state = await this.#stateOf(groupId, { ...call, isNewest: true });
      if (isFailure<CoordinatorState>(state)) return state;
      const { image } = state;
      const { image: cluster } = this.#options.view; // not older than the offsets
      const stranger = reader === null ? null : checkReader(image, groupId, reader);
      if (stranger !== null) return stranger;
      const fetched = fetchOffsets({ image, cluster }, groupId, partitions);
      const found = fetched.flatMap(({ committed }) => committed ?? []);
      return checkMentions("partition", found) ?? fetched;
    });
    return Promise.all(answers);
  }

  async list(
    call: Call,
    partitions: readonly number[] = [...this.#coordinators.keys()],
  ): Promise<readonly ListedGroup[] | Failure> {
    const asked = partitions.map(async (partition) => {
      const state = this.#coordinators.get(partition)?.state({ isNewest: false });
      if (state !== undefined) return this.#inTime(state, call);
      return failure("NOT_COORDINATOR", `this broker does not lead ${offsetsTopic}-${partition}`);
    });
    const groups: ListedGroup[] = [];
    for (const state of await Promise.all(asked)) {
      if (isFailure<CoordinatorState>(state)) return state;
      for (const group of listGroups(state)) groups.push(group);
    }
    return groups.sort((a, b) => compareText(a.groupId, b.groupId));
  }

  describe(
    groupIds: readonly string[],
    call: Call,
  ): Promise<readonly (GroupDescription | Failure)[]> {
    return this.#describe(groupIds, call, describeGroup);
  }

  describeConsumerGroups(
    groupIds: readonly string[],
    call: Call,
  ): Promise<readonly (ConsumerGroupDescription | Failure)[]> {
    return this.#describe(groupIds, call, (state, groupId) => {
      const name = quoted(groupId);
      const isClassic = stateOf(state, groupId) !== "Dead";
      const message = isClassic ? `group ${name} is a classic one` : `there is no group ${name}`;
      return describeConsumerGroup(state, groupId) ?? failure("GROUP_ID_NOT_FOUND", message);
    });
  }

  #describe<D extends object>(
    groupIds: readonly string[],
    call: Call,
    describe: (state: CoordinatorState, groupId: string) => D,
  ): Promise<readonly (D | Failure)[]> {
    const refused = checkMentions("group", groupIds);
    const described = groupIds.map(async (groupId) => {
      if (refused !== null) return refused;
      const state = await this.#stateOf(groupId, { ...call, isNewest: false });
      return isFailure<CoordinatorState>(state) ? state : describe(state, groupId);
    });
    return Promise.all(described);
  }

  async #stateOf(
    groupId: string,
    how: Call & { readonly isNewest: boolean },
  ): Promise<CoordinatorState | Failure> {
    const coordinator = this.#find(groupId) ?? (await this.#findSoon(groupId));
    return isFailure<Coordinator>(coordinator)
      ? coordinator
      : this.#inTime(coordinator.state(how), how);
  }

  /** A coordinator that is cut off may never know what it is asked. */
  #inTime<T extends object>(answer: Promise<T | Failure>, call: Call): Promise<T | Failure> {
    return new Promise((resolve) => {
      const open = new OpenCall<T>(0, this.#options.wheel, resolve);
      open.start(msOf(call));
      void answer.then((reply) => open.answer(reply));
    });
  }

  /** Null: it will be known soon. */
  #find(groupId: string): Coordinator | Failure | null {
    const { partition = -1, leader = -1 } = this.#topic.partitionOf(groupId) ?? {};
    const coordinator = this.#coordinators.get(partition);
    if (coordinator !== undefined) return coordinator.isLoading ? null : coordinator;
    // The metadata is a little ahead of the replicas.
    if (leader === this.#options.nodeId) return null;
    const message = `this broker does not coordinate group ${quoted(groupId)}`;
    return failure("NOT_COORDINATOR", message);
  }

  /** Most logs are loaded sooner than somebody would ask again, and some clients take it ill. */
  async #findSoon(groupId: string): Promise<Coordinator | Failure> {
    await this.#loading.until(() => this.#find(groupId) !== null, groupLoadWaitMsMax);
    const message = `this broker has yet to load group ${quoted(groupId)}: ask again soon`;
    return this.#find(groupId) ?? failure("COORDINATOR_LOAD_IN_PROGRESS", message);
  }
}

/** A mention takes a few bytes and its answer kilobytes, or megabytes. */
function checkMentions(what: string, mentioned: readonly unknown[]): Failure | null {
  const alike = [...Map.groupBy(mentioned, (each) => each).values()];
  if (alike.every(({ length }) => length <= groupMentionsMax)) return null;
  return failure("INVALID_REQUEST", `the request names one ${what} many times; name each once`);
}

function msOf({ timeoutMs }: Pick<Call, "timeoutMs">): Millis {
  return Math.min(Math.max(0, timeoutMs), groupCallMsMax);
}

/** Most changes of a topic are of who leads it, and nothing to its readers' groups. */
function hasOtherPartitions({ change, partitions }: TopicDelta): boolean {
  return change !== "changed" || partitions.some(({ before }) => before === null);
}
