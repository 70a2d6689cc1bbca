// The cluster accepts any name, as Kafka does, and compares it exactly. A Deny ACL with a mistaken
// name therefore denies nothing (docs/security/acls.md#names).

import { quoted } from "@sordini/base";
import type { Acl } from "./acl.ts";
import { parseNetwork } from "./ip-addresses.ts";

/** Returns why an ACL would not match what its author meant, or null. */
export function findAclMistake(
  acl: Pick<Acl, "resourceType" | "resourceName" | "patternType" | "principal" | "host">,
): string | null {
  return findResourceMistake(acl) ?? findPrincipalMistake(acl.principal) ?? findHostMistake(acl);
}

/** Returns why the name of a resource would match none that its author meant, or null. */
export function findResourceMistake({
  resourceType,
  resourceName: name,
  patternType,
}: Pick<Acl, "resourceType" | "resourceName" | "patternType">): string | null {
  if (name === "*" && patternType === "literal") return null;
  if (name === "*") return 'The prefix "*" is no wildcard. For every name, use the literal name *.';
  // A topic's name has no star anywhere. In other names, one at an end or a separator is a glob.
  if (resourceType === "topic" ? name.includes("*") : /^\*\S|[-._]\*|\*([-._]|$)/.test(name)) {
    return (
      `The * in the ${resourceType} ${quoted(name)} is no wildcard, and only a prefix can be ` +
      "matched. For that, omit the * at the end and make the ACL prefixed (--prefixed)."
    );
  }
  return findNameMistake(resourceType, name);
}

/** Returns why a name, such as a new user's, is probably not the one that was meant, or null. */
export function findNameMistake(kind: string, name: string): string | null {
  // A wildcard certificate's name, such as CN=*.example.com, is exact.
  if (/[-_]\*|\*([-_]|$)/.test(name)) {
    return `The * in the ${kind} ${quoted(name)} is no wildcard. Give one exact name.`;
  }
  if (name === name.trim()) return null;
  return `The ${kind} ${quoted(name)} starts or ends with a space. Remove it.`;
}

function findPrincipalMistake(principal: string): string | null {
  const name = principal.slice(principal.indexOf(":") + 1);
  if (principal !== principal.trimStart()) return findNameMistake("principal", principal.trimEnd());
  const type = principal.slice(0, principal.indexOf(":"));
  if (type !== "User" && type.toLowerCase() === "user") {
    return `The principal ${quoted(principal)} matches no user. Write its type as "User:".`;
  }
  return name === "*" ? null : findNameMistake("principal", name);
}

function findHostMistake({ host }: Pick<Acl, "host">): string | null {
  if (parseNetwork(host) !== null) return null;
  return (
    `The host ${quoted(host)} matches no client. Use an IP address, a range such as 10.0.0.0/8, ` +
    "or * for every address."
  );
}
