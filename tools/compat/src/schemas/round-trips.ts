import assert from "node:assert/strict";
import type { Connection, SchemaAdapter } from "./adapter.ts";
import { withSdk } from "./clients/records.ts";
import type { Example } from "./examples.ts";
import type { Report } from "./report.ts";

export interface Run {
  /** The clients that could be opened, by name. */
  readonly adapters: ReadonlyMap<string, SchemaAdapter>;
  readonly report: Report;
}

/** Each call returns a connection to the next node, so successive clients use different ones. */
export type Roles = Readonly<Record<"admin" | "producer" | "consumer", () => Connection>>;

/** Lets each client write the example to a topic of its own, which each client then reads. */
export async function checkRoundTrips(run: Run, roles: Roles, example: Example): Promise<void> {
  const { adapters, report } = run;
  const expected = example.versions.map(({ value, readAs = value }) => readAs);
  const topics: string[] = [];
  for (const [writerName, writer] of adapters) {
    if (example.hasGuidHeader && !writer.writesGuidHeaders) continue;
    const topic = `orders-${example.name}-${writerName}`;
    await withSdk(roles.admin(), (client) =>
      client.admin().createTopics([{ name: topic, partitions: 1 }]),
    );
    const isWritten = await report.check(`${example.name}: ${writerName} writes`, async () => {
      for (const version of example.versions) {
        await writer.write({ connection: roles.producer(), topic, example }, version);
      }
    });
    if (!isWritten) continue;
    topics.push(topic);
    for (const [readerName, reader] of adapters) {
      await report.check(`${example.name}: ${writerName} -> ${readerName}`, async () => {
        const values = await reader.read({ connection: roles.consumer(), topic, example });
        assert.deepEqual(values, expected);
      });
    }
  }
  await report.check(`${example.name}: all writers got the same ids`, () =>
    checkSameIds(roles.admin(), { example, topics }),
  );
}

/** Clients send a schema in different forms, such as `.proto` text and a descriptor. */
async function checkSameIds(
  connection: Connection,
  { example, topics }: { readonly example: Example; readonly topics: readonly string[] },
): Promise<void> {
  const subjects = new Set(topics.map((topic) => `${topic}-value`));
  const all = await withSdk(connection, (client) => client.schemaRegistry().listSchemas());
  const versions = all.filter(({ subject }) => subjects.has(subject));
  const ids = new Set(versions.map(({ id }) => id));
  const forms = ids.size / example.versions.length;
  assert.ok(forms >= 1 && forms <= (example.formsMax ?? 1), JSON.stringify(versions));
}
