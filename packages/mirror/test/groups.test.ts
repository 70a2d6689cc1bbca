// A group that moves with too high an offset skips records, and with too low a one repeats them.
import { type GroupOffset, SordiniError } from "@sordini/client";
import type { ListedGroup } from "@sordini/client/internal";
import { expect, test } from "vitest";
import {
  copyGroups,
  denialsAmong,
  readersAmong,
  readGroups,
  unrelatedPerPoll,
} from "../src/groups.ts";
import { type Clusters, nameOf, SideError } from "../src/side.ts";

interface StoredGroup extends ListedGroup {
  offsets: GroupOffset[];
  /** A transaction commits these offsets as soon as a read waits for it. */
  pending?: GroupOffset[];
  readError?: SordiniError["code"];
}

/** The groups of one cluster. */
class Coordinator {
  readonly groups = new Map<string, StoredGroup>();
  /** Runs once, while the next write is on its way. */
  duringWrite: (() => unknown) | null = null;

  set(group: string, offsets: GroupOffset[], facts: Partial<StoredGroup> = {}): void {
    const listed = { group, isQueue: false, isStreams: false, hasMembers: false };
    this.groups.set(group, { ...listed, offsets, ...facts });
  }

  offsetsOf(group: string): GroupOffset[] | undefined {
    return this.groups.get(group)?.offsets;
  }

  async call(send: (calls: this) => unknown): Promise<unknown> {
    return send(this);
  }

  listGroups(): ListedGroup[] {
    return [...this.groups.values()].map((group) => ({ ...group }));
  }

  readOffsets({ group }: ListedGroup, { requireStable = false }): GroupOffset[] {
    const stored = this.groups.get(group);
    if (stored?.readError !== undefined) throw errorOf(stored.readError);
    if (requireStable && stored?.pending !== undefined) stored.offsets = stored.pending;
    return stored?.offsets ?? [];
  }

  async writeOffsets({ group }: ListedGroup, offsets: GroupOffset[]): Promise<void> {
    const { duringWrite } = this;
    this.duringWrite = null;
    await duringWrite?.();
    if (this.groups.get(group)?.hasMembers) throw errorOf("NON_EMPTY_GROUP");
    const all = [...(this.offsetsOf(group) ?? []), ...offsets];
    this.set(group, [...new Map(all.map((each) => [nameOf(each), each])).values()]);
  }
}

function errorOf(code: SordiniError["code"]): SideError {
  return new SideError(code, new SordiniError(code, code));
}

/** Returns an offset in the mirror `orders`, which ends at 30, or in another topic. */
function at(offset: number, { topic = "orders", metadata = "" } = {}): GroupOffset {
  return { topic, partition: 0, offset, metadata };
}

const ends = new Map([["orders-0", 30]]);
const elsewhere = at(1, { topic: "other" });
const running = { hasMembers: true };

function start() {
  const [source, target] = [new Coordinator(), new Coordinator()];
  const warnings: string[] = [];
  const warn = (text: string) => warnings.push(text);
  const clusters = { source, target, warn } as unknown as Clusters;
  const unrelated = new Map<string, boolean>();
  const poll = () => copyGroups(clusters, { ends, isPolling: true }, unrelated);
  const promote = () => copyGroups(clusters, { ends });
  return { source, target, warnings, clusters, poll, promote };
}

const noted = { metadata: "noted" };

test.each([
  ["gets a first offset", [at(0)], [], [at(0)]],
  ["moves forward", [at(20)], [at(10)], [at(20)]],
  ["never moves back", [at(10, noted)], [at(20)], [at(20)]],
  ["stops at the mirror's end", [at(35)], [at(10)], [at(30)]],
  ["gets new metadata at the same offset", [at(20, noted)], [at(20)], [at(20, noted)]],
  ["gets no offset in other topics", [elsewhere, at(20)], [], [at(20)]],
])("a copied group %s", async (...[, original, copy, expected]) => {
  const { source, target, poll } = start();
  source.set("billing", original);
  target.set("billing", copy);
  expect([await poll(), target.offsetsOf("billing")]).toEqual([[], expected]);
  target.duringWrite = () => expect.unreachable("An unchanged group is written again");
  await poll();
});

