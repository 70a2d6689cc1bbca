import { type Clock, withoutPort } from "@sordini/base";
import type { ConnectionDescription, ConnectionTable } from "@sordini/broker";
import type { Delegation } from "@sordini/peers/rpc";
import { type ConnectionIdentity, principalOf } from "@sordini/security";
import { closedPlaintextMax, closedPlaintextMs } from "./limits.ts";

export interface RegisteredConnection
  extends Pick<ConnectionDescription, "address" | "listener" | "protocol"> {
  readonly identity: ConnectionIdentity;
}

/** Receives what the listener learns about one connection. */
export interface ConnectionEvents {
  readonly onIdle: (isIdle: boolean) => void;
  readonly onClientId: (clientId: string) => void;
  /** Lists the user of a delegated call until the returned function is called. */
  readonly onDelegatedCall: (user: Delegation) => () => void;
  readonly onClosed: () => void;
}

interface OpenConnection extends RegisteredConnection {
  clientId: string;
  /** Null while a request or a stream is in flight. */
  idleSinceMs: number | null;
}

/**
 * Knows the open connections of all listeners, and remembers who has used plaintext. An operator
 * needs both to tell whether TLS can be required, because some clients connect only now and then.
 */
export class ConnectionRegistry implements ConnectionTable {
  readonly #clock: Pick<Clock, "wallMs">;
  readonly #open = new Set<OpenConnection>();
  /** The open calls that other brokers make on behalf of their HTTP users. */
  readonly #delegatedCalls = new Set<Delegation & { readonly isEncrypted: boolean }>();
  /** The last connection of each plaintext client, with the oldest first. */
  readonly #closed = new Map<string, ConnectionDescription>();

  constructor(clock: Pick<Clock, "wallMs">) {
    this.#clock = clock;
  }

  get count(): number {
    return this.#open.size + this.#delegatedCalls.size + this.#closed.size;
  }

  /** Adds a connection whose protocol is known. A probe that sends nothing never gets here. */
  add(registered: RegisteredConnection): ConnectionEvents {
    const clock = this.#clock;
    const connection: OpenConnection = { ...registered, clientId: "", idleSinceMs: clock.wallMs() };
    this.#open.add(connection);
    return {
      onIdle: (isIdle) => {
        connection.idleSinceMs = isIdle ? clock.wallMs() : null;
      },
      onClientId: (clientId) => {
        connection.clientId = clientId;
      },
      onDelegatedCall: (user) => {
        const call = { ...user, isEncrypted: registered.identity.isEncrypted };
        this.#delegatedCalls.add(call);
        return () => void this.#delegatedCalls.delete(call);
      },
      onClosed: () => {
        if (this.#open.delete(connection)) this.#remember(this.#describeOpen(connection));
      },
    };
  }

  /** Returns a live view of the open connections, which may be iterated over several ticks. */
  openConnections(): Iterable<RegisteredConnection> {
    return this.#open;
  }

  describe(): readonly ConnectionDescription[] {
    const open = [...this.#open].map((connection) => this.#describeOpen(connection));
    const connected = new Set(open.filter(({ isEncrypted }) => !isEncrypted).map(clientKeyOf));
    const oldestMs = this.#clock.wallMs() - closedPlaintextMs;
    const closed = [...this.#closed]
      .filter(([key, { lastSeenMs }]) => lastSeenMs >= oldestMs && !connected.has(key))
      .map(([, connection]) => connection);
    return [...open, ...this.#describeDelegated(), ...closed];
  }

  /** Each user appears once, as if it had a connection of its own. */
  #describeDelegated(): Iterable<ConnectionDescription> {
    const common = { protocol: "kafka", isOpen: true, lastSeenMs: this.#clock.wallMs() } as const;
    const users = new Map<string, ConnectionDescription>();
    for (const call of this.#delegatedCalls) {
      users.set(`${call.address} ${call.principal}`, { ...call, ...common });
    }
    return users.values();
  }

  #describeOpen({ identity, idleSinceMs, ...fields }: OpenConnection): ConnectionDescription {
    return {
      ...fields,
      principal: principalOf(identity),
      isEncrypted: identity.isEncrypted,
      isOpen: true,
      lastSeenMs: idleSinceMs ?? this.#clock.wallMs(),
    };
  }

  #remember(connection: ConnectionDescription): void {
    if (connection.isEncrypted) return;
    const key = clientKeyOf(connection);
    this.#closed.delete(key);
    this.#closed.set(key, { ...connection, isOpen: false });
    const [oldest = key] = this.#closed.keys();
    if (this.#closed.size > closedPlaintextMax) this.#closed.delete(oldest);
  }
}

/** Omits the port, which changes with each connection. */
function clientKeyOf({ address, listener, protocol, clientId }: ConnectionDescription): string {
  return `${listener} ${protocol} ${withoutPort(address)} ${clientId}`;
}
