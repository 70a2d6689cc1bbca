import { anonymousPrincipal, type Millis, type Offset } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import type { Broker, CompletedRequest } from "@sordini/broker";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { checkDenied, checkServed } from "../../checkers/security/access-rules.ts";
import type { SecurityHistory } from "../../checkers/security/security-history.ts";
import {
  type Access,
  accessKey,
  allows,
  type SecurityState,
} from "../../checkers/security/security-state.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import type { World } from "../../world/world.ts";

/** A moment in the life of one broker process. */
export interface Mark {
  /** The broker may not decide with a state that is older than this metadata offset. */
  readonly offset: Offset;
  /** The number of denials in its audit log. */
  readonly denials: number;
}

/** A revocation must end a parked fetch within this time, although it needs only a few ticks. */
const revocationMsMax = 100;

/**
 * Observes one broker process, and checks its decisions against the states that it has had. It is
 * also the broker's audit sink and request observer.
 */
export class BrokerWatch {
  /** The fetches that wait for records that never come, by the address of their connection. */
  readonly parkedFetches = new Map<string, Access>();
  readonly #world: World;
  readonly #process: SimProcess;
  readonly #history: SecurityHistory;
  /** A new process must not use metadata that was already outdated when it started. */
  readonly #firstOffset: Offset;
  readonly #denials: string[] = [];
  readonly #replays: { readonly atMs: Millis; readonly offset: Offset }[] = [];
  #broker: Broker | null = null;

  constructor(world: World, process: SimProcess, history: SecurityHistory) {
    this.#world = world;
    this.#process = process;
    this.#history = history;
    this.#firstOffset = history.lastChangeOffset;
  }

  attach(broker: Broker): void {
    this.#broker = broker;
    broker.metadata.onAclsChanged(() => {
      this.#replays.push({ atMs: this.#world.nowMs, offset: this.#offset });
    });
  }

  mark(): Mark {
    return { offset: Math.max(this.#offset, this.#firstOffset), denials: this.#denials.length };
  }

  /** Returns the states that the broker may have used since the mark. */
  statesSince({ offset }: Mark): SecurityState[] {
    return this.#history.statesIn({ from: offset, to: this.#offset });
  }

  /** Checks an access that the broker has served since the mark. */
  checkServed(since: Mark, access: Access): void {
    checkServed(this.statesSince(since), access);
  }

  /** Checks an access that the broker has denied since the mark, and its audit event (I57). */
  checkDenied(since: Mark, access: Access): void {
    checkDenied(this.statesSince(since), access);
    if (this.#denials.includes(accessKey(access), since.denials)) return;
    throw new InvariantViolation("I57", `the denial of "${accessKey(access)}" was not audited`);
  }

  record({ result, principal, operation, resource }: AuditEvent): void {
    if (result !== "denied") return;
    const denial = `${principal} ${operation} ${resource}`;
    this.#denials.push(denial);
    if (principal === anonymousPrincipal)
      this.#fail("I52", `"${denial}" was denied despite its ACLs`);
  }

  onCompleted({ operation, caller, error, elapsedMs }: CompletedRequest): void {
    if (caller.principal === anonymousPrincipal && error?.endsWith("AUTHORIZATION_FAILED")) {
      this.#fail("I52", `${operation} of an anonymous client failed with ${error}`);
    }
    const access = this.parkedFetches.get(caller.address);
    // The factor covers a clock that runs fast.
    if (access === undefined || operation !== "fetch" || elapsedMs < 2 * revocationMsMax) return;
    if (this.#hasLongDenied(access)) {
      this.#fail("I51", `a fetch stayed parked after "${accessKey(access)}" was revoked`);
    }
  }

  /** Returns true if the broker has been running for a while with ACLs that forbid the access. */
  #hasLongDenied(access: Access): boolean {
    const sinceMs = this.#world.nowMs - revocationMsMax;
    const replay = this.#replays.findLast(({ atMs }) => atMs <= sinceMs);
    if (replay === undefined || this.#process.resumedAtMs >= sinceMs) return false;
    const states = this.#history.statesIn({ from: replay.offset, to: this.#offset });
    return states.every((state) => !allows(state, access));
  }

  get #offset(): Offset {
    return this.#broker?.metadata.metadataOffset ?? 0;
  }

  /** The broker is on the stack, so an exception would be mistaken for its crash. */
  #fail(invariant: string, text: string): void {
    this.#world.fail(
      new InvariantViolation(invariant, `on broker ${this.#process.nodeId}, ${text}`),
    );
  }
}
