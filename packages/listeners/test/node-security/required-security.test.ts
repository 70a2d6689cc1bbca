import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NodeFiles } from "@sordini/node-ports/files";
import { loadConfig } from "@sordini/server-config/load";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import { afterEach, beforeEach, expect, test } from "vitest";
import {
  checkRequiredSecurity,
  loadKeepingStrictness,
  requiredSecurityOf,
} from "../../src/node-security/required-security.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sordini-required-security-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function check(requiresTls: Record<string, boolean>, allowsDowngrade = false) {
  const listeners = new Map(
    Object.entries(requiresTls).map(([name, tls]) => [name, tls ? (["TLS"] as const) : []]),
  );
  const state = { listeners, allowsDowngrade, mode: "strict", isMigrating: false } as const;
  return checkRequiredSecurity({ files: new NodeFiles(), directory, ...state });
}

async function start(...settings: Parameters<typeof check>): Promise<void> {
  const store = await check(...settings);
  await store();
}

test("a plaintext node writes nothing", async () => {
  await start({ A: false });
  expect(readdirSync(directory)).toEqual([]);
});

test("a listener that has required TLS cannot accept plaintext again", async () => {
  await start({ A: true, B: false });
  await start({ A: true, B: false });
  await expect(start({ A: false, B: false })).rejects.toThrow(
    /required TLS on A before.*sordini.security.allow.downgrade=true/,
  );
});

test("a listener is remembered while it is not configured", async () => {
  await start({ A: true });
  await start({ B: true });
  await expect(start({ A: false, B: true })).rejects.toThrow("required TLS on A before");
});

test("one start with the explicit setting allows plaintext from then on", async () => {
  await start({ A: true, B: true });
  await start({ A: false, B: true }, true);
  await start({ A: false, B: true });
  await expect(start({ A: false, B: false })).rejects.toThrow("required TLS on B before");
});

test("a start that fails does not count", async () => {
  await check({ A: true });
  await expect(start({ A: false })).resolves.toBeUndefined();
});

test("a migration to TLS cannot open a SASL_PLAINTEXT listener to anonymous clients", async () => {
  const checkWith = (protocol: string, migration: string) => {
    const text = `node.id=2
      process.roles=broker
      controller.quorum.voters=1@127.0.0.1:9093
      listeners=A://127.0.0.1:0
      listener.security.protocol.map=A:${protocol},CONTROLLER:PLAINTEXT
      sordini.tls.migration=${migration}`;
    const { config } = loadConfig(parseProperties(text, "server.properties"));
    return checkRequiredSecurity(requiredSecurityOf(config, directory));
  };
  const store = await checkWith("SASL_PLAINTEXT", "none");
  await store();
  await expect(checkWith("SASL_SSL", "accept-both")).rejects.toThrow("authentication on A");
  await expect(checkWith("SASL_SSL", "none")).resolves.toBeDefined();
});

/** Starts a broker with a PLAINTEXT listener and another one, and returns what it has decided. */
async function startWith(protocol: string, more: Record<string, string> = {}) {
  const text = formatProperties({
    "node.id": "2",
    "process.roles": "broker",
    "controller.quorum.voters": "1@127.0.0.1:9093",
    listeners: "PLAINTEXT://127.0.0.1:0,A://127.0.0.1:0",
    "listener.security.protocol.map": `PLAINTEXT:PLAINTEXT,A:${protocol},CONTROLLER:PLAINTEXT`,
    "log.dirs": directory,
    ...more,
  });
  const properties = parseProperties(text, "server.properties");
  const { config, notices } = await loadKeepingStrictness({ properties, environment: {} });
  const warnings = notices.map(({ message }) => message);
  const warn = (message: string) => void warnings.push(message);
  const store = await checkRequiredSecurity(requiredSecurityOf(config, directory), { warn });
  await store();
  return { internal: config.security.protocolOf("INTER.BROKER"), warnings };
}

test("under Kafka's rules, a downgrade only gives a warning", async () => {
  await startWith("SSL");
  expect(await startWith("SSL")).toEqual({ internal: "PLAINTEXT", warnings: [] });
  expect((await startWith("PLAINTEXT")).warnings).toEqual(["This node requires less than before"]);
});

test("a node stays strict after an upgrade, until its settings say otherwise", async () => {
  const lines = "TLS on A\nTLS on INTER.BROKER\nauthentication on INTER.BROKER\n";
  writeFileSync(join(directory, "required-security"), lines);
  const warnings = [expect.stringContaining("Keeping sordini.node.authentication=strict")];
  expect(await startWith("SSL")).toEqual({ internal: "SSL", warnings });
  const lenient = { "sordini.node.authentication": "kafka" };
  await expect(startWith("SSL", lenient)).rejects.toThrow("TLS on INTER.BROKER");
  await startWith("SSL", { ...lenient, "sordini.security.allow.downgrade": "true" });
  expect(await startWith("SSL")).toEqual({ internal: "PLAINTEXT", warnings: [] });
});
