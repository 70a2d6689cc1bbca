import { type ErrorName, errorCode } from "@sordini/base";
import { schemaBytesMax } from "@sordini/model/schemas";
import { CallError, type Method, type RequestOf, schemaRegistryService } from "@sordini/rpc";
import { afterEach, describe, expect, test } from "vitest";
import { ClusterClient } from "../src/cluster-client.ts";
import type { SchemaRegistry } from "../src/index.ts";
import { systemRuntime } from "../src/runtime/system-runtime.ts";
import type { Connection } from "../src/runtime/transport.ts";

// These tests script the responses of the brokers, to control which attempt fails and how.

type Request = RequestOf<typeof schemaRegistryService.execute>;
type Respond = (request: Request, port: number) => unknown;

let client: ClusterClient;
/** The port of the broker that serves the registry. */
let leaderPort: number;
/** The operations that were sent, each with the port of its broker. */
let sent: string[];

afterEach(() => client.close());

function registryThat(respond: Respond, requestTimeoutMs = 30_000): SchemaRegistry {
  leaderPort = 1;
  sent = [];
  const connect = ({ port }: { port: number }) => {
    const unary = async (method: Method, request: Request) => {
      if (method === schemaRegistryService.findRegistry) return { host: "b", port: leaderPort };
      sent.push(`${request.operation}@${port}`);
      return { json: JSON.stringify(await respond(request, port)) };
    };
    return { unary, close: () => undefined } as unknown as Connection;
  };
  const runtime = systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 });
  const options = { bootstrap: "b:9", requestTimeoutMs };
  client = new ClusterClient(options, { ...runtime, transport: { connect } });
  return client.schemaRegistry();
}

function refuse(error: ErrorName): never {
  throw new CallError("refused", error, {
    failure: { errorCode: errorCode(error), message: error, controllerId: -1 },
  });
}

function loseResponse(): never {
  throw new CallError("broken", "the connection was lost");
}

const stayUnanswered = () => Promise.withResolvers<never>().promise;

describe("a call", () => {
  test("follows the registry to another broker, and stays there", async () => {
    const registry = registryThat((_, port) =>
      port === leaderPort ? [] : refuse("NOT_COORDINATOR"),
    );
    await registry.listSubjects();
    leaderPort = 2;
    await registry.listSubjects();
    await registry.listSubjects();
    expect(sent).toEqual([1, 1, 2, 2].map((port) => `listSubjects@${port}`));
  });

  test("leaves a silent broker once the registry has moved", async () => {
    const registry = registryThat((_, port) => {
      leaderPort = 2;
      return port === 1 ? stayUnanswered() : ["a"];
    });
    expect(await registry.listSubjects()).toEqual(["a"]);
  });

  test("rejects with the registry's error, without a retry", async () => {
    const registry = registryThat(() => refuse("INCOMPATIBLE_SCHEMA"));
    const expected = { name: "SordiniError", code: "INCOMPATIBLE_SCHEMA", retriable: false };
    await expect(registry.register("s", { schema: '"int"' })).rejects.toMatchObject(expected);
    expect(sent).toHaveLength(1);
  });

  test("rejects with the last retriable error at its deadline", async () => {
    const registry = registryThat(() => refuse("COORDINATOR_LOAD_IN_PROGRESS"), 100);
    const expected = { code: "COORDINATOR_LOAD_IN_PROGRESS", retriable: true };
    await expect(registry.getSchema(1)).rejects.toMatchObject(expected);
  });

  test("rejects with the reason of its signal", async () => {
    const controller = new AbortController();
    const registry = registryThat(() => {
      controller.abort(new Error("Enough"));
      return stayUnanswered();
    });
    await expect(registry.describe({ signal: controller.signal })).rejects.toThrow("Enough");
  });

  test("with an invalid argument is never sent", async () => {
    const registry = registryThat(() => ({}));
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
    const registry = registryThat(({ operation }) => {
      if (operation === "listSchemaVersions") return [1, 2];
      return sent.length === 2 ? loseResponse() : refuse("SUBJECT_SOFT_DELETED");
    });
    expect(await registry.deleteSubject("s")).toEqual([1, 2]);
  });

  test("deletes only one version, even if it names the latest", async () => {
    const versions = new Set([1, 2, 3]);
    const registry = registryThat(({ operation, version }) => {
      if (operation === "getSchemaVersion") return { version: Math.max(...versions) };
      return versions.delete(version ?? 0) ? loseResponse() : refuse("SCHEMA_VERSION_SOFT_DELETED");
    });
    expect(await registry.deleteVersion("s", "latest")).toBe(3);
    expect([...versions]).toEqual([1, 2]);
  });

  test("still fails if the subject never existed", async () => {
    const registry = registryThat(() =>
      sent.length === 2 ? loseResponse() : refuse("SUBJECT_NOT_FOUND"),
    );
    await expect(registry.deleteSubject("s")).rejects.toMatchObject({ code: "SUBJECT_NOT_FOUND" });
  });
});
