import { describe, expect, test, vi } from "vitest";
import { type Outcome, CommandPipeline } from "../../src/pipeline/index.ts";
import { type Add, ledger, refused, ScriptedLog, settled } from "./ledger.ts";

const limits = { entryBytesMax: 100, commandsInFlightMax: 3, bytesInFlightMax: 1_000 };

/** A pipeline whose log and event-loop ticks the test controls. */
class Fixture {
  readonly log = new ScriptedLog();
  readonly ticks: (() => void)[] = [];
  readonly pipeline = new CommandPipeline({
    core: ledger,
    log: this.log,
    limits,
    timers: { soon: (callback) => void this.ticks.push(callback) },
  });
  /** The results in order of completion. */
  readonly results: Outcome<number>[] = [];

  submit(...commands: readonly Add[]): void {
    for (const command of commands) {
      void this.pipeline.submit(command).then((result) => this.results.push(result));
    }
  }

  async tick(): Promise<void> {
    this.ticks.shift()?.();
    await settled();
  }
}

const done = (reply: number) => ({ outcome: "done", reply });

describe("a reply", () => {
  test("is sent when its command commits, and commands are appended without waiting", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 }, { amount: 2 }, { amount: -7 });
    await settled();
    expect(log.waiting).toHaveLength(3);
    expect(results).toEqual([]);
    log.commit(1);
    await settled();
    expect(results).toEqual([done(5)]);
    log.commit();
    await settled();
    expect(results).toEqual([done(5), done(7), done(0)]);
  });

  test("without changes waits for the appends in flight and for a leadership check", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 }, { amount: 0 }, { amount: -6 });
    log.confirmAll();
    await settled();
    expect(results).toEqual([]);
    log.commit();
    await settled();
    const no = {
      outcome: "failed",
      failure: { error: "INVALID_REQUEST", message: "the total is 5" },
    };
    expect(results).toEqual([done(5), done(5), no]);
    fixture.submit({ amount: 0 });
    await settled();
    log.confirmAll(refused("notLeading", 2));
    await settled();
    expect(results.at(-1)).toEqual(refused("notLeading", 2));
  });

  test("is not sent if it depends on an append that failed", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 }, { amount: 0 });
    log.confirmAll();
    log.fail({ outcome: "inDoubt", leaderId: 3 });
    await settled();
    expect(results).toEqual([{ outcome: "inDoubt", leaderId: 3 }, refused("notLeading", 3)]);
  });
});

describe("after a refused append", () => {
  test("the next command is planned on the entries that may still commit", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 }, { amount: 2 });
    log.fail(refused("busy"), 1);
    fixture.submit({ amount: 1 });
    log.commit();
    await settled();
    expect(results).toEqual([refused("busy"), done(5), done(6)]);
  });

  test("a later read does not depend on the refused entry", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 });
    log.fail(refused("busy"));
    await settled();
    fixture.submit({ amount: 0 });
    log.confirmAll();
    await settled();
    expect(results).toEqual([refused("busy"), done(0)]);
  });

  // Otherwise a coordinator could acknowledge a repeated deletion of offsets before the first one
  // has committed.
  test("a later read still waits for the earlier appends in flight", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 });
    vi.spyOn(log, "append").mockImplementationOnce((_, onEnd) => onEnd(refused("busy")));
    fixture.submit({ amount: 1 }, { amount: 0 });
    log.confirmAll();
    await settled();
    expect(results).toEqual([refused("busy")]);
    log.commit();
    await settled();
    expect(results).toEqual([refused("busy"), done(5), done(5)]);
  });

  test("a slow plan that depends on the refused entry is not appended", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 }, { amount: 1, pauses: 2 });
    log.fail(refused("busy"));
    await fixture.tick();
    expect(log.waiting).toEqual([]);
    expect(results).toEqual([refused("busy"), refused("busy")]);
  });
});

describe("a command that is planned in time slices", () => {
  test("delays later commands, which are planned on its result", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5 }, { amount: 2, pauses: 2 }, { amount: 1 });
    await settled();
    expect(log.waiting).toHaveLength(1);
    await fixture.tick();
    log.commit();
    await fixture.tick();
    expect(log.waiting).toHaveLength(2);
    for (const count of [1, 1]) {
      log.commit(count);
      await settled();
    }
    expect(results).toEqual([done(5), done(7), done(8)]);
  });

  test("is abandoned with all later commands when the leadership ends", async () => {
    const fixture = new Fixture();
    const { log, results } = fixture;
    fixture.submit({ amount: 5, pauses: 2 }, { amount: 1 });
    await fixture.tick();
    fixture.pipeline.stop();
    await fixture.tick();
    expect(log.waiting).toEqual([]);
    expect(results).toEqual([refused("notLeading"), refused("notLeading")]);
  });
});

test("an oversized entry is not appended and does not affect later plans", async () => {
  const log = new ScriptedLog();
  const pipeline = new CommandPipeline({
    core: { ...ledger, encode: () => new Uint8Array(limits.entryBytesMax + 1) },
    log,
    limits,
    timers: { soon: () => undefined },
  });
  const sizeBytes = limits.entryBytesMax + 1;
  expect(await pipeline.submit({ amount: 5 })).toEqual({ outcome: "tooLarge", sizeBytes });
  const read = pipeline.submit({ amount: 0 });
  log.confirmAll();
  expect(await read).toEqual(done(0));
});

test("the pipeline is full while too many commands are in flight", () => {
  const fixture = new Fixture();
  const { log } = fixture;
  fixture.submit({ amount: 1 }, { amount: 1 });
  expect(fixture.pipeline.isFull).toBe(false);
  fixture.submit({ amount: 1 });
  expect(fixture.pipeline.isFull).toBe(true);
  log.commit(1);
  expect(fixture.pipeline.isFull).toBe(false);
});
