import type { NodeId } from "@sordini/base";
import {
  compareText,
  type PartitionState,
  type Reassignment,
  reassignmentCount,
  reassignmentsOf,
  targetReplicas,
  topicResource,
} from "@sordini/metadata";
import { operation } from "./operation.ts";
import { onCluster } from "./rules.ts";

/** A partition that is moving. */
export interface ListedReassignment extends PartitionState, Reassignment {
  readonly topic: string;
  /** The replicas after the move. */
  readonly target: readonly NodeId[];
}

/**
 * Lists the moving partitions of the topics that the caller may describe, sorted by topic and
 * partition (KIP-455). The broker first catches up with the controller, so that a move that was
 * started through another broker is not mistaken for a completed one.
 */
export const listReassignments = operation<null, readonly ListedReassignment[]>({
  authorize: (request, permissions) =>
    onCluster("describe")(request, permissions) ?? {
      request,
      amend: (moves) =>
        moves.filter(({ topic }) => permissions.allows("describe", topicResource(topic))),
    },
  cost: (_, { view }) => reassignmentCount(view.image),
  async handle(_, { core: { view, sync } }) {
    await sync.catchUp();
    return reassignmentsOf(view.image)
      .map((state) => ({
        ...state,
        ...(state.reassignment as Reassignment),
        topic: view.topicName(state.topicId) as string,
        target: targetReplicas(state),
      }))
      .sort((a, b) => compareText(a.topic, b.topic));
  },
});
