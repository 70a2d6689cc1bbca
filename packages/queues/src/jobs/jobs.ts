import { type Failure, failure, groupTextLengthMax, isFailure, type Millis } from "@sordini/base";
import {
  type Call,
  type CallPeer,
  type GroupsApi,
  internalTimeoutMs,
  type MetadataSync,
  serving,
} from "@sordini/broker/feature";
import { topicByName, type TopicImage } from "@sordini/metadata";
import {
  formatJobId,
  type HandledOffsets,
  jobActions,
  type JobChange,
  type JobEntries,
  type JobEntry,
  type JobLocation,
  jobPageMax,
  type JobQuery,
  jobStates,
  type LetterQuery,
  parseJobId,
} from "@sordini/model";
import { jobPageMsMax } from "../limits.ts";
import type { Scheduler } from "../scheduler/scheduler.ts";
import { brokerItself } from "../share/queue-calls.ts";
import {
  changePartitionJob,
  findGroupMembers,
  findShareState,
  listPartitionJobs,
  listRepeatingJobs,
  listScheduledJobs,
  readGroupOffset,
  readHandledJobs,
  type RequestOf,
} from "./calls.ts";
import { deduct } from "./dead-jobs.ts";
import { invalidCursor, listRepeating, listScheduled } from "./scheduled-jobs.ts";
import type { JobsHost } from "./scope.ts";

export interface JobsOptions extends JobsHost {
  readonly sync: MetadataSync;
  readonly groups: GroupsApi;
  readonly scheduler: Scheduler;
  readonly callPeer: CallPeer;
}

type PartitionsQuery = JobQuery & { readonly customId?: string | null };

const noJobs: JobEntries = { jobs: [], cursor: null };
const topicGone = failure(
  "INVALID_RECORD_STATE",
  "The job was listed in another topic, or its topic was deleted or created again. List it again.",
);

