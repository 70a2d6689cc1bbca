import { requireSordini } from "../../cluster/calls.ts";
import type { ChangeOptions } from "../../types/change-options.ts";
import type { BalancePlan, MoveWaitOptions } from "../../types/move-admin.ts";
import { isValidateOnly } from "../translate.ts";
import type { MoveContext } from "./context.ts";
import { describeMoves } from "./describe.ts";
import { checkWaitOptions, pollUntilDone } from "./poll.ts";
import { blockersOf, blockersOfMoves, isAtRest, progressOf } from "./progress.ts";
import { takeSnapshot } from "./snapshot.ts";

/** See `Admin.startBalancing`. */
export async function startBalancing(
  context: MoveContext,
  options: ChangeOptions = {},
): Promise<BalancePlan> {
  const validateOnly = isValidateOnly(options);
  const plan = await context.calls.query("planBalance", { drain: [] });
  if (!validateOnly) await context.calls.command("setBalancing", { enabled: true });
  return plan;
}

/** See `Admin.stopBalancing`. */
export async function stopBalancing(
  context: MoveContext,
  options: ChangeOptions = {},
): Promise<{ readonly wasRunning: boolean }> {
  if (!isValidateOnly(options)) return context.calls.command("setBalancing", { enabled: false });
  await requireSordini(context.brokers, "setBalancing");
  return { wasRunning: (await takeSnapshot(context)).isBalancing };
}

/** See `Admin.waitForBalancing`. */
export async function waitForBalancing(
  context: MoveContext,
  options: MoveWaitOptions = {},
): Promise<void> {
  checkWaitOptions(options);
  await requireSordini(context.brokers, "setBalancing");
  await pollUntilDone(context, options, async () => {
    const snapshot = await takeSnapshot(context);
    if (!snapshot.isBalancing && snapshot.moves.length === 0) return null;
    const [moves, plan] = await Promise.all([
      describeMoves(context, snapshot),
      snapshot.isBalancing ? context.calls.query("planBalance", { drain: [] }) : undefined,
    ]);
    const progress = progressOf(moves, plan);
    if (!isAtRest(progress)) return { ...progress, blockedBy: blockersOfMoves(snapshot) };
    // The controller postpones the run while a broker with replicas is down.
    const awaited = snapshot.cluster.brokers
      .filter(({ fenced, mode, partitions }) => fenced && mode !== "draining" && partitions > 0)
      .map(({ nodeId }) => [nodeId]);
    return { ...progress, blockedBy: blockersOf(snapshot, awaited) };
  });
}
