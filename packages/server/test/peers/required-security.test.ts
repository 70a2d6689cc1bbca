import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadConfig } from "../../src/config/load.ts";
import { parseProperties } from "../../src/config/properties.ts";
import { NodeFiles } from "../../src/files-node.ts";
import { checkRequiredSecurity, requiredSecurityOf } from "../../src/peers/required-security.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sordini-required-security-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function check(requiresTls: Record<string, boolean>, allowsDowngrade = false) {
  const listeners = new Map(
    Object.entries(requiresTls).map(([name, tls]) => [name, tls ? (["TLS"] as const) : []]),
  );
  return checkRequiredSecurity({ files: new NodeFiles(), directory, listeners, allowsDowngrade });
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
