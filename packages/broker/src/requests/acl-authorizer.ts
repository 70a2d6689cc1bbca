import { type AuditEvent, type AuditSink, bounded } from "@sordini/base";
import {
  type AclDecision,
  type AclOperation,
  type AclPolicy,
  type AddressBits,
  allowsAnyResource,
  anyAddress,
  decideAccess,
  formatRule,
  parseAddress,
  type Resource,
} from "@sordini/metadata";
import type { Caller } from "../admission/caller.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { Action, Authorizer } from "./authorizer.ts";

export interface AclSettings extends AclPolicy {
  /** `sordini.acl.audit.only`: denials are recorded in the audit log, but not enforced. */
  readonly isAuditOnly: boolean;
}

export interface AclAuthorizerOptions {
  readonly view: Pick<ClusterView, "image" | "isCaughtUp">;
  readonly settings: AclSettings;
  readonly audit?: AuditSink | undefined;
}

interface CallerState {
  readonly address: AddressBits;
  /** The types of resources for which a filtered list has been reported in audit-only mode. */
  readonly reportedLists: Set<Resource["type"]>;
}

/**
 * Authorizes requests with the ACLs in the broker's current image (docs/adr/0046). It caches no
 * decision, so a change takes effect as soon as the broker has replayed it.
 */
export class AclAuthorizer implements Authorizer {
  readonly #options: AclAuthorizerOptions;
  readonly #callers = new WeakMap<Caller, CallerState>();

  constructor(options: AclAuthorizerOptions) {
    this.#options = options;
  }

  authorize(caller: Caller, action: Action): boolean {
    const { view, settings, audit } = this.#options;
    if (!view.isCaughtUp) return this.#isAllowedWithoutAcls(caller);
    const decision = decideAccess(view.image.acls, settings, {
      principal: caller.principal,
      address: this.#stateOf(caller).address,
      operation: action.operation,
      resourceType: action.resource.type,
      resourceName: action.resource.name,
    });
    if (decision.isAllowed) return true;
    if (settings.isAuditOnly) return this.#observe(caller, action, decision);
    if (action.isRequired) audit?.record(denialEvent(caller, action, decision));
    return false;
  }

  /** In audit-only mode a denial is returned too, so that the check that follows is recorded. */
  authorizeAny(caller: Caller, operation: AclOperation, resourceType: Resource["type"]): boolean {
    const { view, settings } = this.#options;
    if (!view.isCaughtUp) return this.#isAllowedWithoutAcls(caller);
    const { principal } = caller;
    const { address } = this.#stateOf(caller);
    const access = { principal, address, operation, resourceType };
    return allowsAnyResource(view.image.acls, settings, access);
  }

  /** A partly replayed image may lack a deny ACL, or still have a deleted one (KAFKA-13649). */
  #isAllowedWithoutAcls({ principal }: Caller): boolean {
    const { settings } = this.#options;
    return settings.isAuditOnly || settings.superUsers.has(principal);
  }

  /** Records a denial in audit-only mode, and returns what the caller of `authorize` is told. */
  #observe(caller: Caller, action: Action, decision: AclDecision): boolean {
    const { audit } = this.#options;
    const { operation, resource, isRequired } = action;
    if (isRequired) {
      audit?.record({ ...denialEvent(caller, action, decision), result: "wouldDeny" });
      return true;
    }
    // An optional permission on the cluster only saves the checks of single topics or groups. They
    // must run, so that the log shows the narrowest ACLs that the client needs.
    if (resource.type === "cluster") return false;
    // A list may have thousands of items, so it is reported once and without their names.
    const { reportedLists } = this.#stateOf(caller);
    if (operation === "describe" && !reportedLists.has(resource.type)) {
      reportedLists.add(resource.type);
      const everything = { ...action, resource: { type: resource.type, name: "*" } };
      const detail = "Some items would be omitted from a list";
      audit?.record({ ...denialEvent(caller, everything, decision), result: "wouldDeny", detail });
    }
    return true;
  }

  #stateOf(caller: Caller): CallerState {
    const known = this.#callers.get(caller);
    if (known !== undefined) return known;
    const address = parseAddress(hostOf(caller)) ?? anyAddress;
    const state: CallerState = { address, reportedLists: new Set() };
    this.#callers.set(caller, state);
    return state;
  }
}

/** Returns the caller's address without its port. */
export function hostOf({ address }: Caller): string {
  return address.slice(0, address.lastIndexOf(":"));
}

function denialEvent(caller: Caller, action: Action, decision: AclDecision): AuditEvent {
  return {
    type: "authorization",
    result: "denied",
    principal: caller.principal,
    address: caller.address,
    listener: caller.listener,
    operation: action.operation,
    resource: `${action.resource.type}:${bounded(action.resource.name)}`,
    rule: formatRule(decision),
  };
}
