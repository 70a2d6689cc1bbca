import { expect, test } from "vitest";
import { orders, ordersPartition, withCluster } from "./fixture.ts";

function recordingLogger(about: RegExp) {
  const warnings: object[] = [];
  const warn = (fields: object, message: string) => {
    if (about.test(message)) warnings.push(fields);
  };
  return { warnings, logger: { debug() {}, info() {}, warn } };
}

test.for([
  ["at once", 1],
  ["after the member has noticed the loss", 10_000],
] as const)("a frozen handler that ends %s causes one warning", ([, workMs]) =>
  withCluster(
    1,
    async (fixture) => {
      const { warnings, logger } = recordingLogger(/after its partition was lost/);
      const { process, consumer } = fixture.service({ logger });
      await fixture.send(2, String);
      let started = 0;
      const handle = () => {
        const slept = process.sleep(workMs === 1 ? 100 : 60_000 + workMs);
        started++;
        return slept;
      };
      consumer.run(orders, handle, { concurrency: 2, orderBy: "key" }).catch(() => {});
      await fixture.until(() => started === 2);
      process.pause();
      await fixture.process.sleep(60_000);
      process.resume();
      await fixture.process.sleep(20_000);
      const offset: unknown = expect.toBeOneOf([0, 1]);
      expect(warnings).toEqual([{ group: "billing", ...ordersPartition(0), offset }]);
    },
    200_000,
  )(),
);
