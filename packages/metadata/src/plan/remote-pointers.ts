import { type Failure, failure, isFailure } from "@sordini/base";
import type {
  SetStoreState,
  CommitPointers,
  PointerChange,
  RemoteReply,
} from "../broker-commands.ts";
import { type Image, partitionOf } from "../image.ts";
import { pointersPerCommitMax } from "../limits.ts";
import { pointerRevisionOf, remotePointerOf } from "../remote.ts";
import { registeredProcess } from "./brokers.ts";
import { Draft, type Plan } from "./draft.ts";

/** Applies the changes that are still current, and ignores the others (I93). */
export function planCommitPointers(
  image: Image,
  command: CommitPointers,
): Plan<RemoteReply<"commitPointers">> | Failure {
  const broker = registeredProcess(image, command);
  if (isFailure(broker)) return broker;
  if (command.changes.length > pointersPerCommitMax) {
    return failure("INVALID_REQUEST", `A commit may have at most ${pointersPerCommitMax} pointers`);
  }
  const draft = new Draft(image);
  for (const change of command.storeId === image.remote.storeId ? command.changes : []) {
    const { topicId, partition, leaderEpoch, revision, pointer } = change;
    const state = partitionOf(image, change);
    if (state?.leader !== command.brokerId || state.leaderEpoch !== leaderEpoch) continue;
    if (!followsCurrent(draft.image, change)) continue;
    draft.add({ kind: "remotePointerSet", v: 1, topicId, partition, revision, pointer });
  }
  return draft.plan({ kind: "commitPointers" });
}

function followsCurrent(image: Image, change: PointerChange): boolean {
  const sequence = remotePointerOf(image, change)?.sequence ?? 0;
  const isNext = change.revision === pointerRevisionOf(image, change) + 1;
  return isNext && change.pointer.sequence >= sequence;
}

/** Records the state of the store, unless another broker was first. */
export function planSetStoreState(
  image: Image,
  command: SetStoreState,
): Plan<RemoteReply<"setStoreState">> | Failure {
  const broker = registeredProcess(image, command);
  if (isFailure(broker)) return broker;
  const draft = new Draft(image);
  // Brokers do not send `isRecovered`.
  const state = { ...image.remote.state, ...command.state };
  const { storeId = state.storeId, revision = 0 } = image.remote.state ?? {};
  if (state.storeId === storeId && state.revision === revision + 1) {
    draft.add({ kind: "objectStoreSet", v: 1, state });
  }
  return draft.plan({ kind: "setStoreState" });
}
