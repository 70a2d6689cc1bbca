import { isFailure } from "@sordini/base";
import { compatibilityLevels, type Schema, type SchemaVersion } from "@sordini/model/schemas";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  dependenciesOf,
  emptyImage,
  fingerprintOf,
  getSchema,
  listedSchemasLengthMax,
  listReferrers,
  listSchemas,
  listSubjects,
  listUses,
  type RegistryCommand,
  type RegistryImage,
  registryStateMachine as machine,
  referenceDepthMax,
  referenceMatcher,
  findSchema,
} from "../../src/schemas/index.ts";
import { avro, compact, load, Registry } from "./registry.ts";

type Step = (registry: Registry) => object | void;

const subject = fc.constantFrom("a", "b", "c");
const version = fc.integer({ min: 1, max: 3 });
const permanent = fc.boolean();
const scope = fc.option(subject);
const text = fc.constantFrom("A", "B", "C", "D");
const reference = fc.record({ name: subject, subject, version });
const schema = fc
  .tuple(text, fc.oneof(fc.constant([]), fc.array(reference, { maxLength: 2 })))
  .map(([body, references]) => avro(body, references));

const registration = fc.record({ subject, schema }).map(
  (request): Step =>
    (registry) =>
      registry.run(registry.check(request)),
);
const change = fc
  .oneof<fc.Arbitrary<RegistryCommand>[]>(
    fc.record({ kind: fc.constant("deleteSubject"), subject, permanent }),
    fc.record({ kind: fc.constant("deleteSchemaVersion"), subject, version, permanent }),
    fc.record({
      kind: fc.constant("setCompatibility"),
      subject: scope,
      level: fc.constantFrom(...compatibilityLevels),
    }),
    fc.record({ kind: fc.constant("clearCompatibility"), subject: scope }),
  )
  .map(
    (command): Step =>
      (registry) =>
        registry.run(command),
  );
const importing = fc.record({ subject, schema, version, id: fc.integer({ min: 1, max: 9 }) }).map(
  (request): Step =>
    (registry) => {
      const scoped = { subject: request.subject };
      registry.run({ kind: "setRegistryMode", ...scoped, mode: "IMPORT", force: true });
      registry.run(registry.check(request));
      registry.run({ kind: "clearRegistryMode", ...scoped });
    },
);
/** Karapace registers a schema, with its own spelling of the key, and is then replaced. */
const foreignWrite = fc.record({ subject, version, text }).map(
  (write): Step =>
    (registry) => {
      const key = { subject: write.subject, version: write.version, magic: 1, keytype: "SCHEMA" };
      const value = { id: registry.image.maxId + 1, schema: write.text };
      registry.produce(JSON.stringify(key), JSON.stringify(value));
      registry.run({ kind: "takeOverSchemaRegistry" });
    },
);
const compaction = fc.record({ end: fc.nat(60), removesTombstones: fc.boolean() });
const historyOf = (...steps: fc.Arbitrary<Step>[]) =>
  fc.array(fc.oneof(...steps), { maxLength: 50, size: "max" });
const runs = { numRuns: 100 };

/** Returns the image as plain data. The layout of a persistent map depends on its history. */
function contentsOf(image: RegistryImage): unknown {
  const plain = (_: string, value: unknown): unknown => {
    const isMap = typeof value === "object" && value !== null && "root" in value;
    return isMap ? Object.fromEntries(value as unknown as Iterable<[string, unknown]>) : value;
  };
  return JSON.parse(JSON.stringify(image, plain));
}

const allVersions = (image: RegistryImage) =>
  image.bySubject.values().flatMap((versions) => versions.values());
const identityOf = ({ schema: body, references }: Schema) => JSON.stringify([body, references]);

test("a new leader computes the planned image, however the log has been compacted", async () => {
  const history = historyOf(registration, registration, change, change, importing, foreignWrite);
  const property = fc.property(history, fc.array(compaction), (steps, compactions) => {
    const registry = new Registry();
    for (const step of steps) step(registry);
    const planned = contentsOf(registry.image);
    expect(contentsOf(load(registry.log))).toEqual(planned);
    expect(contentsOf(load(compactions.reduce(compact, registry.log)))).toEqual(planned);
  });
  await fc.assert(property, runs);
});

