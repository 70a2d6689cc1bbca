import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";

interface PrintedSpan {
  readonly name: string;
  readonly traceId: string;
  readonly spanId: string;
  readonly parentId: string | null;
}

test("one trace leads from the producer through both consumers", async () => {
  const settings = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
  };
  await using cluster = await startCluster({ brokers: 1, settings });
  const main = join(import.meta.dirname, "../src/main.ts");
  const env = { SORDINI_BOOTSTRAP: cluster.bootstrap };
  const { stdout } = await promisify(execFile)(process.execPath, [main], { env });

  const spans = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as PrintedSpan);
  const parentOf = ({ traceId, parentId }: PrintedSpan) =>
    spans.find((span) => span.traceId === traceId && span.spanId === parentId)?.name ?? "root";
  // The number of transactions depends on timing.
  expect(new Set(spans.map((span) => `${parentOf(span)} > ${span.name}`))).toEqual(
    new Set([
      "root > checkout",
      "checkout > send traced-orders",
      "send traced-orders > process traced-orders",
      "process traced-orders > send traced-invoices",
      "send traced-invoices > process traced-invoices",
      "process traced-invoices > send email",
      "root > transaction",
    ]),
  );
});
