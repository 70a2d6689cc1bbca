import { setTimeout as sleep } from "node:timers/promises";
import { Logger } from "@nestjs/common";
import { NestApplicationContext, NestFactory } from "@nestjs/core";
import { EventPattern } from "@nestjs/microservices";
import { expect, onTestFinished, test, vi } from "vitest";
import { Client, json } from "../../src/index.ts";
import { SordiniModule, SordiniServer } from "../../src/integrations/nestjs.ts";
import { lacksQueues } from "../queue/support.ts";
import { controller, useNestApps } from "./nest-apps.ts";

const { sdk, clientOptions, createTopics, sordiniServer } = useNestApps();

test.skipIf(lacksQueues).each(["first", "last"])(
  "imported %s, it stops handlers first and sends last",
  async (name) => {
    await createTopics([name, `${name}.out`]);
    await sdk().producer().send(name, { value: "x" });
    const events: string[] = [];
    const send = async (value: string) => {
      events.push(value);
      await client.producer().send(`${name}.out`, { value });
    };
    const handle = async () => {
      events.push("started");
      while ([consumer, queue, server].some((each) => each.probe().isReady)) await sleep(5);
      await send("handled");
    };
    class Database {
      onModuleDestroy = () => send("destroy");
      onApplicationShutdown = () => send("shutdown");
    }
    const imports = [SordiniModule.forRoot(clientOptions()), { module: Database, global: true }];
    if (name === "last") imports.reverse();
    const controllers = [controller([EventPattern(name)], handle)];
    const server = new SordiniServer({
      client: clientOptions(),
      consumer: { groupId: name, from: "earliest" },
    });
    const app = await NestFactory.createMicroservice(
      { module: class App extends Database {}, imports, controllers },
      { strategy: server, logger: false },
    );
    const client: Client = app.get(Client);
    const consumer = client.consumer({ group: `${name}.billing`, from: "earliest" });
    const queue = client.queue(name);
    const running = [consumer.run(name, handle), queue.run(handle), app.listen()];
    await expect.poll(() => events).toHaveLength(3);
    await running[2];
    // Unlike `app.close`, a signal or a hybrid application runs hooks before it closes the server.
    await NestApplicationContext.prototype.close.call(app);
    await Promise.all(running);
    expect(events.slice(3).join()).toBe(
      "handled,handled,handled,destroy,destroy,shutdown,shutdown",
    );
    expect(
      await sdk()
        .admin()
        .listOffsets([`${name}.out`], "latest"),
    ).toMatchObject([{ offset: 7 }]);
    expect(() => client.producer()).toThrow("closed");
  },
);

test("Nest's logger gets repeated failures once, without the record's content", async () => {
  const spies = [vi.spyOn(Logger.prototype, "error"), vi.spyOn(Logger.prototype, "warn")];
  onTestFinished(() => void vi.restoreAllMocks());
  let failures = 0;
  const strict = controller([EventPattern({ name: "strict", value: json() })], () => {});
  const run = { retry: { attempts: Infinity, backoffMs: 5 }, onError: () => failures++ };
  await sordiniServer("strict", [strict], { run });
  await sdk().producer().send("strict", { value: "secret" });
  await expect.poll(() => failures).toBeGreaterThan(2);
  const lines = spies.flatMap(({ mock }) => mock.calls.map((call) => JSON.stringify(call)));
  expect(lines.filter((line) => line.includes("A handler"))).toEqual([
    expect.stringContaining("run.deadLetter"),
  ]);
  expect(lines.join()).not.toContain("secret");
});
