import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Admin } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import { until } from "../waiting.ts";
import { type RunLog, wasRestoring } from "./run-log.ts";
import { clicks, visits } from "./topics.ts";

const waitMsMax = 120_000;
const restartedIds = [2, 3, 4];
const movesPerRound = 4;

/** What health says while one node is away. A move excuses no finding. */
const restartFindings = [
  "brokers-down",
  "brokers-fenced",
  "brokers-unresponsive",
  "voters-down",
  "voters-lagging",
  "partitions-under-replicated",
];

/** Restarts all nodes but node 1, moves replicas, and watches the cluster's health. */
export class Operator {
  readonly #cluster: Cluster;
  readonly #admin: Admin;
  readonly #log: RunLog;
  #restart = { endMs: 0, isOfActiveController: false };

  constructor(cluster: Cluster, admin: Admin, log: RunLog) {
    this.#cluster = cluster;
    this.#admin = admin;
    this.#log = log;
  }

  /** Node 1 leads the largest topic, so that its caches and its journal fill in the first half. */
  async placeReplicas(): Promise<void> {
    const replicas = [1, 2, 3];
    await this.#admin.movePartitions(
      [clicks, visits].map(({ name }) => ({ topic: name, partition: 0, replicas })),
    );
    await this.#admin.waitForMoves({ signal: AbortSignal.timeout(waitMsMax) });
  }

  act(round: number): Promise<void> {
    if (round % 3 !== 2) return this.#move();
    return this.#restartNode(restartedIds[Math.floor(round / 3) % restartedIds.length] as number);
  }

  /** Reports what no restart or restore implies. Returns whether all nodes have caught up. */
  async checkHealth(): Promise<boolean> {
    const startedMs = Date.now();
    const { findings, skipped } = await this.#admin.checkHealth();
    const isRestarting = startedMs < this.#restart.endMs;
    const report = (text: string, isImplied: boolean): void => {
      if (isImplied) this.#log.write({ kind: "note", text });
      else this.#log.violation(text);
    };
    for (const { code, count, message, examples } of findings) {
      const isOfOneNode = count === 1 || code.startsWith("partitions");
      const isElection = code === "no-active-controller" && this.#restart.isOfActiveController;
      const isOfRestart = isElection || (restartFindings.includes(code) && isOfOneNode);
      const isImplied =
        code === "restore-unfinished"
          ? count === 1 && wasRestoring(this.#log.read(), examples.join(), startedMs)
          : isRestarting && isOfRestart;
      report(`Health reports ${code}: ${message} ${examples.join(", ")}`, isImplied);
    }
    for (const { checks, reason } of skipped) {
      report(`Health skipped ${checks.join(", ")}: ${reason}`, isRestarting);
    }
    this.#log.count("health checks");
    return skipped.length === 0 && !findings.some(({ code }) => restartFindings.includes(code));
  }

  async #restartNode(nodeId: number): Promise<void> {
    const admin = this.#admin;
    const node = this.#cluster.node(nodeId);
    await poll(`node ${nodeId} can stop`, async () => (await admin.checkStop(nodeId)).canStop);
    const { leaderId } = await admin.describeQuorum();
    this.#log.write({ kind: "note", text: `Restarting node ${nodeId}` });
    this.#restart = { endMs: Infinity, isOfActiveController: leaderId === nodeId };
    try {
      const exitCode = await node.stop();
      await this.#log.attempt("A health check", () => this.checkHealth());
      await node.start();
      await poll(`node ${nodeId} has caught up`, () => this.checkHealth());
      assert.equal(exitCode, 0, `Node ${nodeId} exited with ${exitCode}`);
    } finally {
      this.#restart.endMs = Date.now();
    }
    this.#log.write({ kind: "note", text: `Node ${nodeId} has caught up` });
    this.#log.count("restarts");
  }

  /** Node 1 gains and loses leadership, but keeps its replicas, so that its load stays the same. */
  async #move(): Promise<void> {
    const admin = this.#admin;
    const names = (await admin.listTopics()).map(({ name }) => name);
    const lasting = await admin.describeTopics(names.filter((name) => !name.startsWith("visit-")));
    const candidates = lasting.flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partition, replicas: before }) => {
        if (!before.includes(1)) return [];
        const kept = before.filter((id) => id !== 1)[randomInt(2)] as number;
        const others = [kept, ...restartedIds.filter((id) => !before.includes(id))];
        const replicas = others.toSpliced(topic === clicks.name ? 0 : randomInt(3), 0, 1);
        return [{ topic, partition, replicas }];
      }),
    );
    const take = () => candidates.splice(randomInt(candidates.length), 1);
    const moves = Array.from({ length: movesPerRound }, take).flat();
    this.#log.write({ kind: "note", text: `Moving ${JSON.stringify(moves)}` });
    await admin.movePartitions(moves);
    await admin.waitForMoves({ signal: AbortSignal.timeout(waitMsMax) });
    this.#log.count("moves", moves.length);
  }
}

function poll(what: string, holds: () => Promise<boolean>): Promise<void> {
  return until({ what, maxMs: waitMsMax }, () => sleep(1_000).then(holds));
}
