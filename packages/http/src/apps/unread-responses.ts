import type { ServerResponse } from "node:http";
import { Budget, createLease, type Lease } from "@sordini/base";
import { unreadBytesMax, unreadBytesPerUserMax } from "../limits.ts";

/**
 * Bounds the memory of the responses that clients do not read, by closing the connections with the
 * largest ones. Node does not report writes, so all responses are measured whenever one is added.
 */
export class UnreadResponses {
  readonly #budget = new Budget({
    total: unreadBytesMax,
    eviction: {
      subject: "Unread responses",
      total: unreadBytesMax,
      perClient: unreadBytesPerUserMax,
    },
  });
  readonly #leases = new Map<ServerResponse, Lease<string>>();

  /** Watches a response that is about to be written, until it is sent or its connection closes. */
  add(owner: string, response: ServerResponse): void {
    for (const [each, lease] of this.#leases) this.#budget.resize(lease, each.writableLength);
    if (response.closed) return;
    const forget = (): void => {
      this.#leases.delete(response);
      this.#budget.resize(lease, 0);
    };
    const lease = createLease(owner, () => {
      forget();
      response.destroy();
    });
    this.#leases.set(response, lease);
    response.once("close", forget);
  }
}
