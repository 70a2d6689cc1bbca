import type { NodeId } from "@sordini/base";
import { PersistentList, PersistentMap } from "@sordini/metadata";
import type { NodeView, StateChecker } from "../checkers/cluster-view.ts";
import { Network } from "../network/network.ts";
import { NodePeers } from "../network/node-peers.ts";

/** The work of one node. Everything except `cpuMs` is the same in every run. */
export interface Work {
  /** The partitions read from a metadata image, plus the entries of each map that is iterated. */
  visits: number;
  /** The messages sent to other nodes, including heartbeats and replication. */
  messages: number;
  /** The metadata that a broker has received, as entries or as a snapshot. */
  metadataBytes: number;
  /** The number of logs in the first disk report of each session. Later reports are not counted. */
  logSizes: number;
  cpuMs: number;
}

/** Returns the work of a node that has done nothing. */
export function noWork(): Work {
  return { visits: 0, messages: 0, metadataBytes: 0, logSizes: 0, cpuMs: 0 };
}

/**
 * Measures the work of each node. An event of the simulator runs the code of at most one node, so
 * whatever is counted during the event is that node's work. The meter wraps a few methods until it
 * is closed, so the production code needs no counters.
 */
export class WorkMeter implements StateChecker {
  readonly name = "work meter";
  readonly #unwrappers: (() => void)[] = [];
  #byNode = new Map<NodeId, Work>();
  #running = noWork();
  #ended = noWork();
  #eventStartMs = 0;

  constructor() {
    const visit = (count: number) => (this.#running.visits += count);
    this.#wrap(PersistentList.prototype, "get", () => visit(1));
    this.#wrap(PersistentList.prototype, "values", ({ size }) => visit(size));
    for (const method of ["keys", "values", Symbol.iterator] as const) {
      this.#wrap(PersistentMap.prototype, method, ({ size }) => visit(size));
    }
    this.#wrap(Network.prototype, "latencyMs", () => (this.#running.messages += 1));
    const withNewSession = new Set<NodePeers>();
    this.#wrap(NodePeers.prototype, "reportDiskUsage", (peers, [, { logs }]) => {
      if (withNewSession.delete(peers)) this.#running.logSizes += logs.length;
    });
    this.#wrap(NodePeers.prototype, "openSession", (peers, [, , events]) => {
      withNewSession.add(peers);
      const receive = ({ records }: { readonly records: Uint8Array }) =>
        (this.#running.metadataBytes += records.length);
      this.#wrap(events, "onSnapshot", (_, [part]) => receive(part));
      this.#wrap(events, "onEntries", (_, [entries]) => entries.forEach(receive));
    });
  }

  /** Unwraps the wrapped methods. */
  close(): void {
    for (const unwrap of this.#unwrappers.splice(0)) unwrap();
  }

  /** Returns the work of each node since the previous call. */
  take(): ReadonlyMap<NodeId, Work> {
    const taken = this.#byNode;
    this.#byNode = new Map();
    this.#beginEvent();
    return taken;
  }

  /** Ends an event. The work of `runCheckers`, which calls `afterEvent`, is not counted. */
  endEvent(runCheckers: () => void): void {
    this.#ended = this.#running;
    this.#ended.cpuMs = cpuMs() - this.#eventStartMs;
    this.#running = noWork();
    runCheckers();
    this.#beginEvent();
  }

  afterEvent({ nodeId }: NodeView): void {
    const total = this.#byNode.get(nodeId) ?? noWork();
    this.#byNode.set(nodeId, addWork(total, this.#ended));
  }

  #beginEvent(): void {
    this.#running = noWork();
    this.#eventStartMs = cpuMs();
  }

  /** Calls `onCall` before each call of the method. */
  #wrap<T extends object, K extends keyof T>(
    owner: T,
    method: K,
    onCall: (self: T, args: T[K] extends (...args: infer A) => unknown ? A : never) => void,
  ): void {
    const original = owner[method];
    owner[method] = function (this: T, ...args: Parameters<typeof onCall>[1]): unknown {
      onCall(this, args);
      return Reflect.apply(original as () => unknown, this, args);
    } as T[K];
    this.#unwrappers.push(() => (owner[method] = original));
  }
}

/** Adds `work` to `total`, and returns `total`. */
export function addWork(total: Work, work: Work): Work {
  total.visits += work.visits;
  total.messages += work.messages;
  total.metadataBytes += work.metadataBytes;
  total.logSizes += work.logSizes;
  total.cpuMs += work.cpuMs;
  return total;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
