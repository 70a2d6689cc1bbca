import { describe, expect, onTestFinished, test } from "vitest";
import { RecordCodecs } from "@sordini/schemas/record-codecs";
import { Client } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";
import {
  type ImitatedVersion,
  imitateRegistry,
  twoContexts,
  type Vendor,
} from "@sordini/schemas/test-registries";

async function clientOf(vendor: Vendor, versions: readonly ImitatedVersion[]): Promise<Client> {
  const { url } = await imitateRegistry(vendor, versions);
  return new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
}

const originHeader = "sordini.dead-letter.topic";

const subjects = (count: number): ImitatedVersion[] =>
  Array.from({ length: count }, (_, index) => {
    return { subject: `s${10_000 + index}`, version: 1, id: index + 1, schema: '"int"' };
  });

describe("contexts", () => {
  const { versions, value, guidHeader, decoded } = twoContexts;
  const [sum, invoice] = versions.map(({ schema }) => schema) as [string, string];
  const references = [{ name: "Sum", subject: "sum", schema: sum }];

  test("a serde reads an id and its references in the context of its subject", async () => {
    await using client = await clientOf("confluent", versions);
    const read = async (name: string, subject?: string) => {
      const topic = { name, value: avro(invoice, { references, subject }) };
      return (await client.decode(topic, { value })).value;
    };
    expect(await read("bills")).toEqual(decoded.bills);
    expect(await read("invoices")).toEqual(decoded.invoices);
    expect(await read("copies", ":.:copies-value")).toEqual(decoded.bills);
    expect(await read("copies", ":.eu:invoices-value")).toEqual(decoded.invoices);
    expect(await read("copies", ":.eu:copies-value")).toEqual(decoded.invoices);
  });

  test("a serde looks up its references in the context of its subject", async () => {
    const { url, requests } = await imitateRegistry("confluent", versions);
    await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
    const serde = avro(invoice, { references, subject: ":.eu:invoices-value" });
    await client.encode({ name: "invoices", value: serde }, { value: decoded.invoices });
    expect(requests.map(decodeURIComponent)).toEqual([
      "/subjects/:.eu:sum",
      "/subjects/:.eu:invoices-value",
    ]);
  });

  test("the tools' cache keeps the ids of topics apart, and finds a GUID anywhere", async () => {
    await using client = await clientOf("confluent", versions);
    const registry = () => client.schemaRegistry();
    const { signal } = new AbortController();
    const codecs = new RecordCodecs({ registry, signal, explain: String });
    const read = async (topic: string, bytes: Uint8Array, header: Uint8Array[] = []) => {
      const headers = { size: header.length, getAll: () => header };
      const record = { topic, key: null, value: bytes, headers };
      const frame = (codecs.cachedFrames(record) ?? (await codecs.loadFrames(record))).value;
      if (typeof frame?.codec !== "object") throw new Error(frame?.codec);
      return JSON.parse(frame.codec.toJson(frame.payload)) as unknown;
    };
    expect(await read("bills", value)).toEqual(decoded.bills);
    expect(await read("invoices", value)).toEqual(decoded.invoices);
    expect(await read("bills", value.subarray(5), [guidHeader])).toEqual(decoded.invoices);
  });

  describe.each(["confluent", "confluent 7"] as const)(
    "an id outside its subject in %s",
    (vendor) => {
      const letterOf = (origin?: string) => ({
        size: 1,
        getAll: (name: string) => (origin && name === originHeader ? [Buffer.from(origin)] : []),
      });
      async function readersOf(stored: readonly ImitatedVersion[], path = "", denied?: string) {
        const refuse = (target: string) => (denied && target.startsWith(denied) ? 403 : undefined);
        const { url } = await imitateRegistry(vendor, stored, refuse);
        const client = new Client({ bootstrap: "unused:1", schemaRegistry: { url: url + path } });
        onTestFinished(() => client.close());
        const registry = () => client.schemaRegistry();
        const { signal } = new AbortController();
        const codecs = new RecordCodecs({ registry, signal, explain: String });
        const serde = avro(invoice, { references });
        const asTool = async (topic: string, origin?: string) => {
          const record = { topic, key: null, value, headers: letterOf(origin) };
          const frame = (codecs.cachedFrames(record) ?? (await codecs.loadFrames(record))).value;
          if (typeof frame?.codec !== "object") throw new Error(frame?.codec);
          return JSON.parse(frame.codec.toJson(frame.payload)) as unknown;
        };
        const asConsumer = async (name: string, origin?: string) => {
          const headers = origin === undefined ? {} : { [originHeader]: origin };
          return (await client.decode({ name, value: serde }, { value, headers })).value;
        };
        return [asTool, asConsumer] as const;
      }

      test("is read in the context of a dead letter's origin, and otherwise refused", async () => {
        for (const read of await readersOf(versions)) {
          expect(await read("invoices")).toEqual(decoded.invoices);
          expect(await read("failed", "invoices")).toEqual(decoded.invoices);
          expect(await read("failed", "bills")).toEqual(decoded.bills);
          expect(await read("bills", "invoices")).toEqual(decoded.bills);
          await expect(read("failed")).rejects.toThrow("contexts :.: and :.eu:");
          await expect(read("failed", "unknown")).rejects.toThrow("contexts :.: and :.eu:");
        }
      });

      // Confluent 7 does not name the context in which the references are then to be found.
      test.runIf(vendor === "confluent")("follows the origin if contexts are hidden", async () => {
        const [asTool] = await readersOf(versions, "", "/contexts");
        for (const _ of ["fetched", "cached"]) {
          expect(await asTool("failed", "invoices")).toEqual(decoded.invoices);
          expect(await asTool("failed", "bills")).toEqual(decoded.bills);
          expect(await asTool("bills", "invoices")).toEqual(decoded.bills);
        }
      });

      test("is read if only one context has it, or all have the same schema", async () => {
        const inEu = versions.slice(2);
        const same = versions.map((each) => (each.id === 1 ? { ...each, schema: sum } : each));
        for (const read of await readersOf([...versions.slice(0, 1), ...inEu])) {
          expect(await read("copies")).toEqual(decoded.invoices);
        }
        for (const read of await readersOf(same))
          expect(await read("copies")).toEqual(decoded.bills);
      });

      test("is read by a serde for which the other contexts' schemas make no sense", async () => {
        const stored = versions.with(1, { subject: "x", version: 1, id: 2, schema: '"string"' });
        const [, asConsumer] = await readersOf(stored);
        expect(await asConsumer("copies")).toEqual(decoded.invoices);
      });

      test("is read in the context that the URL names", async () => {
        for (const read of await readersOf(versions, "/contexts/:.:")) {
          expect(await read("copies")).toEqual(decoded.bills);
        }
        for (const read of await readersOf(versions, "/contexts/:.eu:")) {
          expect(await read("copies")).toEqual(decoded.invoices);
        }
      });
    },
  );

  test("a consumer needs no subject for a topic, and no right to it", async () => {
    const { url } = await imitateRegistry("confluent", versions.slice(0, 2), (target) => {
      if (target.startsWith("/contexts")) return 404;
      return target.includes("subject=") ? 403 : undefined;
    });
    await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
    const unknown = () => {
      throw new Error("This topic has no subject");
    };
    for (const subject of [undefined, unknown, () => undefined as never, () => null as never]) {
      const topic = { name: "failed", value: avro(invoice, { references, subject }) };
      expect((await client.decode(topic, { value })).value).toEqual(decoded.bills);
    }
  });

  test.each([401, 404, 302])("an outage with status %i selects no context", async (status) => {
    for (const length of [1, 2]) {
      for (let start = 1; start < 10; start++) {
        let count = 0;
        const { url } = await imitateRegistry("confluent", versions, () => {
          const position = count++ - start;
          return position >= 0 && position < length ? status : undefined;
        });
        await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
        await client.schemaRegistry().getSchema(1);
        const topic = { name: "failed", value: avro(invoice, { references }) };
        const record = { value, headers: { [originHeader]: "invoices" } };
        expect((await client.decode(topic, record)).value).toEqual(decoded.invoices);
      }
    }
  });

  test("one request finds an id if the registry says that it is in the subject", async () => {
    const { url, requests } = await imitateRegistry("confluent", versions);
    await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
    const found = await client.schemaRegistry().getSchema(2, { subject: "invoices-value" });
    expect(found.context).toBe(":.eu:");
    expect(requests).toHaveLength(1);
  });

  test("referrers are listed in the context of the referenced subject", async () => {
    await using client = await clientOf("confluent", versions);
    expect(await client.schemaRegistry().listReferrers(":.eu:sum", 1)).toEqual([
      { subject: ":.eu:invoices-value", version: 1, id: 2 },
    ]);
  });
});

