import { setTimeout as sleep } from "node:timers/promises";
import { eachInParallel } from "@sordini/base";
import { inBytes } from "@sordini/base/amounts";
import { counted } from "@sordini/base/counted";
import { schemasTopic } from "@sordini/model/schemas";
import { checkTopics } from "./checks.ts";
import { Copier } from "./copier.ts";
import { asMirrorError, MirrorError, refuseIfAny } from "./errors.ts";
import { copyGroups } from "./groups.ts";
import type { Operator } from "./operator.ts";
import { type Clusters, codeOf, type Offsets, SideError } from "./side.ts";
import { describeTopics, type Pair, problemsOf, survey, surveySome, type Topic } from "./survey.ts";
import { createMirror, updateMirror } from "./topics.ts";

export interface RunOptions {
  readonly topics: RegExp;
  /** A Unix time in milliseconds. */
  readonly since?: number;
  /** In bytes per second. */
  readonly rate?: number;
}

/** The pause between two polls of the topics and the groups. */
const pollMs = 2_000;
/** How often the progress is printed when there is no terminal to redraw it on. */
const progressLogMs = 10_000;

/** Checks the topics, and returns the function that copies them. See `RunningMirror.run`. */
export async function prepareRun(
  operator: Operator,
  clusters: Clusters,
  options: RunOptions,
): Promise<(stop: AbortSignal) => Promise<void>> {
  await surveySome(clusters, options.topics);
  await checkSchemas(clusters, options.topics);
  if (clusters.source.hasLogin && !clusters.target.hasLogin) {
    clusters.warn("The source needs a login and Sordini does not, so anyone can read the copies.");
  }
  if (options.since !== undefined) {
    await operator.print([`new mirrors start at ${new Date(options.since).toISOString()}`]);
  }
  const mirror = new RunningMirror(operator, clusters, options);
  return (stop) => mirror.run(stop);
}

/** A record names its schema by an id, which must mean the same on both clusters. */
async function checkSchemas({ source, target, warn }: Clusters, topics: RegExp) {
  const [original] = (await describeTopics(source, (name) => name === schemasTopic)).values();
  const [copy] = (await describeTopics(target, (name) => name === schemasTopic)).values();
  if (original !== undefined && original.topicId === copy?.mark?.topicId) return;
  if (!topics.test(schemasTopic)) {
    if (original === undefined) return;
    return warn(
      `The source has ${schemasTopic}, which --topics leaves out. Add it if your records have ` +
        "schemas, unless your clients keep using the source's registry.",
    );
  }
  // Under '.*', a source without that topic is normal, and its schemas may have been imported.
  if (original === undefined && !topics.source.includes(schemasTopic)) return;
  if (copy !== undefined) {
    throw new MirrorError(
      copy.problem ??
        `Sordini has another ${schemasTopic} than the source, so schema ids could get two ` +
          "meanings. Nothing was copied. Use a cluster without schemas, or leave the topic out.",
    );
  }
}

class RunningMirror {
  readonly #operator: Operator;
  readonly #clusters: Clusters;
  readonly #options: RunOptions;
  readonly #copier: Copier;
  /** The line that was last printed for each topic. Null until the first poll has ended. */
  #topicLines: ReadonlySet<string> | null = null;
  #mirrorCount = 0;
  #stopped: readonly string[] = [];
  #hasEnded = false;

  constructor(operator: Operator, clusters: Clusters, options: RunOptions) {
    this.#operator = operator;
    this.#clusters = clusters;
    this.#options = options;
    this.#copier = new Copier(clusters, { bytesPerSecond: options.rate ?? Infinity });
  }

  /** Copies until it is stopped. It fails if it can copy nothing, or a cluster is replaced. */
  async run(stop: AbortSignal): Promise<void> {
    try {
      // Any point is safe to stop at, so an interruption does not wait for the running requests.
      await Promise.race([
        this.#copier.runUntil(() => stop.aborted || this.#hasEnded),
        this.#poll(),
        this.#showProgress(),
      ]);
    } finally {
      this.#hasEnded = true;
    }
  }

