// A name may come to stand for something else while a dialog is open. Each change therefore carries
// the identity of what its page has shown, and is refused here if that is out of date.

import type { Admin } from "@sordini/client";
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
  subject: null,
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
  const shown = target.topics.find((each) => each.topic === topic);
  if (shown === undefined) throw new EndpointError(`The target lacks the topic "${topic}".`);
  return shown.topicId;
}

/** Throws if a topic or group is no longer the one that the page has shown. */
export async function refuseRecreated(admin: Admin, input: Targeted<"topic"> | GroupChange) {
  const shown = new Map(input.target.topics.map(({ topic, topicId }) => [topic, topicId]));
  for (const { topic, topicId } of (await identify(admin, [...shown.keys()])).topics) {
    if (shown.get(topic) !== topicId) throw refusal(`topic "${topic}" was created again`);
  }
  if ("offsets" in input.target) await refuseOtherOffsets(admin, input as GroupChange);
}

type GroupChange = Targeted<"group"> & {
  readonly group: string;
  /** The topics whose offsets change. Default: all. */
  readonly topics?: readonly { readonly topic: string }[];
};

/** An offset that is gone does not count, because the change can no longer harm it. */
async function refuseOtherOffsets(admin: Admin, { group, topics, target }: GroupChange) {
  if (target.offsets === null) return;
  const keyOf = (row: v.InferOutput<typeof offset>) =>
    [row.topic, row.partition, row.offset].join();
  const shown = new Set(target.offsets.map(keyOf));
  const changed = topics && new Set(topics.map(({ topic }) => topic));
  const current = await admin.listGroupOffsets(group);
  if (current.every((row) => shown.has(keyOf(row)) || changed?.has(row.topic) === false)) return;
  throw refusal(`group "${group}" was created again or has committed other offsets`);
}

function refusal(event: string): EndpointError {
  const message =
    `Nothing was changed: ${event} after the page had shown it. ` +
    "To change it as it is now, close the dialog and open it again.";
  return new EndpointError(message, { status: 409, code: "INCONSISTENT_TOPIC_ID" });
}
