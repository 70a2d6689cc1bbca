import { errorOfFailure } from "../cluster/calls.ts";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkNodeId, checkOptions } from "../options/options.ts";
import type {
  NodeQuarantineListing,
  QuarantinedPath,
  QuarantineFilter,
} from "../types/quarantine-admin.ts";
import type { AdminContext } from "./calls.ts";

/** See `Admin.listQuarantine`. */
export async function listQuarantine(
  { calls }: AdminContext,
  filter: QuarantineFilter = {},
): Promise<NodeQuarantineListing[]> {
  checkOptions(filter, { subject: "listQuarantine", fields: { nodeIds: is.anything } });
  const { nodeIds = [] } = filter;
  checkArray(nodeIds, "nodes");
  for (const nodeId of nodeIds) checkNodeId(nodeId);
  const nodes = await calls.query("listQuarantine", { nodeIds });
  return nodes.map((node) => {
    if (!("error" in node)) return { ...node, error: null };
    const { nodeId } = node;
    const error = errorOfFailure({ ...node, message: `node ${nodeId}: ${node.message}` });
    return { nodeId, items: [], omittedCount: 0, error };
  });
}

/** See `Admin.deleteQuarantined`. */
export async function deleteQuarantined(
  { calls }: AdminContext,
  item: QuarantinedPath,
): Promise<{ readonly sizeBytes: number }> {
  const fields = { nodeId: is.anything, path: is.string };
  checkOptions(item, { subject: "deleteQuarantined", fields });
  const { nodeId, path } = item;
  checkNodeId(nodeId);
  if (!path) {
    throw new SordiniError("INVALID_REQUEST", "deleteQuarantined needs a path from listQuarantine");
  }
  return calls.command("deleteQuarantined", { nodeId, path });
}
