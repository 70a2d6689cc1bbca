import { moveService, type ReceivedResponseOf } from "@sordini/rpc";
import type { ChangeOptions } from "../../types/change-options.ts";
import type { BalancePlan, BrokerLoad, MoveWaitOptions } from "../../types/move-admin.ts";
import { isValidateOnly } from "../translate.ts";
import type { MoveContext } from "./context.ts";
import { describeMoves } from "./describe.ts";
import { checkWaitOptions, pollUntilDone } from "./poll.ts";
import { progressOf } from "./progress.ts";
import { takeSnapshot } from "./snapshot.ts";

type PlanMessage = ReceivedResponseOf<typeof moveService.planBalance>;

/** See `Admin.startBalancing`. */
export async function startBalancing(
  context: MoveContext,
  options: ChangeOptions,
): Promise<BalancePlan> {
  const validateOnly = isValidateOnly(options);
  const plan = await planBalance(context, { drain: [] });
  if (!validateOnly) await context.calls.change(moveService.setBalancing, { enabled: true });
  return plan;
}

/** See `Admin.stopBalancing`. */
export async function stopBalancing(
  { calls }: MoveContext,
  options: ChangeOptions,
): Promise<{ readonly wasRunning: boolean }> {
  if (isValidateOnly(options)) {
    return { wasRunning: (await calls.read(moveService.listMoves, {})).isBalancing };
  }
  const { wasEnabled } = await calls.change(moveService.setBalancing, { enabled: false });
  return { wasRunning: wasEnabled };
}

/** See `Admin.waitForBalancing`. */
export async function waitForBalancing(
  context: MoveContext,
  options: MoveWaitOptions,
): Promise<void> {
  checkWaitOptions(options);
  await pollUntilDone(context, options, async () => {
    const snapshot = await takeSnapshot(context);
    if (!snapshot.isBalancing && snapshot.moves.length === 0) return null;
    const [moves, plan] = await Promise.all([
      describeMoves(context, snapshot),
      snapshot.isBalancing ? planBalance(context, { drain: [] }) : undefined,
    ]);
    return progressOf(moves, plan);
  });
}

/** Plans the drain of these brokers or, if there are none, a balancing run. */
export async function planBalance(
  { calls }: MoveContext,
  request: { readonly drain: number[] },
): Promise<BalancePlan> {
  const plan = await calls.read(moveService.planBalance, request);
  return {
    moves: plan.moves.map(({ topic, partition, from, to, bytes, reason }) => {
      return { topic, partition, from, to, bytes, reason };
    }),
    omittedCount: plan.omittedCount,
    bytes: plan.totalBytes,
    obstacles: plan.obstacles,
    brokers: plan.brokers.map(({ brokerId, before, after }) => {
      return { nodeId: brokerId, before: toLoad(before), after: toLoad(after) };
    }),
  };
}

function toLoad(load: PlanMessage["brokers"][number]["before"]): BrokerLoad {
  const { replicas = 0, leaders = 0, bytes = 0 } = load ?? {};
  return { replicas, leaders, bytes };
}
