// The calls between brokers for single jobs. They are direct, because they may wait for a disk or
// an object store, and can have large responses.

import { bytes, partitionFields, peerMethod, quantity } from "@sordini/broker/feature";
import { jobActions, type JobEntries, type JobEntry, jobStates } from "@sordini/model";
import * as v from "valibot";

const text = v.nullable(v.string());
const number = v.nullable(v.number());
const partition = v.object(partitionFields);
const logFields = { topic: v.string(), partition: quantity };
/** The principal is charged for the window if the call loads it. */
const windowFields = { groupId: v.string(), partition, principal: v.string() };
const pageFields = { limit: quantity, bytesMax: quantity };

const entry: v.GenericSchema<unknown, JobEntry> = v.object({
  id: v.string(),
  batch: bytes,
  sizeBytes: quantity,
  isOmitted: v.boolean(),
  attempts: quantity,
  ...v.entriesFromList(["offset", "timestampMs", "dueAtMs", "failedAtMs"], number),
  ...v.entriesFromList(["topicId", "cron", "timeZone", "worker"], text),
  error: v.nullable(v.object({ name: v.string(), message: v.string(), stack: text })),
});
const entries: v.GenericSchema<unknown, JobEntries> = v.object({
  jobs: v.array(entry),
  cursor: text,
});

export type RequestOf<Method extends { request: v.GenericSchema }> = v.InferOutput<
  Method["request"]
>;

/** Lists the jobs of one partition, from the job whose id is `cursor`. Its leader serves it. */
export const listPartitionJobs = peerMethod({
  name: "listPartitionJobs",
  route: "direct",
  request: v.object({
    ...windowFields,
    ...pageFields,
    state: v.picklist(jobStates),
    cursor: text,
    customId: text,
  }),
  response: entries,
});

export const changePartitionJob = peerMethod({
  name: "changePartitionJob",
  route: "direct",
  request: v.object({
    ...windowFields,
    action: v.picklist(jobActions),
    id: v.string(),
  }),
  response: v.object({ isChanged: v.boolean() }),
});

export const readHandledJobs = peerMethod({
  name: "readHandledJobs",
  route: "direct",
  request: v.object({
    ...windowFields,
    letter: v.object({ ...logFields, offset: quantity }),
  }),
  response: v.object({ letterOffsets: v.pipe(v.array(quantity), v.readonly()) }),
});

/**
 * Reads dead letters at their leader. It has examined the `offsets` below `next`, or all if that is
 * null, and returns those that have a letter of this group and this partition of the queue.
 */
export const readLetters = peerMethod({
  name: "readLetters",
  route: "direct",
  request: v.object({
    partition,
    offsets: v.array(quantity),
    bytesMax: quantity,
    isWhole: v.boolean(),
    origin: v.object({ groupId: v.string(), ...logFields }),
  }),
  response: v.object({ jobs: v.array(entry), next: number }),
});

/** The topic's scheduler serves it. */
export const listScheduledJobs = peerMethod({
  name: "listScheduledJobs",
  route: "direct",
  request: v.object({ topicId: v.string(), limit: quantity, cursor: text, id: text }),
  response: entries,
});

/** The topic's scheduler serves it. */
export const listRepeatingJobs = peerMethod({
  name: "listRepeatingJobs",
  route: "direct",
  request: v.object({ topicId: v.string() }),
  response: v.object({
    repeatingJobs: v.array(v.object({ id: v.string(), cron: v.string(), timeZone: v.string() })),
    repeatingCount: quantity,
  }),
});

/** Tells whether a share group has state in a partition. Unlike a load, it creates none. */
export const findShareState = peerMethod({
  name: "findShareState",
  route: "direct",
  request: v.object({ groupId: v.string(), partition }),
  response: v.object({ exists: v.boolean() }),
});

/** Returns a consumer group's committed offset, or 0. Its coordinator serves it. */
export const readGroupOffset = peerMethod({
  name: "readGroupOffset",
  route: "direct",
  request: v.object({ groupId: v.string(), ...logFields, requireStable: v.boolean() }),
  response: v.object({ offset: quantity }),
});

/** Tells whether a consumer group has members. Its coordinator serves it. */
export const findGroupMembers = peerMethod({
  name: "findGroupMembers",
  route: "direct",
  request: v.object({ groupId: v.string() }),
  response: v.object({ exists: v.boolean() }),
});
