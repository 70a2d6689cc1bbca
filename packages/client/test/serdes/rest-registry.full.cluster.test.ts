import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import {
  Client,
  type SaslPasswordOptions,
  type SchemaRegistry,
  type SordiniError,
  type TlsOptions,
} from "../../src/index.ts";

test("a registry behaves over HTTPS as it does over the brokers' protocol", async () => {
  await using cluster = await startCluster({ brokers: 1, http: true, secure: true });
  const { bootstrap, tls, sasl } = cluster.clientOptions;
  const { username, password } = sasl as SaslPasswordOptions;
  const url = cluster.nodes[0]?.httpUrl ?? "";
  const schemaRegistry = { url, tls: tls as TlsOptions, auth: { username, password } };
  await using native = new Client(cluster.clientOptions);
  await using client = new Client({ bootstrap, schemaRegistry });
  await using withoutCa = new Client({ bootstrap, schemaRegistry: { url } });
  await expect(withoutCa.schemaRegistry().describe()).rejects.toThrow("schemaRegistry.tls");

  const rest = client.schemaRegistry();
  const subject = "a/b c";
  const schema = { schema: '{"type":"fixed","name":"F","size":1}' };
  const { id, guid } = await rest.register(subject, schema);
  const references = [{ name: "F", subject, version: 1 }];
  await rest.register("user", { schema: '["null","F"]', references });
  await rest.updateConfig(subject, { level: "FULL", normalize: true });
  await rest.setMode("user", "READONLY");
  const calls: ((registry: SchemaRegistry) => Promise<unknown>)[] = [
    (registry) => registry.register(subject, schema),
    (registry) => registry.register(subject, { schema: '"int"' }),
    (registry) => registry.register(subject, { schema: "{" }),
    (registry) => registry.lookUp(subject, schema),
    (registry) => registry.checkCompatibility(subject, { schema: '"int"' }),
    (registry) => registry.getSchema(id),
    (registry) => registry.getSchema({ guid }),
    (registry) => registry.getVersion("user"),
    (registry) => registry.getVersion("missing"),
    (registry) => registry.listSubjects({ prefix: "a/" }),
    (registry) => registry.listVersions(subject),
    (registry) => registry.listSchemas({ offset: 1, limit: 1 }),
    (registry) => registry.listUses(id),
    (registry) => registry.listReferrers(subject, 1),
    (registry) => registry.getConfig(subject),
    (registry) => registry.getMode("user"),
    (registry) => registry.deleteSubject(subject),
    (registry) => registry.describe(),
  ];
  const codeOf = (error: unknown) => (error as SordiniError).code;
  for (const call of calls) {
    const expected = await call(native.schemaRegistry()).catch(codeOf);
    expect.soft(await call(rest).catch(codeOf), String(call)).toEqual(expected);
  }
  expect(await rest.clearMode("user")).toBe("READONLY");
  expect(await rest.clearCompatibility(subject)).toBe("FULL");
  expect(await rest.deleteVersion("user", "latest")).toBe(1);
  expect(await rest.deleteSubject(subject)).toEqual([1]);
});
