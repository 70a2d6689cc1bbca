import { expect, test } from "vitest";
import { orders, withCluster } from "./fixture.ts";

test(
  "consumers and producers share the timeout of the client's close",
  withCluster(1, async (fixture) => {
    const { sdk } = fixture;
    await fixture.send(1);
    const running = sdk.consumer({ group: "stuck", from: "earliest" }).run(orders, ({ value }) => {
      fixture.seen.push(value);
      return new Promise(() => {});
    });
    await fixture.until(() => fixture.seen.length === 1);
    const sent = sdk.producer({ topicTimeoutMs: 60_000 }).send("missing", { value: "x" });
    const outcomes = Promise.allSettled([running, sent]);
    let isClosed = false;
    void sdk.close({ timeoutMs: 5_000 }).then(() => (isClosed = true));
    expect(await fixture.until(() => isClosed)).toBeLessThan(7_000);
    expect(await outcomes).toMatchObject([{ status: "rejected" }, { status: "rejected" }]);
  }),
);
