import type { RE2JS } from "re2js";
import type { SecuritySettings } from "../settings.ts";
import { nonEmpty, TlsConfigError } from "./settings.ts";

/** Maps a certificate's subject to a user name. Returns null if no rule applies. */
export type PrincipalMapper = (subject: string) => string | null;

const rulesKey = "ssl.principal.mapping.rules";
/** One rule and the comma after it. Kafka ignores a slash after the case flag, so this does too. */
const ruleSyntax =
  /\s*(?:DEFAULT|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?)\/?)\s*(?:,[\s,]*|$)/gy;
/** An escaped character, a named group or a numbered group, in the syntax of Java's `Matcher`. */
const replacementSyntax = /\\(.)|\$\{(\w+)\}|\$(\d+)/g;

/**
 * Compiles `ssl.principal.mapping.rules` (KIP-371): a list of `RULE:pattern/replacement/[LU]` and
 * `DEFAULT`, of which the first that matches the whole subject applies. Patterns run in linear
 * time, so they cannot use lookaround or back references. Throws TlsConfigError.
 */
export async function principalMapperOf(settings: SecuritySettings): Promise<PrincipalMapper> {
  const text = nonEmpty(settings, rulesKey) ?? "DEFAULT";
  const invalid = (reason: string): TlsConfigError =>
    new TlsConfigError(
      `${settings.describe(rulesKey)} is invalid: ${reason}. ` +
        "Write rules such as RULE:^CN=([^,]+).*$/$1/L,DEFAULT.",
    );
  const matches = [...text.matchAll(ruleSyntax)];
  const rest = text.slice(matches.reduce((length, [rule]) => length + rule.length, 0));
  if (rest !== "") throw invalid(`"${rest}" is not a rule`);

  const rules: PrincipalMapper[] = [];
  for (const [, pattern, replacement = "", letterCase = ""] of matches) {
    if (pattern === undefined) {
      rules.push((subject) => subject);
      continue;
    }
    const { RE2JS: engine } = await import("re2js");
    try {
      rules.push(ruleOf(engine.compile(pattern), { replacement, letterCase }));
    } catch (error) {
      throw invalid((error as Error).message);
    }
  }
  return (subject) => rules.reduce<string | null>((name, rule) => name ?? rule(subject), null);
}

function ruleOf(
  regex: RE2JS,
  { replacement, letterCase }: { readonly replacement: string; readonly letterCase: string },
): PrincipalMapper {
  for (const [, , group] of replacement.matchAll(replacementSyntax)) {
    if (group !== undefined && !(group in regex.namedGroups())) {
      throw new Error(`the pattern has no group named ${group}`);
    }
  }
  return (subject) => {
    if (!regex.matches(subject)) return null;
    // Kafka replaces every match, which is not always one match of the whole subject.
    const matcher = regex.matcher(subject);
    let name = "";
    let end = 0;
    while (matcher.find()) {
      name += subject.slice(end, matcher.start()) + expand(replacement, matcher);
      end = matcher.end();
    }
    name += subject.slice(end);
    if (letterCase === "L") return name.toLowerCase();
    return letterCase === "U" ? name.toUpperCase() : name;
  };
}

function expand(replacement: string, matcher: ReturnType<RE2JS["matcher"]>): string {
  return replacement.replaceAll(
    replacementSyntax,
    (reference, ...parts: (string | undefined)[]) => {
      const [escaped, name, digits = ""] = parts;
      if (escaped !== undefined) return escaped;
      if (name !== undefined) return matcher.group(name) ?? "";
      // The longest number that is a group counts. If there is none, the reference is literal text.
      for (let length = digits.length; length > 0; length -= 1) {
        const group = Number(digits.slice(0, length));
        if (group > matcher.groupCount()) continue;
        return (matcher.group(group) ?? "") + digits.slice(length);
      }
      return reference;
    },
  );
}
