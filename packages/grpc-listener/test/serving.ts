import { once } from "node:events";
import { createServer } from "node:net";
import type { GrpcServer } from "../src/server.ts";

export interface Serving extends Disposable {
  readonly port: number;
}

/** Lets `server` serve the connections of a free port. */
export async function serving(server: GrpcServer): Promise<Serving> {
  const listener = createServer((socket) => server.serve(socket));
  listener.listen(0, "127.0.0.1");
  await once(listener, "listening");
  const { port } = listener.address() as { readonly port: number };
  return {
    port,
    [Symbol.dispose]() {
      listener.close();
      server.close();
    },
  };
}
