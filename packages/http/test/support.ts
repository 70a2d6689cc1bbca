import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest, type RequestOptions } from "node:https";
import { text } from "node:stream/consumers";

/** Sends a request, on a new connection unless `options` has an agent. The body stays unread. */
export async function open(url: string, options: RequestOptions = {}): Promise<IncomingMessage> {
  const request = url.startsWith("https") ? httpsRequest : httpRequest;
  const sent = request(url, { agent: false, ...options }).end();
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return response;
}

/** Returns the status and the body, such as `200 live`. */
export async function get(url: string, options: RequestOptions = {}): Promise<string> {
  const response = await open(url, options);
  return `${response.statusCode} ${(await text(response)).trimEnd()}`;
}
