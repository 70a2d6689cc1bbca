import { quoted } from "@sordini/base";
import type { ClusterEvent, EventType } from "@sordini/model";
import type { FencingReason } from "../broker-commands.ts";
import type { BrokerDelta } from "../delta.ts";
import { byPrincipal, type CommittedChange } from "./committed-change.ts";

const fencingCauses: Readonly<Record<FencingReason, string>> = {
  silent: "it sent no heartbeat within broker.session.timeout.ms",
  disconnected: "its connection to the controller broke",
  refused: "it refuses connections, so its process has ended",
  restarted: "a new process has started with its id",
  directoryOffline: "its log directory is full or has failed",
};

/** Returns the events for a change to a broker's registration. */
export function describeBroker(delta: BrokerDelta, change: CommittedChange): ClusterEvent[] {
  const { brokerId: broker, before, after } = delta;
  const event = (type: EventType, predicate: string): ClusterEvent[] => [
    { type, broker, message: `Broker ${broker} ${predicate}` },
  ];
  if (after === null) return event("broker.unregistered", `was unregistered${byPrincipal(change)}`);
  if (before?.brokerEpoch !== after.brokerEpoch) {
    const occasion = before === null ? "for the first time" : "after a restart";
    const rack = after.rack === null ? "" : `, in rack ${quoted(after.rack)}`;
    return event("broker.registered", `registered ${occasion}${rack}`);
  }
  if (before.fenced && !after.fenced) {
    return event("broker.unfenced", "was unfenced because it has caught up with the metadata");
  }
  if (!before.fenced && after.fenced) {
    if (after.inControlledShutdown) return event("broker.stopped", "has shut down");
    return event("broker.fenced", `was fenced because ${fencingCauseOf(change)}`);
  }
  if (!before.inControlledShutdown && after.inControlledShutdown) {
    return event("broker.stopping", "began a controlled shutdown");
  }
  if (before.degraded !== after.degraded) {
    if (after.degraded === undefined) return event("broker.recovered", "is no longer degraded");
    return event("broker.degraded", `was degraded because ${after.degraded}`);
  }
  const [from = "active", to = "active"] = [before.mode, after.mode];
  if (from === to) return [];
  return event("broker.mode", `was switched from mode ${from} to ${to}${byPrincipal(change)}`);
}

function fencingCauseOf({ command }: CommittedChange): string {
  if (command.kind !== "fenceBroker") return fencingCauses.restarted;
  return command.reason === undefined ? "its session ended" : fencingCauses[command.reason];
}
