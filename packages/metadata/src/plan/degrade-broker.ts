import { type Failure, isFailure, neededIsrSize, type NodeId, type Steps } from "@sordini/base";
import type { DegradeBroker, DegradeBrokerReply } from "../broker-commands.ts";
import { type Image, isDegraded, isLive } from "../image.ts";
import type { PartitionState } from "../records.ts";
import { registeredBroker } from "./brokers.ts";
import { Draft, type Plan, type PlanContext } from "./draft.ts";
import { leaderAfterHandover } from "./elections.ts";
import { changeReplicas } from "./leadership.ts";
import { minIsrOf } from "./partition-updates.ts";

/**
 * Sets or removes a broker's degraded mark. A degraded broker hands its partitions to other ISR
 * members, and leaves the ISRs that can spare it. Without the mark, it rejoins like any follower.
 */
export function* planDegradeBroker(
  image: Image,
  command: DegradeBroker,
  context: PlanContext,
): Steps<Plan<DegradeBrokerReply> | Failure> {
  const broker = registeredBroker(image, command);
  if (isFailure(broker)) return broker;
  const { brokerId, brokerEpoch, reason } = command;
  const draft = new Draft(image);
  if ((broker.degraded ?? null) !== reason) {
    draft.add({ kind: "brokerDegraded", v: 1, brokerId, brokerEpoch, reason });
  }
  const marked = draft.image;
  const remaining = yield* changeReplicas(draft, { brokerId, context }, (state) => {
    const leader = leaderAfterHandover(marked, state);
    const isr = isrWithoutDegraded(marked, { ...state, leader });
    return leader === state.leader && isr.length === state.isr.length ? null : { leader, isr };
  });
  return draft.plan({ kind: "degradeBroker", remaining });
}

/** Returns the ISR without its degraded followers, as far as enough live members remain (I74). */
function isrWithoutDegraded(image: Image, state: PartitionState): readonly NodeId[] {
  const { isr, leader } = state;
  const live = isr.filter((id) => isLive(image.brokers.get(id)));
  const degraded = live.filter((id) => id !== leader && isDegraded(image, id));
  if (degraded.length === 0) return isr;
  const spare = live.length - neededIsrSize(minIsrOf(image, state));
  const leaving = degraded.slice(0, Math.max(0, spare));
  return isr.filter((id) => !leaving.includes(id));
}
