import { MalformedError } from "@sordini/base";

// Protobuf's integer types allow values that make no sense as offsets or sizes. These functions
// validate a peer's numbers before they are used, and throw a MalformedError that names the field.

/** Returns a count, an offset or a size, which must be a non-negative safe integer. */
export function quantity(value: number, field: string): number {
  if (Number.isSafeInteger(value) && value >= 0) return value;
  throw new MalformedError(`${field} must be 0 or more, found ${value}`);
}

/** Like `quantity`, but also accepts -1, which means none. */
export function offsetOrNone(value: number, field: string): number {
  return value === -1 ? value : quantity(value, field);
}

/** Returns an integer that must be from `min` to `max`, inclusive. */
export function quantityWithin(
  value: number,
  { min, max, field }: { readonly min: number; readonly max: number; readonly field: string },
): number {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  throw new MalformedError(`${field} must be from ${min} to ${max}, found ${value}`);
}
