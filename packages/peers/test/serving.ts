import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { type ConnectionIdentity, plaintextIdentity } from "@sordini/security";
import type { GrpcServer } from "../src/server.ts";

export interface Serving extends Disposable {
  readonly port: number;
}

/** Lets `server` serve the connections of a free port. */
export async function serving(
  server: GrpcServer,
  identityOf: (socket: Socket) => ConnectionIdentity = () => plaintextIdentity,
): Promise<Serving> {
  const listener = createServer((stream) =>
    server.serve({ stream, identity: identityOf(stream), onIdle: () => undefined }),
  );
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
