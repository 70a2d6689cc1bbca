import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { installDirectory, run } from "@sordini/toolkit/install";
import { javaCommand, kafkaVersion } from "@sordini/toolkit/java";
import { outcomeOf, type Result } from "../checks/run-checks.ts";
import { adaptersDirectory } from "../clients/adapters-directory.ts";
import { confluentKafka } from "../clients/python.ts";
import { startAdapter } from "../clients/stdio-adapter.ts";
import type { Clusters } from "../clusters.ts";
import { shareChecks } from "./checks.ts";
import { ShareConsumer } from "./consumer.ts";

const goDirectory = join(adaptersDirectory, "go");
const goModules = readFileSync(join(goDirectory, "go.mod"), "utf8");

/** One suite for each client that has a share consumer (KIP-932). */
export const shareSuites = [
  suiteOf("kafka-clients", kafkaVersion, async () => {
    return [...(await javaCommand()), join(adaptersDirectory, "java", "ShareAdapter.java")];
  }),
  suiteOf("franz-go", /franz-go v(\S+)/.exec(goModules)?.[1] ?? "", async () => {
    const program = join(installDirectory("go"), "franz-go-share");
    await run("go", ["build", "-o", program, "./franz-go-share"], { directory: goDirectory });
    return [program];
  }),
  suiteOf("confluent-kafka", confluentKafka.version, async () => {
    const adapter = join(adaptersDirectory, "confluent_kafka_share_adapter.py");
    return [await confluentKafka.python(), adapter];
  }),
];

/** `install` returns the command that starts the client's adapter. */
function suiteOf(client: string, version: string, install: () => Promise<readonly string[]>) {
  const name = `share-${client}`;
  async function runSuite(clusters: Clusters, onResult: (result: Result) => void) {
    const command = await install();
    const cluster = await clusters.plaintext();
    await using sordini = new Client({ bootstrap: cluster.bootstrap });
    const admin = sordini.admin();
    const start = () => startAdapter([...command, `127.0.0.1:1,${cluster.bootstrap}`, "{}"]);
    let adapter = start();
    const results: Result[] = [];
    for (const [check, runCheck] of Object.entries(shareChecks)) {
      const consumer = new ShareConsumer(adapter);
      const topic = `${name}-${results.length}`;
      const result = await outcomeOf(check, runCheck({ cluster, sordini, admin, consumer, topic }));
      results.push(result);
      onResult(result);
      if (result.outcome !== "failed") continue;
      adapter.kill();
      adapter = start();
    }
    await adapter.close();
    return results;
  }
  return { name, client, version, run: runSuite };
}
