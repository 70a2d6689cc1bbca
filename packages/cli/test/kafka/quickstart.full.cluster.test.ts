import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { freePorts } from "@sordini/testing";
import { expect, test } from "vitest";
import { Sordini } from "../support/binary.ts";
import { runIn, runInProcess } from "../support/console.ts";
import { temporaryDirectory } from "../support/temporary.ts";

test("a server uses everything that was formatted, and is ready when it says so", async () => {
  const [port, brokerPort, controllerPort, unusedPort] = await freePorts(4);
  const listeners = [
    `CLIENT://127.0.0.1:${port}`,
    `BROKER://127.0.0.1:${brokerPort}`,
    `CONTROLLER://127.0.0.1:${controllerPort}`,
  ];
  const directory = temporaryDirectory();
  const file = join(directory, "server.properties");
  const settings = [
    "process.roles=broker,controller",
    "node.id=1",
    // Without --standalone, the node would wait for this controller forever.
    `controller.quorum.bootstrap.servers=127.0.0.1:${unusedPort}`,
    `listeners=${listeners.join(",")}`,
    "listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT",
    "inter.broker.listener.name=BROKER",
    "sasl.enabled.mechanisms=SCRAM-SHA-256",
    `log.dirs=${join(directory, "data")}`,
  ];
  writeFileSync(file, settings.join("\n"));
  const format = ["kafka", "storage", "format", "--standalone", "-t", "quickstart", "-c", file];
  const user = ["--add-scram", "SCRAM-SHA-256=[name=alice,password=secret]"];
  const feature = ["--feature", "transaction.version=1"];
  expect(await runIn({}, [...format, ...user, ...feature])).toMatchObject({ exitCode: 0 });

  const start = ["kafka", "server-start", file, "--override", "num.partitions=2"];
  await using server = new Sordini(start);
  const output = () => server.stdout + server.stderr;
  await expect.poll(output, { timeout: 60_000 }).toContain("Kafka Server started");
  expect(server.stdout).toContain("Transitioning from RECOVERY to RUNNING");
  {
    const sasl = { mechanism: "scram-sha-256", username: "alice", password: "secret" } as const;
    await using client = new Client({ bootstrap: `127.0.0.1:${port}`, sasl });
    const admin = client.admin();
    await admin.createTopics([{ name: "events" }]);
    expect((await admin.describeTopics(["events"]))[0]?.partitions).toHaveLength(2);
    expect((await admin.describeCluster()).clusterId).toBe("quickstart");
  }
  const bootstrap = `127.0.0.1:${brokerPort}`;
  const describe = ["kafka", "features", "--bootstrap-server", bootstrap, "describe"];
  expect((await runInProcess(describe, { bootstrap })).stdout).toMatch(
    /transaction\.version.*FinalizedVersionLevel: 1\b/,
  );
  expect((await runIn({}, format)).stderr).toContain("is already formatted");

  server.process.kill("SIGTERM");
  expect((await server.finished).exitCode).toBe(0);
});
