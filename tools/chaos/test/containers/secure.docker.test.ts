import { randomUUID } from "node:crypto";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { expect, onTestFinished, test } from "vitest";
import { buildImage, docker, hasEngineFor, imageName } from "./engine.ts";

const hasEngine = await hasEngineFor("the secure compose file");
const bootstrap = "localhost:29092,localhost:29093,localhost:29094";

test.skipIf(!hasEngine)("the secure compose file serves only clients that log in", async () => {
  await buildImage();
  const password = randomUUID();
  const compose = secureProject(password);
  const inBroker = (line: string) => compose("exec", "-T", "broker-1", "sh", "-c", line);
  await compose("up", "--wait", "--no-build");

  expect(await inBroker("ls /certs; find / -xdev -name ca.key 2>/dev/null; true")).toBe(
    "ca.crt\nkeystore.pem",
  );
  const tls = { ca: await inBroker("cat /certs/ca.crt") };
  const sasl = { mechanism: "scram-sha-512", username: "admin", password } as const;
  await using admin = new Client({ bootstrap, tls, sasl });
  await admin.admin().createTopics([{ name: "flights" }]);
  expect(await admin.producer().send("flights", { value: "SFO" })).toMatchObject({ offset: 0 });
  await using anonymous = new Client({ bootstrap, tls, requestTimeoutMs: 2_000 });
  await expect(anonymous.admin().listTopics()).rejects.toThrow("pass the sasl option");

  // The published HTTP port has a certificate for localhost, and requires a login too.
  const statusOf = (auth: string | null) =>
    new Promise((resolve, reject) => {
      const options = { ...tls, auth, agent: false };
      get("https://localhost:28080/subjects", options, (response) =>
        resolve(response.resume().statusCode),
      ).on("error", reject);
    });
  expect([await statusOf(null), await statusOf(`admin:${password}`)]).toEqual([401, 200]);

  // A second `up` renews the certificates from the same CA, and the nodes reload them.
  await compose("up", "--wait", "--no-build");
  await expect.poll(() => compose("logs", "broker-1")).toContain("Reloaded the TLS stores");
  await using later = new Client({ bootstrap, tls, sasl });
  expect(await later.producer().send("flights", { value: "LAX" })).toMatchObject({ offset: 1 });
});

/** Returns a function that runs `docker compose` for a project that is removed after the test. */
function secureProject(password: string): (...args: string[]) => Promise<string> {
  const directory = mkdtempDisposableSync(join(tmpdir(), "sordini-compose-"));
  const [envFile, override] = [join(directory.path, ".env"), join(directory.path, "override.json")];
  writeFileSync(envFile, `ADMIN_PASSWORD=${password}\n`);
  const services = ["certs", "broker-1", "broker-2", "broker-3"].map(
    (name) => [name, { image: imageName, restart: "no" }] as const,
  );
  writeFileSync(override, JSON.stringify({ services: Object.fromEntries(services) }));
  const project = ["--project-name", `sordini-test-${randomUUID().slice(0, 8)}`];
  const files = ["--file", "deploy/docker-compose.secure.yml", "--file", override];
  const compose = (...args: string[]) =>
    docker("compose", ...project, "--env-file", envFile, ...files, ...args);
  onTestFinished(async ({ task }) => {
    using _directory = directory;
    if (task.result?.state === "fail") process.stderr.write(await compose("logs", "--tail", "25"));
    await compose("down", "--volumes", "--timeout", "0");
  });
  return compose;
}
