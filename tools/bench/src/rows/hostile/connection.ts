import { once } from "node:events";
import { connect, type TLSSocket } from "node:tls";
import type { Exchange } from "@sordini/sim/authorization";
import type { Cluster, ClusterUser } from "@sordini/testing";
import { apis, decodeResponse, encodeRequest, sdkSoftwareName } from "@sordini/wire";

/** A response above this size is received, but not decoded. */
const decodedBytesMax = 1 << 16;

/** A connection that has logged in as the SDK does, and sends one request at a time. */
export class RawConnection implements Disposable {
  /** The size of the latest response, or 0 if the broker has closed the connection instead. */
  responseBytes = 0;
  readonly #socket: TLSSocket;
  #chunks: Buffer[] = [];
  #receivedBytes = 0;
  #response = Promise.withResolvers<void>();

  private constructor(socket: TLSSocket) {
    this.#socket = socket;
    socket.on("error", () => undefined); // A "close" event follows.
    socket.on("close", () => this.#response.resolve());
    socket.on("data", (chunk: Buffer) => {
      if (this.#receivedBytes === 0) this.responseBytes = 4 + chunk.readInt32BE();
      if (this.responseBytes <= decodedBytesMax) this.#chunks.push(chunk);
      this.#receivedBytes += chunk.length;
      if (this.#receivedBytes >= this.responseBytes) this.#response.resolve();
    });
  }

  /** The cluster must have one broker, and use passwords. */
  static async open(cluster: Cluster, { name, password }: ClusterUser): Promise<RawConnection> {
    const [host, port] = cluster.bootstrap.split(":");
    const socket = connect({ host, port: Number(port), ca: cluster.security.ca.cert });
    await once(socket, "secureConnect");
    const connection = new RawConnection(socket.setNoDelay());
    const { exchange } = connection;
    const software = { clientSoftwareName: sdkSoftwareName, clientSoftwareVersion: "1" };
    await exchange(apis.apiVersions, 3, software);
    await exchange(apis.saslHandshake, 1, { mechanism: "PLAIN" });
    const authBytes = Buffer.from(`\0${name}\0${password}`);
    const login = await exchange(apis.saslAuthenticate, 1, { authBytes });
    if (login?.errorCode !== 0) throw new Error(`${name} could not log in`);
    return connection;
  }

  readonly exchange: Exchange = async (publicApi, apiVersion, body) => {
    const api = publicApi.withPrivateFields();
    [this.responseBytes, this.#receivedBytes, this.#chunks] = [0, 0, []];
    this.#response = Promise.withResolvers();
    const header = { apiVersion, correlationId: 0, clientId: "" };
    this.#socket.write(Buffer.concat(encodeRequest(api, header, body as never)));
    if (!this.#socket.destroyed) await this.#response.promise;
    if (this.#chunks.length === 0) return null;
    return decodeResponse(api, apiVersion, Buffer.concat(this.#chunks).subarray(4)).response;
  };

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }
}
