import { type Job, NonRetriableError, type Queue, RetryAfter, SordiniError } from "@sordini/client";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { jobsTopic } from "../../checkers/share/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";
import { textOf } from "./job-log.ts";
import type { ObservedGroup } from "./observed-group.ts";

const faults = ["kill", "freeze", "close", "reset", "none", "none"] as const;

/** Runs the SDK's `queue.run` in a process that is killed, frozen, closed and replaced. */
export class QueueWorker extends LoadLoop {
  readonly #supervisor: ClusterClient;
  readonly #group: ObservedGroup;
  #running: { readonly process: SimProcess; readonly queue: Queue } | null = null;

  constructor(cluster: SimCluster, group: ObservedGroup) {
    super();
    this.#supervisor = new ClusterClient(cluster);
    this.#group = group;
    // The history has only what handlers see, and none of the SDK's requests.
    group.addUnansweredFetches(Infinity);
  }

  override stop(): void {
    super.stop();
    this.#kill();
  }

  protected override async next(): Promise<void> {
    const { chance, cluster } = this.#supervisor;
    if (this.#running === null) void this.#run();
    await this.#supervisor.process.sleep(chance.within(200, 1_500));
    if (this.#running === null || !this.#group.isChurning) return;
    const { process, queue } = this.#running;
    const fault = chance.pick(faults);
    cluster.world.note(`SHARE worker ${process.nodeId}: ${fault}`);
    if (fault === "kill") this.#kill();
    if (fault === "reset") cluster.network.reset(process.nodeId, chance.pick(cluster.brokerIds));
    if (fault === "close")
      process.run(() => void queue.close({ timeoutMs: chance.pick([0, 500]) }));
    if (fault === "freeze") {
      process.pause();
      cluster.world.after(chance.within(0, 2_000), "a worker resumes", () => process.resume());
    }
  }

  /** Runs one worker. No fault may stop it, but it fails to start if it cannot reach any broker. */
  async #run(): Promise<void> {
    const { chance, cluster } = this.#supervisor;
    const { settings, deadLetterTopic } = this.#group;
    const process = cluster.newClient();
    const sdk = createSdk(cluster, process, { requestTimeoutMs: 2_000 });
    const queue = sdk.queue<string>(jobsTopic, { group: settings.groupId });
    this.#running = { process, queue };
    let hasStarted = false;
    const handle = (job: Job, { attempt }: { attempt: number }) => {
      hasStarted = true;
      this.#checkAttempt(job, attempt);
      return this.#handle(job, process);
    };
    const running = queue.run(handle, {
      concurrency: chance.pick([1, 4, 20]),
      retry: { attempts: settings.deliveryCountLimit, backoffMs: [20, 500] },
      deadLetter: deadLetterTopic,
    });
    await running.catch((error: unknown) => {
      if (hasStarted || !(error instanceof SordiniError && error.retriable)) throw error;
      cluster.counts.add("queue workers that failed to start");
    });
    this.#kill();
  }

  async #handle({ partition, offset, value }: Job, process: SimProcess): Promise<void> {
    const { chance, cluster } = this.#supervisor;
    const group = this.#group;
    group.onDelivered(partition, { offset, value: textOf(value), sentAtMs: 0 });
    if (group.isChurning) {
      // The longest jobs need their locks renewed.
      await process.sleep(chance.within(0, chance.isHit(0.04) ? 2_000 : 30));
      if (chance.isHit(0.1)) throw new RetryAfter(chance.between(0, 1_000));
      if (chance.isHit(0.15)) {
        group.handlerErrors.add(`${partition}:${offset}`);
        throw new Error("The job has failed");
      }
    }
    const type = group.isChurning && chance.isHit(0.1) ? "reject" : "accept";
    group.onAcknowledging(partition, { offset, type, delayMs: 0 });
    if (type === "reject") throw new NonRetriableError("The job is invalid");
    cluster.counts.add("queue jobs completed");
  }

  /** No fault of a worker or of the cluster may use an attempt. */
  #checkAttempt({ partition, offset }: Job, attempt: number): void {
    const errors = this.#group.handlerErrors.of(`${partition}:${offset}`);
    if (attempt <= errors + 1) return;
    const text = `job ${partition}:${offset} is at attempt ${attempt} after ${errors} errors`;
    this.#supervisor.cluster.world.fail(new InvariantViolation("I107", text));
  }

  #kill(): void {
    if (this.#running === null) return;
    const { chance, cluster } = this.#supervisor;
    const { process } = this.#running;
    this.#running = null;
    process.kill();
    cluster.network.ended(process, chance.pick(["reset", "silent"] as const));
  }
}
