import { type AclCheck, type Admin, type ListedJob, SordiniError } from "@sordini/client";
import { jobStates } from "@sordini/model";
import * as v from "valibot";
import { change, query } from "../endpoint.ts";
import { EndpointError } from "../failures.ts";
import type { RawRecord, RecordContent } from "../messages/model.ts";
import { describeDelivery } from "../queues/delivery.ts";
import { identify } from "../targets.ts";
import { inspectionOf } from "./messages.ts";

const jobsPerPage = 20;

const queueName = v.object({ group: v.string(), topic: v.string() });
const page = v.object({
  queue: queueName,
  state: v.picklist(jobStates),
  cursor: v.nullable(v.string()),
});

const refusals = {
  retry: "The job is no longer dead. It has been retried, removed or purged.",
  promote: "The job is no longer waiting. It has become ready, or has been removed.",
  remove: "The job cannot be removed now. It has started, moved on, or is already removed.",
};

export const jobEndpoints = {
  "jobs.list": query(page, async ({ queue, ...options }, call) => {
    // This comes first, so that the identity is never newer than the jobs.
    const target = await identify(call.admin, [queue.topic]);
    const { jobs, cursor } = await call.admin.listJobs(queue, { ...options, limit: jobsPerPage });
    const contents =
      jobs.length === 0 ? [] : await inspectionOf(call, queue.topic).decode(jobs.map(toRaw));
    const rows = jobs.map((job, index) => ({ ...job, ...(contents[index] as RecordContent) }));
    // Ages are measured by this clock, because the browser's may be wrong.
    return { jobs: rows, cursor, target, nowMs: Date.now() };
  }),

  /** Tells the page which actions to offer. The brokers still check each one. */
  "jobs.access": query(queueName, async ({ group, topic }, { admin }) => {
    const [readsGroup, writesTopic] = await Promise.all([
      isAllowed(admin, { resourceType: "group", resourceName: group, operation: "read" }),
      isAllowed(admin, { resourceType: "topic", resourceName: topic, operation: "write" }),
    ]);
    return { readsGroup, writesTopic };
  }),

  "jobs.change": change(
    "queue",
    v.object({
      queue: queueName,
      id: v.string(),
      handle: v.optional(v.string()),
      action: v.picklist(["retry", "promote", "remove"]),
    }),
    async ({ queue, action, ...job }, { admin }) => {
      // This comes first, so that its failure cannot hide a change that was made.
      const delivery = action === "remove" ? null : await describeDelivery(admin, queue);
      if (await admin[`${action}Job`](queue, job)) return { delivery };
      throw new EndpointError(refusals[action], { status: 409, code: "INVALID_RECORD_STATE" });
    },
  ),
};

/** Copies the bytes, because a view would take its whole response to the worker. */
function toRaw({ key, value, headers }: ListedJob): RawRecord {
  const copy = (bytes: Uint8Array | null) => bytes && new Uint8Array(bytes);
  return {
    key: copy(key),
    value: copy(value),
    headers: Array.from(headers, ([name, bytes]) => [name, copy(bytes)]),
  };
}

async function isAllowed(admin: Admin, check: AclCheck): Promise<boolean> {
  try {
    const { allowed, enforced } = await admin.checkAcl(check);
    return allowed || !enforced;
  } catch (error) {
    if (error instanceof SordiniError && error.code === "SECURITY_DISABLED") return true;
    throw error;
  }
}
