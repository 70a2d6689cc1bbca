import { assert, crc32c, errorName } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import type { Action, Authorizer, Broker, Caller, CompletedRequest } from "@sordini/broker";
import {
  aclHandlers,
  brokerAdminHandlers,
  clientHandlers,
  connectionHandlers,
  eventHandlers,
  groupHandlers,
  inspectionHandlers,
  lagHandlers,
  moveHandlers,
  quotaHandlers,
  schemaRegistryHandlers,
  transactionHandlers,
  userHandlers,
} from "@sordini/grpc-listener";
import { topicByName } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import {
  aclService,
  adminService,
  bytesOf,
  clientService,
  connectionService,
  eventService,
  groupService,
  inspectionService,
  lagService,
  type Method,
  moveService,
  quotaService,
  schemaRegistryService,
  transactionService,
  userService,
} from "@sordini/rpc";
import { type ConnectionIdentity, plaintextIdentity } from "@sordini/security";
import type { Api } from "@sordini/wire";
import { Chance } from "../../src/chance.ts";
import type { Shape } from "../../src/cluster/shape.ts";
import { listenerName } from "../../src/cluster/sim-node.ts";
import { InMemoryServer } from "../../src/network/in-memory-server.ts";
import { type KafkaEndpoint, KafkaSocket, type Response } from "../../src/network/kafka-socket.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

export const clientAddress = "guarded:1";
export const grpcMethods = {
  ...clientService,
  ...groupService,
  ...aclService,
  ...adminService,
  ...userService,
  ...eventService,
  ...inspectionService,
  ...lagService,
  ...moveService,
  ...quotaService,
  ...schemaRegistryService,
  ...connectionService,
  ...transactionService,
  // The transaction service has methods with the same names.
  findGroupCoordinator: groupService.findCoordinator,
  groupSession: groupService.session,
};

export interface GuardedClusterOptions {
  readonly shape?: Partial<Shape>;
  /** If it is set, the production authorizer enforces the ACLs, and `allows` has no effect. */
  readonly superUsers?: ReadonlySet<string>;
}

/** Sends a request on an open connection. Resolves to null if the broker closes it instead. */
export type Exchange = <A extends Api>(
  api: A,
  version: number,
  body: object,
) => Promise<Response<A> | null>;

/** One broker with an authorizer and an observer, and a client for each of its protocols. */
export class GuardedCluster {
  /** Decides the actions of this class's clients. Every other caller may do everything. */
  allows: (action: Action) => boolean = () => true;
  /** The identity of the next connections. */
  identity: ConnectionIdentity = plaintextIdentity;
  /** What the observer has seen of the latest request. */
  completed: CompletedRequest[] = [];
  /** The audit events of the latest request. */
  audited: AuditEvent[] = [];
  #small!: SmallCluster;

