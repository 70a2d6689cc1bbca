import type { Leader } from "../cluster/metadata.ts";
import { ConnectionError, type SordiniError } from "../errors.ts";
import type { Attempt } from "./partition-queue.ts";
import type { ProduceConnection } from "./produce-connection.ts";

/** For each broker, the connection that a sender uses, and the overdue one that it has replaced. */
export class LeaderConnections {
  readonly #current = new Map<number, ProduceConnection>();
  readonly #overdue = new Map<number, ProduceConnection>();

  /** Returns the leader's connection. One to an earlier address of that broker is closed. */
  get({ nodeId, address }: Leader): ProduceConnection | undefined {
    const known = this.#current.get(nodeId);
    const before = known?.leader.address;
    if (before?.host === address.host && before.port === address.port) return known;
    known?.close(new ConnectionError(`Broker ${nodeId} changed its address`));
    return undefined;
  }

  add(connection: ProduceConnection): void {
    this.#current.set(connection.leader.nodeId, connection);
  }

  isCurrent(connection: ProduceConnection): boolean {
    return this.#current.get(connection.leader.nodeId) === connection;
  }

  /** Forgets a closed connection, and returns whether it was still in use. */
  delete(connection: ProduceConnection): boolean {
    return this.isCurrent(connection) && this.#current.delete(connection.leader.nodeId);
  }

  /**
   * Stops using the overdue connections, and returns their unanswered attempts. They stay open,
   * because a broker that is only slow responds to the first attempt before the second.
   */
  replaceOverdue(): Attempt[] {
    const overdue = [...this.#current].filter(([, connection]) => connection.isOverdue);
    for (const [nodeId, connection] of overdue) {
      this.#overdue.get(nodeId)?.close(replaced());
      this.#overdue.set(nodeId, connection);
      this.#current.delete(nodeId);
    }
    return overdue.flatMap(([, connection]) => connection.unanswered);
  }

  closeOverdue(): void {
    if (this.#overdue.size === 0) return;
    for (const connection of this.#overdue.values()) connection.close(replaced());
    this.#overdue.clear();
  }

  closeAll(error: SordiniError): void {
    const connections = [...this.#current.values()];
    this.#current.clear();
    for (const connection of connections) connection.close(error);
    this.closeOverdue();
  }
}

function replaced(): SordiniError {
  return new ConnectionError("The producer has replaced a connection that did not respond");
}
