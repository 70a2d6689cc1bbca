// Finds one instant at which no leader commits anything (docs/design/backup.md#the-cut).

import { type Failure, type Millis, type NodeId, randomUuid } from "@sordini/base";
import type { PeerMethod } from "@sordini/broker/feature";
import { brokersOf, type Image, isDegraded } from "@sordini/metadata";
import { callWithin } from "../call-within.ts";
import type { BackupContext } from "./context.ts";
import { cutCalls } from "./cut-calls.ts";

const holdMsMin = 50;
const shortHoldMsMax = 2_000;
/** A deletion waits only 15 s, which a silent broker must not use up for the topics of others. */
const partialProbeMsMax = 3_000;
/** About twice the measured time in which a leader records and releases one partition. */
const holdMsPerReplica = 0.02;

/** The brokers that take part in a cut. */
export interface Participants {
  readonly nodeIds: readonly NodeId[];
  /** Why each of the other unfenced brokers does not. */
  readonly absent: ReadonlyMap<NodeId, Failure>;
  /** How long a call to the slowest of them took. */
  readonly roundTripMs: Millis;
  /** The largest number of replicas on one of them. */
  readonly replicaCount: number;
}

/** An instant at which all participants held their high watermarks. */
export interface Cut extends Participants {
  readonly cutId: string;
  /** The metadata at that instant. */
  readonly image: Image;
}

/** Finds the brokers that respond quickly enough for a hold. */
export async function findParticipants(context: BackupContext): Promise<Participants> {
  const { view, clock } = context;
  const unfenced = brokersOf(view.image).flatMap((each) => (each.fenced ? [] : each.brokerId));
  const absent = new Map<NodeId, Failure>();
  const startMs = clock.monotonicMs();
  let roundTripMs = 0;
  let replicaCount = 0;
  const probes = unfenced.map(async (nodeId) => {
    const call = { nodeId, request: null, timeoutMs: probeTimeoutMs(context, nodeId) };
    const reply = await callWithin(context, cutCalls.probe, call);
    if (typeof reply === "number") {
      roundTripMs = clock.monotonicMs() - startMs;
      replicaCount = Math.max(replicaCount, reply);
    } else {
      absent.set(nodeId, reply);
    }
  });
  await Promise.all(probes);
  const nodeIds = unfenced.filter((nodeId) => !absent.has(nodeId));
  return { nodeIds, absent, roundTripMs, replicaCount };
}

/** A hold lasts as long as its slowest participant needs, so a degraded broker gets 1 s. */
function probeTimeoutMs({ view, limits, onlyTopics }: BackupContext, nodeId: NodeId): Millis {
  // A deletion has no second chance, and a degraded broker may have the topic's only replica.
  if (onlyTopics !== undefined) return Math.min(limits.holdMsMax / 2, partialProbeMsMax);
  return (isDegraded(view.image, nodeId) ? shortHoldMsMax : limits.holdMsMax) / 2;
}

/**
 * Returns when a hold expires. It needs about three round trips: one to the leaders, one to the
 * active controller, and one from there to the quorum. Each void cut doubles the limit. The first
 * is short even after a slow probe, because commits wait that long if this broker dies.
 */
export function holdLimitMs(
  { limits }: BackupContext,
  { roundTripMs, replicaCount }: Participants,
  voidCount: number,
): Millis {
  const neededMs = 4 * roundTripMs + replicaCount * holdMsPerReplica;
  const msMax = voidCount === 0 ? shortHoldMsMax : limits.holdMsMax;
  return Math.ceil(Math.min(msMax, Math.max(holdMsMin, neededMs) * 2 ** voidCount));
}

/**
 * Holds all participants, reads the metadata, and releases them. Returns the reason if the cut is
 * void. Otherwise the leaders keep their parts until `discardCut`.
 */
export async function takeCut(
  context: BackupContext,
  participants: Participants,
  holdMs: Millis,
): Promise<Cut | string> {
  const { sync, view, rng } = context;
  const cutId = randomUuid(rng);
  const { nodeIds } = participants;
  const timeoutMs = context.limits.holdMsMax;
  const callAll = async <Request>(method: PeerMethod<Request, null>, request: Request) => {
    const replies = nodeIds.map((nodeId) =>
      callWithin(context, method, { nodeId, request, timeoutMs }),
    );
    return (await Promise.all(replies)).find((each) => each !== null)?.message;
  };
  let problem = await callAll(cutCalls.hold, { cutId, holdMs });
  if (problem === undefined && !(await sync.barrier(holdMs))) {
    problem = "The active controller did not respond during the hold";
  }
  const cut = { ...participants, cutId, image: view.image };
  problem ??= await callAll(cutCalls.release, { cutId });
  if (problem !== undefined) discardCut(context, cut);
  return problem ?? cut;
}

/** Frees the leaders' parts of a cut. A leader that misses the call does so after a timeout. */
export function discardCut({ callPeer, limits }: BackupContext, { nodeIds, cutId }: Cut): void {
  for (const nodeId of nodeIds) {
    void callPeer(cutCalls.discard, { cutId }, { nodeId, timeoutMs: limits.holdMsMax });
  }
}
