import { expect, test } from "vitest";
import { type Sources, topology } from "../../src/index.ts";
import { type Row, TaskHarness, text, valuesOf } from "./harness.ts";

const [a, b, out] = [text("a"), text("b"), text("out")];

/** A mapper whose calls settle when the test says so. */
class Calls {
  readonly started = new Map<string, PromiseWithResolvers<string> & { signal: AbortSignal }>();

  readonly mapper = (value: string, _key: unknown, { signal }: { signal: AbortSignal }) => {
    const call = { ...Promise.withResolvers<string>(), signal };
    this.started.set(value, call);
    return call.promise;
  };

  finish(...values: string[]): void {
    for (const value of values) this.started.get(value)?.resolve(value.toUpperCase());
  }
}

const rowsOf = (...values: string[]) => values.map((value): Row => ["k", value]);

test("calls overlap up to the concurrency, and their results keep the input's order", async () => {
  const calls = new Calls();
  const harness = new TaskHarness(({ stream }) => {
    stream(a).mapAsync(calls.mapper, { concurrency: 2 }).to(out);
  });
  harness.append("a", rowsOf("w", "x", "y", "z"));
  expect(await harness.run()).toBe("waiting");
  expect([...calls.started.keys()]).toEqual(["w", "x"]);
  calls.finish("x");
  await harness.run();
  expect([...calls.started.keys()]).toEqual(["w", "x", "y"]);
  calls.finish("y", "w");
  await harness.run();
  expect(valuesOf(await harness.commit())).toEqual(["W", "X", "Y"]);
});

test("a checkpoint contains nothing of the records whose calls are still running", async () => {
  const calls = new Calls();
  const harness = new TaskHarness(({ stream }) => {
    stream(a)
      .aggregate(
        "all",
        () => "",
        (all, value) => all + value,
      )
      .changes()
      .to(out);
    stream(a).mapAsync(calls.mapper).to(out);
  });
  const commit = async () => {
    await harness.run();
    const checkpoint = await harness.commit();
    const state = [...(checkpoint.changes.get("all")?.values() ?? [])];
    return [checkpoint.offsets.get("a"), valuesOf(checkpoint), state];
  };
  harness.append("a", rowsOf("x", "y", "z"));
  expect(await commit()).toEqual([0, [], []]);
  calls.finish("x", "z");
  expect(await commit()).toEqual([1, ["x", "X"], [expect.stringContaining('"x"')]]);
  calls.finish("y");
  expect(await commit()).toEqual([3, ["xy", "Y", "xyz", "Z"], [expect.stringContaining('"xyz"')]]);
});

test("a slow call stops the task from starting more than a bounded number of records", async () => {
  const calls = new Calls();
  let callCount = 0;
  const harness = new TaskHarness(({ stream }) => {
    const mapper: Calls["mapper"] = async (value, key, meta) =>
      callCount++ === 0 ? calls.mapper(value, key, meta) : value;
    stream(a).mapAsync(mapper).to(out);
  });
  harness.append("a", rowsOf(...Array.from({ length: 600 }, () => "x")));
  await harness.run();
  expect(callCount).toBe(256);
  calls.finish("x");
  expect(await harness.run()).toBe("idle");
  expect(callCount).toBe(600);
});

test("a table that is joined after a mapAsync does not run ahead of the stream", async () => {
  const calls = new Calls();
  const harness = new TaskHarness(({ stream, table }) => {
    stream(a)
      .mapAsync(calls.mapper)
      .join(table(b), (value, other) => value + other, { version: "as-of" })
      .to(out);
  });
  harness.append("a", [["k", "x", 2]]);
  harness.append("b", [
    ["k", "1", 1],
    ["k", "3", 3],
  ]);
  await harness.run();
  calls.finish("x");
  await harness.run();
  expect(valuesOf(await harness.commit())).toEqual(["X1"]);
});

test("a failed step makes no call, and a rejected call keeps the earlier work", async () => {
  const calls = new Calls();
  const define = ({ stream }: Sources) => {
    stream(a).mapAsync(calls.mapper).to(out);
    stream(a)
      .map((value) => (value === "bad" ? JSON.parse(value) : value))
      .to(out);
  };
  const harness = new TaskHarness(define, { hasDeadLetterTopic: true });
  harness.append("a", rowsOf("x", "bad"));
  await harness.run();
  expect([...calls.started.keys()]).toEqual(["x"]);
  calls.started.get("x")?.reject(new Error("unreachable"));
  await harness.run();
  const checkpoint = await harness.commit();
  expect(valuesOf(checkpoint)).toEqual(["x"]);
  expect(checkpoint.deadLetters.map(({ node: { label } }) => label)).toEqual(["mapAsync", "map"]);
});

test("closing a task aborts its running calls, and starts no waiting one", async () => {
  const calls = new Calls();
  const harness = new TaskHarness(({ stream }) => {
    stream(a).mapAsync(calls.mapper, { concurrency: 1 }).to(out);
  });
  harness.append("a", rowsOf("x", "y"));
  await harness.run();
  harness.task.close();
  expect(calls.started.get("x")?.signal.aborted).toBe(true);
  calls.finish("x");
  await new Promise(setImmediate);
  expect([[...calls.started.keys()], harness.readyCount]).toEqual([["x"], 0]);
});

test("a table cannot be joined both before and after one mapAsync", () => {
  const define = ({ stream, table }: Sources) => {
    const joined = stream(a).join(table(b), (value) => value);
    joined
      .mapAsync(async (value) => value)
      .join(table(b), (value) => value)
      .to(out);
  };
  expect(() => topology("test", define)).toThrow(
    'The table "b" is used both before and after a mapAsync',
  );
});
