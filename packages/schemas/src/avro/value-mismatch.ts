// Says why a JavaScript value does not fit an Avro type.
import { bounded, quoted } from "@sordini/base";
import { joinPath } from "../field-path.ts";
import { dateUnitMsOf, decimalTypeOf, timeTypeOf } from "./logical-types.ts";
import { type AvroType, branchName } from "./types.ts";

export interface Mismatch {
  readonly path: string;
  readonly reason: string;
}

export function unexpected(type: AvroType, value: unknown): Mismatch {
  return { path: "", reason: `expected ${describeType(type)}, but got ${describeValue(value)}` };
}

export function inside(step: string, { path, reason }: Mismatch): Mismatch {
  return { path: joinPath(step, path), reason };
}

function describeType(type: AvroType): string {
  const unitMs = dateUnitMsOf(type);
  if (unitMs === 1) return "a valid Date, or its milliseconds since 1970";
  if (unitMs !== null) return "a Date at midnight UTC, or its days since 1970";
  const decimal = describeDecimal(type);
  if (decimal !== null) return decimal;
  const hint = timeTypeOf(type) === null ? "" : " (only date and timestamp-millis take a Date)";
  switch (type.kind) {
    case "int":
      return `a 32-bit integer${hint}`;
    case "long":
      return `a 64-bit bigint or a safe integer${hint}`;
    case "bytes":
      return "a Uint8Array";
    case "fixed":
      return `a Uint8Array of ${type.size} bytes`;
    case "enum":
      return `one of ${bounded(type.symbols.join(", "))}`;
    case "union": {
      const names = type.branches.map((branch) => describeDecimal(branch) ?? branchName(branch));
      return `one of the types ${bounded(names.join(", "))}`;
    }
    case "map":
    case "record":
      return "an object";
    default:
      return `the type ${type.kind}`;
  }
}

function describeDecimal(type: AvroType): string | null {
  const decimal = decimalTypeOf(type);
  if (decimal === null) return null;
  const size = type.kind === "fixed" ? `, that fits into ${type.size} bytes` : "";
  const { precision, scale } = decimal;
  return `a decimal string of up to ${precision} digits, ${scale} after the point${size}`;
}

export function describeValue(value: unknown): string {
  if (typeof value === "string") {
    return value.isWellFormed() ? quoted(value) : "a string with a lone surrogate";
  }
  if (typeof value !== "object" || value === null) return bounded(String(value));
  return `an instance of ${value.constructor?.name ?? "Object"}`;
}
