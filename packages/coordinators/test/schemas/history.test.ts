import { expect, onTestFinished, test, vi } from "vitest";
import { PersistentMap } from "@sordini/metadata";
import { getVersion, lookUpSchema, subjectBytes } from "../../src/schemas/index.ts";
import { avro, Registry } from "./registry.ts";

test("registering and looking up a version do not read the earlier ones", () => {
  const registry = new Registry();
  const request = (index: number) => ({ subject: "a", schema: avro(`schema ${index}`) });
  for (let index = 1; index <= 200; index++) registry.run(registry.check(request(index)));
  const spies = (["values", "get"] as const).map((name) => vi.spyOn(PersistentMap.prototype, name));
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));

  expect(registry.run(registry.check(request(201)))).toMatchObject({ version: 201 });
  expect(registry.run(registry.check(request(7)))).toMatchObject({ version: 7 });
  const { image } = registry;
  expect(lookUpSchema(image, request(9))).toMatchObject({ version: 9 });
  expect(getVersion(image, { subject: "a", version: "latest" })).toMatchObject({ version: 201 });
  expect(subjectBytes(image, "a")).toBe(image.versionBytes);

  const results = spies.flatMap((spy) => spy.mock.results.flatMap(({ value }) => value as unknown));
  expect(results.length).toBeLessThan(200);
});

test("the latest version is found across gaps and deletions", () => {
  const registry = new Registry();
  const write = (version: number, value: object | null) => {
    const key = JSON.stringify({ keytype: "SCHEMA", subject: "a", version, magic: 1 });
    registry.produce(key, value && JSON.stringify({ id: version, schema: `${version}`, ...value }));
  };
  const latest = (deleted: boolean) =>
    getVersion(registry.image, { subject: "a", version: "latest", deleted });
  for (const version of [2_000_000_000, 3, 500]) write(version, { deleted: version > 3 });
  expect([latest(false), latest(true)]).toMatchObject([{ version: 3 }, { version: 2e9 }]);
  write(2_000_000_000, null);
  expect(latest(true)).toMatchObject({ version: 500 });
  for (const version of [3, 500]) write(version, null);
  expect(latest(true)).toMatchObject({ error: "SUBJECT_NOT_FOUND" });
});
