// Makes a local cluster look like a hosted service: TLS with SNI, a login, its API versions
// and its policy for topics.
import { once } from "node:events";
import { type AddressInfo, connect, type Socket } from "node:net";
import { createServer, type Server, type TLSSocket } from "node:tls";
import { createCa, issueNodeCertificate } from "@sordini/security/certificates";
import {
  apis,
  decodeRequest,
  decodeResponse,
  encodeRequest,
  encodeResponse,
  openRequest,
} from "@sordini/wire";
import type { MaxVersions } from "./api-versions.ts";
import type { TopicPolicy } from "./topic-policies.ts";

export interface Service {
  readonly mechanism: "PLAIN" | "OAUTHBEARER";
  /** Returns the principal for the client's SASL message, or null to refuse it. */
  readonly principalOf: (message: string) => string | null;
  readonly maxVersions: MaxVersions;
  /** The level of the feature `metadata.version`, by which the SDK recognizes Kafka 4. */
  readonly metadataVersion?: number;
  readonly topics?: TopicPolicy;
  readonly sessionLifetimeMs?: number;
  readonly requestBytesMax?: number;
}

interface Session {
  principal: string | null;
  expiresAtMs: number;
  readonly forward: (request: Uint8Array) => Promise<Uint8Array>;
}

const host = "localhost";
const lengthBytes = 4;
const authenticationFailed = 58;
const policyViolation = 44;

export class Gateway {
  /** The rules of the service that a client has broken. Each has closed a connection. */
  readonly violations: string[] = [];
  readonly renewals = { accepted: 0, refused: 0 };
  readonly #service: Service;
  readonly #maxVersions: ReadonlyMap<number, number>;
  /** By the port of the broker behind each. */
  readonly #servers = new Map<number, Server>();

  constructor(service: Service) {
    this.#service = service;
    const entries = Object.entries(service.maxVersions) as [keyof typeof apis, number][];
    this.#maxVersions = new Map(entries.map(([name, version]) => [apis[name].key, version]));
  }

  /** Listens once for each of the cluster's brokers, and returns the options of a client. */
  async listen(brokers: string) {
    const ca = await createCa();
    const { cert, key } = await issueNodeCertificate(ca, { nodeId: 1, hosts: [host] });
    const ports = brokers.split(",").map((address) => Number(address.split(":")[1]));
    for (const port of ports) {
      const server = createServer(
        { cert, key, noDelay: true },
        (socket) => void this.#serve(socket, port),
      );
      this.#servers.set(port, server);
      await once(server.listen(0, "127.0.0.1"), "listening");
    }
    const bootstrap = ports.map((port) => `${host}:${this.#advertise({ port }).port}`).join();
    return { bootstrap, tls: { ca: ca.cert } };
  }

