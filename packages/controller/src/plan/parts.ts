import { failure, isFailure } from "@sordini/base";
import {
  type Command,
  type CommandReply,
  type CreateTopics,
  type DeleteTopics,
  type ElectLeaders,
  electionsPerPlanMax,
  type Image,
  type NewTopic,
  partitionsPerPlanMax,
  type Redirect,
  topicById,
  topicByName,
  topicsPerPlanMax,
} from "@sordini/metadata";
import { partitionsPerPartMax, topicsPerPartMax } from "../limits.ts";

// A request that names many topics promises nothing about all of them together, so it need not be
// one entry, which every node would have to replay in one turn of its event loop. It is planned and
// committed in parts, one after the other, and answered as one.

export interface PartsOptions {
  readonly defaultPartitions: number;
  /** How wide the topics are that a request deletes. */
  readonly image: Image;
  readonly submit: (part: Command) => Promise<CommandReply | Redirect>;
}

export async function submitInParts(
  command: Command,
  { submit, ...options }: PartsOptions,
): Promise<CommandReply | Redirect> {
  const parts = partsOf(command, options);
  const replies: CommandReply[] = [];
  for (const part of parts) {
    for (let isDone = false; !isDone; ) {
      const reply = await submit(part);
      if (isFailure<CommandReply>(reply)) {
        // What the parts before did is done: to say "not taken" would be asking for it again.
        return replies.length === 0 ? reply : partiallyApplied(replies.length, reply);
      }
      replies.push(reply);
      isDone = !leavesMore(part, reply);
    }
  }
  return replies.reduce(joined);
}

/** Where only the image tells how much there is to do, a plan does what it has room for. */
function leavesMore(part: Command, reply: CommandReply): boolean {
  if (part.kind === "electLeaders" && reply.kind === "electLeaders") {
    return part.partitions === null && reply.results.length >= electionsPerPlanMax;
  }
  return "remaining" in reply && reply.remaining > 0;
}

function partiallyApplied(count: number, { message, controllerId }: Redirect): Redirect {
  const done = count === 1 ? "the first part" : `the first ${count} parts`;
  const what = `${done} of the request took effect, of the next one is known: ${message}`;
  return { ...failure("REQUEST_TIMED_OUT", what), controllerId };
}

/** `command` alone where it is small, or where only the whole tells what is wrong with it. */
function partsOf(
  command: Command,
  { defaultPartitions, image }: Omit<PartsOptions, "submit">,
): readonly Command[] {
  if (command.kind === "createTopics") return partsOfCreate(command, defaultPartitions);
  if (command.kind === "deleteTopics") return partsOfDelete(command, image);
  if (command.kind === "electLeaders") return partsOfElect(command);
  return [command];
}

function partsOfCreate(command: CreateTopics, defaultPartitions: number): readonly CreateTopics[] {
  const { topics } = command;
  const sizeOf = ({ partitions, assignments }: NewTopic) =>
    assignments.length || (partitions === -1 ? defaultPartitions : partitions);
  const partitions = topics.reduce((sum, topic) => sum + sizeOf(topic), 0);
  if (topics.length <= 1 || topics.length > topicsPerPlanMax) return [command];
  if (!(partitions <= partitionsPerPlanMax)) return [command];
  if (new Set(topics.map(({ name }) => name)).size < topics.length) return [command];
  return packed(topics, sizeOf).map((part) => ({ ...command, topics: part }));
}

/** A topic that is named twice is refused, and only who sees all mentions finds it. */
function partsOfDelete(command: DeleteTopics, image: Image): readonly DeleteTopics[] {
  const { names, topicIds } = command;
  const mentions = [
    ...names.map((name) => ({ name, topic: topicByName(image, name) })),
    ...topicIds.map((topicId) => ({ topicId, topic: topicById(image, topicId) })),
  ];
  const count = mentions.length;
  if (count <= 1 || count > topicsPerPlanMax) return [command];
  if (new Set(names).size + new Set(topicIds).size < count) return [command];
  const known = mentions.flatMap(({ topic }) => topic ?? []);
  if (new Set(known).size < known.length) return [command];
  return packed(mentions, ({ topic }) => topic?.partitions.size ?? 0).map((part) => ({
    ...command,
    names: part.flatMap((mention) => ("name" in mention ? mention.name : [])),
    topicIds: part.flatMap((mention) => ("topicId" in mention ? mention.topicId : [])),
  }));
}

/** In order, each part small enough for one entry; one topic is never cut. */
function packed<T>(topics: readonly T[], partitionsOf: (topic: T) => number): readonly T[][] {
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

function partsOfElect(command: ElectLeaders): readonly ElectLeaders[] {
  const { partitions } = command;
  if (partitions === null || partitions.length > partitionsPerPlanMax) return [command];
  const parts: ElectLeaders[] = [];
  for (let from = 0; from === 0 || from < partitions.length; from += electionsPerPlanMax) {
    parts.push({ ...command, partitions: partitions.slice(from, from + electionsPerPlanMax) });
  }
  return parts;
}

function joined(before: CommandReply, after: CommandReply): CommandReply {
  if (before.kind === "createTopics" && after.kind === "createTopics") {
    return { kind: "createTopics", topics: [...before.topics, ...after.topics] };
  }
  if (before.kind === "deleteTopics" && after.kind === "deleteTopics") {
    return { kind: "deleteTopics", topics: [...before.topics, ...after.topics] };
  }
  if (before.kind === "electLeaders" && after.kind === "electLeaders") {
    return { kind: "electLeaders", results: [...before.results, ...after.results] };
  }
  return after;
}
