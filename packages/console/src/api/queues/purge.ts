// A purge is planned once, and then carried out as the user has confirmed it.

import type { Admin } from "@sordini/client";
import * as v from "valibot";
import { EndpointError } from "../failures.ts";
import { wholeNumber } from "../inputs.ts";
import { fromPlan, offsetPlan } from "../offset-plans.ts";

export const purgeScope = v.object({ group: v.string(), topics: v.array(v.string()) });

export const purgePlan = v.object({
  ...purgeScope.entries,
  offsets: offsetPlan,
  /** The most dead jobs that the user has agreed to remove, or null for an unknown number. */
  dead: v.nullable(wholeNumber),
});

type PurgeScope = v.InferOutput<typeof purgeScope>;

/** Returns the new start offsets, and the jobs that they remove. A null count is unknown. */
export async function planPurge(admin: Admin, { group, topics }: PurgeScope) {
  const offsets = await admin.resetQueue(group, { to: "latest", topics }, { validateOnly: true });
  // The jobs are counted afterwards, so that the counts include every job below the offsets.
  return { offsets, ...(await countJobs(admin, { group, topics })) };
}

/** Keeps the jobs that were added after the plan. Returns the number of removed dead jobs. */
export async function purge(admin: Admin, plan: v.InferOutput<typeof purgePlan>) {
  const { dead } = await countJobs(admin, plan);
  if (plan.dead !== null && (dead === null || dead > plan.dead)) {
    const message = "The queue may have more dead jobs than you confirmed, so nothing was purged.";
    throw new EndpointError(message, { status: 409, code: "INVALID_RECORD_STATE" });
  }
  await admin.resetQueue(plan.group, { offsets: fromPlan(plan.offsets) });
  return { dead };
}

async function countJobs(admin: Admin, { group, topics }: PurgeScope) {
  const { unfinished, dead, workers } = await admin.describeQueue(group, {
    topics,
    onlyCounts: true,
  });
  // Apache Kafka keeps no list of dead jobs, so a purge removes none there.
  return { unfinished, dead: (await admin.isSordini()) ? dead : 0, workers: workers.length };
}
