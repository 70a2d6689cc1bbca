import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Admin, Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import type { Scenario, Step } from "./scenario.ts";
import { sordiniToolRunner, type ToolRunner } from "./tool-runners.ts";
import {
  differencesOf,
  entryOf,
  type Outcome,
  readRecording,
  type Transcript,
  writeRecording,
} from "./transcript.ts";

/** Runs both sets of tools against one cluster, records Kafka's, and returns the differences. */
export async function compareWithKafka(scenario: Scenario, runTool: ToolRunner): Promise<string[]> {
  await using cluster = await startClusterOf(scenario);
  const kafka = await runPass(scenario, { cluster, runTool });
  writeRecording(scenario, kafka);
  await removeData(cluster);
  const sordini = await runPass(scenario, { cluster, runTool: sordiniToolRunner });
  return differencesOf({ kafka, sordini });
}

/** Runs Sordini's tools, and returns their differences from the recording. It needs no Java. */
export async function compareWithRecording(scenario: Scenario): Promise<string[]> {
  await using cluster = await startClusterOf(scenario);
  const sordini = await runPass(scenario, { cluster, runTool: sordiniToolRunner });
  return differencesOf({ kafka: readRecording(scenario), sordini });
}

function startClusterOf(scenario: Scenario): Promise<Cluster> {
  return startCluster({ brokers: 1, ...scenario.cluster });
}

interface Pass {
  readonly cluster: Cluster;
  readonly runTool: ToolRunner;
}

async function runPass(scenario: Scenario, pass: Pass): Promise<Transcript> {
  const { cluster } = pass;
  await using client = new Client(cluster.clientOptions);
  await using cleanup = new AsyncDisposableStack();
  await scenario.prepare?.({ cluster, client, cleanup });
  const entries: string[] = [];
  for (const step of scenario.steps) {
    entries.push(entryOf(step, await runStep(step, pass, client.admin())));
  }
  return entries;
}

/** Deletes groups, quotas and topics. A scenario must undo its other changes in its last steps. */
async function removeData(cluster: Cluster): Promise<void> {
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await admin.deleteGroups((await admin.listGroups()).map(({ group }) => group));
  for (const { entity, limits } of await admin.describeQuotas()) {
    const removals = Object.fromEntries(Object.keys(limits).map((name) => [name, null]));
    await admin.alterQuotas([{ entity, limits: removals }]);
  }
  const topics = (await admin.listTopics()).map(({ name }) => name);
  await admin.deleteTopics(topics.filter((name) => !name.startsWith("__")));
}

async function runStep(step: Step, { cluster, runTool }: Pass, admin: Admin): Promise<Outcome> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-scripts-"));
  const values = await generatedValues(admin);
  values.set("SERVER", cluster.bootstrap);
  if (/CONTROLLER_PORT|metadata-quorum/.test(step.line)) {
    const [first] = (await admin.describeQuorum()).voters;
    values.set("CONTROLLER_PORT", first?.endpoint?.split(":").at(-1) ?? "");
  }
  for (const [word, contents] of Object.entries(step.files ?? {})) {
    const path = join(directory.path, word);
    writeFileSync(path, typeof contents === "string" ? contents : contents(cluster));
    values.set(word, path);
  }
  const namesServer = /SERVER|CONTROLLER_PORT|--bootstrap-server/.test(step.line);
  let line = namesServer ? step.line : `${step.line} --bootstrap-server SERVER`;
  for (const [word, value] of values) line = line.replaceAll(word, value);
  const words = (line.match(/('[^']*'|[^ '])+/g) ?? []).map((word) => word.replaceAll("'", ""));
  const { exitCode, stdout, stderr } = await runTool(words, step.stdin ?? "");

  const normalize = (output: string) => {
    let text = output;
    for (const [word, value] of values) text = text.replaceAll(value, word);
    for (const address of cluster.bootstrap.split(",")) {
      text = text.replaceAll(new RegExp(`\\b${address.replace(/.*:/, "")}\\b`, "g"), "PORT#");
    }
    return text;
  };
  return { exitCode, stdout: normalize(stdout), stderr: normalize(stderr) };
}

/** Returns the ids that the cluster has generated, by the words that stand for them. */
async function generatedValues(admin: Admin): Promise<Map<string, string>> {
  const [{ clusterId }, topics] = await Promise.all([admin.describeCluster(), admin.listTopics()]);
  const topicIds = topics.map(({ name, topicId }) => [`ID(${name})`, topicId] as const);
  return new Map([["CLUSTER_ID", clusterId], ...topicIds]);
}
