import type { Endpoint } from "@sordini/base";
import {
  callUnary,
  type Method,
  type OpenChannelOptions,
  openChannel,
  type ReceivedResponseOf,
  type RequestOf,
} from "./rpc/index.ts";

/**
 * Makes one unary call on a connection of its own, which `channel` says how to secure. Rejects with
 * grpc-js's ServiceError.
 */
export async function callOnce<M extends Method>(
  endpoint: Endpoint,
  {
    timeoutMs,
    ...call
  }: { readonly method: M; readonly request: RequestOf<M>; readonly timeoutMs: number },
  channel: OpenChannelOptions = {},
): Promise<ReceivedResponseOf<M>> {
  const client = openChannel(endpoint, channel);
  try {
    return await callUnary(client, { ...call, options: { deadline: Date.now() + timeoutMs } });
  } finally {
    client.close();
  }
}
