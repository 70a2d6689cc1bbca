import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Client } from "@sordini/client";
import { beforeAll, describe, expect, test } from "vitest";
import { ClusterView } from "../../src/cluster/cluster-view.ts";
import { underCheckedLoad } from "./checked-load.ts";
import { ComposeProject } from "./compose-project.ts";
import { buildImage, docker, hasEngineFor, imageName, inspect, root } from "./engine.ts";

// Tests the compose files in real containers under load and faults (`npm run chaos:docker`).

describe.skipIf(!(await hasEngineFor("the compose files under faults")))("compose", () => {
  beforeAll(buildImage);

  test("nodes run without root, capabilities or a writable root file system", async () => {
    await using project = new ComposeProject();
    await project.up();
    const status = await project.shell("broker-1", "cat /proc/1/status");
    expect(status).toMatch(/^Uid:\s+1000\s/m);
    expect(status).toMatch(/^CapBnd:\s+0+$/m);
    expect(status).toMatch(/^NoNewPrivs:\s+1$/m);
    await expect(project.shell("broker-1", "touch /tmp/x")).rejects.toThrow("Read-only file");
    const info = await project.shell("broker-1", "sordini -b broker-3:19092 cluster info");
    expect(info).toContain("broker-2");
  });

  test("kafkajs produces and consumes from another container on the network", async () => {
    await using project = new ComposeProject();
    await project.up();
    const application = new URL("./kafkajs-application.ts", import.meta.url);
    const mounts = [
      `${fileURLToPath(application)}:/application/main.mts:ro`,
      `${join(root, "node_modules/kafkajs")}:/application/node_modules/kafkajs:ro`,
    ].flatMap((mount) => ["--volume", mount]);
    const container = ["--rm", "--no-healthcheck", "--network", project.network, ...mounts];
    const command = ["node", "/application/main.mts", "broker-1:19092"];
    const output = await docker("run", ...container, imageName, ...command);
    expect(JSON.parse(output)).toEqual({
      brokers: ["broker-1:19092", "broker-2:19092", "broker-3:19092"],
      consumed: ["record 0", "record 1", "record 2"],
    });
  });

  const files = ["docker-compose.yml", "deploy/docker-compose.isolated.yml"];
  test.for(files)("%s survives a broker kill and restart", async (file, { annotate }) => {
    await using project = new ComposeProject({ file });
    await project.up();
    const summary = await underCheckedLoad(project, async ({ untilWritable }) => {
      await project.compose("kill", "broker-2");
      await untilWritable();
      await project.up();
    });
    await annotate(summary);
  });

  test("the cluster survives isolating the active controller", async ({ annotate }) => {
    await using project = new ComposeProject();
    await project.up();
    const summary = await underCheckedLoad(project, async (running) => {
      const nodeId = await running.view.activeController();
      const link = [project.network, project.container(`broker-${nodeId}`)];
      await docker("network", "disconnect", ...link);
      await running.untilOutOfSync(nodeId);
      await running.untilWritable();
      await docker("network", "connect", "--alias", `broker-${nodeId}`, ...link);
    });
    await annotate(summary);
  });

  test("each node exits with 0 on SIGTERM in a rolling restart", async ({ annotate }) => {
    await using project = new ComposeProject();
    await project.up();
    const summary = await underCheckedLoad(project, async ({ untilInSync, untilWritable }) => {
      for (const service of project.services) {
        await project.compose("stop", service);
        const { State } = await inspect(project.container(service));
        expect(State).toMatchObject({ Status: "exited", ExitCode: 0 });
        await untilWritable();
        await project.compose("rm", "--force", service); // An upgrade also replaces the container.
        await project.up();
        await untilInSync();
      }
    });
    await annotate(summary);
  });

  test("volumes keep every record across down and up", async ({ annotate }) => {
    await using project = new ComposeProject();
    await project.up();
    const summary = await underCheckedLoad(project, async () => {
      await project.compose("down");
      expect(await project.compose("ps", "--all", "--quiet")).toBe("");
      await project.up();
    });
    await annotate(summary);
  });

  test("a node with a full volume leaves the ISR until it has space", async (context) => {
    const small = { driver_opts: { type: "tmpfs", device: "tmpfs", o: "size=256m,uid=1000" } };
    await using project = new ComposeProject({ volumes: { "broker-3-data": small } });
    await project.up();
    const summary = await underCheckedLoad(project, async ({ untilOutOfSync, untilWritable }) => {
      const ballast = "/var/lib/kafka/data/ballast";
      const filling = project.shell("broker-3", `head -c 256M /dev/zero >${ballast}`);
      await expect(filling).rejects.toThrow("No space left on device");
      await untilOutOfSync(3);
      await untilWritable();
      await project.shell("broker-3", `rm ${ballast}`);
    });
    await context.annotate(summary);
  });

  test("256 MB per node suffice for a flood, a catch-up and a full read", async ({ annotate }) => {
    const everyService = { mem_limit: 256_000_000, memswap_limit: 256_000_000 };
    await using project = new ComposeProject({ everyService });
    await project.up();
    await using client = new Client({ bootstrap: project.bootstrap });
    await client.admin().createTopics([{ name: "flood", partitions: 6 }]);
    const summary = await underCheckedLoad(project, async () => {
      await Promise.all([1, 2, 3].map(() => flood(project, 200_000)));
      await project.compose("stop", "broker-2");
      expect((await inspect(project.container("broker-2"))).State.ExitCode).toBe(0);
      await Promise.all([1, 2].map(() => flood(project, 200_000)));
      await project.compose("start", "broker-2");
      await new ClusterView(client.admin(), "flood").untilInSync(120_000);
      expect(await countFlood(client)).toBe(1_000_000);
    });
    for (const service of project.services) {
      const { State } = await inspect(project.container(service));
      expect(State).toMatchObject({ Status: "running", OOMKilled: false });
      const peak = "grep -hs VmHWM /proc/[0-9]*/status | sort -nk2 | tail -n 1";
      await annotate(`${service} ${await project.shell(service, peak)}`);
    }
    await annotate(summary);
  });
});

/** Produces 1 KiB records as fast as the cluster accepts them. */
async function flood({ bootstrap }: ComposeProject, count: number): Promise<void> {
  await using client = new Client({ bootstrap });
  await using producer = client.producer();
  const record = { value: randomBytes(1024) };
  let failure: Error | null = null;
  const onDelivery = (error: Error | null): void => void (failure ??= error);
  for (let sent = 0; sent < count; sent++) {
    while (!producer.enqueue("flood", record, onDelivery)) {
      await producer.ready("flood");
      expect(failure).toBeNull();
    }
  }
  await producer.flush();
  expect(failure).toBeNull();
}

async function countFlood(client: Client): Promise<number> {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  let count = 0;
  for await (const batch of consumer.batches(["flood"])) count += [...batch].length;
  return count;
}
