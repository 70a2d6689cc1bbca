import { connect } from "node:net";
import type { BrokerProbe, Endpoint } from "@sordini/base";

const connectTimeoutMs = 1_000;

/** Opens and closes a TCP connection. The kernel refuses it if no process listens on the port. */
export const connectionProbe: BrokerProbe = {
  async isRefused(endpoint) {
    const error = await tryConnect(endpoint);
    return error !== null && isRefusal(error);
  },
};

function tryConnect({ host, port }: Endpoint) {
  return new Promise<NodeJS.ErrnoException | null>((resolve) => {
    const socket = connect({ host, port, timeout: connectTimeoutMs });
    const settle = (error: Error | null): void => {
      socket.destroy();
      resolve(error);
    };
    socket.once("connect", () => settle(null));
    socket.once("timeout", () => settle(new Error("The connection attempt timed out")));
    socket.once("error", settle);
  });
}

/** A host with several addresses yields one error per address, and all must be refusals. */
function isRefusal(error: NodeJS.ErrnoException): boolean {
  if (error instanceof AggregateError) return error.errors.every(isRefusal);
  return error.code === "ECONNREFUSED";
}
