import { internalListenerName, isSameEndpoint } from "@sordini/base";
import type { BrokerEndpoint } from "./records.ts";

// The last endpoint of a registration is named INTER.BROKER, and says where the broker serves other
// brokers. If that is a configured listener, the entry repeats the one before it:
//
//   CLIENTS://a:9092, INTER.BROKER://a:40123                       the default listener
//   CLIENTS://a:9092, REPLICATION://a:9292, INTER.BROKER://a:9292  the listener REPLICATION

/** Returns the endpoints that a broker registers if it serves other brokers on `listener`. */
export function withPeerEndpoint(
  advertised: readonly BrokerEndpoint[],
  listener: string,
): readonly BrokerEndpoint[] {
  const served = advertised.find((each) => each.listener === listener);
  if (served === undefined || listener === internalListenerName) return advertised;
  const others = advertised.filter((each) => each !== served);
  return [...others, served, { ...served, listener: internalListenerName }];
}

/**
 * Returns the listener on which a registered broker serves other brokers, with its address.
 *
 * A stored registration of 1.0.0-rc.2 lacks the entry for a configured listener. The result is then
 * undefined until the broker registers again, as it does at each start.
 */
export function peerEndpointOf(endpoints: readonly BrokerEndpoint[]): BrokerEndpoint | undefined {
  const [previous, last] = [endpoints.at(-2), endpoints.at(-1)];
  if (last?.listener !== internalListenerName) return undefined;
  return isSameEndpoint(last, previous) ? previous : last;
}
