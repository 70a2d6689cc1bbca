import { type ErrorName, errorName, type Millis, type NodeId } from "@sordini/base";
import { type Api, apis, sdkSoftwareName } from "@sordini/wire";
import { KafkaSocket, type Request, type Response } from "../../network/kafka-socket.ts";
import type { ClusterClient } from "../cluster-client.ts";

/** A request in one version of its API. */
export interface KafkaRequest<A extends Api> {
  readonly api: A;
  readonly version: number;
  readonly body: Request<A>;
}

/** The key of a FindCoordinator request. */
export interface CoordinatorKey {
  readonly keyType: typeof groupKeyType | typeof transactionKeyType;
  readonly key: string;
}

export const groupKeyType = 0;
export const transactionKeyType = 1;

/** A connection's requests that the network holds back. */
interface Delayed {
  readonly api: Api | undefined;
  readonly brokerId: NodeId;
  readonly socket: KafkaSocket;
  readonly release: () => void;
}

const requestTimeoutMs: Millis = 1_000;
/** Connections are replaced now and then, so some transactions use several of them. */
const connectionLifetimesMs: readonly Millis[] = [1_500, 10_000];
const delayMsMax: Millis = 2_000;
/** No sequence number exposes a copy of these requests, so they are held back more often. */
const unsequencedApis = new Set<Api | undefined>([apis.endTxn, apis.txnOffsetCommit]);
const transactionVersion2Since = 5;
const movedErrors = new Set<ErrorName>(["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE"]);

/**
 * The connections of one Kafka client to the production listeners. As in Kafka's clients, each
 * starts with ApiVersions, and is abandoned when a request on it times out. Nothing is retried.
 *
 * The network holds back a fraction of the requests (F8). The client sees a timeout, and the
 * request arrives on the abandoned connection between two of the client's later requests.
 */
export class KafkaClient {
  readonly client: ClusterClient;
  /** True once the client has given up on a request to a coordinator. */
  hasUnansweredRequests = false;
  readonly #delayedFraction: number;
  readonly #usesPrivateFields: boolean;
  readonly #sockets = new Map<NodeId, KafkaSocket>();
  readonly #coordinators = new Map<CoordinatorKey, NodeId>();
  readonly #delayed = new Set<Delayed>();
  #socketCount = 0;

  constructor(client: ClusterClient, { delayedFraction = 0, usesPrivateFields = false } = {}) {
    this.client = client;
    this.#delayedFraction = delayedFraction;
    this.#usesPrivateFields = usesPrivateFields;
  }

