import { randomUuid } from "@sordini/base";
import type { GroupBackup, RestoredJob, RestoredRecords, UserBackup } from "@sordini/model";
import { restoreRecords } from "@sordini/wire";
import { callAny, callAt } from "../cluster/calls.ts";
import { throwIfError, withCoordinator } from "../cluster/coordinators.ts";
import { callLeaders, type LeadersContext } from "../cluster/leader-calls.ts";
import { SchedulerRoute } from "../cluster/scheduler-route.ts";
import { SordiniError } from "../errors.ts";
import type { Admin } from "../types/admin.ts";

const commitWaitMs = 15_000;

/** Returns the `RestoreTarget` of "@sordini/object-storage/restore" for a client's cluster. */
export function restoreTargetOf(client: { admin(): Admin; leadersContext(): LeadersContext }) {
  const context = client.leadersContext();
  const writerId = randomUuid(context.runtime.rng);
  let sequence = 0;
  return {
    admin: client.admin(),
    append: (topic: string, records: RestoredRecords) => append(context, { ...records, topic }),
    restoreGroup: (request: GroupBackup) =>
      withCoordinator(context, request, (address, timeoutMs) =>
        callAt(context.brokers, address, { name: "restoreGroup", request, timeoutMs }),
      ),
    restoreUser: (request: UserBackup) => callAny(context, { name: "restoreUser", request }),
    async schedule(topic: string, changes: readonly RestoredJob[]): Promise<void> {
      sequence += 1;
      const route = new SchedulerRoute(context, topic);
      const request = { topic, writerId, sequence, changes, isImport: true };
      const { results } = await route.alter(request);
      for (const result of results) throwIfError(result);
    },
  };
}

async function append(
  context: LeadersContext,
  request: RestoredRecords & { readonly topic: string },
): Promise<number> {
  const { connections } = context.brokers;
  const [result] = await callLeaders(context, [request], {
    async send(address, [routed]) {
      const body = { ...request, leaderEpoch: routed?.leaderEpoch ?? -1, timeoutMs: commitWaitMs };
      const timeoutMs = commitWaitMs + context.brokers.surveyTimeoutMs;
      return [await connections.request(address, { api: restoreRecords, body, timeoutMs })];
    },
    toResult: (_, { logEnd }): number | SordiniError => logEnd,
    onError: (_, error) => error,
  });
  if (result instanceof SordiniError) throw result;
  return result as number;
}
