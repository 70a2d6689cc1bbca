import type { Socket } from "node:net";
import type { ListenerProxy, ProxiedListener } from "@sordini/testing";
import {
  Link,
  type LinkConditions,
  type LinkTraffic,
  type Route,
  TcpProxy,
} from "@sordini/testing/proxies";
import type { Machine } from "../disks/machine.ts";
import { childProcessIds, SocketOwners } from "./socket-owner.ts";

/** The pseudo node id of every process that is not a node: producers, readers and the nemesis. */
export const clients = 0;

/** An ordered pair of nodes, which identifies a link. */
export interface Direction {
  readonly from: number;
  readonly to: number;
}

/**
 * The network of a cluster on one machine. It has a proxy in front of each listener, and a link
 * with adjustable conditions for each ordered pair of nodes.
 *
 * Clients use the same proxies, but faults never affect their links. A node that is isolated from
 * its peers therefore still serves clients, which is the harder case for durability.
 */
export class Network {
  readonly #links = new Map<string, Link>();
  /** The conditions of the faults in progress, oldest first. */
  readonly #imposed = new Set<{ links: Link[]; conditions: Partial<LinkConditions> }>();
  readonly #owners = new SocketOwners();
  #cluster: { readonly nodes: readonly Machine[] } | null = null;

  /** Creates the proxy for one listener. Pass this function to `createCluster`. */
  readonly createProxy = (listener: ProxiedListener): ListenerProxy =>
    new TcpProxy({ ...listener, routeOf: (socket) => this.#routeOf(socket, listener.nodeId) });

  /** Attaches the network to a cluster. Call it before the nodes start. */
  serve(cluster: { readonly nodes: readonly Machine[] }): void {
    this.#cluster = cluster;
  }

  link({ from, to }: Direction): Link {
    const key = `${from}>${to}`;
    const link = this.#links.get(key) ?? new Link();
    this.#links.set(key, link);
    return link;
  }

  /**
   * Adds conditions to links, and returns a function that removes them. Faults can overlap: a link
   * that is both slow and blocked stays blocked when its latency ends.
   */
  impose(directions: readonly Direction[], conditions: Partial<LinkConditions>): () => void {
    const fault = { links: directions.map((each) => this.link(each)), conditions };
    const update = (): void => {
      for (const link of fault.links) {
        const faults = [...this.#imposed].filter(({ links }) => links.includes(link));
        link.set(Object.assign({}, ...faults.map((each) => each.conditions)));
      }
    };
    this.#imposed.add(fault);
    update();
    return () => {
      this.#imposed.delete(fault);
      update();
    };
  }

  /** Returns to normal conditions on all links. */
  heal(): void {
    this.#imposed.clear();
    for (const link of this.#links.values()) link.set({});
  }

  /** Returns the sum of the traffic counters of the given links. */
  trafficOf(directions: readonly Direction[]): LinkTraffic {
    const sum = { heldBytes: 0, heldConnections: 0, delayedBytes: 0, resets: 0 };
    for (const direction of directions) {
      const { traffic } = this.link(direction);
      for (const key of Object.keys(sum) as (keyof LinkTraffic)[]) sum[key] += traffic[key];
    }
    return sum;
  }

  async #routeOf(socket: Socket, nodeId: number): Promise<Route | null> {
    const { remotePort, localPort } = socket;
    if (remotePort === undefined || localPort === undefined) return null;
    const children = childProcessIds();
    const nodes = this.#cluster?.nodes ?? [];
    const nodeIds = new Map(nodes.map((node) => [node.pid, node.nodeId]));
    const processIds = [...nodeIds.keys()].filter((pid) => pid !== undefined);
    const ports = { localPort: remotePort, remotePort: localPort };
    // The processes of a workload come first, because they have far fewer files to search.
    const clientIds = [...children.filter((pid) => !nodeIds.has(pid)), process.pid];
    const owner = this.#owners.find(ports, [...clientIds, ...processIds]);
    if (owner === undefined) return null;
    const source = nodeIds.get(owner) ?? clients;
    return {
      outbound: this.link({ from: source, to: nodeId }),
      inbound: this.link({ from: nodeId, to: source }),
    };
  }
}
