import type { Steps } from "@sordini/base";
import type { ConfirmMoves, ConfirmMovesReply } from "../broker-commands.ts";
import { type Image, partitionOf } from "../image.ts";
import { Draft, type Plan, type PlanContext } from "./draft.ts";
import { completeConfirmedMove } from "./moves.ts";
import { updatePartition } from "./partition-updates.ts";

/** Completes the listed moves, except those whose partition has changed since its confirmation. */
export function* planConfirmMoves(
  image: Image,
  { partitions }: ConfirmMoves,
  context: PlanContext,
): Steps<Plan<ConfirmMovesReply>> {
  const records = partitions.flatMap((confirmed) => {
    const state = partitionOf(image, confirmed);
    if (state?.partitionEpoch !== confirmed.partitionEpoch) return [];
    const next = completeConfirmedMove(image, state, context);
    return next === null ? [] : updatePartition(image, { state, next }, context);
  });
  const draft = new Draft(image);
  yield* draft.addPartitions(records);
  return draft.plan({ kind: "confirmMoves" });
}
