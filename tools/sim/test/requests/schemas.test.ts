import { beforeAll, beforeEach, expect, test } from "vitest";
import { GuardedCluster } from "./guarded-cluster.ts";

// These tests cover the registry's private calls. The matrix in ../authorization covers the refusal
// of each operation.

const schema = { schemaType: "AVRO", schema: '"string"', references: [] };

let cluster: GuardedCluster;
beforeAll(async () => {
  cluster = await GuardedCluster.start();
});
beforeEach(() => {
  cluster.allows = () => true;
});

test("any caller finds the registry, before and after its topic exists", async () => {
  const find = async () => {
    cluster.allows = () => false;
    const response = await cluster.call("findSchemaRegistry");
    cluster.allows = () => true;
    return response;
  };
  expect(await find()).toMatchObject({ port: 1 });
  await expect
    .poll(() => cluster.call("registerSchema", { subject: "first-value", schema }))
    .toMatchObject({ id: 1, version: 1 });
  expect(await find()).toMatchObject({ port: 1 });
});

test("a caller sees only the uses of a schema in the topics that it may describe", async () => {
  for (const subject of ["open-value", "secret-value"]) {
    await cluster.call("registerSchema", { subject, schema });
  }
  cluster.allows = ({ resource }) => resource.name === "open";
  expect(await cluster.call("listSubjects")).toEqual(["open-value"]);
  expect(await cluster.call("listSchemaUses", { id: 1 })).toEqual([
    { subject: "open-value", version: 1 },
  ]);
  expect(cluster.completed).toMatchObject([{ operation: "listSchemaUses", error: null }]);
});
