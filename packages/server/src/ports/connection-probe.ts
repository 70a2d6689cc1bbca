import { connect } from "node:net";
import type { BrokerProbe } from "@sordini/controller";

const connectTimeoutMs = 1_000;

/** Opens and closes a TCP connection. The kernel refuses it if no process listens on the port. */
export const connectionProbe: BrokerProbe = {
  isRefused: ({ host, port }) =>
    new Promise((resolve) => {
      const socket = connect({ host, port, timeout: connectTimeoutMs });
      const settle = (refused: boolean): void => {
        socket.destroy();
        resolve(refused);
      };
      socket.once("connect", () => settle(false));
      socket.once("timeout", () => settle(false));
      socket.once("error", (error: NodeJS.ErrnoException) => settle(isRefusal(error)));
    }),
};

/** A host with several addresses yields one error per address, and all must be refusals. */
function isRefusal(error: NodeJS.ErrnoException): boolean {
  if (error instanceof AggregateError) return error.errors.every(isRefusal);
  return error.code === "ECONNREFUSED";
}
