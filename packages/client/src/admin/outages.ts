import { describeLeaderlessQuorum } from "@sordini/model/health";
import type { Admin } from "../types/admin.ts";
import type { RegisteredBrokers } from "../types/health-admin.ts";
import type { AdminContext } from "./calls.ts";
import { settled } from "./items.ts";
import { fetchFeatures } from "./propagation.ts";
import { describeQuorum } from "./quorum.ts";
import { isSordini } from "./requests.ts";

/** See `Admin.findUnreachableBrokers`. */
export async function findUnreachableBrokers(
  context: AdminContext,
  { controllerId, brokers }: RegisteredBrokers,
): Promise<number[]> {
  if (controllerId !== null) return [];
  // A broker without the caller's listener has no host, and so cannot be contacted.
  const candidates = brokers.filter(({ fenced, host }) => !fenced && host !== "");
  const probes = candidates.map(async ({ nodeId, host, port }) => {
    const { error } = await settled("broker", fetchFeatures(context, { host, port }));
    return error === null ? [] : [nodeId];
  });
  return (await Promise.all(probes)).flat();
}

/** See `Admin.surveyQuorum`. */
export async function surveyQuorum(context: AdminContext): ReturnType<Admin["surveyQuorum"]> {
  // The first request connects, so that the short timeout applies only to the quorum.
  const listsVoters = await isSordini(context);
  const described = await settled("quorum", describeQuorum({ ...context, isSurvey: true }));
  if (described.error === null) return { kind: "described", quorum: described.value };
  if (!described.error.retriable) throw described.error;
  const nodes = listsVoters ? await context.admin.listNodeVersions() : [];
  const listed = nodes
    .filter(({ isVoter }) => isVoter === true)
    .map(({ nodeId, version }) => ({ nodeId, responds: version !== null }));
  const voters = listed.length === 0 ? null : listed;
  return { kind: "leaderless", reason: describeLeaderlessQuorum(voters), voters };
}
