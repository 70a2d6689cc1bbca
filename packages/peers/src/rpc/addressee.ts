import { InterceptingCall, type Interceptor } from "@grpc/grpc-js";
import type { NodeId } from "@sordini/base";

// A channel resolves its host name again only after it has lost its connection. If two nodes swap
// their IP addresses, it could stay connected to the wrong one forever. Each call therefore names
// the node that it is meant for, and any other node closes the connection.

/** The header with the result of `encodeAddressee`. */
export const addresseeHeader = "sordini-addressee";

/** The node that a call is meant for. */
export interface Addressee {
  readonly clusterId: string;
  readonly nodeId: NodeId;
}

/** Returns the header's value, which is ASCII and also appears in error messages. */
export function encodeAddressee({ clusterId, nodeId }: Addressee): string {
  return `node ${nodeId} of cluster "${encodeURIComponent(clusterId)}"`;
}

/** Returns an interceptor that adds the header to each call of a channel. */
export function addressedTo(addressee: Addressee): Interceptor {
  const value = encodeAddressee(addressee);
  return (options, nextCall) =>
    new InterceptingCall(nextCall(options), {
      start(metadata, listener, next) {
        metadata.set(addresseeHeader, value);
        next(metadata, listener);
      },
    });
}
