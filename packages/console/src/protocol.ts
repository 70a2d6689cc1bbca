// The broker and the browser share these definitions. The page calls an endpoint with
// `POST /ui/api/NAME` and its input as JSON. A stream responds with one `StreamLine` per line.

export const apiPath = "/ui/api";

/** Carries the secret of the URL that `sordini console` prints. */
export const secretHeader = "X-Sordini-Secret";

/** The cluster that `sordini console` is connected to. */
export interface RemoteCluster {
  readonly bootstrap: string;
  readonly isSordini: boolean;
  readonly hasSchemaRegistry: boolean;
}

/** The content type of a stream, and of the response to a long change. */
export const streamType = "application/x-ndjson";

/** The longest time for which a healthy stream sends nothing. */
export const keepAliveMs = 5000;

/** The time after which the broker gives up on a query or a change. */
export const callDeadlineMs = 35_000;

/** Why a call failed. `status` is the HTTP status, and `code` is usually Kafka's error name. */
export interface ApiFailure {
  readonly status: number;
  readonly code: string;
  readonly message: string;
}

/** A stream that closes without an "end" or "failure" line was interrupted. */
export type StreamLine =
  | { readonly kind: "item"; readonly item: unknown }
  | { readonly kind: "keep-alive" }
  | { readonly kind: "end" }
  | { readonly kind: "failure"; readonly failure: ApiFailure };
