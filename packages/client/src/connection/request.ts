import { ConnectError } from "@sordini/security";
import type { Api, Draft, Message } from "@sordini/wire";

/** The fields of a request. Those that the negotiated version lacks are silently omitted. */
export type Body<A extends Api> = Draft<A["request"]>;
/** The fields of a response. Those that the negotiated version lacks have their defaults. */
export type Response<A extends Api> = Message<A["response"]>;

/** Limits the versions that may be negotiated. The highest common version is used. */
export interface VersionRange {
  /** Set this if the request would mean something else without a field that this version adds. */
  readonly minVersion?: number | undefined;
  readonly maxVersion?: number | undefined;
}

export interface Request<A extends Api> extends VersionRange {
  readonly api: A;
  readonly body: NoInfer<Body<A>>;
  /** Includes the time to connect, but not the time for which the broker throttles the client. */
  readonly timeoutMs: number;
  /** Marks a request that changes nothing, although others of its API do. */
  readonly isReadOnly?: boolean | undefined;
}

/** Returns whether a request that failed with this error certainly has not reached the broker. */
export function wasNotSent(error: Error): boolean {
  return error.cause instanceof ConnectError;
}
