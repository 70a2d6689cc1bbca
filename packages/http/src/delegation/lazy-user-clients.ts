import type { Caller } from "@sordini/broker";
import type { ClientApi } from "@sordini/client";
import { ServerError } from "@sordini/server-config/server-error";
import type { UserClients, UserClientsOptions } from "./user-clients.ts";

/** Loads the SDK when the first user needs a client, so that an unused SDK costs no memory. */
export class LazyUserClients {
  readonly #options: UserClientsOptions;
  #loaded: Promise<UserClients> | null = null;
  #isClosed = false;

  constructor(options: UserClientsOptions) {
    this.#options = options;
  }

  /** Rejects with ServerError after `close`. */
  readonly clientFor = async (caller: Caller): Promise<ClientApi> => {
    this.#loaded ??= import("./user-clients.ts").then(
      ({ UserClients }) => new UserClients(this.#options),
    );
    const clients = await this.#loaded;
    if (this.#isClosed) throw new ServerError("The node is shutting down; use another node");
    return clients.clientFor(caller);
  };

  async close(): Promise<void> {
    this.#isClosed = true;
    await (await this.#loaded)?.close();
  }
}
