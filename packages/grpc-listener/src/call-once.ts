import { Client, credentials } from "@grpc/grpc-js";
import { type Endpoint, formatEndpoint } from "@sordini/base";
import { callUnary, type Method, type ReceivedResponseOf, type RequestOf } from "@sordini/rpc";

/** Makes one unary call on a connection of its own. Rejects with grpc-js's ServiceError. */
export async function callOnce<M extends Method>(
  endpoint: Endpoint,
  {
    timeoutMs,
    ...call
  }: { readonly method: M; readonly request: RequestOf<M>; readonly timeoutMs: number },
): Promise<ReceivedResponseOf<M>> {
  const client = new Client(formatEndpoint(endpoint), credentials.createInsecure());
  try {
    return await callUnary(client, { ...call, options: { deadline: Date.now() + timeoutMs } });
  } finally {
    client.close();
  }
}
