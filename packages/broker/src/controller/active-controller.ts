import {
  assert,
  type ControllerAddress,
  distinctEndpoints,
  isSameEndpoint,
  type NodeId,
} from "@sordini/base";
import type { Redirect } from "@sordini/metadata";

/** The redirect to the active controller that a failed request may contain. */
export type ControllerHint = Partial<Pick<Redirect, "controllerId" | "controllerEndpoint">>;

/**
 * Chooses the controller for the next request: the last known active controller, or else each
 * candidate in rotation. The session and the controller client share one instance, so both benefit
 * when either finds the active controller.
 */
export class ActiveController {
  readonly #configured: readonly ControllerAddress[];
  #voters: readonly ControllerAddress[] = [];
  #candidates: readonly ControllerAddress[];
  #known: ControllerAddress | undefined;
  #sessionAddress: ControllerAddress | undefined;
  #rotation = 0;

  /** `configured` is `controller.quorum.voters`. */
  constructor(configured: readonly ControllerAddress[]) {
    assert(configured.length > 0, "a broker needs at least one controller");
    this.#configured = configured;
    this.#candidates = configured;
  }

  /**
   * The id of the active controller, or -1 while it is unknown. After a failed request, this falls
   * back to the controller of the current session, because an idle broker may never send another
   * request that would rediscover the controller.
   */
  get known(): NodeId {
    const address = this.#known ?? this.#sessionAddress;
    // The configuration may still list this address under the id of a node that was replaced.
    const listed = this.#candidates.find((each) => isSameEndpoint(each, address));
    return (listed ?? address)?.nodeId ?? -1;
  }

  /** The voters from the Raft log, or the configured ones until those are known. */
  get voters(): readonly ControllerAddress[] {
    return this.#voters.length > 0 ? this.#voters : this.#configured;
  }

  /** The controller to contact next. */
  get candidate(): ControllerAddress {
    const next = this.#candidates[this.#rotation % this.#candidates.length];
    return this.#known ?? (next as ControllerAddress);
  }

  /** True if `candidate` was reported to be the leader, or is the only voter. */
  get isCandidateLeader(): boolean {
    return this.#known !== undefined || this.#candidates.length === 1;
  }

  /**
   * Sets the voters from the Raft log. The configured addresses remain as a fallback, because an
   * operator who moves the whole quorum at once can announce that only in the configuration.
   */
  setVoters(voters: readonly ControllerAddress[]): void {
    this.#voters = voters;
    this.#candidates = distinctEndpoints([...voters, ...this.#configured]);
  }

  /** Records that the node at this address responded as the active controller. */
  confirm(address: ControllerAddress): void {
    this.#known = address;
  }

  /** Records the controller with which the broker has a session, or that the session has ended. */
  setSession(address: ControllerAddress | undefined): void {
    this.#sessionAddress = address;
  }

  /**
   * Records that this node is unreachable or not the active controller. Returns true if the hint
   * names another controller, which can be tried immediately.
   */
  markInactive(address: ControllerAddress, hint: ControllerHint = {}): boolean {
    const named = this.#addressOf(hint);
    if (named !== undefined && named.nodeId !== address.nodeId) {
      this.#known = named;
      return true;
    }
    if (this.#known === undefined || isSameEndpoint(this.#known, address)) {
      this.#known = undefined;
      this.#rotation += 1;
      if (isSameEndpoint(this.candidate, address)) this.#rotation += 1;
    }
    return false;
  }

  #addressOf(hint: ControllerHint): ControllerAddress | undefined {
    const { controllerId: nodeId = -1, controllerEndpoint } = hint;
    if (nodeId < 0) return undefined;
    if (controllerEndpoint !== undefined) return { nodeId, ...controllerEndpoint };
    return this.#candidates.find((each) => each.nodeId === nodeId);
  }
}
