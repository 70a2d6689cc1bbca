/**
 * The run-time type of a decoded message. protobufjs declares every field optional, but its classes
 * give absent scalars, lists and maps their default value, and absent messages null. The defaults
 * are inherited and not own properties, so read fields by name and never spread a message.
 */
export type Complete<T> = T extends Uint8Array
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Complete<Item>[]
    : T extends object
      ? string extends keyof T
        ? T
        : { readonly [K in keyof T as K extends "$unknowns" ? never : K]-?: CompleteField<T[K]> }
      : T;

type CompleteField<T> =
  NonNullable<T> extends Uint8Array | readonly unknown[] | string | number | boolean
    ? Complete<NonNullable<T>>
    : string extends keyof NonNullable<T>
      ? NonNullable<T>
      : Complete<NonNullable<T>> | null;

/** The methods of a generated message class that the codecs use. */
export interface MessageClass<Properties> {
  encode(message: Properties): { finish(): Uint8Array };
  decode(bytes: Uint8Array): Properties;
}

/** Decodes one message. Throws an Error with the position if the bytes are malformed. */
export function decodeAs<Properties>(
  message: MessageClass<Properties>,
  bytes: Uint8Array,
): Complete<Properties> {
  return message.decode(bytes) as Complete<Properties>;
}
