import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Admin } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import { untilWithRetries } from "@sordini/toolkit/until";
import { type RunLog, wasRestoring, watchedIds } from "./run-log.ts";
import { clicks, visits } from "./topics.ts";

const waitMsMax = 120_000;
const restartedIds = [3, 4];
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

/** Restarts nodes 3 and 4, moves replicas, and watches the cluster's health. */
export class Operator {
  readonly #cluster: Cluster;
  readonly #admin: Admin;
  readonly #log: RunLog;
  #restartEndMs = 0;

  constructor(cluster: Cluster, admin: Admin, log: RunLog) {
    this.#cluster = cluster;
    this.#admin = admin;
    this.#log = log;
  }

  /** Restarts each other active controller until node 1 has won an election. */
  async electController(): Promise<void> {
    await poll("node 1 is the active controller", async () => {
      const { leaderId } = await this.#admin.describeQuorum();
      if (leaderId === 1) return (await this.#admin.checkHealth()).findings.length === 0;
      await this.#cluster.node(leaderId).stop();
      await this.#cluster.node(leaderId).start();
      return false;
    });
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
    const isRestarting = startedMs < this.#restartEndMs;
    const report = (text: string, isImplied: boolean): void => {
      if (isImplied) this.#log.write({ kind: "note", text });
      else this.#log.violation(text);
    };
    for (const { code, count, message, examples } of findings) {
      const isOfOneNode = count === 1 || code.startsWith("partitions");
      const isOfRestart = restartFindings.includes(code) && isOfOneNode;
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
    this.#log.write({ kind: "note", text: `Restarting node ${nodeId}` });
    this.#restartEndMs = Infinity;
    try {
      const exitCode = await node.stop();
      await this.#log.attempt("A health check", () => this.checkHealth());
      await node.start();
      await poll(`node ${nodeId} has caught up`, () => this.checkHealth());
      assert.equal(exitCode, 0, `Node ${nodeId} exited with ${exitCode}`);
    } finally {
      this.#restartEndMs = Date.now();
    }
    this.#log.write({ kind: "note", text: `Node ${nodeId} has caught up` });
    this.#log.count("restarts");
  }

  /** The watched nodes gain and lose leadership, but keep their replicas and so their load. */
  async #move(): Promise<void> {
    const admin = this.#admin;
    const names = (await admin.listTopics()).map(({ name }) => name);
    const lasting = await admin.describeTopics(names.filter((name) => !name.startsWith("visit-")));
    const candidates = lasting.flatMap(({ name: topic, partitions }) =>
      partitions.flatMap(({ partition, replicas: before }) => {
        if (!watchedIds.every((id) => before.includes(id))) return [];
        const others = restartedIds.filter((id) => !before.includes(id));
        others.splice(randomInt(2), 0, 2);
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
  return untilWithRetries({ what, maxMs: waitMsMax }, () => sleep(1_000).then(holds));
}
