import { moveService, type ReceivedResponseOf } from "@sordini/rpc";
import type { ClusterDescription } from "../../types/admin.ts";
import type { MoveContext } from "./context.ts";

export type ListedMove = ReceivedResponseOf<typeof moveService.listMoves>["moves"][number];

/** The cluster's moves and brokers, with every change that was committed before the read. */
export interface Snapshot {
  readonly moves: readonly ListedMove[];
  readonly isBalancing: boolean;
  readonly cluster: ClusterDescription;
}

/** Reads the moves, and then the brokers. */
export async function takeSnapshot({ calls, admin }: MoveContext): Promise<Snapshot> {
  // The order matters: ListMoves makes the broker catch up with the controller first.
  const { moves, isBalancing } = await calls.read(moveService.listMoves, {});
  return { moves, isBalancing, cluster: await admin.describeCluster() };
}
