import { joinPath } from "../../field-path.ts";
import { SchemaError } from "../../format.ts";
import type { SchemaGraph } from "../graph.ts";
import type { Keywords, SchemaNode } from "../keywords.ts";
import type { Writer } from "./writer.ts";

/** A way in which the reader may refuse a value. The path starts at the schemas being compared. */
export interface Problem {
  readonly path: string;
  readonly reason: string;
}

/** What the rules for one type of value need from the comparison. */
export interface Comparer {
  readonly graph: SchemaGraph;
  /** Returns no problem only if `reader` accepts every value that all of `writers` accept. */
  compare(writers: readonly SchemaNode[], reader: SchemaNode): readonly Problem[];
}

/** Checks the reader's keywords for one type of value, given that the writer allows that type. */
export type Rule = (writer: Writer, reader: Keywords, comparer: Comparer) => readonly Problem[];

export function problem(reason: string, path = ""): Problem {
  return { path, reason };
}

export function below(step: string, problems: readonly Problem[]): Problem[] {
  return problems.map(({ path, reason }) => ({ path: joinPath(step, path), reason }));
}

/** Returns no problem if one of the attempts has none, and otherwise those of the last attempt. */
export function anyPasses<T>(
  options: readonly T[],
  attempt: (option: T) => readonly Problem[],
): readonly Problem[] {
  let problems: readonly Problem[] = [];
  for (const option of options) {
    problems = attempt(option);
    if (problems.length === 0) break;
  }
  return problems;
}

/** Unions can make a comparison exponential, and references can make it arbitrarily deep. */
export function checkEffort({ steps, depth }: { steps: number; depth: number }): void {
  if (steps <= 1_000_000 && depth <= 400) return;
  throw new SchemaError("The JSON schemas are too complex to compare; use fewer unions and $refs");
}
