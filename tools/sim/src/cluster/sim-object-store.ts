import { joinBytes, type Millis } from "@sordini/base";
import {
  type CallOptions,
  callOptionsFor,
  type ObjectStore,
  ObjectStoreError,
} from "@sordini/object-storage";
import { listPage } from "@sordini/storage-testing";
import { Chance } from "@sordini/toolkit/chance";
import type { SimProcess } from "../world/sim-process.ts";
import type { World } from "../world/world.ts";
import type { Counts } from "./counts.ts";

/** Observes the changes of the bucket. It may throw InvariantViolation. */
interface BucketListener {
  afterPut(name: string, previous: Uint8Array | undefined): void;
  beforeDelete(name: string): void;
}

const faults = ["error", "hang", "slow", "late", "lost response", "partial", "corrupt"] as const;
type StoreFault = (typeof faults)[number] | null;

interface Call<T> extends CallOptions {
  readonly what: string;
  readonly apply: (fault: StoreFault) => T | ObjectStoreError;
}

/** How long after its failure a call may still take effect. It can exceed the grace period. */
const latenessMsMax: Millis = 4_000;

/**
 * One bucket with versioning. A call takes effect even if its process has been killed or paused
 * meanwhile.
 */
export class SimObjectStore {
  readonly objects: Map<string, Uint8Array>;
  listener: BucketListener | null = null;
  /** The fraction of the calls that have a fault. A few of those begin an outage. */
  faultFraction = 0;
  /** The time by which all failed calls have taken effect. */
  settledAtMs: Millis = 0;
  readonly #world: World;
  readonly #counts: Counts;
  readonly #chance: Chance;
  readonly #latencyMsMax: Millis;
  readonly #pageLength: number;
  readonly #deleteMarkers = new Set<string>();
  #outageEndMs: Millis = 0;

  /** Two instances with the same `objects` are one bucket, with separate faults and listeners. */
  constructor(world: World, counts: Counts, objects = new Map<string, Uint8Array>()) {
    this.objects = objects;
    this.#world = world;
    this.#counts = counts;
    this.#chance = new Chance(world.stream("object store"));
    this.#latencyMsMax = this.#chance.pick([1, 5, 20]);
    this.#pageLength = this.#chance.pick([7, 1_000]);
  }

  /** Returns the port through which a process reaches the bucket. */
  connect(process: SimProcess): ObjectStore {
    return {
      put: (name, parts, options) => {
        const bytes = new Uint8Array(joinBytes(parts));
        const apply = () => this.#put(name, bytes);
        return this.#call(process, { ...options, what: `put ${name}`, apply });
      },
      get: (
        name,
        { timeoutMs, range: { position, length } = { position: 0, length: Infinity } },
      ) => {
        const apply = (fault: StoreFault) => {
          const bytes = this.objects.get(name)?.slice(position, position + length);
          if (bytes !== undefined) return this.#transfer(bytes, fault);
          return new ObjectStoreError("missing", `The object ${name} does not exist`);
        };
        return this.#call(process, { timeoutMs, what: `get ${name}`, apply });
      },
      list: (prefix, options) => {
        const bucket = {
          objects: this.objects,
          deleteMarkers: this.#deleteMarkers,
          pageLength: this.#pageLength,
          markersPerPage: 3 * this.#pageLength,
        };
        const apply = () => listPage(bucket, prefix, options).page;
        // A run shortens all waits of minutes, and so also the timeout of a scan.
        const timeoutMs = Math.min(options.timeoutMs, callOptionsFor().timeoutMs);
        return this.#call(process, { timeoutMs, what: `list ${prefix}`, apply });
      },
      delete: (name, options) =>
        this.#call(process, {
          ...options,
          what: `delete ${name}`,
          apply: () => this.#delete(name),
        }),
    };
  }

  #put(name: string, bytes: Uint8Array): void {
    const previous = this.objects.get(name);
    this.objects.set(name, bytes);
    this.listener?.afterPut(name, previous);
  }

  #delete(name: string): void {
    if (!this.objects.has(name)) return;
    this.listener?.beforeDelete(name);
    this.objects.delete(name);
    this.#deleteMarkers.add(name);
    if (name.includes("/topics/")) this.#counts.add("remote objects deleted");
  }

  #transfer(bytes: Uint8Array, fault: StoreFault): Uint8Array {
    if (bytes.length === 0 || (fault !== "partial" && fault !== "corrupt")) return bytes;
    this.#counts.add("remote bodies corrupted");
    const position = this.#chance.between(0, bytes.length - 1);
    if (fault === "partial") return bytes.subarray(0, position);
    return bytes.with(position, (bytes[position] ?? 0) ^ (1 << this.#chance.between(0, 7)));
  }

  #call<T>(process: SimProcess, { what, timeoutMs, apply }: Call<T>): Promise<T> {
    const [world, chance] = [this.#world, this.#chance];
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const fault = this.#drawFault();
    const label = `n${process.nodeId} store: ${what}${fault === null ? "" : ` (${fault})`}`;
    const latencyMs = () => chance.within(0, fault === "slow" ? 1_000 : this.#latencyMsMax);
    const fail = () => reject(new ObjectStoreError("unavailable", `Cannot ${what}: ${fault}`));
    if (fault === "error") {
      process.after(latencyMs(), fail);
    } else if (fault === "hang" || fault === "late") {
      // The real timeout outlasts the fault phase, so most connections break earlier.
      const failsInMs = chance.isHit(0.02) ? timeoutMs : chance.within(0, 500);
      process.after(failsInMs, fail);
      if (fault === "hang") return promise;
      const appliesInMs = failsInMs + chance.within(0, latenessMsMax);
      this.settledAtMs = Math.max(this.settledAtMs, world.nowMs + appliesInMs);
      this.#counts.add("remote calls completed after their timeout");
      world.after(appliesInMs, label, () => void apply(fault));
    } else {
      world.after(latencyMs(), label, () => {
        const result = apply(fault);
        process.after(latencyMs(), () => {
          if (fault === "lost response") fail();
          else if (result instanceof ObjectStoreError) reject(result);
          else resolve(result);
        });
      });
    }
    return promise;
  }

  #drawFault(): StoreFault {
    const [world, chance] = [this.#world, this.#chance];
    if (this.faultFraction === 0) return null;
    if (world.nowMs < this.#outageEndMs) return chance.pick(["error", "error", "hang", "late"]);
    if (!chance.isHit(this.faultFraction)) return null;
    if (chance.isHit(0.03)) {
      this.#outageEndMs = world.nowMs + chance.between(200, 2_500);
      world.note(`FAULT the object store is down until ${this.#outageEndMs.toFixed(0)}`);
      this.#counts.add("remote outages");
    }
    return chance.pick(faults);
  }
}
