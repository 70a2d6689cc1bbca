import { avro } from "@sordini/client/avro";
import { expect, test } from "vitest";
import { testDriver, topology } from "../../src/index.ts";

function serdeOf(...names: string[]) {
  const fields = names.map((name) => ({ name, type: "int", default: 0 }));
  return avro<Record<string, number>>({ type: "record", name: "R", fields });
}

const old = { name: "in", key: serdeOf("id"), value: serdeOf("a", "b") };
const next = { ...old, value: serdeOf("b", "c") };

function versionOf(topic: typeof old) {
  return topology("app", ({ stream, table }) => {
    stream(topic).to({ ...topic, name: "out" });
    return { rows: table(topic) };
  });
}

test("records and stored values are converted from the schema that wrote them", async () => {
  const driver = testDriver(versionOf(old));
  await driver.send(old, { key: { id: 1 }, value: { a: 1, b: 2 } });
  await driver.deploy(versionOf(next));
  await driver.send(old, { key: { id: 2 }, value: { a: 1, b: 2 } });
  const value = { b: 2, c: 0 };
  expect(await driver.tables.rows.get({ id: 1 })).toEqual(value);
  expect(driver.read({ ...next, name: "out" })).toMatchObject([{ value }, { value }]);
});

test("a key that would lose a field is refused, as on a cluster", async () => {
  const wider = { ...old, key: serdeOf("id", "region") };
  const sending = testDriver(versionOf(old)).send(wider, { key: { id: 1 }, value: {} });
  await expect(sending).rejects.toThrow('lacks the field "region"');
});
