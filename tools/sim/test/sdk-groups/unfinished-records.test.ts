// A group's offset must never pass an unfinished record, and a failed commit must never succeed.
import { errorCode } from "@sordini/base";
import { expect, test } from "vitest";
import { sessionMs } from "../../src/cluster/shape.ts";
import { FaultyClient } from "../sdk-errors/faulty-client.ts";
import { type GroupFixture, orders, ordersPartition, withCluster } from "./fixture.ts";

const commitError = "OffsetCommit.topics.partitions.errorCode";
const codes = {
  unknownMemberId: errorCode("UNKNOWN_MEMBER_ID"),
  groupAuthorizationFailed: errorCode("GROUP_AUTHORIZATION_FAILED"),
};

/** Returns a member of the fixture's group, and a way to put an error into its next response. */
function faultyMember(fixture: GroupFixture) {
  const client = new FaultyClient(fixture.small.cluster);
  const consumer = client.sdk.consumer({
    group: "billing",
    autoCommitMs: 1_000,
    from: "earliest",
    stopAtEnd: true,
  });
  const failOnce = (target: string, code: number): void => {
    client.errorFor = (field) => {
      if (field !== target) return 0;
      client.errorFor = () => 0;
      return code;
    };
  };
  return { consumer, failOnce };
}

/** Sends one record for each key. The transaction's marker takes the next offset. */
async function sendTransaction(fixture: GroupFixture, keys: readonly string[]): Promise<void> {
  await using producer = fixture.sdk.producer({ transactionalId: "shop" });
  const records = keys.map((key) => ({ key, value: key }));
  await using transaction = await producer.transaction();
  await transaction.sendMany(orders, records);
  await transaction.commit();
}

test(
  "a transaction's marker is committed only after all records before it",
  withCluster(1, async (fixture) => {
    await sendTransaction(fixture, ["a", "b", "c"]);
    const { consumer } = fixture.service();
    const finishers: (() => void)[] = [];
    const handle = () => new Promise<void>((resolve) => finishers.push(resolve));
    const ran = consumer.run(orders, handle, { orderBy: "key", concurrency: 3 });
    await fixture.until(() => finishers.length === 3);
    const commitAfter = async (offset: number) => {
      // The round trips give the consumer time to read the marker, and to notice the finish.
      await consumer.lag();
      finishers[offset]?.();
      await consumer.lag();
      await consumer.commit();
      return fixture.committed();
    };
    expect(await commitAfter(0)).toEqual([1]);
    expect(await commitAfter(2)).toEqual([1]);
    expect(await commitAfter(1)).toEqual([4]);
    await Promise.all([consumer.close(), ran]);
  }),
);

test(
  "a loop commits past a transaction's marker",
  withCluster(1, async (fixture) => {
    await sendTransaction(fixture, ["a", "b"]);
    await fixture.reader({ stopAtEnd: true }).ended;
    expect([fixture.seen, await fixture.committed()]).toEqual([["a", "b"], [3]]);
  }),
);

test.each(["run", "loop"])("a %s repeats a record that it gave up with its partition", (kind) =>
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer, process } = fixture.service({ autoCommitMs: 1_000, stopAtEnd: true });
    const handle = async ({ offset }: { readonly offset: number }) => {
      if (fixture.seen.push(`${offset}`) !== 2) return;
      process.pause();
      await fixture.process.sleep(2 * sessionMs);
      process.resume();
      await fixture.until(() => consumer.assignment.length === 0);
    };
    if (kind === "run") await consumer.run(orders, handle);
    else for await (const record of consumer.subscribe(orders)) await handle(record);
    expect(fixture.seen.join("")).toBe("0112");
  })(),
);

test(
  "a committed offset beyond the log is replaced, so that it skips no later record",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer } = fixture.service({ autoCommitMs: false, stopAtEnd: true });
    await consumer.run(orders, () => consumer.commit([{ ...ordersPartition(0), offset: 3 }]));
    await fixture.reader({ stopAtEnd: true, outOfRange: "earliest" }).ended;
    await fixture.send(3);
    await fixture.reader({ stopAtEnd: true }).ended;
    expect(fixture.seen.join("")).toBe("0123");
  }),
);

test(
  "a commit rejects if it is refused or fenced, and so does the last commit of a loop",
  withCluster(1, async (fixture) => {
    await fixture.send(4);
    const { consumer, failOnce } = faultyMember(fixture);
    const refused = { code: "GROUP_AUTHORIZATION_FAILED" };
    const records = consumer.subscribe(orders);
    await records.next();
    failOnce(commitError, codes.groupAuthorizationFailed);
    await expect(consumer.commit()).rejects.toMatchObject(refused);
    failOnce(commitError, codes.unknownMemberId);
    await expect(consumer.commit()).rejects.toMatchObject({ code: "FENCED_MEMBER_EPOCH" });
    await records.next();
    await records.next();
    failOnce(commitError, codes.groupAuthorizationFailed);
    await expect(records.return?.()).rejects.toMatchObject(refused);
  }),
);

test(
  "a commit that is queued behind a partition's release is not sent",
  withCluster(2, async (fixture) => {
    const outcome = Promise.withResolvers<unknown>();
    const first = fixture.reader({
      autoCommitMs: false,
      onRevoked(partitions) {
        const commit = (offset: number) =>
          first.consumer.commit(partitions.map((each) => ({ ...each, offset })));
        // The release waits for the first two commits. The others are queued behind it.
        const [earlier] = [commit(0), commit(0)];
        void earlier
          .then(() => Promise.all([commit(0), commit(9)]))
          .then(outcome.resolve, outcome.resolve);
      },
    });
    await fixture.untilEachHas(2, first);
    fixture.reader({ autoCommitMs: false });
    expect(await outcome.promise).toMatchObject({ code: "INVALID_REQUEST" });
    expect(await fixture.committed()).not.toContain(9);
  }),
);
