import { Session } from "node:inspector/promises";
import type { HeapProfiler, Profiler, Runtime } from "node:inspector";
import { basename } from "node:path";
import { figureTable } from "@sordini/toolkit/markdown-table";
import { type Figures, log } from "../../measuring/row.ts";
import { Clients, type Workload } from "./clients.ts";
import { brokerIds, MemoryCluster } from "./cluster.ts";

/** Amounts per request, summed over the three brokers, by function. */
type Account = ReadonlyMap<string, number>;

const cpuRounds = 3;
const linesMax = 30;

/**
 * Measures a workload, and prints its most expensive layers and functions. `requests` is the size
 * of each measurement, and the warm-up has twice as many.
 */
export async function measureRequests(workload: Workload, requests: number): Promise<Figures> {
  const cost = await RequestCost.start(workload, requests);
  const rounds: Account[] = [];
  while (rounds.length < cpuRounds) rounds.push(await cost.cpuMicros());
  // Other programs can only add to the time, so the fastest round is the most accurate.
  const [cpu] = rounds.toSorted((a, b) => totalOf(a) - totalOf(b)) as [Account];
  const bytes = await cost.allocatedBytes();
  log(`\n${tableOf(byLayer(cpu), byLayer(bytes))}\n\n${tableOf(cpu, bytes)}`);
  return { cpuUs: totalOf(cpu), bytes: totalOf(bytes) };
}

function tableOf(cpu: Account, bytes: Account): string {
  const weightOf = (name: string): number =>
    (cpu.get(name) ?? 0) / totalOf(cpu) + (bytes.get(name) ?? 0) / totalOf(bytes);
  const lines = [...new Set([...cpu.keys(), ...bytes.keys()])]
    .toSorted((a, b) => weightOf(b) - weightOf(a))
    .slice(0, linesMax)
    .map((name) => [name, (cpu.get(name) ?? 0).toFixed(1), (bytes.get(name) ?? 0).toFixed(0)]);
  return figureTable(["Code", "µs", "Bytes"], lines);
}

function byLayer(account: Account): Account {
  const layers = Map.groupBy(account, ([name]) => name.split(": ")[0] as string);
  return new Map(Array.from(layers, ([layer, entries]) => [layer, totalOf(new Map(entries))]));
}

/** Runs a workload on a cluster in memory, and measures what each request costs the brokers. */
class RequestCost {
  readonly #requests: number;
  readonly #brokers: MemoryCluster;
  readonly #clients: Clients;

  private constructor(requests: number, brokers: MemoryCluster, clients: Clients) {
    this.#requests = requests;
    this.#brokers = brokers;
    this.#clients = clients;
  }

  /** Resolves once the code is warm. */
  static async start(workload: Workload, requests: number): Promise<RequestCost> {
    const brokers = await MemoryCluster.start();
    const { partitions } = workload;
    const { topicId } = await brokers.cluster.topic("bench", { partitions, replicas: brokerIds });
    const cost = new RequestCost(requests, brokers, new Clients(brokers, workload, topicId));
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
    const isDone = () => this.#clients.requestCount - before >= this.#requests;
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
      if (isProduct || isCollector) name = nameOf(frame);
      if (name !== null) account.set(name, (account.get(name) ?? 0) + amount);
      for (const child of children) visit(child, name);
    };
    visit(root, null);
    return account;
  }
}

/** Names a frame by its layer, which is its package or a directory of it, and by its function. */
function nameOf({ url, functionName, lineNumber }: Runtime.CallFrame): string {
  const [, name, directory] = /\/packages\/([^/]+)\/src\/(?:([^/]+)\/)?/.exec(url) ?? [];
  if (name === undefined) return functionName;
  const isDivided = (name === "broker" || name === "storage") && directory !== undefined;
  const layer = isDivided ? `${name}/${directory}` : name;
  return `${layer}: ${functionName} ${basename(url)}:${lineNumber + 1}`;
}

function totalOf(account: Account): number {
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
