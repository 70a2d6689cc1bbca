import { assert as check, Prng, randomBelow } from "@sordini/base";
import { MemoryFiles } from "@sordini/storage-testing";
import { assert, property, integer, nat } from "fast-check";
import { inject, test } from "vitest";
import { type File, readWhole } from "../src/index.ts";

const names = ["a", "b", "c"];
const sizeMax = 1_600;

/** Every version of one file, from which the test derives what a power loss may leave. */
class FileHistory {
  readonly versions: Uint8Array[] = [new Uint8Array()];
  /** The index of the latest version that a completed sync covers. */
  durable = 0;

  get newest(): Uint8Array {
    return this.versions.at(-1) as Uint8Array;
  }

  change(sizeBytes: number, edit: (bytes: Uint8Array) => void = () => undefined): void {
    const next = new Uint8Array(sizeBytes);
    next.set(this.newest.subarray(0, sizeBytes));
    edit(next);
    this.versions.push(next);
  }

  /** Returns true if the length and each byte come from some version since the last sync. */
  mayBe(bytes: Uint8Array): boolean {
    const since = this.versions.slice(this.durable);
    if (!since.some(({ length }) => length === bytes.length)) return false;
    return bytes.every((byte, at) => since.some((version) => (version[at] ?? 0) === byte));
  }
}

type Entries = ReadonlyMap<string, FileHistory>;

/** Runs random operations in one directory, and tracks the states that a power loss may leave. */
class Workload {
  readonly files = new MemoryFiles();
  readonly #rng: Prng;
  readonly #opened: { readonly file: File; readonly history: FileHistory }[] = [];
  /** The directory's entries at its last sync, and after each later change. */
  #states: Entries[] = [new Map()];
  /** The callbacks that complete the syncs in flight, in any order. */
  readonly #syncs: (() => void)[] = [];

  constructor(seed: number) {
    this.#rng = new Prng(seed);
  }

  async run(steps: number): Promise<void> {
    await this.files.makeDirectory("/files");
    await this.files.syncDirectory("/");
    this.files.onOperation = ({ kind }) => {
      if (kind !== "sync") return;
      return new Promise((resolve) => this.#syncs.push(resolve));
    };
    for (let step = 0; step < steps; step++) await this.#step(step);
  }

  async #step(step: number): Promise<void> {
    const opened = this.#opened[this.#below(this.#opened.length + 1)];
    switch (this.#below(10)) {
      case 0:
        return this.#create();
      case 1:
        return this.#rename();
      case 2:
        return this.#remove();
      case 3:
        await this.files.syncDirectory("/files");
        this.#states = this.#states.slice(-1);
        return;
      case 4: {
        const [endSync] = this.#syncs.splice(this.#below(this.#syncs.length + 1), 1);
        endSync?.();
        await new Promise((resolve) => setImmediate(resolve));
        return;
      }
    }
    if (opened === undefined) return;
    const { file, history } = opened;
    const at = this.#below(sizeMax);
    const dice = this.#below(8);
    if (dice < 2) this.#sync(opened);
    else if (dice < 4) {
      await file.truncate(at);
      history.change(at);
    } else {
      const bytes = new Uint8Array(1 + this.#below(700)).fill(1 + (step % 255));
      await file.write([bytes], at);
      const sizeBytes = Math.max(history.newest.length, at + bytes.length);
      history.change(sizeBytes, (next) => next.set(bytes, at));
    }
  }

  async #create(): Promise<void> {
    const name = this.#name();
    if (this.#entries.has(name)) return;
    const history = new FileHistory();
    this.#opened.push({ file: await this.files.open(`/files/${name}`, "create"), history });
    this.#change((entries) => entries.set(name, history));
  }

  /** The new name may become durable before the old one is removed. */
  async #rename(): Promise<void> {
    const [from, to] = [this.#name(), this.#name()];
    const history = this.#entries.get(from);
    if (history === undefined || from === to) return;
    await this.files.rename({ from: `/files/${from}`, to: `/files/${to}` });
    this.#change((entries) => entries.set(to, history));
    this.#change((entries) => entries.delete(from));
  }

  async #remove(): Promise<void> {
    const name = this.#name();
    await this.files.remove(`/files/${name}`);
    this.#change((entries) => entries.delete(name));
  }

  /** Starts a sync that covers the current version. Later syncs may complete before it. */
  #sync({ file, history }: { readonly file: File; readonly history: FileHistory }): void {
    const version = history.versions.length - 1;
    void file.sync().then(() => {
      history.durable = Math.max(history.durable, version);
    });
  }

  async assertPossible(survivor: MemoryFiles): Promise<void> {
    const found = new Map<string, Uint8Array>();
    for (const path of survivor.paths()) {
      found.set(path.slice("/files/".length), await readWhole(survivor, path));
    }
    const isPossible = this.#states.some(
      (state) =>
        state.size === found.size &&
        [...state].every(([name, history]) => {
          const bytes = found.get(name);
          return bytes !== undefined && history.mayBe(bytes);
        }),
    );
    const sizes = [...found].map(([name, bytes]) => `${name}:${bytes.length}`);
    check(isPossible, `a power loss left ${sizes.join(" ")}`);
  }

  get #entries(): Entries {
    return this.#states.at(-1) as Entries;
  }

  #change(edit: (entries: Map<string, FileHistory>) => void): void {
    const next = new Map(this.#entries);
    edit(next);
    this.#states.push(next);
  }

  #name(): string {
    return names[this.#below(names.length)] as string;
  }

  #below(bound: number): number {
    return randomBelow(this.#rng, bound);
  }
}

test("a power loss keeps all synced data and invents none", async () => {
  await assert(
    property(nat(), integer({ min: 1, max: 60 }), async (seed, steps) => {
      const workload = new Workload(seed);
      await workload.run(steps);
      await workload.assertPossible(workload.files.losePower(new Prng(seed)));
    }),
    { numRuns: 750 * inject("runsFactor") },
  );
});
