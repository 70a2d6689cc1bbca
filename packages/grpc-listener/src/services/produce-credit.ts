import { produceWindowBytesMax } from "../limits.ts";

/**
 * Tracks the credit of one produce stream, in bytes. The window is divided between the client's
 * credit, the requests in flight and a remainder that the broker has not granted yet.
 */
export class ProduceCredit {
  /** The client's credit once it has received every change. It may overdraw it. */
  #clientBytes = 0;
  #inFlightBytes = 0;
  /** Like `#clientBytes`, but without revocations, which may reach the client too late. */
  #promisedBytes = 0;
  #mayOverdraw = false;

  /**
   * Counts a request, and returns whether the client was entitled to send it. A client may finish
   * the request that it was building when its credit ran out.
   */
  onRequest(bytes: number): boolean {
    const hadCredit = this.#promisedBytes > 0;
    const wasEntitled = hadCredit || this.#mayOverdraw;
    this.#mayOverdraw = hadCredit;
    this.#promisedBytes -= bytes;
    this.#clientBytes -= bytes;
    this.#inFlightBytes += bytes;
    return wasEntitled;
  }

  onCompleted(bytes: number): void {
    this.#inFlightBytes -= bytes;
  }

  /**
   * Brings the client's credit as close to `allowanceBytes` as the window permits. Returns the
   * change, which is negative if credit is revoked.
   */
  adjustTo(allowanceBytes: number): number {
    const ungrantedBytes = produceWindowBytesMax - this.#clientBytes - this.#inFlightBytes;
    const change = Math.min(ungrantedBytes, allowanceBytes - this.#clientBytes);
    this.#clientBytes += change;
    if (change > 0) {
      this.#promisedBytes = Math.min(this.#promisedBytes + change, produceWindowBytesMax);
    }
    return change;
  }

  /** Takes back all credit. Returns the change, which is 0 if the client has none. */
  revoke(): number {
    return this.#clientBytes > 0 ? this.adjustTo(0) : 0;
  }
}
