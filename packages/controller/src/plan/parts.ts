import { entriesPerRequestMax, failure, isFailure } from "@sordini/base";
import {
  type AlterReassignments,
  type Command,
  type CommandReply,
  type CreateTopics,
  type DeleteTopics,
  type ElectLeaders,
  changesPerPlanMax,
  type Image,
  type NewTopic,
  partitionsPerPlanMax,
  type Redirect,
  topicById,
  topicByName,
} from "@sordini/metadata";
import { partitionsPerPartMax, topicsPerPartMax } from "../limits.ts";

// A request for many topics is not atomic, so it does not have to be one entry that every node
// replays in a single event-loop tick. It is split into parts, which are committed one after
// another, and their replies are merged.

export interface PartsOptions {
  readonly defaultPartitions: number;
  /** The current metadata, for the partition counts of topics to delete. */
  readonly image: Image;
  readonly submit: (part: Command) => Promise<CommandReply | Redirect>;
}

/** Submits a command in parts and returns the merged reply. It stops at the first failed part. */
export async function submitInParts(
  command: Command,
  { submit, ...options }: PartsOptions,
): Promise<CommandReply | Redirect> {
  const parts = partsOf(command, options);
  const replies: CommandReply[] = [];
  for (const part of parts) {
    for (let isDone = false; !isDone;) {
      const reply = await submit(part);
      if (isFailure<CommandReply>(reply)) {
        // Earlier parts are committed, so the error must not suggest that nothing was applied.
        return replies.length === 0 ? reply : partiallyApplied(replies.length, reply);
      }
      replies.push(reply);
      isDone = !hasRemainingWork(part, reply);
    }
  }
  return replies.reduce(mergeReplies);
}

/** Returns true if the plan reached its size limit, so the same part must be submitted again. */
function hasRemainingWork(part: Command, reply: CommandReply): boolean {
  if (part.kind === "electLeaders" && reply.kind === "electLeaders") {
    return part.partitions === null && reply.results.length >= changesPerPlanMax;
  }
  return "remaining" in reply && reply.remaining > 0;
}

function partiallyApplied(count: number, { message, controllerId }: Redirect): Redirect {
  const done = count === 1 ? "the first part" : `the first ${count} parts`;
  const summary = `Only ${done} of the request took effect. The next part failed: ${message}`;
  return { ...failure("REQUEST_TIMED_OUT", summary), controllerId };
}

/** Splits a command, unless it is small or splitting would hide an error, such as a duplicate. */
function partsOf(
  command: Command,
  { defaultPartitions, image }: Omit<PartsOptions, "submit">,
): readonly Command[] {
  if (command.kind === "createTopics") return partsOfCreate(command, defaultPartitions);
  if (command.kind === "deleteTopics") return partsOfDelete(command, image);
  if (command.kind === "electLeaders" || command.kind === "alterReassignments") {
    return partsByPartition(command);
  }
  return [command];
}

function partsOfCreate(command: CreateTopics, defaultPartitions: number): readonly CreateTopics[] {
  const { topics } = command;
  const sizeOf = ({ partitions, assignments }: NewTopic) =>
    assignments.length || (partitions === -1 ? defaultPartitions : partitions);
  const partitions = topics.reduce((sum, topic) => sum + sizeOf(topic), 0);
  if (topics.length <= 1 || topics.length > entriesPerRequestMax) return [command];
  if (!(partitions <= partitionsPerPlanMax)) return [command];
  if (new Set(topics.map(({ name }) => name)).size < topics.length) return [command];
  return groupIntoParts(topics, sizeOf).map((part) => ({ ...command, topics: part }));
}

/** A request that lists a topic twice is not split, so that the planner detects the duplicate. */
function partsOfDelete(command: DeleteTopics, image: Image): readonly DeleteTopics[] {
  const { names, topicIds } = command;
  const references = [
    ...names.map((name) => ({ name, topic: topicByName(image, name) })),
    ...topicIds.map((topicId) => ({ topicId, topic: topicById(image, topicId) })),
  ];
  const count = references.length;
  if (count <= 1 || count > entriesPerRequestMax) return [command];
  if (new Set(names).size + new Set(topicIds).size < count) return [command];
  const known = references.flatMap(({ topic }) => topic ?? []);
  if (new Set(known).size < known.length) return [command];
  return groupIntoParts(references, ({ topic }) => topic?.partitions.size ?? 0).map((part) => ({
    ...command,
    names: part.flatMap((reference) => ("name" in reference ? reference.name : [])),
    topicIds: part.flatMap((reference) => ("topicId" in reference ? reference.topicId : [])),
  }));
}

/** Groups topics in order into parts that each fit one entry. A topic is never split. */
function groupIntoParts<T>(
  topics: readonly T[],
  partitionsOf: (topic: T) => number,
): readonly T[][] {
  const parts: T[][] = [[]];
  let size = 0;
  for (const topic of topics) {
    const last = parts.at(-1) as T[];
    size += partitionsOf(topic);
    const fits = last.length < topicsPerPartMax && size <= partitionsPerPartMax;
    if (fits || last.length === 0) last.push(topic);
    else {
      parts.push([topic]);
      size = partitionsOf(topic);
    }
  }
  return parts;
}

function partsByPartition<C extends ElectLeaders | AlterReassignments>(command: C): readonly C[] {
  const { partitions } = command;
  if (partitions === null || partitions.length > partitionsPerPlanMax) return [command];
  const parts: C[] = [];
  for (let from = 0; from === 0 || from < partitions.length; from += changesPerPlanMax) {
    parts.push({ ...command, partitions: partitions.slice(from, from + changesPerPlanMax) });
  }
  return parts;
}

function mergeReplies(before: CommandReply, after: CommandReply): CommandReply {
  if (before.kind === "createTopics" && after.kind === "createTopics") {
    return { kind: "createTopics", topics: [...before.topics, ...after.topics] };
  }
  if (before.kind === "deleteTopics" && after.kind === "deleteTopics") {
    return { kind: "deleteTopics", topics: [...before.topics, ...after.topics] };
  }
  if (before.kind === "electLeaders" && after.kind === "electLeaders") {
    return { kind: "electLeaders", results: [...before.results, ...after.results] };
  }
  if (before.kind === "alterReassignments" && after.kind === "alterReassignments") {
    return { kind: "alterReassignments", results: [...before.results, ...after.results] };
  }
  if (before.kind === "setBrokerMode" && after.kind === "setBrokerMode") {
    return { ...after, leadersMoved: before.leadersMoved + after.leadersMoved };
  }
  return after;
}
