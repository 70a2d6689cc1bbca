import { planRedrive, redrive } from "@sordini/client";
import { countsByRecipient, findIdleGroups } from "@sordini/client/internal";
import * as v from "valibot";
import { type CallContext, change, query, type SharedResource, stream } from "../endpoint.ts";
import { wholeNumber } from "../inputs.ts";
import { type MessagesContext, readPage, readRecord } from "../messages/browse.ts";
import { redriveLimits, sendRecord } from "../messages/changes.ts";
import { copyToResend, findRecipient, parseDeadLetter } from "../messages/dead-letters.ts";
import { createMessagesWorker, Inspection, type MessagesWorker } from "../messages/inspection.ts";
import {
  columnsMax,
  draftHeadersMax,
  exportRowsMax,
  pageRowsMax,
  redriveMs,
  redrivePreviewMs,
  redrivesMax,
  scanMsMax,
  schemaChoicesMax,
} from "../messages/limits.ts";
import { decoderNames, encodingNames } from "../messages/model.ts";
import { tail } from "../messages/tail.ts";
import { UserScheduler } from "../messages/user-scheduler.ts";

const topic = v.pipe(v.string(), v.nonEmpty(), v.maxLength(249));
const shortText = v.pipe(v.string(), v.maxLength(4_000));
const cursor = v.pipe(v.string(), v.maxLength(200_000));
const isolation = v.picklist(["read_committed", "read_uncommitted"]);
const decoders = v.object({ key: v.picklist(decoderNames), value: v.picklist(decoderNames) });
const rowCount = (max: number) => v.pipe(wholeNumber, v.minValue(1), v.maxValue(max));

export const content = v.object({
  encoding: v.picklist(encodingNames),
  text: v.string(),
  schemaId: v.optional(wholeNumber),
  messageName: v.optional(shortText),
});

const header = v.object({ name: v.string(), value: v.union([content, wholeNumber]) });
const draft = v.object({
  key: v.optional(content),
  value: v.optional(content),
  headers: v.pipe(v.array(header), v.maxLength(draftHeadersMax)),
});

const view = v.object({
  topic,
  partitions: v.optional(v.pipe(v.array(wholeNumber), v.maxLength(10_000))),
  isolation,
  decoders,
  search: v.optional(shortText),
  filter: v.optional(shortText),
  from: v.optional(v.union([wholeNumber, v.object({ timestampMs: wholeNumber })])),
  key: v.optional(content),
  columns: v.optional(v.pipe(v.array(shortText), v.maxLength(columnsMax))),
});

const start = v.variant("at", [
  v.object({ at: v.picklist(["newest", "oldest"]) }),
  v.object({ at: v.picklist(["before", "after"]), cursor }),
]);

const topicId = v.optional(shortText);
const address = { topic, topicId, partition: wholeNumber, offset: wholeNumber, isolation };
const editSource = v.object({ ...address, isDeadLetter: v.optional(v.boolean()) });
const schemaUse = { topic: shortText, side: v.picklist(["key", "value"]), schemaId: wholeNumber };
const edit = v.object({ topic: shortText, draft, source: v.optional(editSource) });
const destination = { topic, partition: v.optional(wholeNumber) };
const recipients = { allGroups: v.optional(v.boolean()) };
const unmatched = v.optional(v.picklist(["allGroups", "skip"]));
const redriveSource = { topic, to: v.optional(topic), ...recipients, unmatched };

const noDecoding = { key: "hex", value: "hex" } as const;
const exactBytes = { decoders: noDecoding, rendering: "raw" } as const;