  async #poll(): Promise<void> {
    const { warn } = this.#clusters;
    const unrelated = new Map<string, boolean>();
    let known: Offsets = new Map();
    for (; !this.#hasEnded; await sleep(pollMs)) {
      try {
        // The groups come second, so that those of a promoted topic are left alone.
        await this.#syncTopics();
        const scope = { ends: this.#copier.ends, isPolling: true };
        if ([...scope.ends.keys()].some((name) => !known.has(name))) unrelated.clear();
        known = scope.ends;
        if (known.size === 0) continue;
        for (const problem of await copyGroups(this.#clusters, scope, unrelated)) warn(problem);
      } catch (error) {
        const isRefusal = error instanceof AggregateError;
        // A client whose cluster has been replaced never recovers.
        if (isRefusal || codeOf(error) === "INCONSISTENT_CLUSTER_ID") throw error;
        warn(`Cannot update the topics and groups. ${asMirrorError(error).message}`, codeOf(error));
      }
    }
  }

  async #syncTopics(): Promise<void> {
    const clusters = this.#clusters;
    const { topics, since: sinceMs } = this.#options;
    const before = await survey(clusters, topics);
    const creation = { clusterId: before.clusterId, sinceMs };
    const errors = new Map<string, MirrorError>();
    const sync = (each: Topic | Pair) =>
      ("copy" in each
        ? updateMirror(clusters, each)
        : createMirror(clusters, each, creation)
      ).catch((error: unknown) => errors.set(each.name, asMirrorError(error)));
    await eachInParallel([...before.missing, ...before.mirrors], sync);
    const found = before.missing.length === 0 ? before : await survey(clusters, topics);
    const { mirrors, promoted, missing, stopped } = found;
    const createdNames = new Set(before.missing.map(({ name }) => name));
    await eachInParallel(
      mirrors.filter(({ name }) => createdNames.has(name)),
      sync,
    );
    const failed = Array.from(errors, ([name, { message }]) => ({ name, problem: message }));
    const problems = problemsOf([...stopped, ...failed]);
    const mayRecover = [...errors.values()].some(
      (error) => error instanceof SideError && error.cause.retriable,
    );
    const hasNothing = mirrors.length + promoted.length === 0 && !mayRecover;
    if (this.#topicLines === null && hasNothing) refuseIfAny(problems);
    for (const problem of problems) clusters.warn(problem);
    await this.#copier.follow(mirrors);
    this.#mirrorCount = mirrors.length;
    this.#stopped = [...missing, ...stopped].map(({ name }) => name);
    const lines = [
      ...mirrors.map(
        ({ name, copy }) => `${name}: copying ${counted(copy.partitions, "partition")}`,
      ),
      ...promoted.map(({ name }) => `${name}: promoted, and no longer copied`),
    ];
    await this.#operator.print(lines.filter((line) => !this.#topicLines?.has(line)));
    const isFirst = this.#topicLines === null;
    this.#topicLines = new Set(lines);
    // This check can read all that has returned, so it happens only once.
    const checked = isFirst ? await checkTopics(clusters, promoted) : [];
    for (const problem of problemsOf(checked)) clusters.warn(problem);
  }

  async #showProgress(): Promise<void> {
    const isRedrawn = this.#operator.seesProgress;
    let last = { text: "", atMs: performance.now(), fetchedBytes: 0 };
    await sleep(pollMs);
    for (; !this.#hasEnded; await sleep(isRedrawn ? 1_000 : progressLogMs)) {
      if (this.#topicLines === null) continue;
      const { fetchedBytes, lag, failures } = this.#copier;
      const atMs = performance.now();
      const rate = (1000 * (fetchedBytes - last.fetchedBytes)) / (atMs - last.atMs);
      const [first, ...others] = [...this.#stopped, ...failures.keys()];
      const more = others.length === 0 ? "" : ` and ${others.length} more`;
      const failing = first === undefined ? "" : `, waiting for ${first}${more}`;
      const text =
        `${counted(this.#mirrorCount, "topic")}, ${inBytes(fetchedBytes)} read, ` +
        `${inBytes(rate)}/s, lag ${lag}${failing}`;
      if (isRedrawn) this.#operator.showProgress(() => text);
      else if (text !== last.text) await this.#operator.print([text]);
      last = { text, atMs, fetchedBytes };
    }
  }
}
