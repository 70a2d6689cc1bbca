import { text } from "node:stream/consumers";
import { GenericContainer, Wait } from "testcontainers";
import { beforeAll, describe, expect, test } from "vitest";
import { buildImage, docker, hasEngineFor, imageName, inspect } from "./engine.ts";

// Tests a single container, started as Testcontainers users do, with the server as process 1.

function container(): GenericContainer {
  return new GenericContainer(imageName)
    .withEnvironment({ KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:9092" })
    .withWaitStrategy(Wait.forHealthCheck());
}

describe.skipIf(!(await hasEngineFor("the image alone")))("the image", () => {
  beforeAll(buildImage);

  test("adds less than 24 MB to its base", async ({ annotate }) => {
    const sizeMb = async (image: string) =>
      Number(await docker("image", "inspect", "--format", "{{.Size}}", image)) / 1e6;
    await docker("run", "--rm", "node:26-slim", "true"); // BuildKit does not export base images.
    const [ours, base] = [await sizeMb(imageName), await sizeMb("node:26-slim")];
    await annotate(`${ours.toFixed(1)} MB over a base of ${base.toFixed(1)} MB`);
    expect(ours - base).toBeLessThan(24);
  });

  test("names the variant in which a script can create key stores", async () => {
    const variant = `${imageName}:keytool`;
    const script =
      "cd /etc/kafka/secrets && openssl req -x509 -nodes -subj /CN=ca -keyout key -out ca.pem && " +
      "keytool -import -file ca.pem -keystore truststore.jks -storepass secret -noprompt && ls";
    await expect(docker("run", "--rm", imageName, "keytool")).rejects.toThrow("sordini:keytool");
    const base = `--build-arg=BASE=${imageName}`;
    await docker("build", "--file", "deploy/keytool.Dockerfile", base, "--tag", variant, "deploy");
    expect(await docker("run", "--rm", variant, "bash", "-c", script)).toContain("truststore.jks");
  });

  test("becomes healthy, and exits with 0 on SIGTERM", async ({ annotate }) => {
    await using started = await container().start();
    await docker("stop", "-t", "35", started.getId());
    const { ExitCode, StartedAt, Health } = (await inspect(started.getId())).State;
    expect(ExitCode).toBe(0);
    const healthy = Health.Log.find((check) => check.ExitCode === 0)!;
    await annotate(`healthy after ${Date.parse(healthy.End) - Date.parse(StartedAt)} ms`);
  });

  test("serves the schema registry and the console within 256 MB", async ({ annotate }) => {
    const limited = container().withExposedPorts(8080).withResourcesQuota({ memory: 0.25 });
    const listeners = { KAFKA_LISTENERS: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://localhost:9093" };
    await using started = await limited.withEnvironment(listeners).start();
    const url = `http://${started.getHost()}:${started.getMappedPort(8080)}`;
    const post = async (path: string, body: object) => {
      const headers = { "Content-Type": "application/json", "X-Sordini-Console": "1" };
      const response = await fetch(url + path, {
        method: "POST",
        headers,
        body: JSON.stringify(body),
      });
      return response.text();
    };
    const shell = (line: string) => docker("exec", started.getId(), "sh", "-c", line);

    const schema = 'syntax = "proto3"; message Order { string item = 1; }';
    const registration = { schemaType: "PROTOBUF", schema };
    expect(await post("/subjects/orders-value/versions", registration)).toContain('"id":1');
    await shell("sordini topic create orders");
    await shell(`echo '{"item":"teapot"}' | sordini produce orders --value-schema latest`);
    const decoders = { key: "auto", value: "auto" };
    const view = {
      topic: "orders",
      isolation: "read_committed",
      decoders,
      filter: "has(value.item)",
    };
    const page = { view, start: { at: "newest" }, limit: 10 };
    expect(await post("/ui/api/messages.page", page)).toContain("teapot");
    expect(await (await fetch(`${url}/ui/`)).text()).toContain("<title>");
    expect((await inspect(started.getId())).State).toMatchObject({ OOMKilled: false });
    await annotate(await shell("grep -hs VmRSS /proc/[0-9]*/status"));
  });

  test("uses the compile cache that was created at build time", async () => {
    const debug = { NODE_DEBUG: "sordini" };
    await using started = await container().withEnvironment(debug).start();
    await docker("stop", "-t", "35", started.getId());
    const log = await text(await started.logs());
    expect(log).toMatch(/lib\/run-server-\S+: used/);
    const findGrpc = "grep -l grpc-node-js/ lib/*.js";
    expect(log).toContain(`${await docker("run", "--rm", imageName, "sh", "-c", findGrpc)}: used`);
  });
});
