import { counted } from "@sordini/base";
import { requireSordini } from "../../cluster/calls.ts";
import { SordiniError } from "../../errors.ts";
import * as is from "../../options/option-schemas.ts";
import { checkOptions, checkTypes } from "../../options/options.ts";
import type { BrokerDescription } from "../../types/cluster-admin.ts";
import type { ChangeOptions } from "../../types/change-options.ts";
import type {
  BalancePlan,
  DrainScope,
  MoveProgress,
  MoveWaitOptions,
} from "../../types/move-admin.ts";
import { brokerOf, changeMode, checkMode } from "./broker-modes.ts";
import type { MoveContext } from "./context.ts";
import { describeMoves } from "./describe.ts";
import { checkWaitOptions, pollUntilDone } from "./poll.ts";
import { progressOf } from "./progress.ts";
import { type Snapshot, takeSnapshot } from "./snapshot.ts";

const fields = { validateOnly: is.boolean, wholeHost: is.boolean };
const toDraining = { from: ["active", "maintenance", "draining"], to: "draining" } as const;

/** See `Admin.drainBroker`. */
export async function drainBroker(
  context: MoveContext,
  nodeId: number,
  options: DrainScope & ChangeOptions = {},
): Promise<BalancePlan> {
  checkOptions(options, { subject: "a change", fields });
  await changeMode(context, { ...toDraining, nodeId, validateOnly: true });
  const snapshot = await takeSnapshot(context);
  const brokers = selectBrokers(snapshot, nodeId, options);
  const drain = brokers.map((broker) => broker.nodeId);
  // A plan that was made after the change would lack the moves that start immediately.
  const plan = await context.calls.query("planBalance", { drain });
  if (drain.length > 1) await checkRemainingBrokers(context, snapshot, { drain, plan });
  if (options.validateOnly !== true) await startDrains(context, brokers);
  return plan;
}

/** See `Admin.cancelDrain`. */
export async function cancelDrain(
  context: MoveContext,
  nodeId: number,
  options: DrainScope & ChangeOptions = {},
): Promise<void> {
  checkOptions(options, { subject: "a change", fields });
  const { validateOnly = false, wholeHost = false } = options;
  const change = { from: ["active", "draining"], to: "active", validateOnly } as const;
  for (const broker of selectBrokers(await takeSnapshot(context), nodeId, options)) {
    if (wholeHost && broker.mode === "maintenance") continue;
    await changeMode(context, { ...change, nodeId: broker.nodeId });
  }
}

/** See `Admin.waitForDrain`. */
export async function waitForDrain(
  context: MoveContext,
  nodeId: number,
  options: DrainScope & MoveWaitOptions = {},
): Promise<void> {
  checkWaitOptions(options, ["wholeHost"]);
  checkTypes(options, { wholeHost: is.boolean });
  await requireSordini(context.brokers, "setBrokerMode");
  await pollUntilDone(context, options, async () => {
    const snapshot = await takeSnapshot(context);
    return drainProgress(context, snapshot, selectBrokers(snapshot, nodeId, options));
  });
}

/** Returns null once the brokers have no replicas. Throws unless they are all draining. */
export async function drainProgress(
  context: MoveContext,
  snapshot: Snapshot,
  brokers: readonly BrokerDescription[],
): Promise<MoveProgress | null> {
  for (const broker of brokers) checkMode(broker, "draining");
  // This count includes the topics that the caller may not describe, unlike the list of moves.
  if (brokers.every(({ partitions }) => partitions === 0)) return null;
  const drain = brokers.map(({ nodeId }) => nodeId);
  const involved = snapshot.moves.filter(({ to, removing }) =>
    [...to, ...removing].some((nodeId) => drain.includes(nodeId)),
  );
  const [moves, plan] = await Promise.all([
    describeMoves(context, { ...snapshot, moves: involved }),
    context.calls.query("planBalance", { drain }),
  ]);
  return progressOf(moves, plan);
}

/** As in the placement of replicas, a broker without a host id counts as a host of its own. */
function selectBrokers(
  snapshot: Snapshot,
  nodeId: number,
  { wholeHost = false }: DrainScope,
): BrokerDescription[] {
  const named = brokerOf(snapshot, nodeId);
  if (!wholeHost || named.hostId === null) return [named];
  return snapshot.cluster.brokers.filter(({ hostId }) => hostId === named.hostId);
}

/**
 * Throws if too few brokers would remain. The controller enforces this for one broker at a time,
 * so it would refuse a host's last broker only after the moves of the others have started.
 */
async function checkRemainingBrokers(
  { admin }: MoveContext,
  { cluster }: Snapshot,
  { drain, plan }: { readonly drain: readonly number[]; readonly plan: BalancePlan },
): Promise<void> {
  const refusal = (reason: string) =>
    new SordiniError(
      "INVALID_REPLICATION_FACTOR",
      `Cannot drain brokers ${drain.join(", ")}: ${reason}`,
    );
  const available = cluster.brokers.filter(({ mode }) => mode !== "draining");
  const left = available.filter(({ nodeId }) => !drain.includes(nodeId)).length;
  if (left === available.length) return; // The drains have all started already.
  if (left === 0) throw refusal("no other broker would remain. Add a broker on another host first");
  if (!plan.brokers.some(({ nodeId, after }) => drain.includes(nodeId) && after.replicas > 0))
    return;
  const topic = (await admin.listTopics()).find((each) => each.replicationFactor > left);
  if (topic === undefined) return;
  throw refusal(
    `topic '${topic.name}' has replication factor ${topic.replicationFactor}, but only ` +
      `${counted(left, "broker")} would remain. Add a broker or lower the replication factor first`,
  );
}

/** If the controller refuses a broker, for example for a hidden topic, this restores the others. */
async function startDrains(
  context: MoveContext,
  brokers: readonly BrokerDescription[],
): Promise<void> {
  const started: BrokerDescription[] = [];
  try {
    for (const broker of brokers) {
      await changeMode(context, { ...toDraining, nodeId: broker.nodeId, validateOnly: false });
      started.push(broker);
    }
  } catch (error) {
    if (!(error instanceof SordiniError) || error.code !== "INVALID_REPLICATION_FACTOR")
      throw error;
    for (const { nodeId, mode } of started) {
      await changeMode(context, {
        nodeId,
        from: ["draining", mode],
        to: mode,
        validateOnly: false,
      });
    }
    throw error;
  }
}
