import { Agent } from "node:https";
import { Client } from "@sordini/client";
import { configure, settingOf } from "@sordini/listeners/test-cluster";
import { createCluster } from "@sordini/testing";
import { expect, onTestFinished, test } from "vitest";
import { get } from "./support.ts";

test("probes and logins work on a broker and on a controller-only node", async () => {
  await using cluster = await createCluster({ brokers: 2, secure: true, http: true });
  const [broker, controller] = [cluster.node(1), cluster.node(2)];
  configure(cluster, 2, {
    "process.roles": "controller",
    listeners: settingOf(cluster, 2, "listeners").split(",").at(-1) as string,
    "advertised.listeners": "",
    "inter.broker.listener.name": "",
  });
  const ca = cluster.security.ca.cert;

  // Without the other voter there is no quorum.
  await controller.start();
  expect(await get(`${controller.httpUrl}/healthz/live`, { ca })).toBe("200 live");
  expect(await get(`${controller.httpUrl}/healthz/ready`, { ca })).toBe(
    "503 The node has not caught up with the controller quorum",
  );
  await broker.start();
  const getAll = (path: string, auth?: string) =>
    Promise.all(cluster.nodes.map(({ httpUrl }) => get(httpUrl + path, { ca, auth })));
  await expect.poll(() => getAll("/healthz/ready")).toEqual(["200 ready", "200 ready"]);

  const statuses = async () =>
    (await getAll("/metrics", "prometheus:secret")).map((response) => response.slice(0, 3));
  await using client = new Client({ ...cluster.clientOptions, bootstrap: broker.address });
  const admin = client.admin();
  expect(await statuses()).toEqual(["401", "401"]);
  await admin.setUser({ name: "prometheus", password: "secret" });
  await expect.poll(statuses).toEqual(["403", "403"]);
  const principal = "User:prometheus";
  await admin.createAcls([{ principal, resourceType: "cluster", operation: "describe" }]);
  await expect.poll(statuses).toEqual(["200", "200"]);

  // The agent keeps its connection, and with it the login.
  const agent = new Agent({ keepAlive: true, ca });
  onTestFinished(() => agent.destroy());
  const scrape = () => get(`${controller.httpUrl}/metrics`, { agent, auth: "prometheus:secret" });
  expect(await scrape()).toContain("kafka_controller_kafkacontroller_activecontrollercount");
  await admin.deleteAcls([{ principal }]);
  await expect.poll(scrape).toMatch(/^403 /);
  await admin.deleteUser("prometheus");
  await expect.poll(scrape).toMatch(/^401 /);

  // The loss of the quorum affects neither probe.
  await controller.kill();
  expect(await get(`${broker.httpUrl}/healthz/ready`, { ca })).toBe("200 ready");
  await broker.kill();
  const restarting = broker.start();
  await expect
    .poll(() => get(`${broker.httpUrl}/healthz/ready`, { ca }))
    .toBe("503 The broker is waiting for the active controller");
  expect(await get(`${broker.httpUrl}/healthz/live`, { ca })).toBe("200 live");
  await Promise.all([restarting, controller.start()]);
  await expect.poll(() => getAll("/healthz/ready")).toEqual(["200 ready", "200 ready"]);
});
