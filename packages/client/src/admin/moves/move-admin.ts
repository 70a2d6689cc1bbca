import type { MoveAdmin } from "../../types/move-admin.ts";
import { startBalancing, stopBalancing, waitForBalancing } from "./balance.ts";
import { cancelDrain, drainBroker, waitForDrain } from "./drain.ts";
import type { MoveContext } from "./context.ts";
import { decommissionBroker } from "./decommission.ts";
import { endMaintenance, startMaintenance, waitForMaintenance } from "./maintenance.ts";
import {
  alterReplicationFactor,
  cancelMoves,
  listMoves,
  movePartitions,
  waitForMoves,
} from "./partitions.ts";

/** Returns the methods of `Admin` that move replicas. */
export function moveAdmin(context: MoveContext): MoveAdmin {
  return {
    movePartitions: (moves, options = {}) => movePartitions(context, moves, options),
    cancelMoves: (partitions, options = {}) => cancelMoves(context, partitions, options),
    alterReplicationFactor: (topic, replicationFactor, options = {}) =>
      alterReplicationFactor(context, { topic, replicationFactor }, options),
    listMoves: (filter = {}) => listMoves(context, filter),
    waitForMoves: (options = {}) => waitForMoves(context, options),
    startBalancing: (options = {}) => startBalancing(context, options),
    stopBalancing: (options = {}) => stopBalancing(context, options),
    waitForBalancing: (options = {}) => waitForBalancing(context, options),
    drainBroker: (nodeId, options = {}) => drainBroker(context, nodeId, options),
    cancelDrain: (nodeId, options = {}) => cancelDrain(context, nodeId, options),
    waitForDrain: (nodeId, options = {}) => waitForDrain(context, nodeId, options),
    startMaintenance: (nodeId, options = {}) => startMaintenance(context, nodeId, options),
    endMaintenance: (nodeId, options = {}) => endMaintenance(context, nodeId, options),
    waitForMaintenance: (nodeId, options = {}) => waitForMaintenance(context, nodeId, options),
    decommissionBroker: (nodeId, options = {}) => decommissionBroker(context, nodeId, options),
  };
}
