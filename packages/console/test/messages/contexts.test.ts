import { expect, onTestFinished, test } from "vitest";
import { Client } from "@sordini/client";
import { imitateRegistry, twoContexts } from "@sordini/schemas/test-registries";
import { createMessagesWorker, Inspection } from "../../src/api/messages/inspection.ts";

test("one id is decoded in the registry context of each topic and side", async () => {
  const { versions, value, decoded } = twoContexts;
  const { url } = await imitateRegistry("confluent", versions);
  await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
  const worker = createMessagesWorker();
  onTestFinished(() => worker.close());
  const read = async (topic: string, origin?: string) => {
    const inspection = new Inspection(worker, client, topic);
    const headers = origin ? [["sordini.dead-letter.topic", Buffer.from(origin)] as const] : [];
    const [content] = await inspection.decode([{ key: value, value, headers }]);
    return [content?.key, content?.value].map(
      (field) => field?.problem ?? (JSON.parse(field?.text ?? "") as unknown),
    );
  };
  const refused: unknown = expect.stringContaining("contexts :.: and :.eu:");
  expect(await read("bills")).toEqual([refused, decoded.bills]);
  expect(await read("invoices")).toEqual([refused, decoded.invoices]);
  expect(await read("failed")).toEqual([refused, refused]);
  expect(await read("failed", "invoices")).toEqual([refused, decoded.invoices]);
});
