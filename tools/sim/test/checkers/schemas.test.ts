import { utf8Encode } from "@sordini/base";
import { describe, expect, test } from "vitest";
import type { CommittedRecord } from "../../src/checkers/committed-log.ts";
import { RegistryHistory } from "../../src/checkers/schemas/registry-history.ts";
import type { ModelVersion, RegistryState } from "../../src/checkers/schemas/registry-state.ts";

const empty = '{"fields":[]}';
const optional = '{"fields":[{"name":"a","default":0}]}';
const required = '{"fields":[{"name":"a"}]}';

function record(key: object, value: object | null): CommittedRecord {
  const encode = (json: object) => utf8Encode(JSON.stringify(json));
  return { key: encode(key), value: value && encode(value), headerNames: ["sordini.registry"] };
}

function stored(fields: Partial<ModelVersion> = {}): CommittedRecord {
  const { subject = "orders", version = 1, ...value } = fields;
  return record({ keytype: "SCHEMA", subject, version }, { id: 1, schema: empty, ...value });
}

function level(compatibilityLevel: string): CommittedRecord {
  return record({ keytype: "CONFIG", subject: null }, { compatibilityLevel });
}

function historyOf(records: readonly CommittedRecord[]): RegistryHistory {
  const batches = records.map((each, offset) => [{ ...each, offset, timestamp: 0, headers: [] }]);
  return new RegistryHistory(() => batches.splice(0));
}

const first = stored();
const softDeleted = stored({ deleted: true });
const removed = record({ keytype: "SCHEMA", subject: "orders", version: 1 }, null);
const second = stored({ version: 2, id: 2, schema: optional });
const third = stored({ version: 3, id: 3, schema: required });
const references = [{ name: "order", subject: "orders", version: 1 }];
const referrer = { subject: "invoices", id: 2, references };
const foreign = { ...first, headerNames: [] };
const highestId = record({ keytype: "NOOP", subject: "sordini.max.id" }, { maxId: 1 });

describe("the committed records of the registry", () => {
  test.each([
    { what: "an id that two subjects share", log: [first, stored({ subject: "other" })] },
    {
      what: "a new id after a removal",
      log: [first, highestId, softDeleted, removed, stored({ id: 2 })],
    },
    { what: "a version that fits only the latest one", log: [first, second, third] },
    {
      what: "a reference between soft-deleted versions",
      log: [first, stored(referrer), stored({ ...referrer, deleted: true }), softDeleted],
    },
    { what: "a change after a takeover", log: [foreign, highestId, second] },
  ])("may have $what", ({ log }) => {
    expect(() => historyOf(log).catchUp()).not.toThrow();
  });

  test.each([
    ["I60", "a reused id", [first, highestId, softDeleted, removed, stored({ schema: optional })]],
    ["I60", "an id that compaction would free", [first, softDeleted, removed]],
    ["I61", "a second id for a schema", [first, stored({ subject: "other", id: 2 })]],
    ["I61", "a schema twice in one subject", [first, stored({ version: 2 })]],
    ["I62", "an overwritten version", [first, stored({ id: 2, schema: optional })]],
    ["I62", "a removal without a soft deletion", [first, removed]],
    ["I62", "a skipped version number", [second]],
    ["I63", "an incompatible version", [first, stored({ version: 2, id: 2, schema: required })]],
    ["I63", "a conflict with an older version", [level("FULL_TRANSITIVE"), first, second, third]],
    ["I64", "a deleted version that is referenced", [first, stored(referrer), softDeleted]],
    ["I65", "a change without a takeover", [foreign, second]],
  ])("violate %s with %s", (invariant, _, log) => {
    expect(() => historyOf(log).catchUp()).toThrow(`${invariant}: `);
  });
});

describe("a response of the registry", () => {
  const has = (count: number) => (state: RegistryState) => state.versions.length === count;

  test("may be older than that of a concurrent request, but not of an earlier one", () => {
    const history = historyOf([first]);
    const concurrent = history.begin();
    history.begin()("one version", has(1));
    concurrent("no version", has(0));
    expect(() => history.begin()("no version", has(0))).toThrow("I62: no version, which is stale");
  });

  test("must not show what has not committed", () => {
    expect(() => historyOf([first]).begin()("two", has(2))).toThrow("fits no committed state");
  });
});
