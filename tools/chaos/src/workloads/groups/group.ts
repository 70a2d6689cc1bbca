import type { Client } from "@sordini/client";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { Credentials } from "../../cluster/credentials.ts";
import type { GroupHistory, MemberEvent, Step } from "./events.ts";
import { MemberProcess } from "./member-process.ts";
import type { MemberClient } from "./members/catalogue.ts";
import { type MemberOptions, memberTimes } from "./members/options.ts";
import { readCommits } from "./offsets-log.ts";
import { Owners } from "./owners.ts";

export interface GroupOptions extends Omit<MemberOptions, keyof typeof memberTimes> {
  readonly partitions: number;
}

/** This is long enough for several session timeouts and for the retries of every library. */
const waitMsMax = 90_000;

/** A consumer group of real processes, with its history. Disposing of it kills the processes. */
export class Group implements AsyncDisposable {
  #client: Client;
  #options: GroupOptions;
  readonly #members: MemberProcess[] = [];
  readonly #events: MemberEvent[] = [];
  readonly #steps: Step[] = [];
  readonly #owners = new Owners();
  /** For each partition, the offset after the highest processed one. */
  readonly #next: number[];
  readonly #committed = new Map<number, number>();
  /** Kills the members on exit, because a paused member would not notice that the run has ended. */
  readonly #onExit = (): void => void this[Symbol.asyncDispose]();

  constructor(client: Client, options: GroupOptions) {
    this.#client = client;
    this.#options = options;
    this.#next = Array.from({ length: options.partitions }, () => 0);
    process.once("exit", this.#onExit);
  }

  get running(): readonly MemberProcess[] {
    return this.#members.filter(({ isRunning }) => isRunning);
  }

  /** The number of records that the group has processed, not counting repeats. */
  get processed(): number {
    return this.#next.reduce((sum, offset) => sum + offset, 0);
  }

  /** The current assignment, formatted for display. */
  get assignment(): string {
    const portionOf = (name: string) => this.#owners.partitionsOf(name).join(",") || "none";
    return this.running.map(({ name }) => `${name}: ${portionOf(name)}`).join("    ");
  }

  /** Returns true if the coordinator reports a rebalance. */
  async isRebalancing(): Promise<boolean> {
    const [description] = await this.#client.admin().describeGroups([this.#options.group]);
    return description?.state !== "Stable";
  }

  /** From now on, inspects the cluster with `client`, and starts members with `credentials`. */
  reconfigure(client: Client, credentials: Credentials): void {
    this.#client = client;
    this.#options = { ...this.#options, credentials };
  }

  /** Starts a member, whose name is `label` followed by a number. */
  add(client: MemberClient, label: string = client, sdkDirectory?: string): MemberProcess {
    const member = new MemberProcess({
      name: `${label}-${this.#members.length + 1}`,
      client,
      options: { ...this.#options, ...memberTimes, sdkDirectory },
      onEvent: (event) => this.#observe(event),
    });
    this.#members.push(member);
    return member;
  }

  /** Runs `work` as one step of the history, and returns its duration in milliseconds. */
  async step(step: Omit<Step, "fromMs" | "toMs">, work: () => Promise<unknown>): Promise<number> {
    const fromMs = Date.now();
    const end = this.beginStep(step, fromMs);
    await work().finally(end);
    return Date.now() - fromMs;
  }

  /** Begins a step of the history, which lasts until the result is called. */
  beginStep(step: Omit<Step, "fromMs" | "toMs">, fromMs = Date.now()): () => void {
    const open = { ...step, fromMs, toMs: Infinity };
    this.#steps.push(open);
    return () => {
      open.toMs = Date.now();
    };
  }

  /** Waits until each partition has one running owner and the assignment is even. */
  untilBalanced(): Promise<void> {
    return this.until("the group is balanced", () => this.#isBalanced());
  }

  /**
   * Waits until the group is balanced and has committed past the current end offsets. A member can
   * fetch without a coordinator, so only a commit proves that it has found one.
   */
  async untilStable(): Promise<void> {
    await this.untilBalanced();
    let ends: readonly number[] = [];
    // A fault of the cluster may be in progress.
    await this.until("the ends are known", async () => (ends = await this.#ends()).length > 0);
    const isAhead = () => ends.every((end, index) => (this.#committed.get(index) ?? 0) > end);
    await this.until("every partition is committed", () => this.#isBalanced() && isAhead());
  }

  /** Waits until `holds` returns true. Throws on a timeout, or as soon as a member fails. */
  async until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    try {
      await untilWithRetries({ what, maxMs: waitMsMax }, async () => {
        for (const member of this.#members) member.check();
        return holds();
      });
    } catch (error) {
      const known = await this.#describeMembers().catch(String);
      const views = `members report ${this.assignment}; the coordinator reports ${known}`;
      throw new Error(`${(error as Error).message} (${views})`, { cause: error });
    }
  }

  /** Lets the members read to the end and leave. Call it after the producers have stopped. */
  async finish(): Promise<void> {
    const total = (await this.#ends()).reduce((sum, end) => sum + end, 0);
    await this.until("every record is processed", () => this.processed >= total);
    await Promise.all(this.running.map((member) => member.leave()));
  }

  /**
   * Returns the history. It first kills all members, so that none commits after the log is read.
   */
  async history(): Promise<GroupHistory> {
    await this[Symbol.asyncDispose]();
    return {
      events: this.#events.toSorted((a, b) => a.atMs - b.atMs),
      steps: this.#steps,
      commits: await readCommits(this.#client),
      ends: await this.#ends(),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    process.off("exit", this.#onExit);
    await Promise.all(this.#members.map((member) => member.kill()));
  }

  #observe(event: MemberEvent): void {
    this.#events.push(event);
    this.#owners.observe(event);
    if (event.kind === "committed") this.#committed.set(event.partition, event.offset);
    if (event.kind !== "processed") return;
    const { partition, offsets } = event;
    this.#next[partition] = Math.max(this.#next[partition] ?? 0, (offsets.at(-1) ?? -1) + 1);
  }

  /** This shows whether a member without partitions has left the group or waits in it. */
  async #describeMembers(): Promise<string> {
    const [description] = await this.#client.admin().describeGroups([this.#options.group]);
    const members = (description?.members ?? []).map(
      ({ clientId, assignment }) =>
        `${clientId}: ${assignment.map(({ partition }) => partition).join(",") || "none"}`,
    );
    return `${description?.state} with ${members.join("    ")}`;
  }

  #isBalanced(): boolean {
    const { partitions } = this.#options;
    const portions = this.running.map(({ name }) => this.#owners.partitionsOf(name));
    const isEven = portions.every(
      ({ length }) => Math.abs(length - partitions / portions.length) < 1,
    );
    const owned = portions.flat();
    return isEven && owned.length === partitions && new Set(owned).size === partitions;
  }

  async #ends(): Promise<readonly number[]> {
    const topicPartitions = this.#next.map((_, partition) => ({
      topic: this.#options.topic,
      partition,
    }));
    const listed = await this.#client.admin().listOffsets(topicPartitions, "latest");
    return listed.toSorted((a, b) => a.partition - b.partition).map(({ offset }) => offset ?? 0);
  }
}
