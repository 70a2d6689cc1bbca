import { expect, test, vi } from "vitest";
import { eachInParallel } from "../src/in-parallel.ts";

test("an error stops further calls, and is thrown once the running ones have ended", async () => {
  const calls = Array.from({ length: 5 }, () => Promise.withResolvers<void>());
  const started: (() => boolean)[] = [];
  const onEnded = vi.fn();
  const action = ({ promise }: (typeof calls)[number], isStopped: () => boolean) => {
    started.push(isStopped);
    return promise;
  };
  const ended = eachInParallel(calls, action, 3).catch(onEnded);
  expect(started.map((isStopped) => isStopped())).toEqual([false, false, false]);

  calls[2]!.reject(new Error("first"));
  await expect.poll(started[0]!).toBe(true);
  expect(onEnded).not.toHaveBeenCalled();

  calls[1]!.resolve();
  calls[0]!.reject(new Error("second"));
  await ended;
  expect(onEnded).toHaveBeenCalledWith(new Error("first"));
  expect(started).toHaveLength(3);
});
