import { type ErrorName, errorCode } from "@sordini/base";
import { schemaBytesMax } from "@sordini/model/schemas";
import { callApi } from "@sordini/wire";
import { describe, expect, onTestFinished, test } from "vitest";
import { Client, type SchemaRegistry, SordiniError } from "../src/index.ts";
import { FakeListener } from "./fake/fake-listener.ts";

// These tests script the responses of the brokers, to control which attempt fails and how.

type Respond = (request: { operation: string; version?: number }, nodeId: number) => unknown;

/** The broker that serves the registry. */
let leaderId: number;
/** The operations that were sent, each with the id of its broker. */
let sent: string[];

async function registryThat(respond: Respond, requestTimeoutMs = 30_000): Promise<SchemaRegistry> {
  leaderId = 1;
  sent = [];
  const brokers = [0, 1, 2].map(() => new FakeListener());
  const success = (value: unknown) => ({ errorCode: 0, json: Buffer.from(JSON.stringify(value)) });
  for (const [nodeId, broker] of brokers.entries()) {
    broker.serve(callApi, async ({ name, json }, { socket }) => {
      const leader = { host: "127.0.0.1", port: brokers[leaderId]?.port };
      if (name === "findSchemaRegistry") return success(leader);
      sent.push(`${name}@${nodeId}`);
      const request = JSON.parse(Buffer.from(json).toString()) as object;
      const result = await respond({ ...request, operation: name }, nodeId);
      if (result === null) socket.destroy();
      if (!(result instanceof SordiniError)) return success(result);
      return { errorCode: errorCode(result.code as ErrorName), json: new Uint8Array() };
    });
    await broker.listen();
    onTestFinished(() => broker.close());
  }
  const client = new Client({ bootstrap: `127.0.0.1:${brokers[0]?.port}`, requestTimeoutMs });
  onTestFinished(() => client.close());
  return client.schemaRegistry();
}

const refuse = (error: ErrorName) => new SordiniError(error, error);
const loseResponse = () => null;
const stayUnanswered = () => Promise.withResolvers<never>().promise;

describe("a call", () => {
  test("follows the registry to another broker, and stays there", async () => {
    const registry = await registryThat((_, nodeId) =>
      nodeId === leaderId ? [] : refuse("NOT_COORDINATOR"),
    );
    await registry.listSubjects();
    leaderId = 2;
    await registry.listSubjects();
    await registry.listSubjects();
    expect(sent).toEqual([1, 1, 2, 2].map((nodeId) => `listSubjects@${nodeId}`));
  });

  test("leaves a silent broker once the registry has moved", async () => {
    const registry = await registryThat((_, nodeId) => {
      leaderId = 2;
      return nodeId === 1 ? stayUnanswered() : ["a"];
    });
    expect(await registry.listSubjects()).toEqual(["a"]);
  });

  test("rejects with the registry's error, without a retry", async () => {
    const registry = await registryThat(() => refuse("INCOMPATIBLE_SCHEMA"));
    const expected = { name: "SordiniError", code: "INCOMPATIBLE_SCHEMA", retriable: false };
    await expect(registry.register("s", { schema: '"int"' })).rejects.toMatchObject(expected);
    expect(sent).toHaveLength(1);
  });

  test("rejects with the last retriable error at its deadline", async () => {
    const registry = await registryThat(() => refuse("COORDINATOR_LOAD_IN_PROGRESS"), 400);
    const expected = { code: "COORDINATOR_LOAD_IN_PROGRESS", retriable: true };
    await expect(registry.getSchema(1)).rejects.toMatchObject(expected);
  });

  test("rejects with the reason of its signal", async () => {
    const controller = new AbortController();
    const registry = await registryThat(() => {
      controller.abort(new Error("Enough"));
      return stayUnanswered();
    });
    await expect(registry.describe({ signal: controller.signal })).rejects.toThrow("Enough");
  });

  test("with an invalid argument is never sent", async () => {
    const registry = await registryThat(() => ({}));
    const wrong = (value: unknown) => value as never;
    const cases: readonly (readonly [Promise<unknown>, string])[] = [
      [registry.listVersions(wrong(undefined)), "subject must be a string"],
      [registry.clearMode(wrong(undefined)), "subject must be a string"],
      [registry.register("s", wrong("text")), "Expected an object"],
      [registry.register("s", { schema: wrong({}) }), "schema must be a string"],
      [registry.register("s", { schema: "é".repeat(schemaBytesMax) }), "at most 1048576"],
      [registry.lookUp("s", { schema: "", references: [wrong({})] }), "Missing option name"],
      [registry.deleteVersion("s", 0), 'must be a positive integer or "latest"'],
      [registry.deleteSubject("s", wrong({ permanently: true })), "did you mean permanent"],
      [registry.getSchema(wrong("1")), "id must be a 32-bit integer"],
      [registry.listSchemas({ offset: -1 }), "offset must be at least 0"],
      [registry.setCompatibility(null, wrong("backward")), "level must be one of"],
    ];
    await Promise.all(cases.map(([call, message]) => expect(call).rejects.toThrow(message)));
    expect(sent).toEqual([]);
  });
});

describe("a deletion whose response is lost", () => {
  test("returns the versions that its first attempt deleted", async () => {
    const registry = await registryThat(({ operation }) => {
      if (operation === "listSchemaVersions") return [1, 2];
      return sent.length === 2 ? loseResponse() : refuse("SUBJECT_SOFT_DELETED");
    });
    expect(await registry.deleteSubject("s")).toEqual([1, 2]);
  });

  test("deletes only one version, even if it names the latest", async () => {
    const versions = new Set([1, 2, 3]);
    const registry = await registryThat(({ operation, version }) => {
      if (operation === "getSchemaVersion") return { version: Math.max(...versions) };
      return versions.delete(version ?? 0) ? loseResponse() : refuse("SCHEMA_VERSION_SOFT_DELETED");
    });
    expect(await registry.deleteVersion("s", "latest")).toBe(3);
    expect([...versions]).toEqual([1, 2]);
  });

  test("still fails if the subject never existed", async () => {
    const registry = await registryThat(() =>
      sent.length === 2 ? loseResponse() : refuse("SUBJECT_NOT_FOUND"),
    );
    await expect(registry.deleteSubject("s")).rejects.toMatchObject({ code: "SUBJECT_NOT_FOUND" });
  });
});
