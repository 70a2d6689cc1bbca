import { crc32c, type Failure, failure, isFailure } from "@sordini/base";
import { emptyImage, type Image, replay } from "@sordini/metadata";
import { iterateBatches, stampBatch } from "@sordini/records";
import type { ReadRequest, ReadResult } from "@sordini/storage";
import { expect, test, vi } from "vitest";
import { ClusterClock } from "../src/controller/cluster-clock.ts";
import { DeadlineWheel } from "../src/admission/deadlines.ts";
import { CoordinatorRuntime } from "../src/coordinator/runtime.ts";
import type { ShardHandler } from "../src/coordinator/state-machine.ts";
import { costPerTickMax } from "../src/limits.ts";
import type { LeaderReplica } from "../src/replicas/leader-replica.ts";
import type { ReplicaObserver } from "../src/replicas/readable-replica.ts";
import { type CounterCommand, counterMachine, type CounterTypes } from "./counter-machine.ts";
import { MemoryLog, VirtualTime } from "./virtual-time.ts";

const ref = { topicId: "counters", partition: 0 };

/** A partition leader whose batches commit or fail when the test decides. Each has one record. */
class ScriptedLeader {
  readonly ref = ref;
  readonly name = "__counters-0";
  readonly config = { maxMessageBytes: 200 };
  readonly followers = { probes: {} };
  readonly logStart = 0;
  readonly batches: Uint8Array[];
  highWatermark = 0;
  appendError: Failure | null = null;
  observer: ReplicaObserver | null = null;

  constructor(batches: readonly Uint8Array[]) {
    this.batches = [...batches];
  }

  get logEnd(): number {
    return this.batches.length;
  }

  observe(observer: ReplicaObserver): void {
    this.observer = observer;
  }

  unobserve(): void {
    this.observer = null;
  }

  checkAppendable(): Failure | null {
    return this.appendError;
  }

  append(bytes: Uint8Array): number {
    stampBatch(bytes, 0, { baseOffset: this.logEnd, leaderEpoch: 0 });
    return this.batches.push(bytes);
  }

  read({ offset, end }: ReadRequest): ReadResult {
    return { recordSets: this.batches.slice(offset, end), sizeBytes: 0, nextOffset: end };
  }

  commit(): void {
    this.highWatermark = this.logEnd;
    this.observer?.onCommitted();
  }
}

function clusterWithTopic(): Image {
  const { topicId } = ref;
  const image = replay(emptyImage, {
    kind: "topic",
    v: 1,
    topicId,
    name: "__counters",
    internal: true,
  });
  const replicas = { replicas: [2], isr: [2], leader: 2, leaderEpoch: 0, partitionEpoch: 0 };
  return replay(image, { kind: "partition", v: 1, ...ref, ...replicas });
}

class Fixture {
  readonly time = new VirtualTime();
  readonly view = { image: clusterWithTopic() };
  readonly client = { submit: vi.fn() };
  /** The calls that the handler received. */
  readonly effects: string[] = [];
  readonly runtime = new CoordinatorRuntime<CounterTypes, ShardHandler<CounterTypes>>(
    {
      topic: {
        name: "__counters",
        settings: () => ({ partitions: 1, replicationFactor: 1, segmentBytes: 1 << 20 }),
      },
      keyName: "counter",
      machine: counterMachine,
      createHandler: (shard) => ({
        context: (nextOffset) => ({ now: this.time.monotonicMs(), nextOffset }),
        onLoaded: () => this.effects.push(`loaded ${shard.state.image.pending.length} pending`),
        onCommitted: ({ kind }) => this.effects.push(`committed ${kind}`),
        onStopped: ({ error }) => this.effects.push(`stopped ${error}`),
      }),
      tooLargeError: () => "MESSAGE_TOO_LARGE",
    },
    {
      nodeId: 1,
      view: this.view,
      client: this.client,
      clock: new ClusterClock({ nodeId: 1, local: this.time, log: new MemoryLog() }),
      timers: this.time,
      wheel: new DeadlineWheel({ clock: this.time, timers: this.time }),
      log: new MemoryLog(),
      sync: { barrier: vi.fn() },
      hasControllerSession: () => true,
      crc32c,
    },
  );

  lead(batches: readonly Uint8Array[] = []): ScriptedLeader {
    const leader = new ScriptedLeader(batches);
    this.runtime.onLeader(leader as unknown as LeaderReplica);
    return leader;
  }

  /** Submits a command. The returned object gets the total or the error code with the reply. */
  submit(commandOf: CounterCommand | ((call: number) => CounterCommand)) {
    const call = this.runtime.newCall(60_000);
    const result: { reply?: number | string } = {};
    void call.reply.then((reply) => (result.reply = isFailure(reply) ? reply.error : reply.total));
    void this.runtime.submit(
      typeof commandOf === "function" ? commandOf(call.id) : commandOf,
      call,
    );
    return result;
  }

