import { internalListenerName, isSameEndpoint } from "@sordini/base";
import type { BrokerEndpoint } from "./records.ts";

// The last endpoint of a registration is named INTER.BROKER, and says where the broker serves other
// brokers. If that is a configured listener, the entry repeats the one before it:
//
//   CLIENTS://a:9092, INTER.BROKER://a:40123                       the default listener
//   CLIENTS://a:9092, REPLICATION://a:9292, INTER.BROKER://a:9292  the listener REPLICATION
//
// This is an endpoint and not a field, because a controller of 1.0.0-rc.2 would drop a new field.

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
 * @param ownListener The caller's inter-broker listener. A broker of 1.0.0-rc.2 does not register
 *   a configured choice, and requires all brokers to make the same one. The result is undefined
 *   if such a broker lacks this listener.
 */
export function peerEndpointOf(
  endpoints: readonly BrokerEndpoint[],
  ownListener: string,
): BrokerEndpoint | undefined {
  const [previous, last] = [endpoints.at(-2), endpoints.at(-1)];
  if (last?.listener !== internalListenerName) {
    return endpoints.find(({ listener }) => listener === ownListener);
  }
  return isSameEndpoint(last, previous) ? previous : last;
}
