import { computed, signal } from "@preact/signals";
import type { RemoteCluster } from "../../protocol.ts";
import { type ApiError, isVisible, request, toApiError } from "./http.ts";

/** The response of `/ui/session`, which the HTTP listener serves. */
export interface Session {
  /** Absent for `sordini console`. */
  readonly nodeId?: number;
  /** Only a password or a token opens a session. A browser always sends its certificate. */
  readonly canLogOut?: boolean;
  /** Null if the user must log in first, and empty for `sordini console`. */
  readonly principal: string | null;
  readonly loginMethods: readonly ("password" | "token" | "certificate")[];
  /** Whether the cluster requires no login. */
  readonly isAnonymous: boolean;
  /** Why no login is possible on this connection. */
  readonly refusal: string | null;
  /** Present if `sordini console` serves the page, instead of a broker. */
  readonly cluster?: RemoteCluster;
}

export type Credentials = { username: string; password: string } | { token: string };

const sessionPath = "/ui/session";

/** Null until the node has responded for the first time. */
export const session = signal<Session | null>(null);

/** Why the latest attempt to load the session failed. */
export const sessionError = signal<ApiError | null>(null);

/** The latest session in which a user was logged in. It stays when that login ends. */
export const latestLogin = signal<Session | null>(null);

/** Queries and streams pause in a hidden tab, and until the user has logged in again. */
export const canRequest = computed(() => isVisible.value && session.value?.principal !== null);

/** Asks the node who the user is. A failure is stored in `sessionError`. */
export async function loadSession(): Promise<void> {
  try {
    const response = await request(sessionPath, { method: "GET" });
    setSession((await response.json()) as Session);
    sessionError.value = null;
  } catch (error) {
    sessionError.value = toApiError(error);
    // The secret is no longer valid, because `sordini console` was restarted.
    if (sessionError.value.status === 401) session.value = null;
  }
}

export async function logIn(credentials: Credentials): Promise<void> {
  const response = await request(sessionPath, { method: "POST", body: credentials });
  setSession((await response.json()) as Session);
}

function setSession(loaded: Session): void {
  if (loaded.principal !== null) latestLogin.value = loaded;
  session.value = loaded;
}

/** Ends the login, and reloads the page so that none of the user's data stays in memory. */
export async function logOut(): Promise<void> {
  await request(sessionPath, { method: "DELETE" });
  location.assign("/ui/");
}