export const messagesEndpoints = {
  "messages.page": stream(v.object({ view, start, limit: rowCount(pageRowsMax) }), (page, call) =>
    readPage(contextOf(call), { ...page, rendering: "preview", timeLimitMs: scanMsMax }),
  ),

  "messages.tail": stream(v.object({ view, cursor: v.optional(cursor) }), (input, call) =>
    tail(contextOf(call), input),
  ),

  "messages.export": stream(
    v.object({
      view,
      start,
      limit: rowCount(exportRowsMax),
      rendering: v.picklist(["jsonl", "csv"]),
    }),
    (page, call) => readPage(contextOf(call), { ...page, timeLimitMs: Infinity }),
  ),

  "messages.record": query(
    v.object({ ...address, decoders, rendering: v.picklist(["detail", "whole"]) }),
    (input, call) => readRecord(contextOf(call), input),
  ),

  /** Returns a record's exact bytes as a line for `sordini produce`. */
  "messages.recordLine": query(v.object(address), async (source, call) => {
    const request = { ...source, decoders: noDecoding, rendering: "jsonl" } as const;
    return (await readRecord(contextOf(call), request)).record;
  }),

  /** Lists the versions of the subjects that start with the prefix, in ascending order. */
  "messages.schemas": query(v.object({ prefix: shortText }), async ({ prefix }, call) => {
    const registry = call.client.schemaRegistry();
    const options = { prefix, limit: schemaChoicesMax, signal: call.signal };
    const first = await registry.listSchemas(options);
    const isComplete = first.length < schemaChoicesMax;
    // A long history must not crowd out the versions that are usually wanted.
    const latest = isComplete ? [] : await registry.listSchemas({ ...options, latestOnly: true });
    const unique = new Map(
      [...first, ...latest].map(({ subject, version, id, schemaType }) => [
        `${version} ${subject}`,
        { subject, version, id, schemaType },
      ]),
    );
    const versions = [...unique.values()].sort(
      (a, b) => a.subject.localeCompare(b.subject) || a.version - b.version,
    );
    return { versions, isComplete };
  }),

  "messages.messageTypes": query(v.object(schemaUse), (input, call) =>
    inspectionOf(call, input.topic).messageTypes({ side: input.side, key: input.schemaId }),
  ),

  "messages.sample": query(
    v.object({ ...schemaUse, messageName: v.optional(shortText) }),
    (input, call) => inspectionOf(call, input.topic).sample({ ...input, key: input.schemaId }),
  ),

  "messages.editable": query(editSource, async (source, call) => {
    const { original, schemaTopic } = await readOriginal(call, source);
    return inspectionOf(call, schemaTopic).editable(original);
  }),

  /** Checks a draft, and returns the input with which `sordini produce` sends the same bytes. */
  "messages.encode": query(edit, async (input, call) => {
    const { jsonLine, losses } = await encodeEdit(call, input);
    return { jsonLine, losses };
  }),

  /** Returns the sides of a draft, or of an unedited copy, that the topic's schemas do not fit. */
  "messages.misfits": query(
    v.union([edit, v.object({ topic: shortText, source: editSource })]),
    async (input, call) => {
      const record =
        "draft" in input
          ? (await encodeEdit(call, input)).record
          : (await readOriginal(call, input.source)).original;
      return inspectionOf(call, input.topic).misfits(record);
    },
  ),

  "messages.produce": change(
    "topic",
    v.object({ ...edit.entries, ...destination }),
    async (input, call) => {
      const { record } = await encodeEdit(call, input);
      return sendRecord(contextOf(call), input.topic, { ...record, partition: input.partition });
    },
  ),

  /** Returns the job that a dead letter stands for, and the copy that could be sent back. */
  "messages.deadLetter": query(v.object(address), async (source, call) => {
    const { record } = await readRecord(contextOf(call), { ...source, ...exactBytes });
    const parsed = parseDeadLetter(record, source);
    const { job, destination: origin, original } = parsed;
    const copy = origin && {
      ...origin,
      ...(await findRecipient(call.admin, parsed)),
      hasKey: original.key !== null,
      jsonLine: await inspectionOf(call, null).toJsonLine(original),
    };
    return { job: (await call.admin.isSordini()) ? job : null, copy };
  }),

  "messages.resend": change(
    "topic",
    v.object({
      ...destination,
      ...recipients,
      source: v.object(address),
      isDeadLetter: v.optional(v.boolean()),
    }),
    async ({ source, isDeadLetter, ...target }, call) => {
      const context = contextOf(call);
      const { record } = await readRecord(context, { ...source, ...exactBytes });
      const copy = isDeadLetter
        ? await copyToResend(call.admin, parseDeadLetter(record, source), target)
        : record;
      return sendRecord(context, target.topic, { ...copy, partition: target.partition });
    },
  ),

  "messages.planRedrive": query(v.object(redriveSource), (input, call) =>
    call.use(redrives).run(call, async () => {
      const limits = redriveLimits(call.signal, redrivePreviewMs);
      const plan = await planRedrive(call.client, { ...input, ...limits });
      const idleGroups = await findIdleGroups(
        call.admin,
        plan.groups.map(({ group }) => group),
      );
      return { ...plan, recipients: countsByRecipient(plan), idleGroups };
    }),
  ),

  "messages.redrive": change(
    "topic",
    v.object({ ...redriveSource, allowedTopics: v.pipe(v.array(topic), v.maxLength(1_000)) }),
    (input, call) =>
      call
        .use(redrives)
        .run(call, () =>
          redrive(call.client, { ...input, ...redriveLimits(call.signal, redriveMs) }),
        ),
  ),
};

/** Returns the record that an edit starts from. Of a dead letter, that is the failed record. */
async function readOriginal(call: CallContext, source: v.InferOutput<typeof editSource>) {
  const { record } = await readRecord(contextOf(call), { ...source, ...exactBytes });
  if (!source.isDeadLetter) return { original: record, schemaTopic: source.topic };
  const { original, destination: origin } = parseDeadLetter(record, source);
  return { original, schemaTopic: origin?.topic ?? source.topic };
}

async function encodeEdit(call: CallContext, input: v.InferOutput<typeof edit>) {
  const source = input.source && (await readOriginal(call, input.source));
  const inspection = inspectionOf(call, source?.schemaTopic ?? input.topic);
  return inspection.encode(input.draft, source?.original);
}

const sharedWorker: SharedResource<ReturnType<typeof createMessagesWorker>> = {
  open: () => createMessagesWorker(),
  close: (worker) => worker.close(),
};
const workerCalls: SharedResource<UserScheduler> = { open: () => new UserScheduler(1) };
const redrives: SharedResource<UserScheduler> = { open: () => new UserScheduler(redrivesMax) };

/** Returns the shared worker. Users take turns on it, one step at a time. */
function workerOf(call: CallContext): MessagesWorker {
  const worker = call.use(sharedWorker);
  const scheduler = call.use(workerCalls);
  return { call: (name, input) => scheduler.run(call, () => worker.call(name, input)) };
}

function contextOf(call: CallContext): MessagesContext {
  return { client: call.client, signal: call.signal, worker: workerOf(call) };
}

/** Returns one call's access to the worker that decodes a topic's records. */
export function inspectionOf(call: CallContext, recordsTopic: string | null): Inspection {
  return new Inspection(workerOf(call), call.client, recordsTopic);
}
