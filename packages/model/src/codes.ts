/** One of Kafka's enumerations: the number by which the protocol sends each name. */
export type Codes<Name extends string> = Readonly<Record<Name, number>>;

/** Returns the names of an enumeration. */
export function namesOfCodes<Name extends string>(codes: Codes<Name>): readonly Name[] {
  return Object.keys(codes) as Name[];
}

/** Returns the name that has this code, or undefined if none has. */
export function nameOfCode<Name extends string>(
  codes: Codes<Name>,
  code: number,
): Name | undefined {
  return namesOfCodes(codes).find((name) => codes[name] === code);
}
