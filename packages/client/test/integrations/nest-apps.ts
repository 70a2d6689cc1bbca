import { Controller } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import {
  ClientKafka,
  ClientProxyFactory,
  Ctx,
  type KafkaContext,
  Payload,
  ServerKafka,
} from "@nestjs/microservices";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import kafkajs from "kafkajs";
import { lastValueFrom, toArray } from "rxjs";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import { Client, type Topic } from "../../src/index.ts";
import {
  SordiniClientProxy,
  type SordiniClientProxyOptions,
  SordiniServer,
  type SordiniServerOptions,
} from "../../src/integrations/nestjs.ts";

type Proxy = Pick<ClientKafka, "send" | "emit">;
type Decorator = (target: object, key: string, descriptor: PropertyDescriptor) => unknown;

/** Node cannot run decorator syntax, so this calls the decorators. The packed tests compile it. */
export function controller<Data = string>(
  decorators: readonly Decorator[],
  action: (data: Data, context: KafkaContext) => unknown,
) {
  class Handler {
    handle(data: Data, context: KafkaContext): unknown {
      return action(data, context);
    }
  }
  const { prototype } = Handler;
  Payload()(prototype, "handle", 0);
  Ctx()(prototype, "handle", 1);
  const descriptor = Object.getOwnPropertyDescriptor(prototype, "handle")!;
  for (const decorate of decorators) decorate(prototype, "handle", descriptor);
  Controller()(Handler);
  return Handler;
}

/** Sends a request, and returns all of its replies. */
export function request(proxy: Proxy, topic: Topic, data: unknown = "x"): Promise<unknown[]> {
  return lastValueFrom(proxy.send(topic, data).pipe(toArray()));
}

export function emit(proxy: Proxy, topic: Topic, data: unknown) {
  return lastValueFrom(proxy.emit<{ partition: number }[]>(topic, data));
}

/** Starts a cluster for the file, and returns factories for both transports. */
export function useNestApps() {
  let cluster: TestCluster;
  let sdk: Client;
  beforeAll(async () => {
    cluster = await startCluster({
      brokers: 1,
      settings: { "group.initial.rebalance.delay.ms": "0" },
    });
    sdk = new Client(cluster.clientOptions);
  });
  afterAll(async () => {
    await sdk.close();
    await cluster.close();
  });
  const nestOptions = (
    groupId: string,
    createPartitioner = kafkajs.Partitioners.DefaultPartitioner,
  ) => ({
    client: {
      brokers: cluster.kafkajsOptions.brokers,
      logLevel: 0,
      retry: { initialRetryTime: 50, retries: 10 },
    },
    consumer: { groupId, maxWaitTimeInMs: 50, heartbeatInterval: 100 },
    subscribe: { fromBeginning: true },
    producer: { createPartitioner },
  });
  return {
    sdk: () => sdk,
    clientOptions: () => cluster.clientOptions,
    createTopics: (names: string[], partitions = 1) =>
      sdk.admin().createTopics(names.map((name) => ({ name, partitions }))),
    sordiniServer: (
      groupId: string,
      controllers: object[],
      options: Partial<SordiniServerOptions> = {},
    ) => {
      const consumer = { groupId, ...options.consumer };
      const run = options.run ?? { retry: { attempts: Infinity, backoffMs: 20 } };
      return listen(
        new SordiniServer({ client: cluster.clientOptions, ...options, consumer, run }),
        controllers,
      );
    },
    nestServer: (groupId: string, controllers: object[]) =>
      listen(new ServerKafka(nestOptions(groupId)), controllers),
    sordiniProxy: (given: Partial<SordiniClientProxyOptions> = {}) => {
      const options = { client: cluster.clientOptions, ...given };
      return closeLater(
        ClientProxyFactory.create({
          customClass: SordiniClientProxy,
          options,
        }) as SordiniClientProxy,
      );
    },
    nestProxy: (...options: Parameters<typeof nestOptions>) =>
      closeLater(new ClientKafka(nestOptions(...options))),
  };
}

async function listen(strategy: ServerKafka, controllers: object[]) {
  const module = { module: class App extends Object {}, controllers: controllers as never[] };
  const app = await NestFactory.createMicroservice(module, {
    strategy,
    logger: false,
    abortOnError: false,
  });
  await closeLater(app).listen();
  return app;
}

function closeLater<T extends { close(): Promise<void> }>(resource: T): T {
  onTestFinished(() => resource.close());
  return resource;
}