  static async start({ shape, superUsers }: GuardedClusterOptions = {}): Promise<GuardedCluster> {
    const guarded = new GuardedCluster();
    const isOther = ({ address }: Caller) => address !== clientAddress;
    const authorizer: Authorizer = {
      authorize: (caller, action) => isOther(caller) || guarded.allows(action),
      authorizeAny: (caller, operation, type) =>
        isOther(caller) ||
        guarded.allows({ operation, resource: { type, name: "*" }, isRequired: false }),
    };
    guarded.#small = await SmallCluster.started(
      { controllers: 1, brokers: 1, replicationFactor: 1, ...shape },
      {
        authorizer: superUsers === undefined ? authorizer : undefined,
        // These settings also enable the requests that manage ACLs.
        aclSettings: {
          superUsers: superUsers ?? new Set(),
          allowsEveryoneIfNoAclFound: superUsers === undefined,
          isAuditOnly: false,
        },
        audit: { record: (event) => void guarded.audited.push(event) },
        observer: {
          onCompleted: (request) => {
            if (!isOther(request.caller)) guarded.completed.push(request);
          },
        },
      },
    );
    await guarded.#small.pass(1_000);
    return guarded;
  }

  /** The id of `permanentTopic`. */
  get topicId(): string {
    return topicByName(this.#small.cluster.image, permanentTopic)?.topicId ?? "";
  }

  /** The simulated wall clock. A topic may refuse records whose timestamps are far from it. */
  get wallMs(): number {
    return this.#small.cluster.node(1).process?.wallMs() ?? 0;
  }

  /** The committed metadata. It is the same object until something changes. */
  get image(): object {
    return this.#small.cluster.image;
  }

  get broker(): Broker {
    const { broker } = this.#small.cluster.node(1);
    assert(broker !== null, "the broker is running");
    return broker;
  }

  killNode(nodeId: number): void {
    this.#small.cluster.node(nodeId).kill();
  }

  /** Advances virtual time. */
  pass(forMs: number): Promise<void> {
    return this.#small.pass(forMs);
  }

  /** Runs a task in the broker's process. */
  onBroker<T>(task: () => Promise<T>): Promise<T> {
    const { process } = this.#small.cluster.node(1);
    assert(process !== null, "the broker is running");
    return this.#run(process, task);
  }

  /** Sends one request through the Kafka listener, and returns its response. */
  kafka<A extends Api>(api: A, version: number, body: object) {
    return this.kafkaFrom(clientAddress, { api, version, body });
  }

  /** Like `kafka`, but the client has the given address. */
  kafkaFrom<A extends Api>(address: string, request: { api: A; version: number; body: object }) {
    const { api, version, body } = request;
    return this.connect((exchange) => exchange(api, version, body), address);
  }

  /** Opens a Kafka connection for the duration of `use`. */
  connect<T>(use: (exchange: Exchange) => Promise<T>, address = clientAddress): Promise<T> {
    const { cluster } = this.#small;
    const process = cluster.newClient();
    return this.#run(process, async () => {
      const socket = new KafkaSocket({
        network: cluster.network,
        process,
        chance: new Chance(1),
        brokerId: 1,
        address,
        endpoint: () => this.#kafkaEndpoint(),
        timeoutMs: 30_000,
      });
      const exchange: Exchange = (api, version, body) => {
        const response = socket.request(api, version, body as never);
        socket.flush();
        return response;
      };
      return use(exchange).finally(() => socket.close());
    });
  }

  /**
   * Sends a message to a gRPC method, and `laterRequest` 100 ms afterwards on the same stream.
   * Returns the first result, or the status as `errorCode`.
   */
  grpc(method: Method, request: object, laterRequest?: object): Promise<object> {
    const { broker, process } = this.#small.cluster.node(1);
    if (broker === null || process === null) throw new Error("The broker is not running");
    const server = new InMemoryServer();
    server.add(clientService, clientHandlers(broker.api, listenerName, process));
    server.add(groupService, groupHandlers(broker.api, listenerName));
    server.add(transactionService, transactionHandlers(broker.api, listenerName));
    server.add(eventService, eventHandlers(broker.api, listenerName));
    server.add(userService, userHandlers(broker.api, listenerName));
    server.add(aclService, aclHandlers(broker.api, listenerName));
    server.add(inspectionService, inspectionHandlers(broker.api, listenerName));
    server.add(lagService, lagHandlers(broker.api, listenerName));
    server.add(quotaService, quotaHandlers(broker.api, listenerName));
    server.add(schemaRegistryService, schemaRegistryHandlers(broker.api, listenerName));
    server.add(moveService, moveHandlers(broker.api, listenerName));
    server.add(adminService, brokerAdminHandlers(broker.api, listenerName));
    server.add(connectionService, connectionHandlers(broker.api, listenerName));
    return this.#run(process, () => {
      const { promise, resolve } = Promise.withResolvers<object>();
      const onMessage = (bytes: Buffer) => {
        const response = method.responseDeserialize(bytes) as {
          results?: unknown[];
          welcome?: object | null;
        };
        const isOnlyCredit = method === clientService.produce && response.results?.length === 0;
        if (!isOnlyCredit && !response.welcome) resolve(response);
      };
      const call = server.accept(method.path, {
        peer: clientAddress,
        identity: this.identity,
        message: onMessage,
        respond: onMessage,
        hasCapacity: () => true,
        end: (error) => resolve({ errorCode: error?.failure?.errorCode ?? -1 }),
      });
      const send = (message: object) =>
        call?.receive(bytesOf(method.requestSerialize(message as never)));
      send(request);
      if (laterRequest !== undefined) process.after(100, () => send(laterRequest));
      return promise.finally(() => call?.cancel());
    });
  }

  /** Returns the Kafka listener, which gives each new connection the current `identity`. */
  #kafkaEndpoint(): KafkaEndpoint | undefined {
    const endpoint = this.#small.cluster.node(1).kafkaEndpoint();
    if (endpoint === undefined) return undefined;
    const { identity } = this;
    const serve: KafkaEndpoint["server"]["serve"] = (accepted) =>
      endpoint.server.serve({ ...accepted, identity });
    return { ...endpoint, server: { serve } as KafkaEndpoint["server"] };
  }

  async #run<T>(process: { run(task: () => void): unknown }, send: () => Promise<T>): Promise<T> {
    this.completed = [];
    this.audited = [];
    const responses: T[] = [];
    process.run(() => void send().then((response) => responses.push(response)));
    await this.#small.until(() => responses.length > 0);
    return responses[0] as T;
  }
}

/** Returns the distinct errors anywhere in a response, sorted. */
export function errorsIn(response: unknown): string[] {
  const errors = new Set<string>();
  JSON.stringify(response, (key, value: unknown) => {
    const isErrorCode = key === "errorCode" || key === "partitionErrorCode";
    if (isErrorCode && value !== 0) errors.add(errorName(value as number));
    return value;
  });
  return [...errors].sort();
}

export function oneBatch(timestampMs = 0): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  builder.append({ value: "v" }, timestampMs);
  return builder.build({ crc32c });
}
