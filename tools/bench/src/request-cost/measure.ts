import { Session } from "node:inspector/promises";
import type { HeapProfiler, Profiler, Runtime } from "node:inspector";
import { Clients, type Workload } from "./clients.ts";
import { brokerIds, MemoryCluster } from "./cluster.ts";

/** Amounts per request, summed over the three brokers, by layer or by function. */
export type Account = ReadonlyMap<string, number>;

export interface MeasureOptions {
  /** The number of requests of each measurement. The warm-up has twice as many. */
  readonly requests: number;
  /** Names the part of the code that a frame belongs to. */
  readonly nameOf: (frame: Runtime.CallFrame) => string;
}

/** Runs a workload on a cluster in memory, and measures what each request costs the brokers. */
export class RequestCost {
  readonly #options: MeasureOptions;
  readonly #brokers: MemoryCluster;
  readonly #clients: Clients;

  private constructor(options: MeasureOptions, brokers: MemoryCluster, clients: Clients) {
    this.#options = options;
    this.#brokers = brokers;
    this.#clients = clients;
  }

  /** Resolves once the code is warm. */
  static async start(workload: Workload, options: MeasureOptions): Promise<RequestCost> {
    const brokers = await MemoryCluster.start();
    const { partitions } = workload;
    const { topicId } = await brokers.cluster.topic("bench", { partitions, replicas: brokerIds });
    const cost = new RequestCost(options, brokers, new Clients(brokers, workload, topicId));
    await cost.#run();
    await cost.#run();
    return cost;
  }

  /** Resolves to the bytes that are allocated on V8's heap, which excludes those of buffers. */
  async allocatedBytes(): Promise<Account> {
    using session = connect();
    const sampling = {
      samplingInterval: 2048,
      includeObjectsCollectedByMajorGC: true,
      includeObjectsCollectedByMinorGC: true,
    };
    await session.post("HeapProfiler.startSampling", sampling);
    const count = await this.#run();
    const { profile } = await session.post("HeapProfiler.stopSampling");
    const toCall = (node: HeapProfiler.SamplingHeapProfileNode): Call => ({
      frame: node.callFrame,
      amount: node.selfSize / count,
      children: node.children.map(toCall),
    });
    return this.#accountOf(toCall(profile.head));
  }

  /** Resolves to the CPU time of the main thread in microseconds, divided as its profile is. */
  async cpuMicros(): Promise<Account> {
    using session = connect();
    await session.post("Profiler.enable");
    await session.post("Profiler.start");
    const before = process.threadCpuUsage();
    const count = await this.#run();
    const { user, system } = process.threadCpuUsage(before);
    const { nodes } = (await session.post("Profiler.stop")).profile;
    const hits = nodes.reduce((sum, { hitCount = 0 }) => sum + hitCount, 0);
    const byId = new Map(nodes.map((node) => [node.id, node]));
    const toCall = ({ callFrame, hitCount = 0, children = [] }: Profiler.ProfileNode): Call => ({
      frame: callFrame,
      amount: ((user + system) * hitCount) / hits / count,
      children: children.map((id) => toCall(byId.get(id) as Profiler.ProfileNode)),
    });
    return this.#accountOf(toCall(nodes[0] as Profiler.ProfileNode));
  }

  async #run(): Promise<number> {
    const before = this.#clients.requestCount;
    const isDone = () => this.#clients.requestCount - before >= this.#options.requests;
    await this.#brokers.cluster.time.until(isDone, Number.POSITIVE_INFINITY);
    return this.#clients.requestCount - before;
  }

  /** Charges each call to the innermost frame of the product, unless the benchmark has made it. */
  #accountOf(root: Call): Account {
    const account = new Map<string, number>();
    const visit = ({ frame, amount, children }: Call, caller: string | null): void => {
      if (frame.url.endsWith("/request-cost/clients.ts")) return;
      const isProduct = /\/packages\/[^/]+\/src\//.test(frame.url);
      const isBenchmark = /\/(tools|test)\//.test(frame.url) && !isProduct;
      const isCollector = frame.functionName === "(garbage collector)";
      let name = isBenchmark ? null : caller;
      if (isProduct || isCollector) name = this.#options.nameOf(frame);
      if (name !== null) account.set(name, (account.get(name) ?? 0) + amount);
      for (const child of children) visit(child, name);
    };
    visit(root, null);
    return account;
  }
}

/** Names a frame by its package, and in the broker and the storage also by its directory. */
export function layerOf({ url, functionName }: Runtime.CallFrame): string {
  const [, name, directory] = /\/packages\/([^/]+)\/src\/(?:([^/]+)\/)?/.exec(url) ?? [];
  const isDivided = (name === "broker" || name === "storage") && directory !== undefined;
  return isDivided ? `${name}/${directory}` : (name ?? functionName);
}

export function totalOf(account: Account): number {
  return [...account.values()].reduce((sum, amount) => sum + amount, 0);
}

interface Call {
  readonly frame: Runtime.CallFrame;
  readonly amount: number;
  readonly children: readonly Call[];
}

function connect(): Session & Disposable {
  const session = new Session();
  session.connect();
  return Object.assign(session, { [Symbol.dispose]: () => session.disconnect() });
}
