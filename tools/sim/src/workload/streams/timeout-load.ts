import { json, type Producer, SordiniError, string } from "@sordini/client";
import { type ProcessorContext, topology } from "@sordini/streams";
import { type Plan, planOf } from "@sordini/streams/internal";
import { appName } from "../../checkers/streams/app.ts";
import type { ReadCommitted } from "../../checkers/streams/results.ts";
import {
  type Call,
  checkTimeouts,
  type Request,
  timeoutTopics,
} from "../../checkers/streams/timeouts.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";
import { SideApp } from "./side-app.ts";

const requests = { name: timeoutTopics.requests, key: string, value: json<Request>() } as const;
const calls = { name: timeoutTopics.calls, key: string, value: json<Call>() } as const;
/** Bounds the cost of a run whose cluster recovers slowly. */
const requestsMax = 80;

/** The app that `checkers/streams/timeouts.ts` describes, with two instances, and its input. */
export class TimeoutLoad extends LoadLoop {
  readonly instances: readonly SideApp[];
  readonly #client: ClusterClient;
  readonly #producer: Producer;
  readonly #answeredMs = new Map<string, number>();
  readonly #commitsMs = new Map<number, number[]>();
  #nextId = 0;
  #pending = 0;

  constructor(cluster: SimCluster) {
    super();
    this.#client = new ClusterClient(cluster);
    const sdk = createSdk(cluster, this.#client.process, { requestTimeoutMs: 2_000 });
    this.#producer = sdk.producer({ deliveryTimeoutMs: 3_000 });
    const planFor = (process: SimProcess) => this.#planFor(process);
    const onCommit = ({ nodeId }: SimProcess) =>
      void this.#commitsMs.getOrInsert(nodeId, []).push(cluster.nowMs);
    this.instances = ["a", "b"].map(
      (instanceId) => new SideApp(cluster, this.#client.chance, { instanceId, planFor, onCommit }),
    );
  }

  /** Throws a violation, or describes what has yet to happen. */
  check(read: ReadCommitted): string | undefined {
    const open = checkTimeouts(read, { answeredMs: this.#answeredMs, commitsMs: this.#commitsMs });
    return this.#pending > 0 ? "a request hangs" : open;
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    await process.sleep(chance.within(0, 200));
    if (this.#nextId >= requestsMax) this.stop();
    if (this.isStopped) return;
    this.#pending++;
    void this.#request(`r${this.#nextId++}`).finally(() => this.#pending--);
  }

  /** Most answers are written shortly before or after the due time. */
  async #request(key: string): Promise<void> {
    const { chance, process, cluster } = this.#client;
    const delayMs = chance.pick([0, 30, 200, 1_000]);
    try {
      await this.#producer.send(requests, { key, value: { delayMs } });
      if (chance.isHit(0.3)) return;
      await process.sleep(chance.within(delayMs / 2, delayMs + 150));
      await this.#producer.send(requests, { key, value: {} });
      this.#answeredMs.set(key, cluster.nowMs);
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
    }
  }

  #planFor(process: SimProcess): Plan {
    const { chance, cluster } = this.#client;
    const callMsMax = chance.pick([1, 20, 150]);
    const delayed = async (request: Request | null): Promise<Request> => {
      await process.sleep(chance.within(0, callMsMax));
      return request ?? {};
    };
    const report = (context: ProcessorContext<string, never, Call>, call: Pick<Call, "kind">) =>
      context.emit({ ...call, nodeId: process.nodeId, atMs: cluster.nowMs });
    const app = topology(`${appName}-deadlines`, ({ stream }) => {
      stream(requests)
        .mapAsync(delayed)
        .keyBy("ids", (_request, key) => key as string)
        .mapAsync(delayed)
        .process<never, Call>("waits", {
          onRecord(request, context) {
            const { delayMs } = request;
            if (delayMs === undefined) context.clearTimeout("answer");
            else context.setTimeout("answer", delayMs);
            report(context, { ...request, kind: delayMs === undefined ? "cleared" : "set" });
          },
          onTimeout: (_name, context) => report(context, { kind: "fired" }),
        })
        .to(calls);
    });
    return planOf(app);
  }
}
