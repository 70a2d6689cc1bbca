import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const program = `
  const wire = await import(${JSON.stringify(import.meta.resolve("../src/index.ts"))});
  const header = { apiVersion: 9, correlationId: 7, clientId: "test" };
  const partitionData = [{ index: 3, records: Uint8Array.of(1, 2, 3) }];
  const request = { acks: -1, timeoutMs: 500, topicData: [{ name: "orders", partitionData }] };
  const frame = Buffer.concat(wire.encodeRequest(wire.apis.produce, header, request));
  const decoded = wire.decodeRequest(wire.apis.produce, wire.openRequest(frame.subarray(4)));
  console.log(frame.toString("hex"), JSON.stringify(decoded));
`;

async function run(...flags: readonly string[]): Promise<string> {
  const args = [...flags, "--input-type=module", "--eval", program];
  return (await promisify(execFile)(process.execPath, args)).stdout;
}

test("messages are the same in a runtime that forbids generating code", async () => {
  const [usual, restricted] = await Promise.all([
    run(),
    run("--disallow-code-generation-from-strings"),
  ]);
  expect(usual).toContain('"name":"orders"');
  expect(restricted).toBe(usual);
});
