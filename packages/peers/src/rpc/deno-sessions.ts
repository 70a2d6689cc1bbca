// Deno 2.9 frees nghttp2's session inside `session.destroy()`, even while nghttp2 is handling a
// frame. A GOAWAY on an idle connection makes exactly that call, so nghttp2 then reads freed memory
// and can abort the process (denoland/deno#36788). Node does not have this fault.

import type { Http2Session } from "node:http2";
import type { Socket } from "node:net";
import { runtimeSupports } from "@sordini/platform";
import { symbolOf } from "./receive-internals.ts";

export const needsDeferredDestroy = !runtimeSupports.immediateSessionDestroy;

/** On Deno, makes `session.destroy()` wait until nghttp2 has returned. */
export function deferDestroy(session: Http2Session): void {
  if (!needsDeferredDestroy) return;
  const destroy = session.destroy.bind(session);
  session.destroy = (...args) => process.nextTick(destroy, ...args);
}

/**
 * Applies `deferDestroy` to the session that will use `socket`, and returns the socket. grpc-js
 * hides a client's session, but a session stores itself on its socket before it adds listeners.
 */
export function withDeferredDestroy(socket: Socket): Socket {
  if (!needsDeferredDestroy) return socket;
  const findSession = (): void => {
    const key = symbolOf(socket, "kBoundSession");
    const session = key && (Reflect.get(socket, key) as Http2Session | undefined);
    if (!session) return;
    socket.off("newListener", findSession);
    deferDestroy(session);
  };
  return socket.on("newListener", findSession);
}
