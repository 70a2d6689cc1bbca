import { type Endpoint, parseEndpoint } from "@sordini/base";
import type { Admin, GroupOffset } from "@sordini/client";
import { decodeCommitMetadata } from "../contracts/commit-metadata.ts";
import type { Subtopology } from "../contracts/plan.ts";

/** The shortest time between two fetches of the offsets, however many queries fail. */
const refreshIntervalMs = 50;

/** Finds the instance that runs a task, in the metadata of the task's committed offsets. */
export class OwnerDirectory {
  readonly #admin: Admin;
  readonly #group: string;
  /** The latest lookup, which may still be running. */
  #owners: Promise<ReadonlyMap<string, Endpoint>> | undefined;
  #settledAtMs = -Infinity;
  #isStale = false;

  constructor(admin: Admin, group: string) {
    this.#admin = admin;
    this.#group = group;
  }

  /** Resolves to the last known owner, or to undefined if no instance has committed the task. */
  async find({ sources }: Subtopology, partition: number): Promise<Endpoint | undefined> {
    const mayRefresh = performance.now() - this.#settledAtMs >= refreshIntervalMs;
    if (this.#owners === undefined || (this.#isStale && mayRefresh)) this.#owners = this.#fetch();
    const owners = await this.#owners;
    return sources
      .map(({ topicName }) => owners.get(`${topicName}/${partition}`))
      .find((owner) => owner !== undefined);
  }

  /** Makes a later `find` fetch the offsets again. */
  invalidate(): void {
    this.#isStale = true;
  }

  async #fetch(): Promise<ReadonlyMap<string, Endpoint>> {
    this.#isStale = false;
    this.#settledAtMs = Infinity;
    try {
      return ownersIn(await this.#admin.listGroupOffsets(this.#group));
    } catch (error) {
      this.#isStale = true;
      throw error;
    } finally {
      this.#settledAtMs = performance.now();
    }
  }
}

function ownersIn(offsets: readonly GroupOffset[]): Map<string, Endpoint> {
  const owners = new Map<string, Endpoint>();
  for (const { topic, partition, metadata } of offsets) {
    const owner = parseEndpoint(decodeCommitMetadata(metadata).address);
    if (owner !== null) owners.set(`${topic}/${partition}`, owner);
  }
  return owners;
}
