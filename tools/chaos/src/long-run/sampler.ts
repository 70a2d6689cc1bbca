import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync, statSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { Admin } from "@sordini/client";
import { openObjectStore } from "@sordini/node-ports/object-store";
import { listAll } from "@sordini/object-storage";
import type { Cluster } from "@sordini/testing";
import { type Activity, type RunLog, watchedIds } from "./run-log.ts";
import { topics } from "./topics.ts";

const timeoutMs = 30_000;

interface Stored {
  readonly name: string;
  readonly sizeBytes: number;
}

/** Measures the disks and the bucket, and counts what retention and expiry have removed. */
export class Sampler {
  readonly #cluster: Cluster;
  readonly #admin: Admin;
  readonly #log: RunLog;
  readonly #store: ReturnType<typeof openObjectStore>;
  readonly #previous = new Map<Activity, ReadonlySet<string>>();
  #logStarts: readonly number[] = [];
  #producerCount = 0;

  constructor(cluster: Cluster, admin: Admin, log: RunLog) {
    this.#cluster = cluster;
    this.#admin = admin;
    this.#log = log;
    this.#store = openObjectStore(cluster.objectStoreUrl);
  }

  async sample(): Promise<void> {
    this.#log.flush();
    await this.#sampleDisks();
    await this.#sampleBucket();
    await this.#sampleCoordinators();
    await this.#checkRetention();
    await this.#sampleProducers();
    await this.#sampleQuorum();
  }

  async #sampleQuorum(): Promise<void> {
    const { leaderId, highWatermark } = await this.#admin.describeQuorum();
    this.#log.write({ kind: "sample", values: { "metadata entries": highWatermark } });
    assert(watchedIds.includes(leaderId), `The active controller ${leaderId} is not watched`);
  }

  async #sampleDisks(): Promise<void> {
    const all = await this.#admin.listTopics();
    const internalIds = all.filter(({ name }) => name.startsWith("__")).map((each) => each.topicId);
    const disks = this.#cluster.nodes.map(({ dataDirectory }) => filesIn(dataDirectory));
    const values: Record<string, number> = {
      "all nodes: files": disks.flat().length,
      "all nodes: internal topics": bytesOf(disks.flat(), new RegExp(internalIds.join("|"))),
    };
    for (const id of watchedIds) {
      const files = disks[id - 1] ?? [];
      values[`node ${id}: disk`] = bytesOf(files);
      // LOG holds only the messages of LevelDB.
      values[`node ${id}: metadata`] = bytesOf(files, /^__cluster_metadata-0\/(?!log\/LOG)/);
    }
    this.#log.write({ kind: "sample", values });
  }

  async #sampleBucket(): Promise<void> {
    const objects: Stored[] = [];
    for await (const object of listAll(this.#store, "")) objects.push(object);
    const values = { "bucket: size": bytesOf(objects), "bucket: objects": objects.length };
    this.#log.write({ kind: "sample", values });
    const names = objects.map(({ name }) => name);
    this.#countGone("expired backups", names, /\.done$/);
    this.#countGone("deleted objects", names, /\.data$/);
  }

  async #sampleCoordinators(): Promise<void> {
    const groups = (await this.#admin.listGroups()).map(({ group }) => group);
    const ids = (await this.#admin.listTransactions()).map((each) => each.transactionalId);
    this.#countGone("expired groups", groups, /^visit-\d+$/);
    this.#countGone("expired transactional ids", ids, /^visit-\d+$/);
    const values = { "cluster: groups and transactional ids": groups.length + ids.length };
    this.#log.write({ kind: "sample", values });
  }

  /** Counts one deletion when the start of every topic that is not compacted has advanced. */
  async #checkRetention(): Promise<void> {
    const expiring = topics.filter(({ config = {} }) => !("cleanup.policy" in config));
    const names = expiring.map(({ name }) => name);
    const listed = await this.#admin.listOffsets(names, "earliest");
    const starts = names.map((name) =>
      listed.reduce((sum, { topic, offset }) => sum + (topic === name ? (offset ?? 0) : 0), 0),
    );
    if (!starts.every((start, index) => start > (this.#logStarts[index] ?? 0))) return;
    this.#logStarts = starts;
    this.#log.count("deletions by retention");
  }

  async #sampleProducers(): Promise<void> {
    const { ca, admin } = this.#cluster.security;
    const request = get(`${this.#cluster.node(1).httpUrl}/metrics`, {
      ca: ca.cert,
      auth: `${admin.name}:${admin.password}`,
      agent: false,
      signal: AbortSignal.timeout(timeoutMs),
    });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    const [, used] = /^sordini_budget_used\{.*producer.*\} (\d+)/m.exec(await text(response)) ?? [];
    assert(used !== undefined, "The metrics of node 1 lack the budget for producer state");
    if (Number(used) < this.#producerCount) this.#log.count("expiries of producer ids");
    this.#producerCount = Number(used);
    this.#log.write({ kind: "sample", values: { "node 1: producer states": Number(used) } });
  }

  #countGone(activity: Activity, names: readonly string[], pattern: RegExp): void {
    const present = new Set(names.filter((name) => pattern.test(name)));
    for (const name of this.#previous.get(activity) ?? []) {
      if (!present.has(name)) this.#log.count(activity);
    }
    this.#previous.set(activity, present);
  }
}

/** Lists files and directories, which the node may be deleting at the same time. */
function filesIn(directory: string): Stored[] {
  return globSync("**", { cwd: directory }).map((name) => {
    const stats = statSync(join(directory, name), { throwIfNoEntry: false });
    return { name, sizeBytes: stats?.isFile() ? stats.size : 0 };
  });
}

function bytesOf(all: readonly Stored[], pattern = /./): number {
  return all.reduce((sum, { name, sizeBytes }) => sum + (pattern.test(name) ? sizeBytes : 0), 0);
}
