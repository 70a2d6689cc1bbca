import type { LogSink } from "@sordini/base";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import type { HttpRequest } from "../http-server.ts";

/**
 * An error that rejects a request before it reaches the console or the schema registry. Each of
 * them converts it to its own error format.
 */
export class Refusal extends Error {
  readonly status: ContentfulStatusCode;
  /** The values of the `WWW-Authenticate` headers. */
  readonly challenges: string[];

  constructor(status: ContentfulStatusCode, message: string, challenges: string[] = []) {
    super(message);
    this.status = status;
    this.challenges = challenges;
  }
}

/** Returns what the client is told about an error. An unexpected error goes only to the log. */
export function refusalOf(error: Error, { env }: HttpRequest, log: LogSink): Refusal {
  if (error instanceof Refusal) return error;
  // Reading the body fails if the connection closes, which is not a failure of this node.
  if (!env.connection.stream.destroyed)
    log.error("An HTTP request failed", { reason: String(error) });
  return new Refusal(500, "The request failed; see the node's log.");
}
