import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, type PartitionDescription, SordiniError } from "@sordini/client";
import type { RunClock } from "../support/run-clock.ts";

/** A period of leadership, which lasts until the next one begins. */
export interface LeaderTerm {
  readonly fromMs: number;
  /** The leader, or null if there is none. */
  readonly nodeId: number | null;
  /** The leader epoch, or the Raft term of the active controller. */
  readonly epoch: number;
}

/** A leader change that happened in a calm phase, that is, while no fault was active. */
export interface CalmChange {
  readonly atMs: number;
  readonly what: string;
  /** False if leadership merely returned to the preferred replica. */
  readonly isFailover: boolean;
}

const sampleMs = 200;

export interface LeaderWatchOptions {
  readonly admin: Admin;
  readonly topic: string;
  readonly clock: RunClock;
}

/**
 * Polls the partition leaders and the active controller several times per second. An isolated node
 * responds with stale metadata, so only a higher epoch counts as a change. A change during a calm
 * phase is a false failover, unless leadership returns to the preferred replica.
 */
export class LeaderWatch {
  readonly #options: LeaderWatchOptions;
  readonly #partitions = new Map<number, LeaderTerm[]>();
  readonly #controllers: LeaderTerm[] = [];
  readonly #calmChanges: CalmChange[] = [];
  #calmSinceMs: number | null = null;
  #calmMs = 0;
  #isStopped = false;
  #finished: Promise<void> = Promise.resolve();

  constructor(options: LeaderWatchOptions) {
    this.#options = options;
  }

  /** The leadership history of each partition, oldest first. */
  get partitions(): ReadonlyMap<number, readonly LeaderTerm[]> {
    return this.#partitions;
  }

  get controllers(): readonly LeaderTerm[] {
    return this.#controllers;
  }

  get calmChanges(): readonly CalmChange[] {
    return this.#calmChanges;
  }

  /** The total duration of all calm phases. */
  get calmMs(): number {
    const { clock } = this.#options;
    return this.#calmMs + (this.#calmSinceMs === null ? 0 : clock.now() - this.#calmSinceMs);
  }

  start(): void {
    this.#finished = this.#watch();
  }

  async stop(): Promise<void> {
    this.endCalm();
    this.#isStopped = true;
    await this.#finished;
  }

  /** Begins a calm phase: the cluster is healthy, so leader changes are now unexpected. */
  async beginCalm(): Promise<void> {
    await this.#poll();
    this.#calmSinceMs = this.#options.clock.now();
  }

  endCalm(): void {
    this.#calmMs = this.calmMs;
    this.#calmSinceMs = null;
  }

  async #watch(): Promise<void> {
    while (!this.#isStopped) {
      try {
        await this.#poll();
      } catch (error) {
        // The cluster may be briefly unavailable.
        if (!(error instanceof SordiniError)) throw error;
      }
      await sleep(sampleMs);
    }
  }

  async #poll(): Promise<void> {
    const { admin, topic, clock } = this.#options;
    const calmSinceMs = this.#calmSinceMs;
    const [[description], quorum] = await Promise.all([
      admin.describeTopics([topic]),
      admin.describeQuorum(),
    ]);
    const atMs = clock.now();
    const isCalm = calmSinceMs !== null && this.#calmSinceMs === calmSinceMs;
    const { leaderId, leaderEpoch } = quorum;
    const controller = { fromMs: atMs, nodeId: leaderId, epoch: leaderEpoch };
    if (addTerm(this.#controllers, controller) && isCalm) {
      const what = `node ${leaderId} became the active controller, term ${leaderEpoch}`;
      this.#calmChanges.push({ atMs, what, isFailover: true });
    }
    for (const partition of description?.partitions ?? []) {
      if (this.#addLeader(partition, atMs) && isCalm) this.#addCalmChange(partition, atMs);
    }
  }

  #addLeader({ partition, leader, leaderEpoch }: PartitionDescription, fromMs: number): boolean {
    const terms = this.#partitions.get(partition) ?? [];
    this.#partitions.set(partition, terms);
    return addTerm(terms, { fromMs, nodeId: leader, epoch: leaderEpoch });
  }

  #addCalmChange(description: PartitionDescription, atMs: number): void {
    const { partition, leader, leaderEpoch, replicas } = description;
    const what = `node ${leader} became leader of partition ${partition}, epoch ${leaderEpoch}`;
    this.#calmChanges.push({ atMs, what, isFailover: leader !== replicas[0] });
  }
}

/** Appends `term` if its epoch is newer. Returns true if it succeeds an earlier term. */
function addTerm(terms: LeaderTerm[], term: LeaderTerm): boolean {
  const last = terms.at(-1);
  if (last !== undefined && last.epoch >= term.epoch) return false;
  terms.push(term);
  return last !== undefined;
}
