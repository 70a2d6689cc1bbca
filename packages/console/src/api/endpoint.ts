// An endpoint is a function that the page can call. It runs on the broker's event loop, so it must
// leave long computations to a worker. Its input and its output are plain JSON.

import type { Admin, ClientApi } from "@sordini/client";
import { type GenericSchema, type InferInput, type InferOutput, intersect, object } from "valibot";
import { identities, refuseRecreated, type Targeted, type TargetKind } from "./targets.ts";

/** The logged-in user of a request. */
export interface HttpUser {
  /** Whose limits the request counts against: the principal, or an anonymous user's address. */
  readonly owner: string;
  /** Acts as the user. It is shared between requests, so a request must not close it. */
  readonly client: ClientApi;
  /** Returns false once the login has ended. */
  isStillValid(): boolean;
}

/** What a handler can use. */
export interface CallContext {
  /** Tells users apart for limits and fairness, even if they are anonymous. */
  readonly owner: string;
  /** Acts as the user. A handler closes the consumers and producers that it opens. */
  readonly client: ClientApi;
  /** The client's admin methods. */
  readonly admin: Admin;
  /** Aborts when the browser leaves, the deadline passes, a login ends or the console closes. */
  readonly signal: AbortSignal;
  /** The node that serves the console. Its id is null for `sordini console`. */
  readonly node: {
    readonly nodeId: number | null;
    readonly version: string;
    readonly clusterName?: string | undefined;
  };
  /** Reads the history from the brokers, or from `sordini console` itself. */
  readonly history: Pick<Admin, "describeHistory">;
  /** Returns the console's one instance of a resource, and opens it on first use. */
  readonly use: <T>(resource: SharedResource<T>) => T;
}

/** Something that all calls share until the console closes, such as a worker thread. */
export interface SharedResource<T> {
  open(): T;
  close?(instance: T): void | Promise<void>;
}

type Handler<Schema extends GenericSchema, Result> = (
  input: InferOutput<Schema>,
  context: CallContext,
) => Result;

export interface CallEndpoint<Kind, Schema extends GenericSchema, Output> {
  readonly kind: Kind;
  /** See `longChange`. */
  readonly isLong?: boolean;
  readonly schema: Schema;
  handle(input: InferOutput<Schema>, context: CallContext): Output | Promise<Output>;
}

export interface ChangeEndpoint<Kind extends TargetKind, Schema extends GenericSchema, Output>
  extends CallEndpoint<"change", Schema, Output> {
  readonly target: Kind;
}

type ChangeHandler<Kind extends TargetKind, Schema extends GenericSchema, Output> = (
  input: InferOutput<Schema> & Targeted<Kind>,
  context: CallContext,
) => Output | Promise<Output>;

export interface StreamEndpoint<Schema extends GenericSchema, Item> {
  readonly kind: "stream";
  readonly schema: Schema;
  handle(input: InferOutput<Schema>, context: CallContext): AsyncIterable<Item>;
}

export type Endpoint =
  CallEndpoint<"query" | "change", GenericSchema, unknown> | StreamEndpoint<GenericSchema, unknown>;

/** What the page sends to an endpoint. */
export type EndpointInput<E extends Endpoint> = InferInput<E["schema"]>;

/** What the page receives from an endpoint: its result, or one item of a stream. */
export type EndpointOutput<E extends Endpoint> =
  ReturnType<E["handle"]> extends AsyncIterable<infer Item>
    ? Item
    : Awaited<ReturnType<E["handle"]>>;

/**
 * Defines an endpoint that only reads. The page may repeat it at any time.
 *
 * @example query(v.object({ topic: v.string() }), ({ topic }, { admin }) => admin.describe(topic))
 */
export function query<Schema extends GenericSchema, Output>(
  schema: Schema,
  handle: Handler<Schema, Output | Promise<Output>>,
): CallEndpoint<"query", Schema, Output> {
  return { kind: "query", schema, handle };
}

/**
 * Defines an endpoint that changes the cluster. The page never repeats it by itself. The handler
 * runs only if the target is still the one that the page has shown.
 */
export function change<Kind extends TargetKind, Schema extends GenericSchema, Output>(
  target: Kind,
  schema: Schema,
  handle: ChangeHandler<Kind, Schema, Output>,
): ChangeEndpoint<Kind, Schema, Output> {
  const identity: GenericSchema | null = identities[target];
  // `ChangeDialog` adds the identity, so the type of the page's input leaves it out.
  const whole: GenericSchema = identity
    ? intersect([schema, object({ target: identity })])
    : schema;
  return {
    kind: "change",
    target,
    schema: whole as Schema,
    async handle(input, context) {
      await refuseRecreated(context.client, target, input);
      return handle(input as InferOutput<Schema> & Targeted<Kind>, context);
    },
  };
}

/**
 * Defines a change whose duration grows with the data. It has no deadline, and its result is the
 * only item of a stream, whose keep-alive lines keep the browser and any proxy waiting.
 */
export const longChange: typeof change = (...args) => ({ ...change(...args), isLong: true });

/**
 * Defines an endpoint that sends items until its generator returns. It has no deadline, and is
 * resumed only as fast as the browser reads. Whatever the generator awaits must end when
 * `context.signal` aborts, because its `finally` blocks cannot run before that.
 */
export function stream<Schema extends GenericSchema, Item>(
  schema: Schema,
  handle: Handler<Schema, AsyncIterable<Item>>,
): StreamEndpoint<Schema, Item> {
  return { kind: "stream", schema, handle };
}
