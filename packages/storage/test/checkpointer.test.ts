import { setImmediate } from "node:timers/promises";
import { Prng } from "@sordini/base";
import { expect, test, vi } from "vitest";
import { FileError } from "../src/index.ts";
import { readCheckpoint } from "../src/journal/checkpoint.ts";
import { Checkpointer } from "../src/journal/checkpointer.ts";
import type { Journal } from "../src/journal/journal.ts";
import { emptyLogState } from "../src/journal/log-state.ts";
import type { CommittedLog } from "../src/journal/queued-append.ts";
import { directory, logId, memoryFiles, portsWith } from "./world.ts";

const missing = { corruption: "/data/checkpoint is missing" };

/** Logs 0 and 1 ended at offset 1 in the last checkpoint. Log 0 has since grown to offset 5. */
async function start() {
  const files = memoryFiles();
  await files.makeDirectory(directory);
  await files.syncDirectory("/");
  const journal = { lastNumber: 7, release: vi.fn() };
  const onFailed = vi.fn();
  const checkpointer = new Checkpointer({
    ports: portsWith(files),
    directory,
    journal: journal as unknown as Journal,
    salt: { high: 1, low: 2 },
    states: [0, 1].map((index) => emptyLogState(logId(index), 1)),
    onFailed,
  });
  const sync = Promise.withResolvers<void>();
  const writtenState = vi.fn(() => emptyLogState(logId(0), 5));
  const log = { writtenState, checkpoint: () => sync.promise } as unknown as CommittedLog;
  checkpointer.noteDirty(log);
  /** Lets the checkpointer get as far as it can, and returns the checkpoint that is in place. */
  const written = async () => {
    await setImmediate();
    return readCheckpoint(files, directory);
  };
  return { files, journal, onFailed, checkpointer, log, sync, writtenState, written };
}

const endingAt = (...ends: number[]) => ({ logs: ends.map((endOffset) => ({ endOffset })) });

test("a checkpoint waits for the sync, and leaves later writes to the journal", async () => {
  const { checkpointer, journal, log, sync, writtenState, written } = await start();
  void checkpointer.run();
  expect([checkpointer.isRunning, checkpointer.dirtyCount]).toEqual([true, 0]);
  journal.lastNumber = 9;
  writtenState.mockReturnValue(emptyLogState(logId(0), 6));
  checkpointer.noteDirty(log);
  void checkpointer.run();
  expect(await written()).toEqual(missing);
  sync.resolve();
  await checkpointer.ended();
  expect([checkpointer.isRunning, checkpointer.dirtyCount]).toEqual([false, 1]);
  expect(await written()).toMatchObject({
    ...endingAt(5, 1),
    firstGroup: 8,
    durableGroup: 9,
    isClean: false,
  });
  expect(journal.release.mock.calls).toEqual([[8]]);
  expect([0, 2].map((index) => checkpointer.stateOf(logId(index))?.endOffset)).toEqual([
    5,
    undefined,
  ]);
});

test("the journal is released only once the checkpoint survives a power loss", async () => {
  const { checkpointer, files, journal, sync } = await start();
  let survivor = memoryFiles();
  journal.release.mockImplementation(() => (survivor = files.losePower(new Prng(1))));
  sync.resolve();
  await checkpointer.run();
  expect(await readCheckpoint(survivor, directory)).toMatchObject(endingAt(5, 1));
});

test.each([true, false])(
  "the last checkpoint follows the running one (clean: %s)",
  async (isClean) => {
    const { checkpointer, sync, written } = await start();
    void checkpointer.run();
    void checkpointer.runLast({ isClean });
    expect(await written()).toEqual(missing);
    sync.resolve();
    expect(await written()).toMatchObject({ ...endingAt(5, 1), isClean });
  },
);

test("no checkpoint follows a failed sync (I13, I26)", async () => {
  const { checkpointer, journal, onFailed, sync, written } = await start();
  const error = new FileError("EIO", "The disk has failed");
  void checkpointer.run();
  sync.reject(error);
  await checkpointer.runLast({ isClean: true });
  expect(await written()).toEqual(missing);
  expect(onFailed.mock.calls).toEqual([[error]]);
  expect(journal.release).not.toHaveBeenCalled();
});

test("a bug is not reported as a failed disk", async () => {
  const { checkpointer, sync } = await start();
  const running = checkpointer.run();
  sync.reject(new Error("a bug"));
  await expect(running).rejects.toThrow("a bug");
});

test.each(["before", "during"])(
  "a log that is removed %s a checkpoint is left out once it is renamed",
  async (when) => {
    const { checkpointer, log, sync, written } = await start();
    const rename = Promise.withResolvers<void>();
    if (when === "during") void checkpointer.run();
    checkpointer.forgetChanges(log);
    checkpointer.forget(logId(0), rename.promise);
    void checkpointer.run();
    sync.resolve();
    expect(await written()).toEqual(missing);
    rename.resolve();
    expect(await written()).toMatchObject({ logs: [{ id: logId(1) }] });
  },
);
