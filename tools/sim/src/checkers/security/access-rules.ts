import { InvariantViolation } from "../cluster-view.ts";
import { type Access, accessKey, allows, type SecurityState } from "./security-state.ts";

// Each rule takes the states that the serving broker may have had while it handled a request.

type States = readonly SecurityState[];

/** Checks that some state allows an access that was served (I51). */
export function checkServed(states: States, access: Access): void {
  if (states.some((state) => allows(state, access))) return;
  throw new InvariantViolation("I51", `"${accessKey(access)}" was served without permission`);
}

/** Checks that some state forbids an access that was denied (I52). */
export function checkDenied(states: States, access: Access): void {
  if (states.some((state) => !allows(state, access))) return;
  throw new InvariantViolation("I52", `"${accessKey(access)}" was denied despite its ACLs`);
}

export interface LoginOutcome {
  readonly user: string;
  /** The stored key of the password that the client has used. */
  readonly storedKey: string;
  readonly isAccepted: boolean;
}

/** Checks that some state justifies the outcome of a login (I54). */
export function checkLogin(states: States, { user, storedKey, isAccepted }: LoginOutcome): void {
  if (states.some(({ users }) => (users.get(user) === storedKey) === isAccepted)) return;
  const outcome = isAccepted ? "logged in without a valid" : "was refused with the right";
  throw new InvariantViolation("I54", `${user} ${outcome} password`);
}

/**
 * Checks that a connection responds to no request that was sent after the broker had replayed the
 * deletion of its user (I54). The states are those between the login and the sending.
 */
export function checkStillLoggedIn(states: States, user: string): void {
  if (states.every(({ users }) => users.has(user))) return;
  throw new InvariantViolation("I54", `a connection of ${user} outlived the user's deletion`);
}

/** Consecutive batches that one broker accepted from one user. */
export interface Usage {
  readonly user: string;
  /** Excludes the last batch, because a batch is paid for after it is appended. */
  readonly bytes: number;
  /** From sending the first batch to the response to the last one. */
  readonly durationMs: number;
}

/** Covers the rounding of delays to whole milliseconds. */
const toleranceBytes = 20;

/**
 * Checks that a user has stayed within its highest quota (I56). The burst is one second's worth,
 * and each change of the quota may grant it again.
 */
export function checkUsage(states: States, { user, bytes, durationMs }: Usage): void {
  const rates = states
    .map(({ quotas }) => quotas.get(user) ?? Number.POSITIVE_INFINITY)
    .filter((rate, index, all) => rate !== all[index - 1]);
  const rate = Math.max(...rates);
  if (bytes <= rate * (durationMs / 1_000 + rates.length) + toleranceBytes) return;
  const usage = `${bytes} bytes in ${Math.ceil(durationMs)} ms`;
  throw new InvariantViolation("I56", `${user} produced ${usage} with a quota of ${rate} a second`);
}
