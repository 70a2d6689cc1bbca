import {
  type CallOptions,
  type Client,
  type ClientDuplexStream,
  Metadata,
  type sendUnaryData,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServerWritableStream,
  type UntypedServiceImplementation,
} from "@grpc/grpc-js";
import { sendable } from "./failures.ts";
import type { CallIdentity, Handlers, ServerCall, ServerStream, UnaryHandler } from "./handlers.ts";
import type { Method, ReceivedResponseOf, RequestOf } from "./services.ts";

// Typed helpers that call and serve the methods of services.ts with grpc-js.

/** The client's end of a bidirectional stream. */
export type ClientStream<M extends Method> = ClientDuplexStream<
  RequestOf<M>,
  ReceivedResponseOf<M>
>;

/** The options of grpc-js for one call, and additional headers with lower-case names. */
export interface CallSettings extends CallOptions {
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

/**
 * Calls a unary method. Rejects with grpc-js's ServiceError (`isStatusError`), or with the
 * serializer's error if the request is invalid. `options.deadline` bounds the wait.
 */
export function callUnary<M extends Method>(
  client: Client,
  call: { readonly method: M; readonly request: RequestOf<M>; readonly options?: CallSettings },
): Promise<ReceivedResponseOf<M>> {
  const { method, request, options = {} } = call;
  return new Promise((resolve, reject) => {
    // If grpc-js serialized the request, it would report a bug here as a broken connection.
    const serialized = (method.requestSerialize as (message: RequestOf<M>) => Buffer)(request);
    client.makeUnaryRequest<Buffer, ReceivedResponseOf<M>>(
      method.path,
      (bytes) => bytes,
      method.responseDeserialize as (bytes: Buffer) => ReceivedResponseOf<M>,
      serialized,
      metadataOf(options),
      options,
      (error, response) => {
        if (error !== null) reject(error);
        else resolve(response as ReceivedResponseOf<M>);
      },
    );
  });
}

/** Opens a bidirectional stream. It emits "error" if it fails, and "status" once at its end. */
export function openStream<M extends Method>(
  client: Client,
  method: M,
  options: CallSettings = {},
): ClientStream<M> {
  return client.makeBidiStreamRequest<RequestOf<M>, ReceivedResponseOf<M>>(
    method.path,
    method.requestSerialize as (message: RequestOf<M>) => Buffer,
    method.responseDeserialize as (bytes: Buffer) => ReceivedResponseOf<M>,
    metadataOf(options),
    options,
  );
}

function metadataOf({ headers = {} }: CallSettings): Metadata {
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(headers)) metadata.set(name, value);
  return metadata;
}

/** A call as grpc-js passes it to a handler. */
export type GrpcCall = Pick<ServerUnaryCall<unknown, unknown>, "getAuthContext">;

/** What a server knows about a call that it has admitted. */
export interface Admission extends CallIdentity {
  /** Runs the handler of a unary call, now or when its connection is next served. */
  schedule(work: () => void): void;
}

/** Converts typed handlers into the form that grpc-js's `server.addService` takes. */
export function implementation<Service extends Record<string, Method>>(
  service: Service,
  handlers: Handlers<Service>,
  admissionOf: (call: GrpcCall) => Admission,
): UntypedServiceImplementation {
  const entries = Object.entries(service).map(([name, method]) => [
    name,
    adapted(method, handlers[name], admissionOf),
  ]);
  return Object.fromEntries(entries) as UntypedServiceImplementation;
}

/**
 * Adapts one handler. The type annotations verify that grpc-js's streams satisfy the handlers'
 * interfaces.
 */
function adapted(method: Method, handler: unknown, admissionOf: (call: GrpcCall) => Admission) {
  if (method.requestStream) {
    const serve = handler as (stream: ServerStream<Method>) => void;
    return (stream: ServerDuplexStream<unknown, unknown>): void =>
      serve(withIdentity(stream, admissionOf(stream)));
  }
  if (method.responseStream) {
    const serve = handler as (call: ServerCall<Method>) => void;
    return (call: ServerWritableStream<unknown, unknown>): void => serve(call);
  }
  const respond = handler as UnaryHandler<Method>;
  return (call: ServerUnaryCall<unknown, unknown>, callback: sendUnaryData<unknown>): void => {
    const admission = admissionOf(call);
    admission.schedule(() => {
      if (call.cancelled) return;
      Promise.resolve()
        .then(() => respond(call.request, withIdentity(call, admission)))
        .then(
          (response) => callback(null, response),
          (error: unknown) => callback(sendable(error)),
        );
    });
  };
}

function withIdentity<Call extends object>(call: Call, admission: CallIdentity) {
  const { identity, delegation } = admission;
  return Object.assign(call, { identity, delegation });
}