test.each([
  ["its first commit", []],
  ["a later commit", [at(10)]],
  ["a commit in several topics", [elsewhere, at(10)]],
])("a promotion waits for a stopped group's open transaction with %s", async (_, offsets) => {
  const { source, target, poll, promote } = start();
  source.set("billing", offsets, { pending: [at(20)] });
  await poll();
  expect(source.offsetsOf("billing")).toEqual(offsets);
  expect([await promote(), target.offsetsOf("billing")]).toEqual([[], [at(20)]]);
});

test("a promotion waits for no transaction of a running group or of other topics", async () => {
  const { source, promote } = start();
  source.set("billing", [at(10)], { ...running, pending: [] });
  source.set("audit", [elsewhere], { pending: [] });
  await promote();
  expect([source.offsetsOf("billing"), source.offsetsOf("audit")]).toEqual([[at(10)], [elsewhere]]);
});

test("a group that has begun to read a mirror is copied by the poll after it stops", async () => {
  const { source, target, poll } = start();
  // With so many groups without an offset, it is not yet the turn of the last one.
  for (let id = 0; id < 3 * unrelatedPerPoll; id++) source.set(`idle-${id}`, []);
  for (const [offsets, facts] of [
    [[], {}],
    [[at(10)], running],
    [[at(20)], {}],
  ] as const) {
    source.set("billing", [...offsets], facts);
    await poll();
  }
  expect(target.offsetsOf("billing")).toEqual([at(20)]);
});

test("a poll whose write is overtaken by a promotion restores the promoted offset", async () => {
  const { source, target, poll, promote } = start();
  source.set("billing", [at(20)]);
  target.duringWrite = () => {
    source.set("billing", [at(25)]);
    return promote();
  };
  await poll();
  expect(target.offsetsOf("billing")).toEqual([at(25)]);
});

test("a group that starts on Sordini during the write fails only a promotion", async () => {
  const { source, target, poll, promote } = start();
  source.set("billing", [at(20)]);
  for (const [copy, problems] of [
    [poll, []],
    [promote, ['Cannot copy group "billing". NON_EMPTY_GROUP']],
  ] as const) {
    target.set("billing", [at(10)]);
    target.duringWrite = () => target.set("billing", [at(10)], running);
    expect(await copy()).toEqual(problems);
  }
  // Once the group is known to have moved, it is left alone.
  expect([await promote(), target.offsetsOf("billing")]).toEqual([[], [at(10)]]);
});

test("only a promotion copies a queue, and it fails if the queue has early workers", async () => {
  const { source, target, poll, promote } = start();
  for (const queue of ["jobs", "early"]) source.set(queue, [at(20)], { isQueue: true });
  target.set("early", [], { isQueue: true, ...running });
  expect([await poll(), target.offsetsOf("jobs")]).toEqual([[], undefined]);
  expect(await promote()).toEqual(['Cannot copy group "early". NON_EMPTY_GROUP']);
  expect(target.offsetsOf("jobs")).toEqual([at(20)]);
});

test("a group that cannot be read is named, and the others are still copied", async () => {
  const { source, target, warnings, poll, promote } = start();
  source.set("denied", [at(20)], { readError: "GROUP_AUTHORIZATION_FAILED" });
  source.set("loading", [at(20)], { readError: "COORDINATOR_LOAD_IN_PROGRESS" });
  source.set("billing", [at(20)]);
  for (const copy of [poll, promote]) {
    expect(await copy()).toEqual(['Cannot copy group "loading". COORDINATOR_LOAD_IN_PROGRESS']);
  }
  expect(warnings).toEqual(['Group "denied" is left out. GROUP_AUTHORIZATION_FAILED']);
  expect([...target.groups.keys()]).toEqual(["billing"]);
});

test("the checks see every group that reads a mirror, and those that are denied", async () => {
  const { source, clusters } = start();
  source.set("shipping", [at(10)], { pending: [at(20), elsewhere] });
  source.set("audit", [elsewhere]);
  source.set("denied", [at(20)], { readError: "GROUP_AUTHORIZATION_FAILED" });
  source.set("billing", [at(5)]);
  const groups = await readGroups(clusters, "source", { ends });
  expect(readersAmong(groups)).toMatchObject([
    { group: "billing", otherTopics: [] },
    { group: "shipping", otherTopics: ["other"], offsets: new Map([["orders-0", at(20)]]) },
  ]);
  expect(denialsAmong(groups)).toEqual(['Group "denied" is left out. GROUP_AUTHORIZATION_FAILED']);
  const only = await readGroups(clusters, "source", { ends, only: "audit" });
  expect([...only.keys()]).toEqual(["audit"]);
});