  add(key: string, amount: number) {
    return this.submit({ kind: "add", key, amount });
  }

  watch(key: string) {
    return this.submit((call) => ({ kind: "watch", key, call }));
  }

  async committedImage() {
    const state = await this.runtime.read("a", { timeoutMs: 100, isLinearizable: false });
    return isFailure<typeof state>(state) ? state : state.image;
  }
}

const notEnoughReplicas = failure("NOT_ENOUGH_REPLICAS", "The ISR is too small");
const unavailable = { reply: "COORDINATOR_NOT_AVAILABLE" };

test("commands are planned ahead, but replies, reads and effects wait for the commit", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  const results = [fixture.watch("a"), fixture.add("a", 2), fixture.add("a", 3)];
  await fixture.time.advance(10);
  expect(results).toEqual([{}, {}, {}]);
  expect(await fixture.committedImage()).toMatchObject({ history: [] });
  expect(fixture.effects).not.toContain("committed add");
  leader.commit();
  await fixture.time.advance(10);
  expect(results).toEqual([{ reply: 2 }, { reply: 2 }, { reply: 5 }]);
  expect(fixture.effects.slice(-2)).toEqual(["committed add", "committed add"]);
});

test("replay sees producers, markers and offsets, and a new leader sees the same", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  fixture.add("a", 1);
  for (const producerId of [7, 8, 9]) {
    fixture.submit({ kind: "add", key: "a", amount: 10 * producerId, producerId });
  }
  fixture.submit({ kind: "end", key: "a", producerId: 7, result: "commit" });
  fixture.submit({ kind: "end", key: "a", producerId: 8, result: "abort" });
  const planned = fixture.runtime.shards.get(0)?.state.image;
  expect(planned).toMatchObject({ totals: { a: 71 }, pending: [{ producerId: 9 }] });
  expect(planned?.history).toEqual([
    "0: a+1",
    "1: a+70 in 7/3",
    "2: a+80 in 8/3",
    "3: a+90 in 9/3",
    "4: commit 7/3 by 9",
    "5: abort 8/3 by 9",
  ]);
  const headers = leader.batches.flatMap((bytes) => [...iterateBatches(bytes)]);
  expect(headers.map(({ header }) => header.attributes)).toEqual([0, 16, 16, 16, 48, 48]);
  leader.commit();
  expect(await fixture.committedImage()).toEqual(planned);

  const successor = new Fixture();
  successor.lead(leader.batches).commit();
  expect(await successor.committedImage()).toEqual(planned);
  expect(successor.effects).toEqual(["loaded 1 pending"]);
});

test("a refused append rebuilds only its key, and keeps earlier appends in flight", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  const first = fixture.add("a", 1);
  const watchers = [fixture.watch("a"), fixture.watch("b")];
  leader.appendError = notEnoughReplicas;
  const refused = fixture.submit({ kind: "add", key: "a", amount: 10, producerId: 7 });
  // The next command arrives in the same tick, before the refusal has been delivered.
  leader.appendError = null;
  const next = fixture.add("a", 100);
  leader.commit();
  await fixture.time.advance(10);
  expect([first, refused, next]).toEqual([{ reply: 1 }, unavailable, { reply: 101 }]);
  expect(watchers).toEqual([unavailable, {}]);
  expect(fixture.runtime.shards.get(0)?.state).toMatchObject({ image: { pending: [] } });
});

test("appends that are in doubt return the state to the committed image", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  fixture.add("a", 1);
  leader.commit();
  const results = [fixture.add("a", 10), fixture.add("b", 100)];
  leader.appendError = notEnoughReplicas;
  leader.observer?.onAppendsStopped?.();
  await fixture.time.advance(10);
  expect(results).toEqual([unavailable, unavailable]);
  expect(fixture.runtime.shards.get(0)?.state.image.history).toEqual(["0: a+1"]);
  expect(fixture.effects).toEqual(["loaded 0 pending", "committed add"]);
});

test("while an append is in doubt, reads are served but commands are refused", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  fixture.add("a", 1);
  leader.appendError = notEnoughReplicas;
  leader.observer?.onAppendsStopped?.();
  await fixture.time.advance(10);
  // This command appends nothing, and its plan is based on the state before the append in doubt.
  const watcher = fixture.watch("a");
  await fixture.time.advance(10);
  expect(watcher).toEqual(unavailable);
  expect(await fixture.committedImage()).toMatchObject({ history: [] });
});

test("a key is rebuilt again if its append in doubt commits after all", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  fixture.add("a", 1);
  leader.appendError = notEnoughReplicas;
  leader.observer?.onAppendsStopped?.();
  const watcher = fixture.watch("a");
  leader.commit();
  // The next failure, although it concerns another key, moves the state to the newer image.
  fixture.add("b", 1);
  await fixture.time.advance(10);
  expect(fixture.runtime.shards.get(0)?.state.image.history).toEqual(["0: a+1"]);
  expect(watcher).toEqual(unavailable);
});

