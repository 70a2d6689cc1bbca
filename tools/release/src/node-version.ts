import type { Product } from "./products.ts";

/** The first Node with zstd, in which any of Kafka's clients may write (docs/adr/0008). */
export const oldestNode = "22.15.0";

/** For `engines` of package.json. */
export const supportedNodes = `^${oldestNode} || >=24`;

/** JavaScript for the top of an entry: on another Node a program exits and a library throws. */
export function nodeVersionCheck({ name, kind }: Product): string {
  const [major, minor] = oldestNode.split(".");
  const needs = `${name} needs Node 24 or newer, or ${major} from ${major}.${minor} on`;
  const sentence = `"${needs}; this is Node " + process.versions.node + "."`;
  const refusal =
    kind === "program"
      ? `console.error(${sentence}); process.exit(1);`
      : `throw new Error(${sentence});`;
  return `{
  const [major, minor] = process.versions.node.split(".").map(Number);
  if (major < 24 && !(major === ${major} && minor >= ${minor})) { ${refusal} }
}`;
}
