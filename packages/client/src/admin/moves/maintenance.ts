import { partitionName } from "../../cluster/topic-partitions.ts";
import { requireSordini } from "../../cluster/calls.ts";
import type { ChangeOptions } from "../../types/change-options.ts";
import type { LeadershipChange, MoveWaitOptions } from "../../types/move-admin.ts";
import { isValidateOnly } from "../translate.ts";
import { brokerOf, changeMode, checkMode } from "./broker-modes.ts";
import type { MoveContext } from "./context.ts";
import { checkWaitOptions, pollUntilDone } from "./poll.ts";
import { blockersOf, waitingFor } from "./progress.ts";
import { takeSnapshot } from "./snapshot.ts";
import { fetchTopics } from "../topics.ts";

const from = ["active", "maintenance"] as const;

/** See `Admin.startMaintenance`. */
export async function startMaintenance(
  context: MoveContext,
  nodeId: number,
  options: ChangeOptions = {},
): Promise<LeadershipChange> {
  const validateOnly = isValidateOnly(options);
  return changeMode(context, { nodeId, from, to: "maintenance", validateOnly });
}

/** See `Admin.endMaintenance`. */
export async function endMaintenance(
  context: MoveContext,
  nodeId: number,
  options: ChangeOptions = {},
): Promise<LeadershipChange> {
  const validateOnly = isValidateOnly(options);
  return changeMode(context, { nodeId, from, to: "active", validateOnly });
}

/** See `Admin.waitForMaintenance`. */
export async function waitForMaintenance(
  context: MoveContext,
  nodeId: number,
  options: MoveWaitOptions = {},
): Promise<void> {
  checkWaitOptions(options);
  await requireSordini(context.brokers, "setBrokerMode");
  await pollUntilDone(context, options, async () => {
    const snapshot = await takeSnapshot(context);
    const broker = brokerOf(snapshot, nodeId);
    checkMode(broker, "maintenance");
    if (broker.leaders === 0) return null;
    const led = await replicatedPartitionsLedBy(context, nodeId);
    const name = led[0]?.name;
    if (name === undefined) return null;
    const progress = waitingFor(
      `Broker ${nodeId} leads ${name} until another of its replicas is in sync on an active broker`,
    );
    const awaited = led.map(({ followers }) => followers);
    return { ...progress, blockedBy: blockersOf(snapshot, awaited) };
  });
}

async function replicatedPartitionsLedBy(
  { calls }: MoveContext,
  nodeId: number,
): Promise<{ name: string; followers: number[] }[]> {
  const topics = await calls.run((context) => fetchTopics(context, null));
  return topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ leaderId, replicas }) => leaderId === nodeId && replicas.length > 1)
      .map(({ partition, replicas }) => ({
        name: partitionName({ topic: name, partition }),
        followers: replicas.filter((id) => id !== nodeId),
      })),
  );
}
