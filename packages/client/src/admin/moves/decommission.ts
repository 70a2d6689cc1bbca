import { isDown } from "@sordini/model/health";
import { requireSordini } from "../../cluster/calls.ts";
import { SordiniError } from "../../errors.ts";
import * as is from "../../options/option-schemas.ts";
import { checkTypes } from "../../options/options.ts";
import type {
  BrokerDescription,
  QuorumDescription,
  QuorumReplica,
} from "../../types/cluster-admin.ts";
import type {
  Decommission,
  DecommissionOptions,
  DecommissionStep,
  MoveProgress,
} from "../../types/move-admin.ts";
import { abortable } from "../../retries/waiting.ts";
import { brokerOf } from "./broker-modes.ts";
import type { MoveContext } from "./context.ts";
import { drainBroker, drainProgress } from "./drain.ts";
import { checkWaitOptions, pollUntilDone } from "./poll.ts";
import { waitingFor } from "./progress.ts";
import { takeSnapshot } from "./snapshot.ts";

// A decommission keeps no state of its own. It derives each step from the state of the cluster, so
// another process can resume it.

/** See `Admin.decommissionBroker`. */
export async function decommissionBroker(
  context: MoveContext,
  nodeId: number,
  options: DecommissionOptions = {},
): Promise<Decommission> {
  checkWaitOptions(options, ["validateOnly", "wait"]);
  checkTypes(options, { validateOnly: is.boolean, wait: is.boolean });
  const { validateOnly = false, wait = true, signal } = options;
  signal?.throwIfAborted();
  await abortable(requireSordini(context.brokers, "setBrokerMode"), signal);
  // This checks the quorum too, so that a refusal comes before the drain and not hours into it.
  const steps = await abortable(stepsLeft(context, nodeId), signal);
  const plan = await abortable(drainBroker(context, nodeId, { validateOnly }), signal);
  if (validateOnly) return { plan, stepsLeft: steps };
  if (wait) {
    await pollUntilDone(context, options, () => advance(context, nodeId));
    return { plan, stepsLeft: [] };
  }
  const isDone = (await advance(context, nodeId)) === null;
  return { plan, stepsLeft: isDone ? [] : await stepsLeft(context, nodeId) };
}

async function stepsLeft(context: MoveContext, nodeId: number): Promise<DecommissionStep[]> {
  const broker = brokerOf(await takeSnapshot(context), nodeId);
  const steps: DecommissionStep[] = [];
  if (broker.partitions > 0) steps.push("drain");
  if ((await findRemovableVoter(context, nodeId)) !== undefined) steps.push("removeVoter");
  if (!broker.fenced) steps.push("stop");
  return [...steps, "unregister"];
}

/** Takes the steps that are possible now. Returns null once the broker is unregistered. */
async function advance(context: MoveContext, nodeId: number): Promise<MoveProgress | null> {
  const { admin } = context;
  const snapshot = await takeSnapshot(context);
  const broker = brokerOf(snapshot, nodeId);
  const draining = await drainProgress(context, snapshot, [broker]);
  if (draining !== null) return draining;
  const voter = await findRemovableVoter(context, nodeId);
  if (voter !== undefined) await ignoreError("VOTER_NOT_FOUND", admin.removeQuorumVoter(voter));
  if (!broker.fenced) return waitingForStop(broker);
  await ignoreError("BROKER_ID_NOT_REGISTERED", admin.unregisterBroker(nodeId));
  return null;
}

function waitingForStop({ nodeId, host }: BrokerDescription): MoveProgress {
  return waitingFor(
    `Broker ${nodeId} is no longer needed. Stop its process on ${host} now, so that it can be ` +
      "unregistered",
  );
}

/** A change that is retried after a lost connection fails with `code` if it had taken effect. */
async function ignoreError(code: SordiniError["code"], change: Promise<unknown>): Promise<void> {
  try {
    await change;
  } catch (error) {
    if (!(error instanceof SordiniError) || error.code !== code) throw error;
  }
}

/** Returns the node's entry among the voters, if any. Throws if the quorum needs its vote. */
async function findRemovableVoter(
  { admin }: MoveContext,
  nodeId: number,
): Promise<QuorumReplica | undefined> {
  const quorum = await admin.describeQuorum();
  const voter = quorum.voters.find((each) => each.nodeId === nodeId);
  const problem = voter === undefined ? null : checkVoterRemoval(quorum, voter);
  if (problem === null) return voter;
  throw new SordiniError("INVALID_REQUEST", `Cannot decommission node ${nodeId}: ${problem}`);
}

/**
 * Returns why a voter must stay, or null. A voter that is down can always be removed. One that is
 * up can be removed only if the remaining quorum would survive the loss of another voter.
 */
function checkVoterRemoval({ voters }: QuorumDescription, voter: QuorumReplica): string | null {
  if (isDown(voter)) return null;
  const others = voters.filter((each) => each !== voter);
  const down = others.filter(isDown).map(({ nodeId }) => nodeId);
  const majority = Math.floor(others.length / 2) + 1;
  if (others.length - down.length > majority) return null;
  if (others.length === 0) return "it is the only voter. Add another with `sordini quorum add`";
  const fix =
    down.length > 0
      ? `Start controller ${down.join(" and ")} first`
      : "Add another voter first with `sordini quorum add`";
  return (
    `it is a voter, and without it the quorum would not survive the loss of a controller. ` +
    `${fix}, or accept that with \`sordini quorum remove ${voter.nodeId}\``
  );
}
