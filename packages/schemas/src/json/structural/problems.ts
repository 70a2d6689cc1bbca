import { joinPath } from "../../field-path.ts";
import { SchemaError } from "../../format.ts";

/** A way in which the reader may refuse a value. The path starts at the schemas being compared. */
export interface Problem {
  readonly path: string;
  readonly reason: string;
}

export function problem(reason: string, path = ""): Problem {
  return { path, reason };
}

export function below(step: string, problems: readonly Problem[]): Problem[] {
  return problems.map(({ path, reason }) => ({ path: joinPath(step, path), reason }));
}

/** Unions can make a comparison exponential, and references can make it arbitrarily deep. */
export function checkEffort({ steps, depth }: { steps: number; depth: number }): void {
  if (steps <= 1_000_000 && depth <= 400) return;
  throw new SchemaError("The JSON schemas are too complex to compare; use fewer unions and $refs");
}
