// Operators do not keep to the guide's order. These tests draw what they do at random, and check
// every success with ordinary consumers and admin calls, which share no code with the mirror.

import assert from "node:assert/strict";
import { crc32 } from "node:zlib";
import * as fc from "fast-check";
import { afterAll, inject, test, vi } from "vitest";
import { commandsOf, startSide, until } from "./support.ts";

const [source, target] = await Promise.all([startSide(), startSide()]);
const sides = { source, target };
const { start } = commandsOf(source, target);
afterAll(() => Promise.all([source, target].map((side) => side[Symbol.asyncDispose]())));
await Promise.all([source, target].map((side) => side.create("membership", ["a"])));

type Role = keyof typeof sides;

const weights = [
  [4, "run"],
  [2, "promote"],
  [2, "back"],
  [3, "write", "source"],
  [2, "write", "target"],
  [2, "start", "source"],
  [1, "start", "target"],
  [1, "stop", "source"],
  [1, "stop", "target"],
  [1, "startAndStop", "source"],
  [3, "startAndStop", "target"],
  [1, "addTopic"],
  [2, "deleteIfAdvised"],
] as const;
const steps = fc.oneof(
  ...weights.map(([weight, ...step]) => ({ weight, arbitrary: fc.constant(step) })),
);

/** A sequence leaves the guide at one of these stages. Random steps rarely reach the later ones. */
const stages = {
  copied: [],
  "running on the source": [["start", "source"]],
  "moved its group": [["startAndStop", "target"]],
  promoted: [["promote"], ["write", "target"]],
  returned: [["promote"], ["write", "target"], ["back"]],
  outdated: [
    ["promote"],
    ["startAndStop", "target"],
    ["write", "source"],
    ["deleteIfAdvised"],
    ["back"],
  ],
} as const;

let sequenceCount = 0;

// The commands mostly wait, so the properties run at once, each with a seed of its own.
vi.setConfig({ maxConcurrency: Object.keys(stages).length });
test.concurrent.for(Object.entries(stages))("every success is true: %s", async ([stage, first]) => {
  const sequences = fc.array(steps, { minLength: 12, maxLength: 12 });
  const property = fc.property(sequences, async (sequence) => {
    await using operator = new Operator(`s${++sequenceCount}`);
    await operator.addTopic();
    await operator.run();
    for (const [index, [verb, role = "source"]] of [...first, ...sequence].entries()) {
      operator.mustSucceed = index < first.length ? verb : null;
      await operator[verb](role);
      await operator.check();
    }
  });
  const [seed, numRuns] = [crc32(`${inject("seed")} ${stage}`), 2 * inject("runsFactor")];
  // Shrinking would take ten seconds for each attempt.
  await fc.assert(property, { seed, numRuns, endOnFailure: true, plugins: [fc.unbiased()] });
});

/** Moves one group and its topics. Without transactions, a record has one offset on both sides. */
class Operator implements AsyncDisposable {
  /** The command that may not refuse, because it leads to the stage. */
  mustSucceed: string | null = null;
  readonly #group: string;
  readonly #topics = new Map<string, "missing" | "mirror" | "promoted">();
  readonly #members = new Map<Role, AsyncDisposable>();
  #writeCount = 0;

  constructor(group: string) {
    this.#group = group;
  }

