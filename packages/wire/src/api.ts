import { assert } from "@sordini/base";
import { type Decode, structDecoder } from "./decoder.ts";
import { type Encode, encoding, structEncoder } from "./encoder.ts";
import { type Draft, type Fields, type Message, withoutPrivateFields } from "./schema.ts";
import { joined, MessageWriter } from "./message-writer.ts";

/** The contents of a file in messages/: an API key and the schemas of its request and response. */
export interface ApiDefinition<Request extends Fields = Fields, Response extends Fields = Fields> {
  readonly key: number;
  /** Kafka's name for the API, used in logs and metrics. */
  readonly name: string;
  /** The first and last version that the schemas describe. A listener may serve fewer. */
  readonly versions: readonly [first: number, last: number];
  /** The first version with compact lengths and tagged fields, or null if there is none. */
  readonly flexibleSince: number | null;
  readonly request: Request;
  readonly response: Response;
}

export interface Api<Request extends Fields = Fields, Response extends Fields = Fields>
  extends ApiDefinition<Request, Response> {
  /** Returns the codec of one of `versions`, compiling it on first use. */
  codec(version: number): Codec;
  /** Returns the API as Sordini's brokers and SDK speak it to each other. */
  withPrivateFields(): this;
}

/** The decoded request that a handler receives. */
export type RequestOf<A extends Api> = Message<A["request"]>;
/** The response that a handler returns. */
export type ResponseOf<A extends Api> = Draft<A["response"]>;

export interface Codec {
  readonly isFlexible: boolean;
  readonly decodeRequest: Decode;
  readonly encodeRequest: Encode;
  readonly decodeResponse: Decode;
  readonly encodeResponse: Encode;
}

/** Creates an API from its definition. Its schemas and codecs are exactly those of Kafka. */
export function api<Request extends Fields, Response extends Fields>(
  definition: ApiDefinition<Request, Response>,
): Api<Request, Response> {
  const create = (schemas: ApiDefinition<Request, Response>): Api<Request, Response> => {
    const codecs: Codec[] = [];
    return {
      ...schemas,
      codec: (version) => (codecs[version] ??= codecOf(schemas, version)),
      withPrivateFields: () => extended,
    };
  };
  const extended = create(definition);
  return create({
    ...definition,
    request: withoutPrivateFields(definition.request),
    response: withoutPrivateFields(definition.response),
  });
}

function codecOf(definition: ApiDefinition, version: number): Codec {
  assert(supportsVersion(definition, version), `${definition.name} has no version ${version}`);
  const { request, response, flexibleSince } = definition;
  const isFlexible = flexibleSince !== null && version >= flexibleSince;
  const format = { version, isFlexible };
  return {
    isFlexible,
    decodeRequest: structDecoder(request, format),
    encodeRequest: structEncoder(request, format),
    decodeResponse: structDecoder(response, format),
    encodeResponse: structEncoder(response, format),
  };
}

/** Returns whether the schemas describe `version`. */
export function supportsVersion(
  { versions: [first, last] }: ApiDefinition,
  version: number,
): boolean {
  return version >= first && version <= last;
}

/**
 * Returns a function that encodes an entry of a response's `list` in advance, so that responses
 * can share the work. Its results are valid only in this API and version.
 */
export function withEncoding<A extends Api>(
  of: A,
  version: number,
  list: keyof A["response"] & string,
) {
  const type = of.response[list]?.type;
  assert(
    type?.kind === "array" && type.entry.kind === "struct",
    `${list} is not a list of structs`,
  );
  const encode = structEncoder(type.entry.fields, {
    version,
    isFlexible: of.codec(version).isFlexible,
  });
  return <Entry extends object>(entry: Entry): Entry => {
    const writer = new MessageWriter();
    encode(writer, entry);
    return { ...entry, [encoding]: joined(writer) };
  };
}
