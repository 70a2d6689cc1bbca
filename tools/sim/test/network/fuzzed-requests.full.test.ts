import { AssertionError } from "@sordini/base";
import { type Api, apis, callApi, decodeRequest, encodeRequest, openRequest } from "@sordini/wire";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { MatrixCluster, superUser } from "../authorization/matrix-cluster.ts";
import { privateCases } from "../../src/authorization/private-cases.ts";
import type { Exchange } from "../requests/guarded-cluster.ts";
import { fuzzedBatch, fuzzedRecords } from "./fuzzed-batches.ts";
import { int32, int64, text } from "./odd-values.ts";

// Sends every request of the authorization matrix as a super user, with odd values in a few fields.
// The broker may refuse it or close the connection, but an unexpected error would end its process.

const numRuns = 20 * inject("runsFactor");

/** Selects one value of a request, and has a replacement for each type. */
const mutation = fc.record({
  index: fc.noBias(fc.nat()),
  text,
  number: fc.oneof(int32, int32, int64),
  bytes: fc.oneof(fc.uint8Array({ maxLength: 90 }), fuzzedBatch),
  copies: fc.constantFrom(0, 2, 3),
});
type Mutation = typeof mutation extends fc.Arbitrary<infer T> ? T : never;

// fuzzed-json-calls.full.test.ts covers Call.
const cases = privateCases.filter(({ api }) => api !== callApi);

test.each(cases)("no odd value in $name ends a broker", async ({ request, send }) => {
  const cluster = await MatrixCluster.start();
  const targets = await cluster.createTargets();
  const mutations = fc.array(mutation, { minLength: 1, maxLength: 3 });
  const property = fc.property(mutations, async (each) => {
    await cluster.guarded.asSdk((exchange) =>
      send(mutating(exchange, each), request(targets), targets),
    );
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
  await expectRunning(cluster);
});

test("no malformed batch ends a broker", async () => {
  const cluster = await MatrixCluster.start();
  const { topic: name } = await cluster.createTargets();
  const property = fc.property(fc.oneof(fuzzedRecords, fuzzedBatch), async (records) => {
    const topicData = [{ name, partitionData: [{ records }] }];
    await cluster.guarded.kafka(apis.produce, 9, { acks: -1, timeoutMs: 5_000, topicData });
  });
  await fc.assert(property, { numRuns: 5 * numRuns });
  await expectRunning(cluster);
});

async function expectRunning({ guarded }: MatrixCluster): Promise<void> {
  guarded.identity = superUser;
  await guarded.pass(1_000);
  expect(await guarded.kafka(apis.apiVersions, 2, {})).toMatchObject({ errorCode: 0 });
}

function mutating(exchange: Exchange, mutations: readonly Mutation[]): Exchange {
  return (api, version, body) => {
    let request = withAllFields(api, version, body);
    for (const each of mutations) {
      const mutated = mutate(request, each);
      if (canEncode(api, version, mutated)) request = mutated;
    }
    return exchange(api, version, request);
  };
}

function encode(api: Api, apiVersion: number, body: object): Uint8Array[] {
  const header = { apiVersion, correlationId: 0, clientId: "" };
  return encodeRequest(api.withPrivateFields(), header, body as never);
}

function withAllFields(api: Api, version: number, body: object): object {
  const frame = Buffer.concat(encode(api, version, body)).subarray(4);
  return decodeRequest(api.withPrivateFields(), openRequest(frame));
}

function canEncode(api: Api, version: number, body: object): boolean {
  try {
    encode(api, version, body);
    return true;
  } catch (error) {
    // A field that is null or absent does not show its type, so it may have received a wrong one.
    if (error instanceof AssertionError || error instanceof TypeError) return false;
    throw error;
  }
}

function mutate(request: object, each: Mutation): object {
  const copy = structuredClone(request);
  const fields = [...fieldsOf(copy)];
  const [parent, key] = fields[each.index % fields.length] ?? [{}, ""];
  Reflect.set(parent, key, replacementOf(Reflect.get(parent, key), each));
  return copy;
}

function* fieldsOf(value: unknown): Generator<[parent: object, key: string]> {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return;
  for (const [key, child] of Object.entries(value)) {
    yield [value, key];
    yield* fieldsOf(child);
  }
}

function replacementOf(value: unknown, each: Mutation): unknown {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number" || value === undefined) return each.number;
  if (typeof value === "string" || value === null) return each.text;
  if (value instanceof Uint8Array) return each.bytes;
  if (!Array.isArray(value)) return {};
  return Array.from({ length: each.copies }, () => structuredClone(value as unknown[])).flat();
}
