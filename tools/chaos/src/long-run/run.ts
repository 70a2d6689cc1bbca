import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import { startSeaweedForCommand } from "@sordini/toolkit/seaweedfs";
import { InstanceProcess } from "../cluster/instance-process.ts";
import type { Access } from "./application/context.ts";
import { installProject } from "./install.ts";
import { Operator } from "./operator.ts";
import { RunLog, sampleIntervalMs } from "./run-log.ts";
import { Sampler } from "./sampler.ts";
import { topics } from "./topics.ts";

/**
 * What expires after hours or days by default expires after minutes here. No timeout or size is
 * changed: frequent snapshots of the metadata once hid a leak in its log.
 */
const settings = {
  "min.insync.replicas": "2",
  "offsets.topic.num.partitions": "4",
  "transaction.state.log.num.partitions": "4",
  "log.roll.ms": "60000",
  "log.retention.ms": "240000",
  "log.retention.check.interval.ms": "10000",
  "log.cleaner.delete.retention.ms": "60000",
  "offsets.retention.minutes": "1",
  "offsets.retention.check.interval.ms": "10000",
  "producer.id.expiration.ms": "150000",
  "transactional.id.expiration.ms": "150000",
  "sordini.backup.interval.ms": "30000",
  "sordini.backup.retention.ms": "120000",
  "sordini.object.store.cleanup.interval.ms": "120000",
};

/** Performs a run, and records it in the `RunLog` of `directory`. Rejects if it cannot begin. */
export async function run(directory: string, minutes: number): Promise<void> {
  const log = new RunLog(directory);
  await using seaweed = await startSeaweedForCommand();
  const { startCluster } = await installProject(directory);
  await using cluster = await startCluster({
    dataDirectory: join(directory, "cluster"),
    secure: true,
    http: true,
    objectStore: seaweed.urlOf("long-run"),
    settings,
    launcher: ["env", `NODE_OPTIONS=${nodeOptionsIn(directory)}`],
  });
  await cluster.addBroker();
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await admin.createTopics(topics);
  const operator = new Operator(cluster, admin, log);
  const sampler = new Sampler(cluster, admin, log);
  await operator.electController();
  await operator.placeReplicas();
  await using application = await startApplication(cluster, directory);
  log.write({ kind: "start", minutes });
  await Promise.all([
    log.every(13_000, "A health check", () => operator.checkHealth()),
    log.every(75_000, "A restart or move", (round) => operator.act(round)),
    log.every(sampleIntervalMs, "A sample", () => sampler.sample()),
    log.every(60_000, "The application", () => application.check()),
    sleep(minutes * 60_000).then(() => log.stop()),
  ]);
  await log.attempt("The application's final check", () => application.stop());
  log.flush();
  log.write({ kind: "end" });
}

async function startApplication(cluster: Cluster, directory: string): Promise<InstanceProcess> {
  const own = ["visit*"];
  const permissions = { produce: own, consume: own, groups: own, transactionalIds: own };
  const tenant = await cluster.security.createUser("tenant", permissions);
  const access: Access = {
    admin: cluster.clientOptions,
    tenant: tenant.clientOptions,
    caFile: cluster.security.caFile,
  };
  // V8 grows and shrinks the young generation by up to 130 MB, which would look like a leak in the
  // resident memory, or hide one. The nodes limit theirs themselves.
  const nodeOptions = `${nodeOptionsIn(directory)} --max-semi-space-size=4`;
  return new InstanceProcess({
    name: "application",
    program: pathToFileURL(join(directory, "application.mjs")),
    bootstrap: cluster.bootstrap,
    stateDir: directory,
    logFile: join(directory, "application.log"),
    environment: { NODE_OPTIONS: nodeOptions, ACCESS: JSON.stringify(access) },
  });
}

function nodeOptionsIn(directory: string): string {
  const probe = pathToFileURL(join(directory, "probe.mjs")).href;
  const snapshots = `--heapsnapshot-signal=SIGUSR2 --diagnostic-dir="${directory}"`;
  return `--expose-gc --import=${probe} ${snapshots}`;
}