describe("lists", () => {
  test.each(["confluent", "apicurio", "redpanda"] as const)("of %s are whole", async (vendor) => {
    const history = subjects(1_100).map((each) => ({ ...each, subject: "z", version: each.id }));
    const uses = subjects(1_100).map((each) => ({ ...each, id: 5_000 }));
    await using client = await clientOf(vendor, [...uses, ...history]);
    const registry = client.schemaRegistry();
    expect(await registry.listSubjects()).toHaveLength(1_101);
    expect(await registry.listVersions("z")).toHaveLength(1_100);
    expect(await registry.listUses(5_000)).toHaveLength(1_100);
    expect(await registry.listSchemas({ prefix: "s1109" })).toHaveLength(10);
    expect(await registry.listSchemas({ prefix: "s1109", limit: 3 })).toHaveLength(3);
    if (vendor === "redpanda") return;
    expect(await registry.listSchemas()).toHaveLength(2_200);
    expect(await registry.listSchemas({ offset: 100, limit: 1_500 })).toHaveLength(1_500);
  });

  test("repeat only the request that was throttled", async () => {
    let count = 0;
    const { url, requests } = await imitateRegistry("redpanda", subjects(50), () =>
      ++count % 40 === 0 ? 429 : undefined,
    );
    await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url } });
    expect(await client.schemaRegistry().listSchemas()).toHaveLength(50);
    expect(requests).toHaveLength(153 + 3);
  });

  test("may have exactly 1,000 subjects in Redpanda, which ignores offsets", async () => {
    await using client = await clientOf("redpanda", subjects(1_000));
    expect(await client.schemaRegistry().listSubjects()).toHaveLength(1_000);
  });

  test("fail if a registry ends them at 1,000 entries and has no paging", async () => {
    await using client = await clientOf("apicurio 2", subjects(1_001));
    await expect(client.schemaRegistry().listSubjects()).rejects.toThrow("may be incomplete");
  });
});

describe("Redpanda", () => {
  const versions = [1, 2, 3].flatMap((version) =>
    ["b", "a"].map((subject) => {
      return { subject, version, id: version, schema: '"int"', deleted: version === 3 };
    }),
  );

  test("lists schemas without GET /schemas", async () => {
    await using client = await clientOf("redpanda", versions);
    const list = async (options: object) =>
      (await client.schemaRegistry().listSchemas(options))
        .map(({ subject, version, deleted }) => `${subject}${version}${deleted ? "-" : ""}`)
        .join(" ");
    expect(await list({})).toBe("a1 a2 b1 b2");
    expect(await list({ latestOnly: true })).toBe("a2 b2");
    expect(await list({ prefix: "b", deleted: true })).toBe("b1 b2 b3-");
    expect(await list({ offset: 1, limit: 2 })).toBe("a2 b1");
  });

  test("checks compatibility without a version", async () => {
    await using client = await clientOf("redpanda", versions);
    const check = (subject: string) =>
      client.schemaRegistry().checkCompatibility(subject, { schema: '"string"' });
    expect(await check("a")).toEqual({ isCompatible: false, messages: ["Compared with latest"] });
    expect(await check("new")).toEqual({ isCompatible: true, messages: [] });
  });
});
