// The call with which the reconciler tells a leader that its copy has lost objects.

import { type Failure, failure, type Offset } from "@sordini/base";
import {
  internalTimeoutMs,
  partitionFields,
  type PeerCallRow,
  peerMethod,
  serving,
} from "@sordini/broker/feature";
import { partitionOf, type PartitionRef } from "@sordini/metadata";
import * as v from "valibot";
import { quantity } from "../format/index.ts";
import type { CollectContext } from "./context.ts";

/** The leader can upload the records from this offset on again. */
export type RepairResponse = { readonly from: Offset } | Failure;

const repairCopy = peerMethod({
  name: "repairCopy",
  route: "stream",
  request: v.object(partitionFields),
  response: v.object({ from: quantity }),
});

/** Makes a leader check its copy and repair it. It does not wait for the repair. */
export async function requestRepair(
  { view, callPeer }: CollectContext,
  ref: PartitionRef,
): Promise<RepairResponse> {
  const nodeId = partitionOf(view.image, ref)?.leader ?? -1;
  if (nodeId < 0) return failure("LEADER_NOT_AVAILABLE", "It has no leader");
  return callPeer(repairCopy, ref, { nodeId, timeoutMs: internalTimeoutMs });
}

/** Returns the handler. `remote` is undefined on a broker without a store. */
export function repairCall(
  remote: { repair(ref: PartitionRef): RepairResponse } | undefined,
): PeerCallRow {
  const noStore = failure("INVALID_CONFIG", "Its leader has no sordini.object.store.url");
  return serving(repairCopy, (ref) => remote?.repair(ref) ?? noStore);
}
