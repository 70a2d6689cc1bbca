import { TimeoutError } from "../errors.ts";
import { silentBrokerMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { targetOf } from "../runtime/sockets.ts";
import { withinDeadline } from "../retries/waiting.ts";
import type { Brokers } from "./brokers.ts";

interface Watched {
  /** The leader or coordinator that has the request. */
  readonly address: Address;
  /** Looks up which broker has that role now. Resolves to undefined if none has. */
  readonly locate: () => Promise<Address | undefined>;
}

/**
 * Awaits a response for as long as its broker keeps its role. A frozen broker cannot report its
 * successor, so another broker is queried after each second of silence. Rejects with TimeoutError
 * if that names a successor. The request may have taken effect nevertheless.
 */
export async function unlessReplaced<Result>(
  brokers: Brokers,
  { address, locate }: Watched,
  pending: Promise<Result>,
): Promise<Result> {
  const { runtime } = brokers;
  const target = targetOf(runtime, address);
  while (!(await withinDeadline(runtime, pending, silentBrokerMs))) {
    brokers.avoid([address]);
    // If the lookup fails, the request itself may still succeed.
    const lookup = locate().catch(() => address);
    const current = await Promise.race([lookup, pending.then(() => address)]);
    const successor = targetOf(runtime, current ?? address);
    if (successor === target) continue;
    throw new TimeoutError(`${target} did not respond, and ${successor} has replaced it`);
  }
  return pending;
}
