import type { AclSettings } from "@sordini/broker";
import { ConfigError } from "./given-settings.ts";

/**
 * Returns the settings of the authorizer, or undefined if ACLs are not enabled. `settings` has the
 * canonical value of each configured key. Throws ConfigError.
 */
export function readAclSettings(settings: ReadonlyMap<string, string>): AclSettings | undefined {
  const isAuditOnly = settings.get("sordini.acl.audit.only") === "true";
  const isEnabled = (settings.get("authorizer.class.name") ?? "") !== "";
  if (isAuditOnly && (!isEnabled || settings.get("sordini.audit.log") === "off")) {
    throw new ConfigError(
      "sordini.acl.audit.only=true would record nothing: set authorizer.class.name, and do not " +
        "set sordini.audit.log to off",
    );
  }
  if (!isEnabled) return undefined;
  return {
    superUsers: new Set(parsePrincipals(settings.get("super.users") ?? "")),
    allowsEveryoneIfNoAclFound: settings.get("allow.everyone.if.no.acl.found") === "true",
    isAuditOnly,
  };
}

/** Splits a list of principals at semicolons, because a certificate's subject contains commas. */
export function parsePrincipals(text: string): string[] {
  const principals = text.split(";").map((principal) => principal.trim());
  return principals.filter((principal) => principal !== "");
}
