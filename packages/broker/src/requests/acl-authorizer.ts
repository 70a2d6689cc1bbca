import { bounded, withoutPort } from "@sordini/base";
import type { AuditEvent, AuditSink } from "@sordini/model";
import {
  type AclDecision,
  type AclIndex,
  type AclOperation,
  type AclPolicy,
  type AddressBits,
  allowsAnyResource,
  anyAddress,
  clusterResource,
  decideAccess,
  formatRule,
  parseAddress,
  type Resource,
  scheduledRecordsTopic,
  topicByName,
} from "@sordini/metadata";
import type { Caller } from "../admission/caller.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { allowedTopicsCachedMax } from "../limits.ts";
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
  /** The topics on which the caller was allowed the two operations of the data path. */
  readonly allowedTopics: Partial<Record<AclOperation, Set<string>>>;
  /** The types of resources for which a filtered list has been reported in audit-only mode. */
  readonly reportedLists: Set<Resource["type"]>;
}

/**
 * Authorizes requests with the ACLs in the broker's current image
 * (docs/design/requests.md#pipeline). A change takes effect as soon as the broker has replayed it.
 */
export class AclAuthorizer implements Authorizer {
  readonly #options: AclAuthorizerOptions;
  /** The ACLs from which the states of the callers were derived. */
  #acls: AclIndex | null = null;
  #callers = new WeakMap<Caller, CallerState>();

  constructor(options: AclAuthorizerOptions) {
    this.#options = options;
  }

  authorize(caller: Caller, action: Action): boolean {
    const { view, settings, audit } = this.#options;
    if (!view.isCaughtUp) return this.#isAllowedWithoutAcls(caller);
    const { operation, resource } = action;
    const { address, allowedTopics } = this.#stateOf(caller);
    const cache = resource.type === "topic" ? allowedTopics[operation] : undefined;
    if (cache?.has(resource.name) === true) return true;
    const decision = decideAccess(view.image.acls, settings, {
      principal: caller.principal,
      address,
      operation,
      resourceType: resource.type,
      resourceName: resource.name,
    });
    if (decision.isAllowed) {
      if (readsScheduledRecords(action)) {
        return this.authorize(caller, { ...action, operation: "alter", resource: clusterResource });
      }
      if (cache !== undefined) this.#remember(cache, resource.name);
      return true;
    }
    if (settings.isAuditOnly) return this.#recordWouldDeny(caller, action, decision);
    if (action.isRequired) audit?.record(denialEvent(caller, action, decision));
    return false;
  }

  /**
   * Returns whether the operation is allowed on any resource of the type. It ignores audit-only
   * mode, because after a refusal the request falls back to `authorize`, which records the denial.
   */
  authorizeAny(caller: Caller, operation: AclOperation, resourceType: Resource["type"]): boolean {
    const { view, settings } = this.#options;
    if (!view.isCaughtUp) return this.#isAllowedWithoutAcls(caller);
    const { principal } = caller;
    const { address } = this.#stateOf(caller);
    const access = { principal, address, operation, resourceType };
    return allowsAnyResource(view.image.acls, settings, access);
  }

  /** Only topics that exist are cached, so that a client cannot fill memory with names. */
  #remember(cache: Set<string>, name: string): void {
    const topic = topicByName(this.#options.view.image, name);
    if (topic !== undefined && cache.size < allowedTopicsCachedMax) cache.add(topic.name);
  }

  /** A partly replayed image may lack a deny ACL, or still have a deleted one (KAFKA-13649). */
  #isAllowedWithoutAcls({ principal }: Caller): boolean {
    const { settings } = this.#options;
    return settings.isAuditOnly || settings.superUsers.has(principal);
  }

  /** Records a denial in audit-only mode. Returns whether the action counts as allowed anyway. */
  #recordWouldDeny(caller: Caller, action: Action, decision: AclDecision): boolean {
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
    const { acls } = this.#options.view.image;
    if (acls !== this.#acls) {
      this.#acls = acls;
      this.#callers = new WeakMap();
    }
    const known = this.#callers.get(caller);
    if (known !== undefined) return known;
    const state: CallerState = {
      address: parseAddress(withoutPort(caller.address)) ?? anyAddress,
      allowedTopics: { read: new Set(), write: new Set() },
      reportedLists: new Set(),
    };
    this.#callers.set(caller, state);
    return state;
  }
}

function denialEvent(caller: Caller, action: Action, decision: AclDecision): AuditEvent {
  return {
    type: "authorization",
    result: "denied",
    principal: caller.principal,
    address: caller.address,
    listener: caller.delegatedFrom ?? caller.listener,
    operation: action.operation,
    resource: `${action.resource.type}:${bounded(action.resource.name)}`,
    rule: formatRule(decision),
  };
}

/**
 * Returns whether the action reads `__scheduled_records`. That topic holds records of all topics,
 * so a wildcard or a missing ACL must not open it. A reader also needs Alter on the cluster, with
 * which it could grant itself any permission.
 */
function readsScheduledRecords({ operation, resource: { type, name } }: Action): boolean {
  return operation === "read" && type === "topic" && name === scheduledRecordsTopic;
}
