import { requireSordini } from "../../cluster/calls.ts";
import type { BrokerDescription } from "../../types/admin.ts";
import type { ChangeOptions } from "../../types/change-options.ts";
import type { BalancePlan, MoveProgress, MoveWaitOptions } from "../../types/move-admin.ts";
import { isValidateOnly } from "../translate.ts";
import { brokerOf, changeMode, checkMode } from "./broker-modes.ts";
import type { MoveContext } from "./context.ts";
import { describeMoves } from "./describe.ts";
import { checkWaitOptions, pollUntilDone } from "./poll.ts";
import { progressOf } from "./progress.ts";
import { type Snapshot, takeSnapshot } from "./snapshot.ts";

/** See `Admin.drainBroker`. */
export async function drainBroker(
  context: MoveContext,
  nodeId: number,
  options: ChangeOptions,
): Promise<BalancePlan> {
  const validateOnly = isValidateOnly(options);
  const change = { nodeId, from: ["active", "maintenance", "draining"], to: "draining" } as const;
  await changeMode(context, { ...change, validateOnly: true });
  // A plan that was made after the change would lack the moves that start immediately.
  const plan = await context.calls.query("planBalance", { drain: [nodeId] });
  if (!validateOnly) await changeMode(context, { ...change, validateOnly });
  return plan;
}

/** See `Admin.cancelDrain`. */
export async function cancelDrain(
  context: MoveContext,
  nodeId: number,
  options: ChangeOptions,
): Promise<void> {
  const validateOnly = isValidateOnly(options);
  await changeMode(context, { nodeId, from: ["active", "draining"], to: "active", validateOnly });
}

/** See `Admin.waitForDrain`. */
export async function waitForDrain(
  context: MoveContext,
  nodeId: number,
  options: MoveWaitOptions,
): Promise<void> {
  checkWaitOptions(options);
  await requireSordini(context.brokers, "setBrokerMode");
  await pollUntilDone(context, options, async () => {
    const snapshot = await takeSnapshot(context);
    return drainProgress(context, snapshot, brokerOf(snapshot, nodeId));
  });
}

/** Returns null once the broker has no replicas. Throws unless it is draining. */
export async function drainProgress(
  context: MoveContext,
  snapshot: Snapshot,
  broker: BrokerDescription,
): Promise<MoveProgress | null> {
  checkMode(broker, "draining");
  // This count includes the topics that the caller may not describe, unlike the list of moves.
  if (broker.partitions === 0) return null;
  const { nodeId } = broker;
  const involved = snapshot.moves.filter(({ to, removing }) =>
    [...to, ...removing].includes(nodeId),
  );
  const [moves, plan] = await Promise.all([
    describeMoves(context, { ...snapshot, moves: involved }),
    context.calls.query("planBalance", { drain: [nodeId] }),
  ]);
  return progressOf(moves, plan);
}