  async addTopic(): Promise<void> {
    const topic = `${this.#group}-${this.#topics.size}`;
    await source.create(topic, ["a", "b", "c", "d", "e", "f"]);
    this.#topics.set(topic, "missing");
    if (!this.#members.has("source")) await source.commit(this.#group, topic, 1);
  }

  async write(role: Role): Promise<void> {
    const topics = role === "source" ? [...this.#topics.keys()] : this.#named("promoted");
    const topic = topics[++this.#writeCount % topics.length];
    if (topic !== undefined) await sides[role].send(topic, [`${role} ${this.#writeCount}`]);
  }

  /** The group handles a few records of each topic, more of them on Sordini, and keeps a member. */
  async start(role: Role): Promise<void> {
    await this.stop(role);
    for (const [topic, { values, offset }] of await this.#read(role)) {
      const next = Math.min(values.length, offset + (role === "source" ? 1 : 3));
      await sides[role].commit(this.#group, topic, next);
    }
    this.#members.set(role, await sides[role].join(this.#group, "membership"));
  }

  async stop(role: Role): Promise<void> {
    await this.#members.get(role)?.[Symbol.asyncDispose]();
    this.#members.delete(role);
  }

  async startAndStop(role: Role): Promise<void> {
    await this.start(role);
    await this.stop(role);
  }

  async run(): Promise<void> {
    await using _ = await this.#forbidRewinds();
    await using running = start(`run ${this.#group}-.*`);
    await running.prints(/copying|promoted/);
    for (const topic of this.#named("missing")) this.#topics.set(topic, "mirror");
    // Once another group's offsets have arrived, the mirror has polled the groups.
    const [probe, mirrors] = [`${this.#group}-probe`, this.#named("mirror")];
    if (mirrors.length === 0) return;
    for (const topic of mirrors) await source.commit(probe, topic, 1);
    await until(async () => {
      assert.equal((await target.admin.listGroupOffsets(probe)).length, mirrors.length);
    });
    const status = start(`status ${mirrors.join("|")} --max-lag 60s`);
    assert.deepEqual(await status.exit, this.#members.size === 2 ? 3 : 0, status.output());
    for (const side of [source, target]) await side.admin.deleteGroups([probe]);
  }

  async promote(): Promise<void> {
    await using _ = await this.#forbidRewinds();
    const output = await this.#attempt("promote", "--yes");
    if (output === null) return;
    for (const topic of this.#named("mirror")) this.#topics.set(topic, "promoted");
    await this.#expectRecordsOn("target", "promote");
    if (!output.includes("Warning")) await this.#expectGroupOn("target", "promote");
  }

  async back(): Promise<void> {
    await using _ = await this.#forbidRewinds();
    const [before, copies] = [await this.#read("source"), await this.#read("target")];
    const output = await this.#attempt("back", "--yes");
    const isFurther = [...copies].some(([name, it]) => it.offset > (before.get(name)?.offset ?? 0));
    if (isFurther && this.#members.has("source")) {
      assert.deepEqual(await this.#read("source"), before, "back feeds no early member");
    }
    if (output === null) return;
    await this.#expectRecordsOn("source", "back");
    await this.#expectGroupOn("source", "back");
    assert.deepEqual(this.#members.has("target"), false, "back leaves no member behind");
  }

  async deleteIfAdvised(): Promise<void> {
    const status = start(`status ${this.#group}-.* --max-lag 1ms`);
    await status.exit;
    for (const [, topic = ""] of status.output().matchAll(/^(\S+): .*To move again.*delete/gm)) {
      await this.#expectRecordsOn("source", "the advice to delete", [topic]);
      const ours = this.#read("target").then(
        (all) => new Map([...all].filter(([name]) => name === topic)),
      );
      await this.#expectGroupOn("source", "the advice to delete", ours);
      await this.stop("target");
      await target.admin.deleteTopics([topic]);
      this.#topics.set(topic, "missing");
    }
  }

  /** Runs the commands that change nothing. */
  async check(): Promise<void> {
    const [status, verified, group] = await Promise.all([
      this.#attempt("status", "--max-lag 1ms"),
      this.#attempt("verify", "-o table"),
      this.#attempt("status", `--max-lag 1ms --group ${this.#group}`),
    ]);
    if (status !== null) await this.#expectRecordsOn("target", "status");
    const same = Array.from(verified?.matchAll(/^(\S+) same \d+ 0$/gm) ?? [], (row) => `${row[1]}`);
    await this.#expectRecordsOn("target", "verify", same);
    if (group === null) return;
    assert.deepEqual(this.#members.has("source"), false, "status --group leaves no member behind");
    if (this.#members.has("target")) return;
    await this.#expectGroupOn("target", "status --group");
    if (group.includes(" ready ")) await this.#expectGroupOn("source", "a group that is ready");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.stop("source"), this.stop("target")]);
  }

  /** Returns a command's output if it reports success. */
  async #attempt(verb: string, flags: string): Promise<string | null> {
    const topics = flags.includes("--group") ? "" : ` ${this.#group}-.*`;
    const { exit, output } = start(`${verb}${topics} ${flags}`);
    if (verb === this.mustSucceed) assert.equal(await exit, 0, output());
    assert.notEqual(await exit, 2, output());
    assert.doesNotMatch(output(), /this is a bug/);
    return (await exit) === 0 ? output() : null;
  }

  async #expectRecordsOn(role: Role, claim: string, topics = [...this.#topics.keys()]) {
    const [here, there] = await Promise.all([this.#read(role), this.#read(otherThan(role))]);
    for (const topic of topics) {
      const expected = there.get(topic)?.values ?? [];
      const values = here.get(topic)?.values.slice(0, expected.length);
      assert.deepEqual(values, expected, `${claim}: the ${role} has every record of ${topic}`);
    }
  }

  async #expectGroupOn(role: Role, claim: string, before = this.#read(otherThan(role))) {
    const here = await this.#read(role);
    for (const [topic, { offset }] of await before) {
      const message = `${claim}: the group's offset in ${topic} on the ${role}`;
      assert.ok((here.get(topic)?.offset ?? 0) >= offset, `${message} is below ${offset}`);
    }
  }

  async #forbidRewinds(): Promise<AsyncDisposable> {
    const [theirs, ours] = [this.#read("source"), this.#read("target")];
    await Promise.all([theirs, ours]);
    return {
      [Symbol.asyncDispose]: async () => {
        await this.#expectGroupOn("source", "no rewind", theirs);
        await this.#expectGroupOn("target", "no rewind", ours);
      },
    };
  }

  /** Returns the values and the group's offset of each topic on one side. */
  async #read(role: Role) {
    const offsets = await sides[role].admin.listGroupOffsets(this.#group);
    const topics = new Map<string, { values: (string | null)[]; offset: number }>();
    for (const [name, state] of this.#topics) {
      if (role === "target" && state === "missing") continue;
      const offset = offsets.find(({ topic }) => topic === name)?.offset ?? 0;
      topics.set(name, { values: await sides[role].values(name), offset });
    }
    return topics;
  }

  #named(state: string): string[] {
    return [...this.#topics.keys()].filter((name) => this.#topics.get(name) === state);
  }
}

function otherThan(role: Role): Role {
  return role === "source" ? "target" : "source";
}
