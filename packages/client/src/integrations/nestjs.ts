import {
  type DynamicModule,
  type FactoryProvider,
  Inject,
  Logger,
  type ModuleMetadata,
  SetMetadata,
} from "@nestjs/common";
import { DiscoveryModule, DiscoveryService, MetadataScanner, Reflector } from "@nestjs/core";
import {
  Client,
  type ClientLogger,
  type ClientOptions,
  type Consumer,
  type ConsumerOptions,
  type Handler,
  type ProducerOptions,
  type RunOptions,
  SordiniError,
  type Sources,
  type Topic,
  type TransactionalRunOptions,
} from "../index.ts";

/** The options of the `Client`, which logs through Nest's logger by default, and of the module. */
export interface SordiniModuleOptions extends ClientOptions {
  /** The options of the producer that `@InjectProducer()` injects. */
  readonly producer?: ProducerOptions;
  /**
   * Called when the consumer of a `@Consume` method has stopped with an error. By default the error
   * is an unhandled rejection, so that the process ends rather than runs without its consumer.
   */
  readonly onConsumerError?: (error: Error) => void;
}

/** Computes the options from other providers, such as `ConfigService`. */
export type SordiniModuleAsyncOptions = Pick<ModuleMetadata, "imports"> &
  Pick<FactoryProvider<SordiniModuleOptions>, "inject" | "useFactory">;

/** The options of a consumer in a group. */
export interface ConsumeOptions extends ConsumerOptions {
  readonly group: string;
  /** The options of `consumer.run`: concurrency, retries, dead letters and exactly-once. */
  readonly run?: RunOptions | TransactionalRunOptions;
}

/** The injection token of the shared producer, for `inject` and `overrideProvider`. */
export const producerToken: symbol = Symbol("SordiniProducer");
const optionsToken = Symbol("SordiniModuleOptions");
const subscriptionKey = Symbol("SordiniSubscription");

interface Subscription {
  readonly topics: Sources<Topic | RegExp>;
  readonly options: ConsumeOptions;
}

/** Injects the application's shared `Producer`. */
export function InjectProducer(): PropertyDecorator & ParameterDecorator {
  return Inject(producerToken);
}

/**
 * Makes a method of a singleton provider or controller the handler of `consumer.run`. Each method
 * has its own consumer, which runs from the application's bootstrap until its shutdown.
 */
export function Consume(topics: Sources<Topic | RegExp>, options: ConsumeOptions): MethodDecorator {
  return SetMetadata(subscriptionKey, { topics, options } satisfies Subscription);
}

/** A global module that provides a `Client` and a producer, and runs the `@Consume` methods. */
// oxlint-disable-next-line typescript/no-extraneous-class -- Nest identifies a module by its class.
export class SordiniModule {
  /** Configures the module. Import the result once, in the root module. */
  static forRoot(options: SordiniModuleOptions): DynamicModule {
    return SordiniModule.forRootAsync({ useFactory: () => options });
  }

  /** Like `forRoot`, but a factory returns the options. */
  static forRootAsync({ imports = [], ...factory }: SordiniModuleAsyncOptions): DynamicModule {
    return {
      module: SordiniModule,
      global: true,
      imports: [DiscoveryModule, ...imports],
      providers: [
        { provide: optionsToken, ...factory },
        { provide: Client, inject: [optionsToken], useFactory: createClient },
        {
          provide: producerToken,
          inject: [Client, optionsToken],
          useFactory: (client: Client, { producer }: SordiniModuleOptions) =>
            client.producer(producer),
        },
        {
          provide: ClientLifecycle,
          inject: [Client, DiscoveryService, optionsToken],
          useFactory: (...injected: ConstructorParameters<typeof ClientLifecycle>) =>
            new ClientLifecycle(...injected),
        },
      ],
      exports: [Client, producerToken],
    };
  }
}

function createClient(options: SordiniModuleOptions): Client {
  const { producer: _producer, onConsumerError: _onError, ...clientOptions } = options;
  const nest = new Logger("Sordini");
  const logger: ClientLogger = {
    debug: (fields, message) => nest.verbose({ message, ...fields }),
    info: (fields, message) => nest.log({ message, ...fields }),
    warn: (fields, message) => nest.warn({ message, ...fields }),
  };
  return new Client({ logger, ...clientOptions });
}

class ClientLifecycle {
  readonly #client: Client;
  readonly #discovery: DiscoveryService;
  readonly #options: SordiniModuleOptions;
  readonly #consumers: Consumer[] = [];

  constructor(client: Client, discovery: DiscoveryService, options: SordiniModuleOptions) {
    this.#client = client;
    this.#discovery = discovery;
    this.#options = options;
  }

  onApplicationBootstrap(): void {
    const { onConsumerError } = this.#options;
    for (const { name, topics, options, handler } of findHandlers(this.#discovery)) {
      const { run, ...consumerOptions } = options;
      const consumer = this.#client.consumer(consumerOptions);
      this.#consumers.push(consumer);
      void consumer.run(topics, handler, run).catch(async (cause: unknown) => {
        await consumer.close();
        const error = new Error(`The consumer of ${name} has stopped`, { cause });
        if (onConsumerError === undefined) throw error;
        onConsumerError(error);
      });
    }
  }

  /** The consumers stop in the first phase of the shutdown, while their handlers can still send. */
  async onModuleDestroy(): Promise<void> {
    await Promise.all(this.#consumers.map((consumer) => consumer.close()));
  }

  onApplicationShutdown(): Promise<void> {
    return this.#client.close();
  }
}

/** Returns the `@Consume` methods. Throws INVALID_CONFIG if one does not belong to a singleton. */
function findHandlers(discovery: DiscoveryService) {
  const wrappers = [...discovery.getProviders(), ...discovery.getControllers()];
  // An instance can be provided under several tokens.
  const byInstance = new Map(wrappers.map((wrapper) => [wrapper.instance as unknown, wrapper]));
  return [...byInstance].flatMap(([instance, wrapper]) => {
    if (typeof instance !== "object" || instance === null) return [];
    const prototype = Object.getPrototypeOf(instance) as Record<string, Handler<unknown>>;
    return new MetadataScanner().getAllMethodNames(prototype).flatMap((key) => {
      const method = prototype[key] as Handler<unknown>;
      const subscription = new Reflector().get<Subscription | undefined>(subscriptionKey, method);
      if (subscription === undefined) return [];
      const name = `${instance.constructor.name}.${key}`;
      if (wrapper.isTransient || !wrapper.isDependencyTreeStatic()) {
        throw new SordiniError(
          "INVALID_CONFIG",
          `The class of ${name} must be a singleton with no request-scoped dependency`,
        );
      }
      return [{ ...subscription, name, handler: method.bind(instance) }];
    });
  });
}
