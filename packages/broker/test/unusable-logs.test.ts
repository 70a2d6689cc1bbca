import { FileError } from "@sordini/storage";
import { describe, expect, test, vi } from "vitest";
import { ReplicaLogs } from "../src/maintenance/replica-logs.ts";
import { TestCluster } from "./cluster.ts";
import { Mover } from "./moving-cluster.ts";

// Each test combines two faults: a corrupt or salvaged log, and a directory that takes no writes.

const batchBytes = 69;

/** Starts a cluster in which broker 1 leads `flights`, with the records "a", "b" and "c". */
async function start(replicas = [1]) {
  const cluster = await TestCluster.start(replicas);
  const flights = await cluster.topic("flights", { replicas, configs: { "retention.ms": "-1" } });
  for (const value of ["a", "b", "c"]) await cluster.at(1).produce(flights, [value]);
  const mover = new Mover(cluster);
  const disk = () => cluster.disks.get(1)!;
  const segment = mover.filesOn(1, flights).find((path) => path.endsWith(".log"))!;
  const takeOffline = async (code: "ENOSPC" | "EIO") => {
    disk().free = 0;
    disk().onOperation = ({ kind, path }) => {
      if (kind === "write") throw new FileError(code, path);
    };
    // The directory notices the fault at its next write, which the new topic causes.
    await cluster.topic("trains");
    await cluster.time.advance(3_000);
  };
  /** Begins a new leader epoch under broker 1. */
  const electAgain = async () => {
    for (const leader of [-1, 1]) {
      if (cluster.state(flights).leader === leader) continue;
      const { isr, leaderEpoch, partitionEpoch } = cluster.state(flights);
      const epochs = { leaderEpoch: leaderEpoch + 1, partitionEpoch: partitionEpoch + 1 };
      const change = { ...flights, ...epochs, isr, leader };
      cluster.controller.commit([{ kind: "partitionChanged", v: 1, ...change }]);
      await cluster.time.advance(100);
    }
  };
  /** Returns the label of the lifecycle's row that matched last. */
  const row = () =>
    cluster.log.lines.findLast(
      ({ fields }) => fields["partition"] === "flights-0" && "row" in fields,
    )?.fields["row"];
  return { cluster, flights, mover, disk, segment, takeOffline, electAgain, row };
}

describe.each([
  ["ENOSPC", "its disk is full"],
  ["EIO", "its disk failed"],
] as const)("a corrupt log in a directory that is offline after %s", (code, reason) => {
  const refusal = { error: "KAFKA_STORAGE_ERROR", message: expect.stringContaining(reason) };

  test("is not mistaken for a missing one", async () => {
    const { cluster, flights, disk, segment, takeOffline, electAgain, row } = await start();
    await cluster.shutdown(1, 100);
    disk().unlink(segment);
    await cluster.startBroker(1);
    await cluster.time.until(() => row() === "corrupt-sole-replica");
    await takeOffline(code);
    await electAgain();
    expect(row()).toBe("failed-disk");
    expect(await cluster.at(1).fetch(flights)).toMatchObject(refusal);
  });

  test("does not lead again if it became corrupt while it was open", async () => {
    const { cluster, flights, mover, takeOffline, electAgain, row } = await start();
    mover.logOn(1, flights)!.integrity.markCorrupt("a test has corrupted it");
    await cluster.time.until(() => row() === "corrupt-sole-replica");
    await takeOffline(code);
    await electAgain();
    expect(row()).toBe("failed-disk");
    expect(await cluster.at(1).fetch(flights)).toMatchObject(refusal);
  });
});

test("a salvaged log on a full disk does not lead until there is free space", async () => {
  const { cluster, flights, disk, segment, takeOffline, row } = await start();
  await cluster.shutdown(1, 100);
  const position = 2 * batchBytes - 4;
  disk().corrupt(segment, { position, value: disk().bytesOf(segment)[position]! ^ 1 });
  await cluster.change(1, flights, (_, directory) => directory.repair(flights));
  await cluster.startBroker(1);
  await cluster.time.until(() => row() === "salvaged-leader");
  await takeOffline("ENOSPC");
  expect(cluster.state(flights).leader).toBe(1);
  expect(await cluster.at(1).fetch(flights)).toMatchObject({
    error: "KAFKA_STORAGE_ERROR",
    message: expect.stringContaining("its disk is full"),
  });

  disk().free = 1 << 30;
  disk().onOperation = undefined;
  await cluster.time.until(() => cluster.withFreeSpace.length > 0, 5_000);
  await cluster.shutdown(1, 100);
  await cluster.startBroker(1);
  await cluster.time.advance(500);
  expect(await cluster.at(1).read(flights)).toEqual(["a", "c"]);
});

test("a corrupt log is kept if it is removed during a quarantine that fails (I80)", async () => {
  const { cluster, flights, mover, disk, segment } = await start([1, 2]);
  const write = Promise.withResolvers<undefined>();
  disk().free = 0;
  disk().onOperation = ({ kind }) => (kind === "write" ? write.promise : undefined);
  mover.logOn(1, flights)!.integrity.markCorrupt("a test has corrupted it");
  await cluster.time.until(() =>
    cluster.log.lines.some(({ fields }) => fields["row"] === "corrupt-outside-isr"),
  );
  await mover.move(flights, [2]);
  await cluster.time.advance(50);
  write.reject(new FileError("ENOSPC", "no space left on device"));
  await cluster.time.advance(3_000);
  expect(disk().paths()).toContain(segment);
});

test("a stray log is kept if it is removed during a quarantine that fails (I80)", async () => {
  const { cluster, flights, mover, disk, segment } = await start([1, 2]);
  await cluster.shutdown(1, 100);
  await mover.move(flights, [2]);
  // The log has the epoch of its removal, so nothing proves that it is redundant.
  const { leaderEpoch } = cluster.state(flights);
  await cluster.change(1, flights, async (log) => log.beginEpoch(leaderEpoch));
  const quarantine = vi.spyOn(ReplicaLogs.prototype, "quarantine");
  const write = Promise.withResolvers<undefined>();
  quarantine.mockImplementationOnce(function (this: ReplicaLogs, ...parameters) {
    disk().onOperation = ({ kind }) => (kind === "write" ? write.promise : undefined);
    return this.quarantine(...parameters);
  });
  await cluster.startBroker(1);
  await cluster.time.until(() => quarantine.mock.calls.length > 0);
  mover.start(flights, [2, 1]);
  await cluster.time.advance(50);
  await mover.move(flights, [2]);
  await cluster.time.advance(50);
  disk().free = 0;
  write.reject(new FileError("ENOSPC", "no space left on device"));
  await cluster.time.advance(3_000);
  expect(mover.filesOn(1, flights)).toContain(segment);
});
