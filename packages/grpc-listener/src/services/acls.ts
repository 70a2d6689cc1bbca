import type { BrokerApi } from "@sordini/broker";
import { type AclFilter, formatRule, type RequestedAcl } from "@sordini/metadata";
import type { aclService, Handlers, ReceivedRequestOf } from "@sordini/rpc";
import { orThrow } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { contextsOn } from "./request-context.ts";

type FilterMessage = ReceivedRequestOf<typeof aclService.deleteAcls>["filters"][number];

/** Implements AclService on one listener of a broker. */
export function aclHandlers(broker: BrokerApi, listener: string): Handlers<typeof aclService> {
  const contextOf = contextsOn(listener);
  return {
    async createAcls({ acls, timeoutMs }, origin) {
      const command = { kind: "createAcls", acls: acls.map(toRequestedAcl) } as const;
      const { results } = orThrow(await broker.createAcls(command, contextOf(origin, timeoutMs)));
      return { results: results.map((result) => outcome(result ?? {})) };
    },
    async describeAcls({ filter }, origin) {
      const acls = orThrow(await broker.describeAcls(toFilter(filter ?? {}), contextOf(origin)));
      return { acls: [...acls] };
    },
    async deleteAcls({ filters, timeoutMs }, origin) {
      const command = { kind: "deleteAcls", filters: filters.map(toFilter) } as const;
      const { results } = orThrow(await broker.deleteAcls(command, contextOf(origin, timeoutMs)));
      return {
        results: results.map((result) => ({
          ...outcome(result),
          acls: "acls" in result ? [...result.acls] : [],
        })),
      };
    },
    async checkAcl(request, origin) {
      const check = {
        resourceType: request.resourceType,
        resourceName: request.resourceName,
        operation: request.operation,
        principal: optionalField(request, "principal"),
        host: optionalField(request, "host"),
      };
      const result = orThrow(await broker.checkAcl(check, contextOf(origin)));
      const { decision, principal, host, isEnforced } = result;
      return {
        allowed: decision.isAllowed,
        reason: decision.reason,
        acl: decision.reason === "acl" ? decision.acl : null,
        rule: formatRule(decision),
        principal,
        host: host ?? "",
        enforced: isEnforced,
      };
    },
  };
}

/** Copies each field by name, because a decoded message inherits its empty fields. */
function toRequestedAcl(message: RequestedAcl): RequestedAcl {
  return {
    resourceType: message.resourceType,
    resourceName: message.resourceName,
    patternType: message.patternType,
    principal: message.principal,
    host: message.host,
    operation: message.operation,
    permission: message.permission,
  };
}

function toFilter(message: Partial<FilterMessage>): AclFilter {
  return {
    resourceType: optionalField(message, "resourceType") ?? "any",
    resourceName: optionalField(message, "resourceName"),
    patternType: optionalField(message, "patternType") ?? "any",
    principal: optionalField(message, "principal"),
    host: optionalField(message, "host"),
    operation: optionalField(message, "operation") ?? "any",
    permission: optionalField(message, "permission") ?? "any",
  };
}

/** Returns null only for an absent field. An empty name must not widen a filter. */
function optionalField<Name extends string>(
  message: Partial<Readonly<Record<NoInfer<Name>, string>>>,
  name: Name,
): string | null {
  return Object.hasOwn(message, name) ? (message[name] ?? null) : null;
}