test("an id never means two schemas, even after deletions, compactions and failovers", async () => {
  const failover = compaction.map(
    (options): Step =>
      (registry) => {
        registry.log = compact(registry.log, options);
        registry.image = load(registry.log);
      },
  );
  const property = fc.property(historyOf(registration, change, change, failover), (steps) => {
    const registry = new Registry();
    const acknowledged = new Map<number, string>();
    for (const step of steps) {
      const reply = step(registry) ?? {};
      if (!("guid" in reply)) continue;
      const registered = reply as SchemaVersion;
      const identity = identityOf(registered);
      expect(acknowledged.get(registered.id) ?? identity).toBe(identity);
      acknowledged.set(registered.id, identity);
    }
  });
  await fc.assert(property, runs);
});

test("stored schemas and ids correspond one to one, and their references resolve", async () => {
  const property = fc.property(historyOf(registration, change, importing), (steps) => {
    const registry = new Registry();
    for (const step of steps) {
      step(registry);
      const versions = allVersions(registry.image);
      const count = (keyOf: (each: SchemaVersion) => unknown) => new Set(versions.map(keyOf)).size;
      const pairs = count((each) => `${each.id} ${identityOf(each)}`);
      expect([count(({ id }) => id), count(identityOf)]).toEqual([pairs, pairs]);
      expect(versions.filter((each) => isFailure(dependenciesOf(registry.image, each)))).toEqual(
        [],
      );
    }
  });
  await fc.assert(property, runs);
});

test("replay accepts any key and any value", async () => {
  const anyOf = (...values: unknown[]) => fc.oneof(fc.constantFrom(...values), fc.jsonValue());
  const key = fc.record({
    keytype: anyOf("SCHEMA", "SCHEMA", "CONFIG", "MODE", "DELETE_SUBJECT", "NOOP"),
    subject: anyOf("a", "sordini.max.id"),
    version: anyOf(1),
  });
  const value = fc.record({
    id: anyOf(1),
    schema: anyOf("A"),
    references: anyOf([], [null], [{ name: "a", subject: "a", version: 1 }]),
    version: anyOf(1),
  });
  const textOf = (json: fc.Arbitrary<unknown>) =>
    fc.oneof(
      json.map((each) => JSON.stringify(each)),
      fc.json(),
      fc.string(),
    );
  const records = fc.array(fc.tuple(textOf(key), fc.option(textOf(value))), { minLength: 1 });
  const property = fc.property(records, (written) => {
    const registry = new Registry();
    for (const record of written) registry.produce(...record);
    for (const each of allVersions(registry.image)) dependenciesOf(registry.image, each);
    expect(registry.image.hasOtherWriter).toBe(true);
  });
  await fc.assert(property, runs);
});

test("the records of a transaction take effect only when it commits", () => {
  const value = { ...avro("A"), id: 1, guid: undefined, deleted: false };
  const record = { kind: "schema", subject: "a", version: 1, value, isForeign: true } as const;
  const open = machine.replay(emptyImage, [
    { kind: "data", producerId: 7, isTransactional: true, records: [{ offset: 0, record }] },
  ]);
  const ended = (result: "commit" | "abort") =>
    machine.replay(open, [{ kind: "marker", producerId: 7, result }]);
  expect([open, ended("abort"), ended("commit")].map(({ byId }) => byId.size)).toEqual([0, 0, 1]);
});

test("nothing is written while another registry's transaction is open", () => {
  const value = { ...avro("A"), id: 1, guid: undefined, deleted: false };
  const record = { kind: "schema", subject: "a", version: 1, value, isForeign: true } as const;
  const registry = new Registry();
  registry.image = machine.replay(emptyImage, [
    { kind: "data", producerId: 7, isTransactional: true, records: [{ offset: 0, record }] },
  ]);
  const register = () => registry.run(registry.check({ subject: "a", schema: avro("B") }));
  const refusal = { error: "REGISTRY_OPERATION_NOT_PERMITTED" };
  expect(register()).toMatchObject(refusal);
  expect(registry.run({ kind: "takeOverSchemaRegistry" })).toMatchObject(refusal);
  const marker = { kind: "marker", producerId: 7, result: "abort" } as const;
  registry.image = machine.replay(registry.image, [marker]);
  expect(register()).toMatchObject({ id: 1, version: 1 });
});

test("a name that is referenced twice keeps the meaning that a serializer finds first", () => {
  const registry = new Registry();
  const register = (subject: string, schema: Schema) =>
    registry.run(registry.check({ subject, schema }));
  const money = (version: number) => ({ name: "Money", subject: "money", version });
  register("money", avro("old money"));
  register("money", avro("new money"));
  register("line", avro("line", [money(1)]));
  const order = avro("order", [{ name: "Line", subject: "line", version: 1 }, money(2)]);
  expect(dependenciesOf(registry.image, order)).toMatchObject([
    { version: { schema: "old money" } },
    { version: { schema: "line" } },
  ]);
});

