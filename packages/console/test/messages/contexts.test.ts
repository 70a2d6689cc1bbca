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
  const read = async (topic: string) => {
    const inspection = new Inspection(worker, client, topic);
    const [content] = await inspection.decode([{ key: value, value, headers: [] }]);
    return [content?.key, content?.value].map((field) => JSON.parse(field?.text ?? "") as unknown);
  };
  expect(await read("bills")).toEqual([decoded.bills, decoded.bills]);
  expect(await read("invoices")).toEqual([decoded.bills, decoded.invoices]);
});
