// The table of the calls that a broker makes to other nodes.

import {
  assert,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type NodeId,
  quoted,
} from "@sordini/base";
import * as v from "valibot";
import { decodeBody, encodeBody } from "./peer-codec.ts";

/**
 * How a call travels.
 * - "stream": batched with the verifications and markers of transactions, and only between
 *   registered brokers. A delayed call cannot run after its own retry.
 * - "direct": as a request of its own, which also reaches fenced brokers and controllers.
 */
export type PeerRoute = "stream" | "direct";

/** One kind of call. Its values may hold anything that JSON can, and also a `Uint8Array`. */
export interface PeerMethod<Request, Response> {
  readonly name: string;
  readonly route: PeerRoute;
  readonly request: v.GenericSchema<unknown, Request>;
  readonly response: v.GenericSchema<unknown, Response>;
}

/** A method with its handler. */
export interface PeerCallRow {
  readonly method: PeerMethod<unknown, unknown>;
  readonly handle: (request: never, timeoutMs: Millis) => unknown;
}

/** A call as the network carries it. */
export interface EncodedCall {
  readonly method: string;
  readonly body: Uint8Array;
}

/**
 * Makes one attempt to run a method on a node, which may be this one. Never rejects. After
 * NETWORK_EXCEPTION or REQUEST_TIMED_OUT the outcome is unknown.
 */
export type CallPeer = <Request, Response>(
  method: PeerMethod<Request, Response>,
  request: NoInfer<Request>,
  target: PeerTarget,
) => Promise<Response | Failure>;

export interface PeerTarget {
  readonly nodeId: NodeId;
  readonly timeoutMs: Millis;
  /** Default: "broker". Only a direct call can reach a controller. */
  readonly role?: "broker" | "controller";
}

/** Declares a method. The function exists only to fix the method's types. */
export function peerMethod<Request, Response>(
  method: PeerMethod<Request, Response>,
): PeerMethod<Request, Response> {
  return method;
}

/** Declares a row. The handler checks no ACLs, responds within `timeoutMs` and never rejects. */
export function serving<Request, Response>(
  method: PeerMethod<Request, Response>,
  handle: (
    request: Request,
    timeoutMs: Millis,
  ) => NoInfer<Response | Failure | Promise<Response | Failure>>,
): PeerCallRow {
  return { method, handle };
}

/** The methods that one node serves. */
export class PeerCallTable {
  readonly #rows = new Map<string, PeerCallRow>();

  add(rows: readonly PeerCallRow[]): this {
    for (const row of rows) {
      assert(!this.#rows.has(row.method.name), `${row.method.name} must have only one handler`);
      this.#rows.set(row.method.name, row);
    }
    return this;
  }

  /**
   * Runs another node's call, and encodes the response. Fails with UNSUPPORTED_VERSION unless the
   * method exists on this route, and with INVALID_REQUEST unless the request matches its schema.
   */
  async serve(
    call: EncodedCall,
    route: PeerRoute,
    timeoutMs: Millis,
  ): Promise<Uint8Array | Failure> {
    const method = this.#rows.get(call.method)?.method;
    // A direct call must not bypass the stream's check of the sender's registration.
    if (method?.route !== route) {
      return failure(
        "UNSUPPORTED_VERSION",
        `This node has no ${route} call ${quoted(call.method)}`,
      );
    }
    const request = decodeBody(call.body, method.request, requestValuesMax);
    if (typeof request === "string") {
      return failure("INVALID_REQUEST", `The request of ${method.name} is malformed: ${request}`);
    }
    const response = await this.run(method, request.output, timeoutMs);
    const isObject = typeof response === "object" && response !== null;
    return isObject && isFailure(response) ? response : encodeBody(response);
  }

  /** Runs a call of this node itself, which needs neither encoding nor validation. */
  run<Request, Response>(
    { name }: PeerMethod<Request, Response>,
    request: Request,
    timeoutMs: Millis,
  ): Promise<Response | Failure> {
    const row = this.#rows.get(name);
    assert(row !== undefined, "a node must serve the methods that it calls");
    return Promise.resolve(row.handle(request as never, timeoutMs) as Response | Failure);
  }
}

/** Parsing more JSON values than this would stall the event loop. */
const requestValuesMax = 400_000;

// Parts for the schemas of methods.

export const integer = v.pipe(v.number(), v.safeInteger());
export const quantity = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** The bytes are a view of the whole message, so copy them before keeping them. */
export const bytes = v.custom<Uint8Array>((value) => value instanceof Uint8Array);
export const partitionFields = { topicId: v.string(), partition: quantity };
