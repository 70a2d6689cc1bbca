import {
  type BrokerProbe,
  type Clock,
  hasProcessEnded,
  livenessCheckMs,
  type Millis,
  type NodeId,
} from "@sordini/base";
import type { ClusterView } from "../controller/cluster-view.ts";

/** A refusal counts for this long, which is less than a server needs to start. */
const validMs = 3 * livenessCheckMs;

/** Finds the followers whose process has ended, for leaders that have no controller. */
export class EndedBrokers {
  readonly #options: { probe: BrokerProbe; view: ClusterView; clock: Clock };
  /** When the latest probe of each broker began, and when the latest refused one did. */
  readonly #probes = new Map<NodeId, { startedAtMs: Millis; refusedAtMs: Millis }>();

  constructor(options: { probe: BrokerProbe; view: ClusterView; clock: Clock }) {
    this.#options = options;
  }

  /** Returns whether the broker has just refused connections, and probes again if that is due. */
  hasEnded(nodeId: NodeId): boolean {
    const { probe, view, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    const probes = this.#probes.getOrInsert(nodeId, {
      startedAtMs: -Infinity,
      refusedAtMs: -Infinity,
    });
    if (nowMs - probes.startedAtMs >= livenessCheckMs / 2) {
      probes.startedAtMs = nowMs;
      const endpoints = view.image.brokers.get(nodeId)?.endpoints ?? [];
      void hasProcessEnded(probe, endpoints).then((hasEnded) => {
        probes.refusedAtMs = hasEnded ? nowMs : -Infinity;
      });
    }
    return nowMs - probes.refusedAtMs < validMs;
  }
}
