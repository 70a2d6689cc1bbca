import { assert, crc32c, sleep, type Timers } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import type { Action, Authorizer, Broker, Caller, CompletedRequest } from "@sordini/broker";
import { topicByName } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { type ConnectionIdentity, plaintextIdentity } from "@sordini/security";
import { Chance } from "@sordini/toolkit/chance";
import { type Api, apis, sdkSoftwareName } from "@sordini/wire";
import { type Exchange, sendCall } from "../../src/authorization/index.ts";
import type { Shape } from "../../src/cluster/shape.ts";
import { type KafkaEndpoint, KafkaSocket } from "../../src/network/kafka-socket.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

export { errorsIn, type Exchange, sendCall } from "../../src/authorization/index.ts";

export const clientAddress = "guarded:1";

export interface GuardedClusterOptions {
  readonly shape?: Partial<Shape>;
  /** If it is set, the production authorizer enforces the ACLs, and `allows` has no effect. */
  readonly superUsers?: ReadonlySet<string>;
}

/** One broker with an authorizer and an observer, and a client that sends raw requests. */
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

  /** Sends one request, and closes the connection 100 ms later without awaiting the response. */
  abandon(api: Api, version: number, body: object): Promise<void> {
    return this.connect((exchange, timers) => {
      void exchange(api, version, body);
      return sleep(timers, 100);
    });
  }

  /** Opens a Kafka connection for the duration of `use`. */
  connect<T>(
    use: (exchange: Exchange, timers: Timers) => Promise<T>,
    address = clientAddress,
  ): Promise<T> {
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
      return use(exchange, process).finally(() => socket.close());
    });
  }

  /** Like `connect`, but the connection has the private APIs and fields. */
  asSdk<T>(use: (exchange: Exchange) => Promise<T>): Promise<T> {
    return this.connect(async (exchange) => {
      const software = { clientSoftwareName: sdkSoftwareName, clientSoftwareVersion: "1" };
      await exchange(apis.apiVersions, 3, software);
      this.completed = [];
      return use((api, version, body) => exchange(api.withPrivateFields(), version, body));
    });
  }

  /** Like `sendCall`, on a new connection. */
  call(name: string, request: object = {}): Promise<unknown> {
    return this.asSdk((exchange) => sendCall(exchange, name, request));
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

export function oneBatch(timestampMs = 0): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  builder.append({ value: "v" }, timestampMs);
  return builder.build({ crc32c });
}
