// `sordini console` prints a URL with a secret in its fragment. The page keeps that secret in local
// storage, which its other tabs can read, but the pages of other ports cannot.

import { secretHeader } from "../../protocol.ts";

const storageKey = "sordini-secret";

/** Holds the secret if the browser's settings forbid local storage. */
let unstoredSecret: string | null = null;

/** Moves the secret out of the address bar. Returns whether there was one. */
export function takeSecretFromUrl(): boolean {
  const secret = /^#secret=([\da-f]{64})$/.exec(location.hash)?.[1];
  if (secret === undefined) return false;
  try {
    localStorage.setItem(storageKey, secret);
  } catch {
    unstoredSecret = secret;
  }
  history.replaceState(null, "", location.pathname + location.search);
  return true;
}

/** Returns the header with the secret, or no header if the page has no secret. */
export function secretHeaders(): Record<string, string> {
  const secret = unstoredSecret ?? storedSecret();
  return secret === null ? {} : { [secretHeader]: secret };
}

function storedSecret(): string | null {
  try {
    return localStorage.getItem(storageKey);
  } catch {
    return null;
  }
}
