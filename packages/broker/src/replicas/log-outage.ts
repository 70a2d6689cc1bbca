import { type Failure, failure, type NodeId } from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";

/** Why a replica's log takes no records; `damaged` and `failed` do not pass by themselves. */
export interface LogOutage {
  readonly kind: "damaged" | "exhausted" | "failed";
  readonly reason: string;
}

/** What clients are told of a replica whose log is out of service: what for they would wait. */
export function logOutageError(
  replica: { readonly name: string; readonly nodeId: NodeId; readonly trouble: LogOutage },
  state: PartitionState | undefined,
): Failure {
  const { name, nodeId, trouble } = replica;
  const what = `${name} is out of service on broker ${nodeId}: ${trouble.reason}`;
  return failure("KAFKA_STORAGE_ERROR", `${what}; ${prospectOf(nodeId, trouble, state)}`);
}

function prospectOf(
  nodeId: NodeId,
  { kind }: LogOutage,
  state: PartitionState | undefined,
): string {
  const { isr = [], replicas = [] } = state ?? {};
  if (isr.some((member) => member !== nodeId)) return "another replica will lead soon";
  const others = replicas.length > 1 ? "no other replica is in sync" : "there is no other replica";
  if (kind === "exhausted") return `${others}, so it waits until there is room`;
  if (kind === "failed") return `${others}: look at the disk, then restart broker ${nodeId}`;
  return `${others}: stop broker ${nodeId}, and \`sordini log repair\` keeps what can be read`;
}

/** Of a replica that still leads and is read, though nothing may change its log any more. */
export function logOfflineError({
  name,
  logError,
}: {
  readonly name: string;
  readonly logError: Failure | null;
}): Failure {
  const what = `the log of ${name} is out of service on this broker`;
  return logError ?? failure("KAFKA_STORAGE_ERROR", what);
}

/** A read failed: what was damaged is known here, and what to do about it once it was looked at. */
export function readErrorMessage(
  { name, logError }: { readonly name: string; readonly logError: Failure | null },
  { message }: Error,
): string {
  return logError?.message ?? `${name} cannot be read: ${message}`;
}
