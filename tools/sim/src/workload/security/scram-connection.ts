import { type ErrorName, errorName, type NodeId } from "@sordini/base";
import { startLogin } from "@sordini/security/sasl-client";
import { type Api, apis } from "@sordini/wire";
import { checkLogin, checkStillLoggedIn } from "../../checkers/security/access-rules.ts";
import { KafkaSocket, type Request, type Response } from "../../network/kafka-socket.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { credentialOf, deterministicCrypto, mechanism, type Password } from "./accounts.ts";
import type { BrokerWatch, Mark } from "./broker-watch.ts";
import type { ClusterSecurity } from "./cluster-security.ts";

export interface ScramConnectionOptions {
  readonly client: ClusterClient;
  readonly security: ClusterSecurity;
  readonly brokerId: NodeId;
  readonly address: string;
  readonly user: string;
  readonly password: Password;
}

const lifetimeMs = 4_000;

/** A Kafka connection that has logged in with SCRAM. It checks that its user's deletion ends it. */
export class ScramConnection {
  readonly address: string;
  readonly user: string;
  /** The broker process at the other end. */
  readonly watch: BrokerWatch;
  readonly #socket: KafkaSocket;
  readonly #loggedIn: Mark;

  private constructor(options: ScramConnectionOptions, socket: KafkaSocket, watch: BrokerWatch) {
    this.address = options.address;
    this.user = options.user;
    this.watch = watch;
    this.#socket = socket;
    this.#loggedIn = watch.mark();
  }

  /** Connects and logs in, and checks the outcome. Resolves to null if either step fails. */
  static async open(options: ScramConnectionOptions): Promise<ScramConnection | null> {
    const { client, security, brokerId, address, user, password } = options;
    const { cluster, process, chance } = client;
    const accepted = Promise.withResolvers<{ watch: BrokerWatch; since: Mark }>();
    const socket = new KafkaSocket({
      network: cluster.network,
      process,
      chance,
      brokerId,
      address,
      endpoint: () => cluster.node(brokerId).kafkaEndpoint(),
      timeoutMs: lifetimeMs,
      openSession: (connection) => {
        const { sasl, watch } = security.of(cluster.brokerAt(brokerId));
        accepted.resolve({ watch, since: watch.mark() });
        return sasl.open(connection);
      },
    });
    const outcome = await logIn(socket, options);
    if (outcome !== "NONE") socket.close();
    if (outcome === null) return null;
    const { watch, since } = await accepted.promise;
    const isAccepted = outcome === "NONE";
    const { storedKey } = credentialOf(user, password);
    checkLogin(watch.statesSince(since), { user, storedKey, isAccepted });
    cluster.counts.add(isAccepted ? "SCRAM logins accepted" : "SCRAM logins refused");
    return isAccepted ? new ScramConnection(options, socket, watch) : null;
  }

  get isOpen(): boolean {
    return this.#socket.isOpen;
  }

  /** Sends one request. Resolves to null if the connection ends before the response. */
  async request<A extends Api>(
    api: A,
    version: number,
    body: Request<A>,
  ): Promise<Response<A> | null> {
    const statesBeforeSending = this.watch.statesSince(this.#loggedIn);
    const response = await send(this.#socket, () => this.#socket.request(api, version, body));
    if (response !== null) checkStillLoggedIn(statesBeforeSending, this.user);
    return response;
  }

  close(): void {
    this.#socket.close();
  }
}

/** Resolves to the error of the login, or to null if the connection ends first. */
async function logIn(
  socket: KafkaSocket,
  { client, user: username, password }: ScramConnectionOptions,
): Promise<ErrorName | null> {
  const crypto = deterministicCrypto(client.chance.rng);
  const exchange = await startLogin({ mechanism: "scram-sha-256", username, password }, crypto);
  void socket.request(apis.saslHandshake, 1, { mechanism });
  let message: Uint8Array | null = exchange.firstMessage;
  while (message !== null) {
    const request = { authBytes: message };
    const response = await send(socket, () => socket.request(apis.saslAuthenticate, 2, request));
    if (response === null) return null;
    if (response.errorCode !== 0) return errorName(response.errorCode);
    message = await exchange.step(response.authBytes);
  }
  return "NONE";
}

async function send<T>(socket: KafkaSocket, queue: () => Promise<T | null>): Promise<T | null> {
  if (!socket.isOpen) return null;
  const response = queue();
  socket.flush();
  return response;
}
