// A name may come to stand for something else while a dialog is open. Each change therefore carries
// the identity of what its page has shown, and is refused here if that is out of date.

import type { Admin, ClientApi, SchemaRegistry } from "@sordini/client";
import * as v from "valibot";
import { EndpointError } from "./failures.ts";
import { wholeNumber } from "./inputs.ts";

const topics = v.array(v.object({ topic: v.string(), topicId: v.string() }));
const offset = v.object({ topic: v.string(), partition: wholeNumber, offset: wholeNumber });

/** What identifies each kind of target. Null stands for the kinds that have only a name. */
export const identities = {
  topic: v.object({ topics }),
  /** A queue's jobs are the records of its topics. */
  queue: v.object({ topics }),
  /** A group has no id. Its offsets stand in for one, and are null while it has members. */
  group: v.object({ topics, offsets: v.nullable(v.array(offset)) }),
  /** The version that is changed, or the newest one for a whole subject, with its schema id. */
  subject: v.object({ version: wholeNumber, id: wholeNumber }),
  none: null,
};

export type TargetKind = keyof typeof identities;

/** The field that a change of this kind has besides its input. */
export type Targeted<Kind extends TargetKind> = (typeof identities)[Kind] extends v.GenericSchema
  ? { readonly target: v.InferOutput<(typeof identities)[Kind]> }
  : unknown;

export async function identify(admin: Admin, names: readonly string[]) {
  const described = await admin.describeTopics([...new Set(names)]);
  return { topics: described.map(({ name, topicId }) => ({ topic: name, topicId })) };
}

/** Returns the id for a request that takes one, so that the broker checks it too. */
export function topicIdOf({ topic, target }: { topic: string } & Targeted<"topic">): string {
  return target.topics.find((each) => each.topic === topic)?.topicId as string;
}

/** A row without a topic is a partition of the input's `topic`. */
type Named = string | { readonly topic?: string };

/** These are all the fields in which an input may name the topics that it changes. */
type TopicChange = Targeted<"topic"> &
  Partial<Record<"topic" | "to" | "queue", Named>> &
  Partial<Record<"topics" | "allowedTopics" | "partitions" | "offsets", readonly Named[]>>;
type GroupChange = TopicChange & Targeted<"group"> & { readonly group: string };
type SubjectChange = Targeted<"subject"> & { readonly subject: string; readonly version?: number };

const nameOf = (named?: Named) => (typeof named === "string" ? named : named?.topic);

/** Throws unless the target covers the change, and is still what the page has shown. */
export async function refuseRecreated(client: ClientApi, kind: TargetKind, input: unknown) {
  if (kind === "none") return;
  if (kind === "subject") return refuseOtherSchema(client.schemaRegistry(), input as SubjectChange);
  await refuseOtherTopics(client.admin(), input as TopicChange);
  if (kind === "group") await refuseOtherOffsets(client.admin(), input as GroupChange);
}

async function refuseOtherTopics(admin: Admin, { target, ...input }: TopicChange) {
  const shown = new Map(target.topics.map(({ topic, topicId }) => [topic, topicId]));
  const lists = [input.topics, input.allowedTopics, input.partitions, input.offsets];
  for (const name of [input.topic, input.to, input.queue, ...lists].flat().map(nameOf)) {
    if (name === undefined || shown.has(name)) continue;
    throw new EndpointError(`The target lacks the topic "${name}".`);
  }
  for (const { topic, topicId } of (await identify(admin, [...shown.keys()])).topics) {
    if (shown.get(topic) !== topicId) throw refusal(`topic "${topic}" was created again`);
  }
}

/** An offset that is gone does not count, because the change can no longer harm it. */
async function refuseOtherOffsets(admin: Admin, { group, topics, target }: GroupChange) {
  // A group with members can lose the offsets of single topics, but cannot be deleted.
  if (target.offsets === null && topics) return;
  if (target.offsets === null)
    throw new EndpointError("The target lacks the offsets of the group.");
  const keyOf = (row: v.InferOutput<typeof offset>) =>
    [row.topic, row.partition, row.offset].join();
  const shown = new Set(target.offsets.map(keyOf));
  const changed = topics && new Set(topics.map(nameOf));
  const current = await admin.listGroupOffsets(group);
  if (current.every((row) => shown.has(keyOf(row)) || changed?.has(row.topic) === false)) return;
  throw refusal(`group "${group}" was created again or has committed other offsets`);
}

async function refuseOtherSchema(registry: SchemaRegistry, input: SubjectChange) {
  const { subject, target } = input;
  const version = input.version ?? (await registry.listVersions(subject, { deleted: true })).at(-1);
  const { id } = await registry.getVersion(subject, version ?? "latest", { deleted: true });
  if (version === target.version && id === target.id) return;
  throw refusal(`version ${version} of subject "${subject}" was registered`);
}

function refusal(event: string): EndpointError {
  const message =
    `Nothing was changed: ${event} after the page had shown it. ` +
    "To change it as it is now, reload the page.";
  return new EndpointError(message, { status: 409, code: "INCONSISTENT_TOPIC_ID" });
}
