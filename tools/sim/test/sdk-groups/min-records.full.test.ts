import { expect, test } from "vitest";
import { orders, withCluster } from "./fixture.ts";

test.each([2, 7, 40, 1000])(
  "members that join, leave, fail and die skip no record with minRecords %i",
  (minRecords) =>
    withCluster(
      6,
      async (fixture) => {
        const nextOffsets = new Map<number, number>();
        const gaps: string[] = [];
        let calls = 0;
        const start = () => {
          const service = fixture.service({ fetchBytes: 30_000 });
          const ran = service.consumer.runBatches(
            orders,
            async ({ partition, records }) => {
              await service.process.sleep(++calls % 30);
              if (calls % 7 === 0) throw new Error("the database is down");
              for (const { offset, value } of records) {
                const next = nextOffsets.get(partition) ?? 0;
                if (offset > next) gaps.push(`${partition}:${offset}`);
                nextOffsets.set(partition, Math.max(next, offset + 1));
                fixture.seen.push(value);
              }
            },
            { minRecords, concurrency: 2, retry: { attempts: Infinity, backoffMs: 100 } },
          );
          return { ...service, ran };
        };
        let member = start();
        for (let round = 0; round < 6; round++) {
          const old = member;
          for (let step = 0; step < 10; step++) {
            if (step === 3) member = start();
            await fixture.send(15);
            await fixture.process.sleep(130);
          }
          if (round === 3) fixture.kill(old);
          else await Promise.all([old.consumer.close(), old.ran]);
        }
        await fixture.until(() => new Set(fixture.seen).size === 900, 90_000);
        await Promise.all([member.consumer.close(), member.ran]);
        expect(gaps).toEqual([]);
        expect(await fixture.committed()).toEqual(Array(6).fill(150));
      },
      200_000,
    )(),
);
