import type { Product } from "./products.ts";

/** The first Node version with zstd, which any Kafka client may use. */
export const oldestNode = "22.15.0";

/** The `engines.node` range of the published packages. */
export const supportedNodes = `^${oldestNode} || >=24`;

/**
 * Returns code for the top of an entry file. On an unsupported Node version it makes a program exit
 * and a library throw.
 */
export function nodeVersionCheck({ name, kind }: Product): string {
  const [major, minor] = oldestNode.split(".");
  const needs = `${name} requires Node ${major}.${minor} or a later ${major}.x, or Node 24+`;
  const sentence = `"${needs}; this is Node " + process.versions.node + "."`;
  const rejection =
    kind === "program"
      ? `console.error(${sentence}); process.exit(1);`
      : `throw new Error(${sentence});`;
  return `{
  const [major, minor] = process.versions.node.split(".").map(Number);
  if (major < 24 && !(major === ${major} && minor >= ${minor})) { ${rejection} }
}`;
}