/** Serves a client's request for single jobs, by calling the brokers that have their state. */
export class Jobs {
  readonly peerCalls = [
    serving(findShareState, (request, ms) => this.#findShareState(request, ms)),
    serving(findGroupMembers, ({ groupId }, ms) => this.#findGroupMembers(groupId, ms)),
    serving(readGroupOffset, (request, ms) => this.#readGroupOffset(request, ms)),
    serving(listScheduledJobs, async (request, ms) => {
      const found = await this.#options.scheduler.read(request.topicId, ms);
      return isFailure(found) ? found : listScheduled(found, request, this.#options.crc32c);
    }),
    serving(listRepeatingJobs, async ({ topicId }, ms) => {
      const found = await this.#options.scheduler.read(topicId, ms);
      return isFailure(found) ? found : listRepeating(found.schedule);
    }),
  ];
  readonly #options: JobsOptions;

  constructor(options: JobsOptions) {
    this.#options = options;
  }

  /** Returns one page. It can be short or empty and still have a cursor. */
  async list(query: JobQuery, call: Call): Promise<JobEntries | Failure> {
    const { state, id, limit } = query;
    if (!jobStates.includes(state)) return invalid(`The state must be one of ${jobStates.join()}`);
    if (limit < 1 || limit > jobPageMax.count) {
      return invalid(`The limit must be from 1 to ${jobPageMax.count}, but is ${limit}`);
    }
    const topic = await this.#findTopic(query);
    if (isFailure<TopicImage>(topic)) return topic;
    if (state === "scheduled") return this.#listScheduled(topic, query);
    if (id === null) return this.#listPartitions(topic, query, call);
    const job = parseJobId(id);
    if (job.kind === "scheduled" && state !== "dead") {
      return this.#listPartitions(topic, { ...query, id: null, customId: job.id }, call);
    }
    if (!canHaveState(job, state)) return noJobs;
    const page = await this.#listPartitions(topic, { ...query, cursor: id, limit: 1 }, call);
    if (isFailure<JobEntries>(page)) return page;
    return { jobs: page.jobs.filter((each) => each.id === formatJobId(job)), cursor: null };
  }

  /** Resolves once the change, or the state that forbids it, is durable. */
  async change(change: JobChange, { caller }: Call): Promise<{ isChanged: boolean } | Failure> {
    const { groupId, action, id } = change;
    if (!jobActions.includes(action)) {
      return invalid(`The action must be one of ${jobActions.join()}`);
    }
    const topic = await this.#findTopic(change);
    if (isFailure<TopicImage>(topic)) return topic;
    const job = parseJobId(id);
    const { image } = this.#options.view;
    const holder = job.kind === "dead" ? topicByName(image, job.letter.topic) : topic;
    if (change.topicId && change.topicId !== holder?.topicId) return topicGone;
    if (job.kind === "scheduled" || !topic.partitions.has(job.partition)) {
      return { isChanged: false };
    }
    const partition = { topicId: topic.topicId, partition: job.partition };
    const request = { groupId, partition, principal: caller.principal, action, id };
    return this.#options.calls.callLeader(changePartitionJob, request, internalTimeoutMs);
  }

  /** The query comes from a record's headers, so a queue that does not exist is no error. */
  async listHandled(query: LetterQuery, { caller }: Call): Promise<HandledOffsets | Failure> {
    const { groupId, letter } = query;
    if (Math.min(letter.partition, letter.offset) < 0) {
      return invalid("A partition or an offset must not be negative");
    }
    // A broker that is starting or behind may not know the queue yet. If it responded that nothing
    // was handled, a redrive would send the jobs that were retried or removed.
    const { view, sync } = this.#options;
    const isKnown = topicByName(view.image, query.topic)?.partitions.has(query.partition);
    if (!isKnown && !(await sync.barrier(internalTimeoutMs))) {
      return failure("LEADER_NOT_AVAILABLE", "This broker has not caught up with the metadata");
    }
    const topic = await this.#findTopic(query);
    if (isFailure<TopicImage>(topic) || !topic.partitions.has(query.partition)) {
      return { letterOffsets: [] };
    }
    const partition = { topicId: topic.topicId, partition: query.partition };
    const request = { groupId, partition, principal: caller.principal, letter };
    return this.#options.calls.callLeader(readHandledJobs, request, internalTimeoutMs);
  }

  /** Lists a topic's repeating jobs, without their contents. */
  async listRepeating(name: string) {
    const { view, scheduler, callPeer } = this.#options;
    const topic = view.topicState(name);
    if (isFailure(topic)) return topic;
    const { topicId } = topic;
    const timeoutMs = internalTimeoutMs;
    const nodeId = await scheduler.findCoordinator(topicId, timeoutMs);
    if (typeof nodeId !== "number") return nodeId ?? { repeatingJobs: [], repeatingCount: 0 };
    return callPeer(listRepeatingJobs, { topicId }, { nodeId, timeoutMs });
  }

  /** A cursor is the id of the next job, or the number of the next partition. */
  async #listPartitions(
    { topicId, partitions }: TopicImage,
    { groupId, state, limit, cursor: given, id, customId = null }: PartitionsQuery,
    { caller: { principal } }: Call,
  ): Promise<JobEntries | Failure> {
    const { calls, clock } = this.#options;
    const start = given === null || /^\d{1,9}$/.test(given) ? null : parseJobId(given);
    if (start !== null && !canHaveState(start, state)) return invalidCursor(given ?? "");
    const first = start?.partition ?? Number(given);
    const endMs = clock.monotonicMs() + jobPageMsMax;
    const left: { limit: number; bytesMax: number } = { limit, bytesMax: jobPageMax.bytes };
    const jobs: JobEntry[] = [];
    for (let index = first; index < partitions.size; index++) {
      if (clock.monotonicMs() > endMs) return { jobs, cursor: String(index) };
      const cursor = index === first && start !== null ? given : null;
      const partition = { topicId, partition: index };
      const request = { ...left, groupId, partition, principal, state, cursor, customId };
      const page = await calls.callLeader(listPartitionJobs, request, internalTimeoutMs);
      if (isFailure<JobEntries>(page)) return page;
      jobs.push(...page.jobs);
      if (page.cursor !== null || id !== null) return { jobs, cursor: page.cursor };
      deduct(left, page.jobs);
    }
    return { jobs, cursor: null };
  }

  async #listScheduled({ topicId }: TopicImage, { limit, cursor, id }: JobQuery) {
    const { scheduler, callPeer } = this.#options;
    const job = id === null ? null : parseJobId(id);
    if (job !== null && job.kind !== "scheduled") return noJobs;
    const timeoutMs = internalTimeoutMs;
    const nodeId = await scheduler.findCoordinator(topicId, timeoutMs);
    if (typeof nodeId !== "number") return nodeId ?? noJobs;
    const request = { topicId, limit, cursor, id: job?.id ?? null };
    return callPeer(listScheduledJobs, request, { nodeId, timeoutMs });
  }

  async #findTopic({ groupId, topic }: Pick<JobQuery, "groupId" | "topic">) {
    const { view, sync } = this.#options;
    if (groupId.length === 0 || groupId.length > groupTextLengthMax) {
      const message = `A group id must have 1 to ${groupTextLengthMax} characters`;
      return failure("INVALID_GROUP_ID", message);
    }
    // The client may have learned of the topic, or of more partitions, before this broker.
    await sync.catchUp();
    return topicByName(view.image, topic) ?? (view.topicState(topic) as Failure);
  }

  async #findShareState(request: RequestOf<typeof findShareState>, timeoutMs: Millis) {
    const call = { caller: brokerItself, timeoutMs };
    const known = await this.#options.groups.readShareProgress(request.groupId, call);
    if (isFailure<typeof known>(known)) return known;
    const { topicId, partition } = request.partition;
    const found = known.find((each) => each.topicId === topicId && each.partition === partition);
    return { exists: Boolean(found?.progress) };
  }

  async #findGroupMembers(groupId: string, timeoutMs: Millis) {
    const { groups } = this.#options;
    const call = { caller: brokerItself, timeoutMs };
    const modern = await groups.describeConsumerGroups([groupId], call);
    for (const group of [...modern, ...(await groups.describe([groupId], call))]) {
      if ("members" in group && group.members.length > 0) return { exists: true };
      if ("error" in group && group.error !== "GROUP_ID_NOT_FOUND") return group;
    }
    return { exists: false };
  }

  async #readGroupOffset(request: RequestOf<typeof readGroupOffset>, timeoutMs: Millis) {
    const { groupId, topic, partition, requireStable } = request;
    const [offsets = []] = await this.#options.groups.fetchOffsets(
      [{ groupId, partitions: [{ topic, partition }], member: null, requireStable }],
      { caller: brokerItself, timeoutMs },
    );
    if (isFailure<typeof offsets>(offsets)) return offsets;
    const [fetched] = offsets;
    return fetched?.failure ?? { offset: Math.max(0, fetched?.committed?.offset ?? 0) };
  }
}

function invalid(message: string): Failure {
  return failure("INVALID_REQUEST", message);
}

function canHaveState(
  job: JobLocation,
  state: JobQuery["state"],
): job is Exclude<JobLocation, { kind: "scheduled" }> {
  return job.kind === "record" || (job.kind === "dead" && state === "dead");
}