  /** Pipelines the requests. A response is null if it did not arrive in time. */
  async send<A extends Api>(
    brokerId: NodeId,
    requests: readonly KafkaRequest<A>[],
  ): Promise<(Response<A> | null)[]> {
    const { chance } = this.client;
    const socket = await this.#socketTo(brokerId);
    if (socket === null) return requests.map(() => null);
    const responses = Promise.all(
      requests.map(({ api, version, body }) => socket.request(api, version, body)),
    );
    const api: Api | undefined = requests[0]?.api;
    if (chance.isHit(this.#delayedFraction * (unsequencedApis.has(api) ? 4 : 1))) {
      this.#sockets.delete(brokerId);
      const deliver = () => void this.#exchange(socket, responses).then(() => socket.close());
      this.#delay({ api, brokerId, socket }, deliver);
      return requests.map(() => null);
    }
    const received = await this.#exchange(socket, responses);
    await this.#releaseSomeAfter(api);
    return received;
  }

  /** Sends a request to a coordinator. Returns its error code, or null if there is no response. */
  async sendToCoordinator<A extends Api>(
    key: CoordinatorKey,
    request: KafkaRequest<A>,
    errorCodeOf: (response: Response<A>) => number | undefined,
  ): Promise<{ readonly error: ErrorName; readonly response: Response<A> } | null> {
    const coordinator = this.#coordinators.get(key) ?? (await this.findCoordinator(key));
    if (coordinator === null) return null;
    this.#coordinators.delete(key);
    this.#dropCopiesElsewhere(request, coordinator);
    const [response = null] = await this.send(coordinator, [request]);
    this.hasUnansweredRequests ||= response === null;
    if (response === null) return null;
    const error = errorName(errorCodeOf(response) ?? -1);
    if (!movedErrors.has(error)) this.#coordinators.set(key, coordinator);
    return { error, response };
  }

  /** Asks a random broker, which creates the internal topic if necessary. */
  async findCoordinator(body: CoordinatorKey): Promise<NodeId | null> {
    const { chance, cluster } = this.client;
    const socket = await this.#socketTo(chance.pick(cluster.brokerIds));
    if (socket === null) return null;
    const response = await this.#exchange(socket, socket.request(apis.findCoordinator, 3, body));
    return response?.errorCode === 0 ? response.nodeId : null;
  }

  /** Closes the connections. Requests that the network holds back still arrive. */
  close(): void {
    for (const socket of this.#sockets.values()) socket.close();
    this.#sockets.clear();
  }

  /**
   * In version 1, only the strict check promises to stop a copy whose retry went to another broker
   * (docs/limits/cluster.md#delayed-transaction-requests). Without that check, the network loses
   * such a copy.
   */
  #dropCopiesElsewhere({ api, version }: { api: Api; version: number }, brokerId: NodeId): void {
    if (this.client.cluster.shape.checksConnectionsStrictly) return;
    if (!unsequencedApis.has(api) || version >= transactionVersion2Since) return;
    for (const held of this.#delayed) {
      if (held.api !== api || held.brokerId === brokerId) continue;
      this.#delayed.delete(held);
      held.socket.close();
    }
  }

  /** Delivers some held requests. Old offsets wait for newer ones, which they could replace. */
  async #releaseSomeAfter(answered: Api | undefined): Promise<void> {
    const { chance, process } = this.client;
    const heldCount = this.#delayed.size;
    for (const { api, release } of this.#delayed) {
      const isDue =
        api === apis.txnOffsetCommit ? api === answered && chance.isHit(0.4) : chance.isHit(0.15);
      if (isDue) release();
    }
    if (this.#delayed.size < heldCount) await process.sleep(chance.within(0, 20));
  }

  #delay(held: Omit<Delayed, "release">, deliver: () => void): void {
    const { api } = held;
    const { chance, cluster, process } = this.client;
    const release = (): void => {
      if (!this.#delayed.delete(delayed)) return;
      cluster.counts.add(`${api?.name} requests delayed`);
      cluster.world.note(`client ${process.nodeId}: the held ${api?.name} goes on`);
      deliver();
    };
    cluster.world.note(`client ${process.nodeId}: ${api?.name} is held`);
    const delayed = { ...held, release };
    this.#delayed.add(delayed);
    process.after(chance.within(0, delayMsMax), release);
  }

  async #exchange<T>(socket: KafkaSocket, responses: Promise<T>): Promise<T> {
    if (socket.isOpen) socket.flush();
    const timer = this.client.process.after(requestTimeoutMs, () => socket.close());
    const received = await responses;
    timer.cancel();
    return received;
  }

  async #socketTo(brokerId: NodeId): Promise<KafkaSocket | null> {
    const known = this.#sockets.get(brokerId);
    if (known?.isOpen === true) return known;
    const { chance, cluster, process } = this.client;
    const socket = new KafkaSocket({
      network: cluster.network,
      process,
      chance,
      brokerId,
      address: `client-${process.nodeId}:${this.#socketCount++}`,
      endpoint: () => cluster.node(brokerId).kafkaEndpoint(),
      timeoutMs: chance.pick(connectionLifetimesMs),
    });
    this.#sockets.set(brokerId, socket);
    const software = { clientSoftwareName: sdkSoftwareName, clientSoftwareVersion: "1" };
    const [version, body] = this.#usesPrivateFields ? [3, software] : [0, {}];
    await this.#exchange(socket, socket.request(apis.apiVersions, version, body));
    return socket.isOpen ? socket : null;
  }
}
