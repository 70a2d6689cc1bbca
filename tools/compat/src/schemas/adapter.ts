// What the checks of `npm run task compat:schemas` need from a client of the schema registry.

import type { CompatibilityLevel, RegistryMode } from "@sordini/model/schemas";
import type { ClusterUser } from "@sordini/testing";
import type { Example, Value, Version } from "./examples.ts";

/** How a client reaches the registry. The SDK uses `clientOptions`, and the others `url`. */
export interface Connection {
  readonly url: string;
  /** The CA of a secure cluster. */
  readonly caFile?: string;
  readonly clientOptions: ClusterUser["clientOptions"];
}

/** The value and the headers of a record, as they are stored. */
export interface Encoded {
  readonly value: Buffer;
  readonly headers: Readonly<Record<string, Buffer>>;
}

export interface TopicRequest {
  readonly connection: Connection;
  readonly topic: string;
  readonly example: Example;
}

/** The administrative calls, on one subject of Avro schemas. */
export interface Administration {
  /** Returns the id. */
  register(schema: string): Promise<number>;
  /** Returns the id. */
  lookUp(schema: string): Promise<number>;
  idOfVersion(version: number): Promise<number>;
  listVersions(): Promise<readonly number[]>;
  isCompatible(schema: string): Promise<boolean>;
  getCompatibility(): Promise<string>;
  setCompatibility(level: CompatibilityLevel): Promise<unknown>;
  getMode(): Promise<string>;
  setMode(mode: RegistryMode): Promise<unknown>;
  deleteVersion(version: number, permanent: boolean): Promise<number>;
  deleteSubject(permanent: boolean): Promise<readonly number[]>;
}

/** Every call uses a new instance of the library's client, so that no cache can hide a failure. */
export interface SchemaAdapter {
  /** Whether the client can put a schema's guid in a header, instead of its id in the value. */
  readonly writesGuidHeaders: boolean;
  /** Registers the version and its references, and appends its value to the topic. */
  write(request: TopicRequest, version: Version): Promise<void>;
  /** Reads the whole topic, as an application that has the example's last version. */
  read(request: TopicRequest): Promise<Value[]>;
  /** Returns the calls that the client has. */
  administer(connection: Connection, subject: string): Partial<Administration>;
  /** Returns the `error_code` of an error, or its HTTP status if the client reports only that. */
  errorCodeOf(error: unknown): number | undefined;
  close?(): Promise<void>;
}

export interface SchemaClient {
  readonly name: string;
  /** Installs and loads the client. Rejects with MissingRuntimeError if it cannot run here. */
  open(): Promise<SchemaAdapter>;
}
