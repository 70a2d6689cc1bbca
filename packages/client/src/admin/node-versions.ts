import { firstRelease, type NodeVersion } from "@sordini/model";
import { callAny, requireSordini } from "../cluster/calls.ts";
import { inspectionWaitMs } from "../limits.ts";
import { describeCluster } from "./cluster.ts";
import { settled } from "./items.ts";
import type { RequestContext } from "./requests.ts";
import { surveyCall } from "./survey.ts";

const call = { name: "listNodeVersions", request: {} } as const;

/** See `Admin.listNodeVersions`. */
export async function listNodeVersions(context: RequestContext): Promise<readonly NodeVersion[]> {
  await requireSordini(context.brokers, call.name);
  const first = await settled(call.name, callAny(context, call, { isReadOnly: true }));
  if (first.error === null) return first.value;
  if (first.error.code !== "UNSUPPORTED_VERSION") throw first.error;
  // During an upgrade from the first release, only the upgraded brokers serve this call.
  const versions: NodeVersion[] = [];
  for (const broker of (await describeCluster(context)).brokers) {
    const next = await surveyCall(context.brokers, broker, { ...call, workMs: inspectionWaitMs });
    if (next.error === null) return next.value;
    const version = next.error.code === "UNSUPPORTED_VERSION" ? firstRelease : null;
    versions.push({ nodeId: broker.nodeId, version });
  }
  return versions;
}
