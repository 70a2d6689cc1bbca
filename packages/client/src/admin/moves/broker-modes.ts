import { SordiniError } from "../../errors.ts";
import { checkNodeId } from "../../options/options.ts";
import type { BrokerMode } from "../../types/admin.ts";
import type { BrokerDescription } from "../../types/cluster-admin.ts";
import type { LeadershipChange } from "../../types/move-admin.ts";
import { brokerIn } from "../translate.ts";
import type { MoveContext } from "./context.ts";
import { type Snapshot, takeSnapshot } from "./snapshot.ts";

export interface ModeChange {
  readonly nodeId: number;
  /** The modes that the broker may be in, so that ending one mode does not end another. */
  readonly from: readonly BrokerMode[];
  readonly to: BrokerMode;
  readonly validateOnly: boolean;
}

const descriptions: Readonly<Record<BrokerMode, string>> = {
  active: "active",
  maintenance: "in maintenance",
  draining: "draining",
};

/** Sets a broker's mode. Throws INVALID_REQUEST unless its current mode is one of `from`. */
export async function changeMode(
  context: MoveContext,
  { nodeId, from, to, validateOnly }: ModeChange,
): Promise<LeadershipChange> {
  const { mode } = brokerOf(await takeSnapshot(context), nodeId);
  if (!from.includes(mode)) {
    const advice = mode === "draining" ? "Cancel the drain first" : "End the maintenance instead";
    throw new SordiniError(
      "INVALID_REQUEST",
      `Broker ${nodeId} is ${descriptions[mode]}. ${advice}`,
    );
  }
  return context.calls.command("setBrokerMode", { brokerId: nodeId, mode: to, validateOnly });
}

/** Returns a registered broker, or throws BROKER_ID_NOT_REGISTERED. */
export function brokerOf({ cluster }: Snapshot, nodeId: number): BrokerDescription {
  checkNodeId(nodeId);
  return brokerIn(cluster, nodeId);
}

/** Throws if the broker is in another mode, in which a wait for `expected` would never end. */
export function checkMode({ nodeId, mode }: BrokerDescription, expected: BrokerMode): void {
  if (mode === expected) return;
  const message = `Broker ${nodeId} is ${descriptions[mode]}, not ${descriptions[expected]}`;
  throw new SordiniError("INVALID_REQUEST", message);
}