  close(): void {
    for (const server of this.#servers.values()) server.close();
  }

  async #serve(client: TLSSocket, port: number): Promise<void> {
    const broker = connect({ port, host: "127.0.0.1", noDelay: true });
    const close = () => [client, broker].forEach((socket) => socket.destroy());
    for (const socket of [client, broker]) socket.on("error", close).on("close", close);
    const responses = framesOf(broker);
    const forward = async (request: Uint8Array) => {
      broker.write(request);
      const { value } = await responses.next();
      if (value === undefined) throw new Error("The broker has closed the connection");
      return value;
    };
    const session: Session = { principal: null, expiresAtMs: 0, forward };
    try {
      this.#require(client.servername === host, "The client sent no SNI");
      for await (const frame of framesOf(client)) {
        client.write(Buffer.concat(await this.#respond(frame, session)));
      }
    } catch {
      // Either side has disconnected, or a violation has been recorded.
      close();
    }
  }

  async #respond(frame: Uint8Array, session: Session): Promise<Uint8Array[]> {
    const { mechanism, requestBytesMax = Infinity } = this.#service;
    const incoming = openRequest(frame.subarray(lengthBytes));
    const { header } = incoming;
    const { apiKey, apiVersion } = header;
    const isAnnounced = apiVersion <= (this.#maxVersions.get(apiKey) ?? -1);
    this.#require(isAnnounced, `Version ${apiVersion} of API ${apiKey} was not announced`);
    this.#require(frame.length <= requestBytesMax, `A request has ${frame.length} bytes`);
    if (apiKey === apis.apiVersions.key) {
      const apiKeys = Array.from(this.#maxVersions, ([key, maxVersion]) => ({
        apiKey: key,
        minVersion: 0,
        maxVersion,
      }));
      const { metadataVersion: level } = this.#service;
      const finalizedFeatures =
        level === undefined
          ? []
          : [{ name: "metadata.version", minVersionLevel: level, maxVersionLevel: level }];
      return encodeResponse(apis.apiVersions, header, { errorCode: 0, apiKeys, finalizedFeatures });
    }
    if (apiKey === apis.saslHandshake.key) {
      const requested = decodeRequest(apis.saslHandshake, incoming).mechanism;
      this.#require(requested === mechanism, `The client requested ${requested}`);
      return encodeResponse(apis.saslHandshake, header, { errorCode: 0, mechanisms: [mechanism] });
    }
    if (apiKey === apis.saslAuthenticate.key) {
      const { authBytes } = decodeRequest(apis.saslAuthenticate, incoming);
      return encodeResponse(apis.saslAuthenticate, header, this.#logIn(authBytes, session));
    }
    this.#require(performance.now() < session.expiresAtMs, "A request has no valid login");
    if (apiKey === apis.createTopics.key) return this.#createTopics(incoming, session);
    const received = await session.forward(frame);
    const body = received.subarray(lengthBytes);
    if (apiKey === apis.describeConfigs.key) {
      const { response } = decodeResponse(apis.describeConfigs, apiVersion, body);
      const { reported = {} } = this.#service.topics ?? {};
      const results = response.results.map((result) => ({
        ...result,
        configs: result.configs.map((each) => ({
          ...each,
          value: reported[each.name] ?? each.value,
        })),
      }));
      return encodeResponse(apis.describeConfigs, header, { ...response, results });
    }
    if (apiKey === apis.metadata.key) {
      const { response } = decodeResponse(apis.metadata, apiVersion, body);
      const brokers = response.brokers.map((each) => this.#advertise(each));
      return encodeResponse(apis.metadata, header, { ...response, brokers });
    }
    if (apiKey !== apis.findCoordinator.key) return [received];
    const { response } = decodeResponse(apis.findCoordinator, apiVersion, body);
    const coordinators = response.coordinators.map((each) => this.#advertise(each));
    return encodeResponse(
      apis.findCoordinator,
      header,
      this.#advertise({ ...response, coordinators }),
    );
  }

  /** Forwards the topics that the service's policy allows, and refuses the others. */
  async #createTopics(incoming: ReturnType<typeof openRequest>, { forward }: Session) {
    const { header } = incoming;
    const { allows = () => true } = this.#service.topics ?? {};
    const request = decodeRequest(apis.createTopics, incoming);
    const refusals = request.topics.flatMap(({ name, configs }) => {
      const refused = configs.find((each) => !allows(each.name, each.value ?? ""));
      if (refused === undefined) return [];
      const errorMessage = `The policy does not allow ${refused.name}=${refused.value}`;
      return [{ name, errorCode: policyViolation, errorMessage }];
    });
    const topics = request.topics.filter(({ name }) =>
      refusals.every((each) => each.name !== name),
    );
    const allowed = encodeRequest(apis.createTopics, header, { ...request, topics });
    const body = (await forward(Buffer.concat(allowed))).subarray(lengthBytes);
    const { response } = decodeResponse(apis.createTopics, header.apiVersion, body);
    const results = refusals.map((each) => ({ ...each, topicId: "A".repeat(22) }));
    return encodeResponse(apis.createTopics, header, { topics: [...response.topics, ...results] });
  }

  /** Like Kafka, this refuses a renewal that changes the principal (KIP-368). */
  #logIn(message: Uint8Array, session: Session) {
    const { principalOf, sessionLifetimeMs = 0 } = this.#service;
    const principal = principalOf(Buffer.from(message).toString());
    const isAccepted = principal !== null && principal === (session.principal ?? principal);
    if (session.principal !== null) this.renewals[isAccepted ? "accepted" : "refused"]++;
    session.principal ??= principal;
    session.expiresAtMs = isAccepted ? performance.now() + (sessionLifetimeMs || Infinity) : 0;
    const errorCode = isAccepted ? 0 : authenticationFailed;
    return { errorCode, errorMessage: null, authBytes: new Uint8Array(), sessionLifetimeMs };
  }

  #advertise<Endpoint extends { readonly port: number }>(endpoint: Endpoint): Endpoint {
    const address = this.#servers.get(endpoint.port)?.address() as AddressInfo | undefined;
    return address ? { ...endpoint, host, port: address.port } : endpoint;
  }

  #require(condition: boolean, violation: string): void {
    if (condition) return;
    this.violations.push(violation);
    throw new Error(violation);
  }
}

/** Yields each message together with its length prefix. */
async function* framesOf(socket: Socket): AsyncGenerator<Uint8Array, undefined> {
  let buffered = Buffer.alloc(0);
  for await (const chunk of socket) {
    buffered = Buffer.concat([buffered, chunk]);
    while (buffered.length >= lengthBytes) {
      const end = lengthBytes + buffered.readInt32BE();
      if (buffered.length < end) break;
      yield buffered.subarray(0, end);
      buffered = buffered.subarray(end);
    }
  }
}
