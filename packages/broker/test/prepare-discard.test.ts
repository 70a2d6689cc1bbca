import { EpochHistory } from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import { FileError, type PartitionLog } from "@sordini/storage";
import { expect, test, vi } from "vitest";
import type { ColdSpan } from "../src/replicas/cold-log.ts";
import { slowRetryMs } from "../src/limits.ts";
import { latestLossEpochOf, possibleLossesOf, prepareDiscard } from "../src/replicas/quarantine.ts";
import { MemoryLog, VirtualTime } from "./virtual-time.ts";

interface Discard extends Partial<PartitionState> {
  readonly at: number;
  readonly provenEnd?: number;
  readonly span?: Partial<ColdSpan> | null;
}

/** The log has offsets 2 to 5 of epoch 1, of which two are committed, and 6 to 9 of epoch 3. */
function setUp({ at, provenEnd = at, span, ...state }: Discard) {
  const epochs = EpochHistory.empty.assign({ epoch: 1, start: 2 }).assign({ epoch: 3, start: 6 });
  const quarantineRecords = vi.fn<PartitionLog["quarantineRecords"]>().mockResolvedValue("/copy");
  const log = { logStart: 2, committedEnd: 4, logEnd: 10, epochs, online: true, quarantineRecords };
  const host = { log: new MemoryLog(), timers: new VirtualTime() };
  const planned = {
    partition: "a-0",
    leader: 2,
    at,
    provenEnd,
    log: log as unknown as PartitionLog,
    losses: possibleLossesOf(state as PartitionState),
    span: span ? ({ logStart: 0, ...span } as ColdSpan) : null,
  };
  return { log, host, prepare: () => prepareDiscard(planned, host) };
}

const restart = { at: 20, recoveryEpoch: 4 };
const elected = { recoveryEpoch: 6, intactEpochs: { from: 0, to: 5 } };

test.each<[Discard, number, string]>([
  [{ at: 3 }, 3, "committed"],
  [{ at: 7, recoveryEpoch: 4 }, 7, "unconfirmed"],
  [{ at: 7, quorumRecoveryEpoch: 4 }, 7, "unconfirmed"],
  [{ at: 7, ...elected, quorumRecoveryEpoch: 4 }, 7, "unconfirmed"],
  [{ at: 10, provenEnd: 5, salvageEpoch: 2 }, 5, "unconfirmed"],
  [{ at: 10, provenEnd: 5, quorumRecoveryEpoch: 2 }, 5, "unconfirmed"],
  [{ at: 3, provenEnd: 0, salvageEpoch: 2 }, 2, "committed"],
  [{ ...restart, span: { end: 20, lastEpoch: 4 } }, 2, "unconfirmed"],
  [{ ...restart, span: { end: 20, lastEpoch: 4, logStart: 8 } }, 8, "unconfirmed"],
  [{ ...restart, span: { end: 3, lastEpoch: 2 } }, 2, "unconfirmed"],
])("%j quarantines from offset %i, as %s (I80)", async (discard, from, status) => {
  const { log, host, prepare } = setUp(discard);
  expect(await prepare()).toBe(true);
  expect(log.quarantineRecords.mock.calls).toEqual([[{ from, status }]]);
  expect(host.log.lines).toMatchObject([{ level: "warn", fields: { at: from, path: "/copy" } }]);
});

test.each<Discard>([
  { at: 4 },
  { at: 7, recoveryEpoch: 3 },
  { at: 7, ...elected },
  { at: 7, salvageEpoch: 4 },
  { at: 10, provenEnd: 6, salvageEpoch: 3 },
  { ...restart, span: { end: 6, lastEpoch: 1 } },
  { ...restart, span: { end: 2, lastEpoch: 0 } },
  { ...restart, span: null },
  { ...restart, span: { end: 20, lastEpoch: 4, logStart: 10 } },
  { ...restart, span: { end: 20, lastEpoch: 4 }, recoveryEpoch: 3 },
])("%j needs no quarantine", async (discard) => {
  const { log, prepare } = setUp(discard);
  expect(await prepare()).toBe(true);
  expect(log.quarantineRecords).not.toHaveBeenCalled();
});

test("records that could not be copied may not be discarded", async () => {
  const { log, host, prepare } = setUp({ at: 3 });
  log.quarantineRecords.mockRejectedValue(new FileError("ENOSPC", "no space"));
  const prepared = prepare();
  await host.timers.advance(2 * slowRetryMs);
  expect(await prepared).toBe(false);
  expect(host.log.lines).toMatchObject([{ level: "error", fields: { reason: "no space" } }]);
});

test.each([
  { error: new FileError("EIO", "a failed disk"), online: false },
  { error: new Error("a bug"), online: true },
])("$error.message is not retried", async ({ error, online }) => {
  const { log, host, prepare } = setUp({ at: 3 });
  log.online = online;
  log.quarantineRecords.mockRejectedValue(error);
  const outcome = prepare().catch((reason: unknown) => reason);
  await host.timers.advance(2 * slowRetryMs);
  expect(await outcome).toBe(error);
});

test.each<Partial<PartitionState>>([
  { recoveryEpoch: 5 },
  { salvageEpoch: 5 },
  { quorumRecoveryEpoch: 5 },
])("%j outdates earlier comparisons", (state) =>
  expect(latestLossEpochOf(state as PartitionState)).toBe(5),
);
