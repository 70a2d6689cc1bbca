import type { PartitionDescription } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import type { ClusterView } from "../cluster/cluster-view.ts";
import { type LiveView, progressBar } from "../support/live-view.ts";
import type { FlightProducer } from "./flight-producer.ts";

export interface DemoScreenParts {
  readonly cluster: Cluster;
  readonly clusterView: ClusterView;
  /** The caller appends producers while the screen is running. */
  readonly producers: readonly FlightProducer[];
  readonly view: LiveView;
  /** The total number of flights to produce. */
  readonly total: number;
}

const redrawMs = 100;
const pollMs = 100;

/** Draws the demo's live status: the progress, the state of the nodes, and the leaders. */
export class DemoScreen {
  readonly #parts: DemoScreenParts;
  #partitions: readonly PartitionDescription[] = [];
  #lastError = "";
  #redrawTimer: NodeJS.Timeout | undefined;
  #pollTimer: NodeJS.Timeout | undefined;

  constructor(parts: DemoScreenParts) {
    this.#parts = parts;
  }

  start(): void {
    this.#redrawTimer = setInterval(() => this.#parts.view.show(() => this.#lines()), redrawMs);
    this.#poll();
  }

  stop(): void {
    clearInterval(this.#redrawTimer);
    clearTimeout(this.#pollTimer);
    this.#redrawTimer = undefined;
    this.#parts.view.clear();
  }

  #poll(): void {
    const again = (): void => {
      if (this.#redrawTimer !== undefined) this.#pollTimer = setTimeout(() => this.#poll(), pollMs);
    };
    this.#parts.clusterView.partitions().then(
      (partitions) => {
        this.#observe(partitions);
        again();
      },
      (error: Error) => {
        this.#lastError = error.message;
        again();
      },
    );
  }

  #observe(partitions: readonly PartitionDescription[]): void {
    this.#lastError = "";
    for (const { partition, leader, leaderEpoch } of partitions) {
      const before = this.#partitions.find((each) => each.partition === partition);
      if (before === undefined || before.leaderEpoch >= leaderEpoch || leader === null) continue;
      if (before.leader === leader) continue;
      this.#parts.view.log(
        `  The leader of flights-${partition} moved from node ${before.leader} to node ${leader}`,
      );
    }
    this.#partitions = partitions;
  }

  #lines(): string[] {
    const { cluster, producers, total } = this.#parts;
    const acknowledged = producers.reduce((sum, each) => sum + each.acknowledged, 0);
    const nodes = cluster.nodes.map((node) => `${node.nodeId} ${node.isRunning ? "up" : "DOWN"}`);
    const leaders = this.#partitions.map(
      ({ partition, leader, isr }) =>
        `flights-${partition}: ${leader ?? "none"} (ISR ${isr.join(",")})`,
    );
    return [
      "",
      `  flights  ${progressBar(acknowledged, total)} ${acknowledged} of ${total} acknowledged`,
      `  nodes    ${nodes.join("    ")}`,
      `  leaders  ${this.#lastError === "" ? leaders.join("    ") : this.#lastError}`,
    ];
  }
}
