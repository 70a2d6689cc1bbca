import { spawnSync } from "node:child_process";
import { Client } from "@sordini/client";
import { type Cluster, type ClusterUser, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { dashboardQueries, monitoringDirectory } from "./files.ts";
import { accelerate, hasPrometheus, Prometheus } from "./prometheus.ts";
import { prepareCluster, runWorkload } from "./workload.ts";

const isInstalled = hasPrometheus();

test.skipIf(!isInstalled).each(["check config prometheus.yml", "test rules alerts.test.yml"])(
  "promtool %s",
  (command) => {
    const options = { cwd: monitoringDirectory, encoding: "utf8" } as const;
    const { status, stdout, stderr } = spawnSync("promtool", command.split(" "), options);
    expect({ status, output: stdout + stderr }).toEqual({
      status: 0,
      output: expect.stringContaining("SUCCESS"),
    });
  },
);

// These tests share one cluster, and each continues where the previous one has ended.
describe.skipIf(!isInstalled)("Prometheus scrapes a secure cluster", () => {
  const stop = new AbortController();
  let cluster: Cluster;
  let user: ClusterUser;
  let prometheus: Prometheus;
  let workload: Promise<void>;

  beforeAll(async () => {
    cluster = await startCluster({
      secure: true,
      http: true,
      objectStore: true,
      settings: { "min.insync.replicas": "2", "sordini.backup.interval.ms": "10000" },
    });
    user = await cluster.security.createUser("prometheus", {
      acls: [{ resourceType: "cluster", operation: "describe" }],
    });
    prometheus = await Prometheus.start(cluster, user);
    await using client = new Client(cluster.clientOptions);
    await prepareCluster(client, 3);
    workload = runWorkload(cluster, stop.signal);
  });

  afterAll(async () => {
    stop.abort();
    await prometheus?.stop();
    await cluster?.close();
  });

  /**
   * Returns the alerts, without those that depend on this machine's disk and load. Pending ones
   * are marked, so that a test cannot pass just before a wrong alert fires.
   */
  async function firingAlerts(): Promise<string[]> {
    const ofMachine = "SordiniDiskFullSoon|SordiniEventLoopDelay|SordiniEventLoopSaturated";
    const alerts = await prometheus.query(
      `ALERTS{alertname!~"${ofMachine}",code!="disk-nearly-full"}`,
    );
    const names = alerts.map(
      ({ metric: { alertname, alertstate, instance = "-", consumergroup, code } }) => {
        const node = cluster.nodes.find(({ httpUrl }) => httpUrl.endsWith(instance));
        const name = `${alertname} ${code ?? consumergroup ?? node?.nodeId ?? ""}`.trim();
        return alertstate === "firing" ? name : `${name} (pending)`;
      },
    );
    return names.sort();
  }

  async function panelsWithoutData(): Promise<string[]> {
    const titles: string[] = [];
    for (const { title, expr } of dashboardQueries) {
      const query = expr
        .replaceAll("$job", "sordini")
        .replaceAll("$__rate_interval", accelerate("2m"))
        .replaceAll(/\$(instance|topic|group)\b/g, ".*");
      const samples = await prometheus.query(query);
      if (!samples.some(({ value }) => Number.isFinite(Number(value[1])))) titles.push(title);
    }
    return titles;
  }

  test("every query of the dashboard returns data", async () => {
    // A denied request and a failed login give the panels for errors something to show.
    await using denied = new Client(user.clientOptions);
    await expect(denied.admin().listGroupOffsets("stuck")).rejects.toThrow("permission");
    const sasl = { mechanism: "plain", username: user.name, password: "wrong" } as const;
    await using refused = new Client({ ...user.clientOptions, sasl });
    await expect(refused.admin().listTopics()).rejects.toThrow("Invalid username or password");

    await expect.poll(panelsWithoutData).toEqual([]);
  });

  test("in a healthy cluster, only the slow and the stuck group fire", async () => {
    await expect
      .poll(firingAlerts)
      .toEqual(["SordiniConsumerLagGrowing slow", "SordiniConsumerStuck stuck"]);
  });

  test("the alerts end when the lag is gone", async () => {
    stop.abort();
    await workload;
    await using client = new Client(cluster.clientOptions);
    await client.admin().deleteGroups(["healthy", "slow", "stuck"]);
    await expect.poll(firingAlerts).toEqual([]);
  });

  test("killing one node reports the partitions that depend on it", async () => {
    await cluster.node(3).kill();
    await expect
      .poll(firingAlerts)
      .toEqual([
        "SordiniNodeDown 3",
        "SordiniUnhealthy brokers-down",
        "SordiniUnhealthy partitions-offline",
        "SordiniUnhealthy partitions-under-min-isr",
        "SordiniUnhealthy partitions-under-replicated",
        "SordiniUnhealthy voters-down",
      ]);
  });

  test("killing a second node reports the lost quorum and the stalled partitions", async () => {
    await cluster.node(2).kill();
    await expect
      .poll(firingAlerts)
      .toEqual([
        "SordiniActiveControllerCount",
        "SordiniNodeDown 2",
        "SordiniNodeDown 3",
        "SordiniPartitionsStalled",
        "SordiniUnhealthy brokers-down",
        "SordiniUnhealthy brokers-unresponsive",
        "SordiniUnhealthy no-active-controller",
        "SordiniUnhealthy partitions-offline",
        "SordiniUnhealthy partitions-under-min-isr",
        "SordiniUnhealthy partitions-under-replicated",
      ]);
  });

  test("all alerts end when the nodes are back", async () => {
    await Promise.all([cluster.node(2).start(), cluster.node(3).start()]);
    await expect.poll(firingAlerts).toEqual([]);
  });
});
