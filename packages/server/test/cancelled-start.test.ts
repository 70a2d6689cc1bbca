import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { identify } from "@sordini/peers";
import { withForwardSlashes } from "@sordini/platform";
import { loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { freePorts } from "@sordini/testing";
import { expect, onTestFinished, test, vi } from "vitest";
import { startServer } from "../src/server.ts";

test("a start that is cancelled still writes the pending counts of the audit log", async () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-cancelled-start-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const auditFile = join(directory, "audit.log");
  const [port = 0] = await freePorts(1);
  // Controller 2 never starts, so this node keeps waiting to agree on a cluster id.
  const properties = `node.id=1
    process.roles=controller
    controller.quorum.voters=1@127.0.0.1:${port},2@127.0.0.1:1
    listeners=CONTROLLER://127.0.0.1:${port}
    listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT
    sasl.enabled.mechanisms=PLAIN
    sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
      username="node" password="secret";
    log.dirs=${withForwardSlashes(join(directory, "data"))}
    sordini.audit.log=${withForwardSlashes(auditFile)}`;
  const { config } = loadConfig(parseProperties(properties, "server.properties"));
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn(), setLevel: vi.fn() };
  const stop = new AbortController();
  const started = startServer(config, { log, stop: stop.signal });

  const sasl = { mechanism: "plain", username: "node", password: "guess" } as const;
  const failLogin = async (): Promise<void> => {
    const call = identify({ host: "127.0.0.1", port }, 5_000, { security: { sasl } });
    await expect(call).rejects.toThrow("Invalid username or password");
  };
  await vi.waitFor(failLogin, { timeout: 10_000 });
  await failLogin();
  stop.abort();

  expect(await started).toBeNull();
  const lastLine = readFileSync(auditFile, "utf8").trim().split("\n").at(-1) ?? "";
  expect(JSON.parse(lastLine)).toMatchObject({ result: "failure", count: 1 });
});
