import { type Failure, failure, type Timers } from "@sordini/base";
import { type PlanBalance, type PlanBalanceReply, planBalance } from "@sordini/metadata";
import { dryRunsMax, plannedMovesListedMax } from "../limits.ts";
import { runAcrossTicks } from "../raft-node/run-steps.ts";
import type { ClusterMonitor } from "./cluster-monitor.ts";

/** Runs the dry runs of operators one at a time, because each copies every assignment. */
export class DryRuns {
  readonly #monitor: ClusterMonitor;
  readonly #timers: Timers;
  #last: Promise<unknown> = Promise.resolve();
  #pendingCount = 0;

  constructor(monitor: ClusterMonitor, timers: Timers) {
    this.#monitor = monitor;
    this.#timers = timers;
  }

  /** Plans a drain or a balancing run, as described at `Controller.planBalance`. */
  async plan(request: PlanBalance): Promise<PlanBalanceReply | Failure> {
    if (this.#pendingCount >= dryRunsMax) {
      return failure("THROTTLING_QUOTA_EXCEEDED", "Too many dry runs are waiting; retry later");
    }
    this.#pendingCount += 1;
    const planned = this.#last.then(() => this.#plan(request));
    this.#last = planned;
    const reply = await planned;
    this.#pendingCount -= 1;
    return reply;
  }

  async #plan({ drain }: PlanBalance): Promise<PlanBalanceReply | Failure> {
    const input = this.#monitor.inputFor(drain.length > 0 ? "drain" : "balance");
    const unknown = drain.find((brokerId) => !input.image.brokers.has(brokerId));
    if (unknown !== undefined) {
      return failure("BROKER_ID_NOT_REGISTERED", `Broker ${unknown} is not registered`);
    }
    const steps = planBalance({ ...input, drain });
    const { moves, obstacles, brokers } = await runAcrossTicks(steps, this.#timers);
    const listed = moves.slice(0, plannedMovesListedMax);
    return {
      kind: "planBalance",
      moves: listed,
      omittedCount: moves.length - listed.length,
      totalBytes: moves.reduce((sum, { bytes }) => sum + bytes, 0),
      obstacles,
      brokers,
    };
  }
}
