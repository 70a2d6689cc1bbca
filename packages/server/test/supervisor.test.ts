import type { LogSink } from "@sordini/base";
import { expect, test, vi } from "vitest";
import {
  type ProcessExit,
  type SupervisedBroker,
  supervise,
  type Timing,
} from "../src/supervisor/supervisor.ts";

const clean = { kind: "clean" } as const;
const failed = { kind: "failed", reason: "code 1" } as const;
const killed = { kind: "killed", reason: "SIGKILL" } as const;

/** A broker whose current process the test controls. */
class FakeBroker implements SupervisedBroker {
  readonly nodeId: number;
  readonly isController: boolean;
  starts = 0;
  stop = new AbortController().signal;
  ready: () => void = () => undefined;
  exit: (exit: ProcessExit) => void = () => undefined;

  constructor(nodeId: number) {
    this.nodeId = nodeId;
    this.isController = nodeId === 1;
  }

  run(stop: AbortSignal, onReady: (line: string) => void): Promise<ProcessExit> {
    this.starts += 1;
    this.stop = stop;
    this.ready = () => onReady(`node ${this.nodeId}`);
    return new Promise((resolve) => {
      this.exit = resolve;
    });
  }

  async exitAndRestart(exit: ProcessExit): Promise<void> {
    const { starts } = this;
    this.exit(exit);
    await until(() => this.starts > starts);
  }
}

function until(condition: () => boolean): Promise<unknown> {
  return vi.waitUntil(condition, { interval: 1, timeout: 10_000 });
}

function start(changed: Partial<Timing> = {}) {
  const timing = { restartMsMin: 1, restartMsMax: 4, stableMs: 1e6, controllerWaitMs: 1e6 };
  const [first, second] = [new FakeBroker(1), new FakeBroker(1001)];
  const stop = new AbortController();
  const announced: (readonly string[])[] = [];
  const delays: unknown[] = [];
  const ignore = () => undefined;
  const log: LogSink = {
    debug: ignore,
    info: ignore,
    error: ignore,
    warn: (_, fields) => void delays.push(fields?.delayMs),
  };
  const result = supervise([first, second], {
    log,
    stop: stop.signal,
    onReady: (lines) => announced.push(lines),
    timing: { ...timing, ...changed },
  });
  const shutDown = async (exit: ProcessExit = clean) => {
    stop.abort();
    second.exit(exit);
    await until(() => first.stop.aborted);
    first.exit(clean);
    return result;
  };
  return { first, second, stop, announced, delays, result, shutDown };
}

test("announces all brokers once, when the last is ready", async () => {
  const { first, second, announced, shutDown } = start();
  second.ready();
  expect(announced).toEqual([]);
  first.ready();
  await second.exitAndRestart(killed);
  second.ready();
  expect(announced).toEqual([["node 1", "node 1001"]]);
  expect(await shutDown()).toBeNull();
});

test.each([
  [{}, [1, 2, 4, 4]],
  [{ stableMs: 0 }, [1, 1, 1, 1]],
])("with %o, restarts only the broker that exits, after %o ms", async (timing, expected) => {
  const { first, second, delays, shutDown } = start(timing);
  second.ready();
  for (const exit of [killed, failed, clean, failed]) await second.exitAndRestart(exit);
  expect([delays, first.starts]).toEqual([expected, 1]);
  await shutDown();
});

test("a failed first start stops the server, unless the broker was killed", async () => {
  const { first, second, result } = start();
  await second.exitAndRestart(killed);
  second.exit(failed);
  await until(() => first.stop.aborted);
  first.exit(clean);
  expect(await result).toBe("Broker 1001 failed to start: code 1");
});

test("stops the controller last, and reports an unclean shutdown", async () => {
  const { first, second, stop, shutDown } = start();
  stop.abort();
  await until(() => second.stop.aborted);
  expect(first.stop.aborted).toBe(false);
  expect(await shutDown(killed)).toBe("Broker 1001 did not stop cleanly: SIGKILL");
});

test("the controller does not wait forever for a broker that hangs", async () => {
  const { first, stop, shutDown } = start({ controllerWaitMs: 1 });
  stop.abort();
  await until(() => first.stop.aborted);
  expect(await shutDown()).toBeNull();
});

test("a stop cancels a pending restart", async () => {
  const { second, delays, shutDown } = start({ restartMsMin: 1e6 });
  second.exit(killed);
  await until(() => delays.length > 0);
  expect([await shutDown(), second.starts]).toEqual([null, 1]);
});
