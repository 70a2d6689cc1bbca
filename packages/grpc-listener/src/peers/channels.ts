import { type Client, connectivityState } from "@grpc/grpc-js";
import { type Endpoint, formatEndpoint } from "@sordini/base";
import { openChannel } from "@sordini/rpc";
import type { ClientSecurity } from "@sordini/security";
import type { InputGuard } from "../input-guard.ts";

/** The dependencies of a stream to another node. */
export interface Connections {
  readonly channels: Channels;
  readonly inputGuard: InputGuard;
}

/** Keeps one connection per address, and opens it on first use. */
export class Channels {
  readonly #clients = new Map<string, Client>();
  readonly #security: ClientSecurity;

  constructor(security: ClientSecurity = {}) {
    this.#security = security;
  }

  to(target: Endpoint): Client {
    const address = formatEndpoint(target);
    const known = this.#clients.get(address);
    if (known !== undefined) return known;
    const client = openChannel(target, { security: this.#security });
    this.#clients.set(address, client);
    return client;
  }

  /** Skips the reconnect backoff of a failed connection, because the target is known to be up. */
  retry(target: Endpoint): void {
    const address = formatEndpoint(target);
    const client = this.#clients.get(address);
    const state = client?.getChannel().getConnectivityState(false);
    if (state !== connectivityState.TRANSIENT_FAILURE) return;
    this.forget(target);
  }

  /** Closes the connection to this address, if there is one. */
  forget(target: Endpoint): void {
    const address = formatEndpoint(target);
    this.#clients.get(address)?.close();
    this.#clients.delete(address);
  }

  close(): void {
    for (const client of this.#clients.values()) client.close();
    this.#clients.clear();
  }
}