test("the limit of a list of schemas also counts their references", () => {
  const registry = new Registry();
  const references = [{ name: "n".repeat(listedSchemasLengthMax), subject: "a", version: 1 }];
  for (const [index, schema] of [avro("A"), avro("B", references)].entries()) {
    const key = { keytype: "SCHEMA", subject: "a", version: index + 1 };
    registry.produce(JSON.stringify(key), JSON.stringify({ ...schema, id: index + 1 }));
  }
  const view = { image: registry.image, mayDescribe: () => true };
  expect(listSchemas(view, {})).toHaveProperty("error", "INVALID_REQUEST");
  expect(listSchemas(view, { limit: 1 })).toHaveLength(1);
});

test("a list of subjects, uses or referrers has a limit too", () => {
  const long = "s".repeat(listedSchemasLengthMax + 1);
  const first = { subject: "a", version: 1 };
  const record = (subject: string, id: number, schema: Schema) => {
    const value = { ...schema, id, guid: undefined, deleted: false };
    return { offset: id, record: { kind: "schema", subject, version: 1, value } as const };
  };
  const records = [
    record("a", 1, avro("A")),
    record(long, 2, avro("B", [{ name: "A", ...first }])),
  ];
  const batch = { kind: "data", producerId: -1, isTransactional: false, records } as const;
  const view = { image: machine.replay(emptyImage, [batch]), mayDescribe: () => true };
  for (const list of [
    listSubjects(view, {}),
    listUses(view, { id: 2 }),
    listReferrers(view, first),
  ]) {
    expect(list).toHaveProperty("error", "INVALID_REQUEST");
  }
  expect(listSubjects(view, { prefix: "a" })).toEqual(["a"]);
});

test("a search among a subject's versions does not read the request's references for each", () => {
  const registry = new Registry();
  for (const body of "ABC") registry.run(registry.check({ subject: "a", schema: avro(body) }));
  let reads = 0;
  const counted = {
    subject: "a",
    version: 1,
    get name() {
      return `name-${reads++}`;
    },
  };
  const request = { subject: "a", schema: avro("D", [counted]) };
  expect(findSchema(registry.image, request)).toBeUndefined();
  const versions = registry.image.bySubject.get("a")?.values();
  expect(versions?.filter(referenceMatcher([counted]))).toEqual([]);
  // The fingerprint and the matcher each read them once.
  expect(reads).toBe(2);
});

test("long names count towards the size of the registry", () => {
  const registry = new Registry();
  registry.bytesMax = 3000;
  const register = (subject: string) =>
    registry.run(registry.check({ subject, schema: avro("A") }));
  expect(register("a".repeat(512))).toHaveProperty("error", "REGISTRY_OPERATION_NOT_PERMITTED");
  expect(register("a")).toMatchObject({ id: 1 });
});

test("references may be nested only up to the limit", () => {
  const registry = new Registry();
  const chained = (depth: number) => {
    const below = `level-${depth - 1}`;
    return avro("A", depth === 0 ? [] : [{ name: below, subject: below, version: 1 }]);
  };
  for (let depth = 0; depth <= referenceDepthMax; depth++) {
    registry.run(registry.check({ subject: `level-${depth}`, schema: chained(depth) }));
  }
  expect(dependenciesOf(registry.image, chained(referenceDepthMax))).toHaveLength(
    referenceDepthMax,
  );
  const tooDeep = dependenciesOf(registry.image, chained(referenceDepthMax + 1));
  expect(tooDeep).toMatchObject({ error: "INVALID_SCHEMA" });
  const view = { image: registry.image, mayDescribe: (name: string) => name === "level-9" };
  expect(getSchema(view, { id: 1 })).toMatchObject({ id: 1 });
  expect(getSchema(view, { id: 11 })).toMatchObject({ error: "SCHEMA_NOT_FOUND" });
});

// The expected values come from another implementation of MD5. The lengths surround a block's end.
test.each([
  [0, "08a73c23-fa2c-ee8e-1b42-9856879da9a1"],
  [47, "9a5a4622-3f40-dde2-84e1-c30f0f5ce0f8"],
  [48, "b0fcca26-04bb-269f-3314-7153c9dc19b6"],
  [56, "7b454049-2361-7d39-cc96-f32a19e02712"],
  [1000, "da67e251-c913-5692-4134-9e33a28ca80c"],
])("the guid of a schema with %i characters is the MD5 of its content", (length, guid) => {
  expect(fingerprintOf(avro("x".repeat(length)))).toBe(guid);
});
