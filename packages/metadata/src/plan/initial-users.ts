import type { Failure } from "@sordini/base";
import type { Image } from "../image.ts";
import { userNamesOf } from "../scram.ts";
import {
  checkCredential,
  checkUserName,
  type NewCredential,
  setCredential,
} from "./credentials.ts";
import { Draft, type Plan } from "./draft.ts";

/**
 * Creates the users of `sordini.initial.users` if the cluster has never had a user. Only the active
 * controller submits this command. Repeating it neither resurrects a deleted user nor resets a
 * changed password.
 */
export interface CreateInitialUsers {
  readonly kind: "createInitialUsers";
  readonly credentials: readonly InitialCredential[];
}

export interface InitialCredential extends NewCredential {
  readonly user: string;
}

export interface CreateInitialUsersReply {
  readonly kind: "createInitialUsers";
  /** The users that were created, sorted. */
  readonly users: readonly string[];
}

/** Creates either all of the users or none. */
export function planCreateInitialUsers(
  image: Image,
  { kind, credentials }: CreateInitialUsers,
): Plan<CreateInitialUsersReply> | Failure {
  const draft = new Draft(image);
  if (image.scram.lastCredentialId > 0) return draft.plan({ kind, users: [] });
  for (const credential of credentials) {
    const invalid = checkInitialCredential(credential);
    if (invalid !== null) return invalid;
    setCredential(draft, credential.user, credential);
  }
  return draft.plan({ kind, users: userNamesOf(draft.image.scram) });
}

/** Returns why the credential cannot be stored, or null. */
export function checkInitialCredential(credential: InitialCredential): Failure | null {
  return checkUserName(credential.user) ?? checkCredential(credential);
}