test("a coordinator does not read the batches that it has planned", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  const read = vi.spyOn(leader, "read");
  const results = [fixture.add("a", 1), fixture.add("a", 2)];
  leader.highWatermark = 1;
  leader.observer?.onCommitted();
  await fixture.time.advance(10);
  expect(results).toEqual([{ reply: 1 }, {}]);
  expect(await fixture.committedImage()).toMatchObject({ history: ["0: a+1"] });
  leader.commit();
  expect(await fixture.committedImage()).toMatchObject({ history: ["0: a+1", "1: a+2"] });
  expect(read).not.toHaveBeenCalled();
});

test.each([1, 2])("a plan that lacks an append in doubt does not hide it (%i)", async (step) => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  fixture.add("a", 1);
  leader.observer?.onAppendsStopped?.();
  await fixture.time.advance(10);
  const later = fixture.add("b", 2);
  while (leader.highWatermark < leader.logEnd) {
    leader.highWatermark += step;
    leader.observer?.onCommitted();
    await fixture.time.advance(10);
  }
  expect(later).toEqual({ reply: 2 });
  expect(await fixture.committedImage()).toMatchObject({ history: ["0: a+1", "1: b+2"] });
});

test("an oversized batch fails with the coordinator's own error and changes nothing", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  const result = fixture.add("a".repeat(200), 1);
  await fixture.time.advance(10);
  expect([result, leader.logEnd]).toEqual([{ reply: "MESSAGE_TOO_LARGE" }, 0]);
  expect(fixture.runtime.shards.get(0)?.state.image.history).toEqual([]);
});

test("a key's timer runs its wake command", async () => {
  const fixture = new Fixture();
  fixture.lead();
  const watcher = fixture.watch("a");
  await fixture.time.advance(900);
  expect(watcher).toEqual({});
  await fixture.time.advance(200);
  expect(watcher).toEqual({ reply: 0 });
});

test("a shard serves nothing until the inherited log has committed", async () => {
  const previous = new Fixture();
  const { batches } = previous.lead();
  previous.add("a", 1);
  const fixture = new Fixture();
  const leader = fixture.lead(batches);
  const early = fixture.add("a", 10);
  await fixture.time.advance(600);
  expect(early).toEqual({ reply: "COORDINATOR_LOAD_IN_PROGRESS" });
  const late = fixture.add("a", 100);
  for (let i = 0; i < 2; i++) {
    leader.commit();
    await fixture.time.advance(10);
  }
  expect(late).toEqual({ reply: 101 });
});

test("losing the leadership fails all requests and stops timers and effects", async () => {
  const fixture = new Fixture();
  const leader = fixture.lead();
  const results = [fixture.watch("b"), fixture.add("a", 1)];
  leader.observer?.onEnded(failure("NOT_LEADER_OR_FOLLOWER", "Another broker leads"));
  results.push(fixture.add("a", 1));
  await fixture.time.advance(2_000);
  const notCoordinator = { reply: "NOT_COORDINATOR" };
  expect(results).toEqual([notCoordinator, unavailable, notCoordinator]);
  expect(fixture.effects).toEqual(["loaded 0 pending", "stopped NOT_COORDINATOR"]);
});

test("concurrent lookups create the compacted internal topic once", async () => {
  const { runtime, view, client } = new Fixture();
  view.image = emptyImage;
  client.submit.mockImplementation(async () => {
    await Promise.resolve();
    view.image = clusterWithTopic();
    return { topics: [{}] };
  });
  const found = await Promise.all(["a", "b"].map((key) => runtime.coordinatorOf(key, 100)));
  expect(found).toEqual([2, 2]);
  expect(client.submit).toHaveBeenCalledOnce();
  const configs = expect.arrayContaining([{ key: "cleanup.policy", value: "compact" }]);
  expect(client.submit.mock.calls[0]?.[0].topics).toMatchObject([{ name: "__counters", configs }]);
});

test("a takeover rebuilds many keys in several ticks, and serves only afterwards", async () => {
  const keys = Array.from({ length: 2 * costPerTickMax + 1 }, (_, i) => `key-${i}`);
  using _keysOf = vi.spyOn(counterMachine, "keysOf").mockReturnValue(keys);
  using rebuild = vi.spyOn(counterMachine, "rebuild");
  using wakeAt = vi.spyOn(counterMachine, "wakeAt");
  const fixture = new Fixture();
  fixture.lead();
  expect(rebuild).toHaveBeenCalledTimes(1);
  expect(fixture.runtime.shards.get(0)?.isLoading).toBe(true);
  await fixture.time.settle();
  expect(fixture.effects).toEqual(["loaded 0 pending"]);
  expect(rebuild.mock.calls.flatMap(([, rebuilt]) => rebuilt)).toEqual(keys);
  expect(wakeAt.mock.calls.map(([, key]) => key)).toEqual(keys);
});
