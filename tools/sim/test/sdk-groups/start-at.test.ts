import { NonRetriableError } from "@sordini/client";
import { expect, test } from "vitest";
import { withCluster } from "./fixture.ts";
import { waitLogger } from "../wait-logger.ts";

test(
  "startAt overrides the committed offset in both directions, unless it returns undefined",
  withCluster(2, async (fixture) => {
    await fixture.send(6);
    const read = async (...offsets: number[]) => {
      await fixture.reader({ stopAtEnd: true, startAt: ({ partition }) => offsets[partition] })
        .ended;
      return fixture.seen
        .splice(0)
        .map(Number)
        .toSorted((a, b) => a - b);
    };
    expect(await read(2)).toEqual([1, 3, 4, 5]);
    expect(await read(1)).toEqual([2, 4]);
    await fixture.send(4);
    expect(await read(4, 5)).toEqual([8]);
    expect(await fixture.committed()).toEqual([5, 5]);
  }),
);

test(
  "a startAt that fails or hangs is reported and retried, and does not delay a rebalance",
  withCluster(2, async (fixture) => {
    await fixture.send(4);
    let database = (): Promise<number> => Promise.reject(new Error("the database is down"));
    let report = "";
    const first = fixture.reader({
      maxProcessingMs: 1000,
      startAt: () => database(),
      logger: waitLogger((message) => void (report = message)),
    });
    await fixture.until(() => /startAt failed for orders-.*the database is down/.test(report));
    database = () => new Promise(() => {});
    await fixture.until(() => report.includes("did not return within 1.0 s"));
    const second = fixture.reader({ startAt: () => 1 });
    await fixture.until(() => fixture.seen.length === 1);
    database = async () => 1;
    await fixture.until(() => fixture.seen.length === 2);
    expect(new Set(fixture.seen)).toEqual(new Set(["2", "3"]));
    for (const { consumer, ended } of [first, second]) await Promise.all([consumer.close(), ended]);
  }),
);

test(
  "an invalid offset or a NonRetriableError from startAt ends the consumer",
  withCluster(1, async (fixture) => {
    const { ended } = fixture.reader({ startAt: () => "7" as never });
    await expect(ended).rejects.toThrow("Convert a string or a bigint with Number()");
    const error = new NonRetriableError("the table is missing");
    await expect(fixture.reader({ startAt: () => Promise.reject(error) }).ended).rejects.toBe(
      error,
    );
  }),
);
