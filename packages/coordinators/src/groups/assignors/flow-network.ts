/** A node of a `FlowNetwork`. Its fields belong to the search for cheapest paths. */
export interface FlowNode {
  readonly edges: FlowEdge[];
  /** The cost of the cheapest path from the source, or Infinity if there is no path. */
  cost: number;
  /** The number of edges on the shortest of the cheapest paths. */
  hops: number;
  /** The index of the first edge that may still lead to the sink along such a path. */
  nextEdge: number;
}

/** A directed edge. Sending flow along its `reverse` takes that flow back and refunds its cost. */
export class FlowEdge {
  readonly to: FlowNode;
  readonly cost: number;
  readonly reverse: FlowEdge;
  /** The capacity that is still unused. */
  capacity: number;

  constructor(from: FlowNode, to: FlowNode, options: EdgeOptions & { reverse?: FlowEdge }) {
    this.to = to;
    this.cost = options.cost;
    this.capacity = options.capacity;
    this.reverse =
      options.reverse ?? new FlowEdge(to, from, { capacity: 0, cost: -this.cost, reverse: this });
    from.edges.push(this);
  }

  get flow(): number {
    return this.reverse.capacity;
  }
}

interface EdgeOptions {
  readonly capacity: number;
  /** The cost of each unit of flow. It must be an integer and must not be negative. */
  readonly cost: number;
}

/**
 * Finds the cheapest maximum flow by successive shortest paths (Ahuja, Magnanti and Orlin, "Network
 * Flows", sections 9.7 and 9.8). Each round fills all the cheapest paths at once, so the number of
 * rounds depends on how many different path costs occur, and not on the amount of flow.
 */
export class FlowNetwork {
  readonly #nodes: FlowNode[] = [];
  readonly source = this.addNode();
  readonly sink = this.addNode();

  addNode(): FlowNode {
    const node = { edges: [], cost: Infinity, hops: 0, nextEdge: 0 };
    this.#nodes.push(node);
    return node;
  }

  addEdge(from: FlowNode, to: FlowNode, options: EdgeOptions): FlowEdge {
    return new FlowEdge(from, to, options);
  }

  /** Sets the `flow` of every edge. The order of the edges decides between equally cheap flows. */
  solve(): void {
    for (this.#findCosts(); this.sink.cost < Infinity; this.#findCosts()) this.#fillCheapestPaths();
  }

  /** Runs the Bellman-Ford algorithm, because reverse edges have negative costs. */
  #findCosts(): void {
    for (const node of this.#nodes) {
      node.cost = node === this.source ? 0 : Infinity;
      node.nextEdge = 0;
    }
    // The iteration of a Set also visits the entries that are added meanwhile.
    const queue = new Set([this.source]);
    for (const from of queue) {
      queue.delete(from);
      if (from === this.sink) continue;
      for (const edge of from.edges) {
        if (edge.capacity === 0) continue;
        const { to } = edge;
        const cost = from.cost + edge.cost;
        if (cost > to.cost || (cost === to.cost && from.hops + 1 >= to.hops)) continue;
        to.cost = cost;
        to.hops = from.hops + 1;
        queue.add(to);
      }
    }
  }

  /** Searches depth first and without recursion, since a path can be as long as the network. */
  #fillCheapestPaths(): void {
    const path: FlowEdge[] = [];
    while (this.source.nextEdge < this.source.edges.length) {
      const node = path.at(-1)?.to ?? this.source;
      const edge = node.edges[node.nextEdge];
      if (node === this.sink) fill(path.splice(0));
      else if (edge === undefined) (path.pop() as FlowEdge).reverse.to.nextEdge += 1;
      else if (isOnCheapestPath(node, edge)) path.push(edge);
      else node.nextEdge += 1;
    }
  }
}

/** Requiring one more hop at each step keeps the search out of cycles that cost nothing. */
function isOnCheapestPath(from: FlowNode, { to, cost, capacity }: FlowEdge): boolean {
  return capacity > 0 && to.cost === from.cost + cost && to.hops === from.hops + 1;
}

function fill(path: readonly FlowEdge[]): void {
  const amount = path.reduce((least, { capacity }) => Math.min(least, capacity), Infinity);
  for (const edge of path) {
    edge.capacity -= amount;
    edge.reverse.capacity += amount;
  }
}
