import type { Product } from "./products.ts";

const oldestMajor = 26;

/** The oldest supported version of Node. */
export const oldestNode = `${oldestMajor}.0.0`;

/** The `engines.node` range of the published packages. */
export const supportedNodes = `>=${oldestMajor}`;

/**
 * Returns code for the top of an entry file. On an unsupported Node version it makes a program exit
 * and a library throw.
 */
export function nodeVersionCheck({ name, kind }: Product): string {
  const needs = `${name} requires Node ${oldestMajor} or newer`;
  const sentence = `"${needs}; this is Node " + process.versions.node + "."`;
  const rejection =
    kind === "program"
      ? `console.error(${sentence}); process.exit(1);`
      : `throw new Error(${sentence});`;
  return `if (Number.parseInt(process.versions.node) < ${oldestMajor}) { ${rejection} }`;
}
