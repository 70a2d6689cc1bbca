// The server's side of SCRAM (RFC 5802 and RFC 7677), without channel binding.

import type { Timers } from "@sordini/base";
import type { ScramCredential, ScramMechanism, ScramUsers } from "@sordini/model";
import {
  foreignAuthorizationId,
  invalidCredentials,
  type Outcome,
  type Proof,
  refused,
  type Step,
} from "./mechanism.ts";
import { hash, hmac, isSameSecret, type SaslCrypto, scramCredentialOf, xor } from "./scram-keys.ts";
import type { NodeSecret } from "./settings.ts";
import { awaitUsers, decoyCredential, usersNotLoaded } from "./stored-users.ts";
import { base64Of, unescapeName } from "./text.ts";

export interface ScramOptions {
  readonly mechanism: ScramMechanism;
  readonly nodeSecret: NodeSecret | null;
  readonly users: ScramUsers;
  readonly saltKey: Uint8Array;
  readonly timers: Timers;
  readonly crypto: SaslCrypto;
}

/** Returns the first step of a SCRAM mechanism. */
export async function scramMechanism(options: ScramOptions): Promise<Step> {
  const { mechanism, nodeSecret, users, timers, crypto } = options;
  const node = nodeSecret === null ? null : await nodeAccount(nodeSecret, options);
  return async (message) => {
    const first = parseClientFirst(message);
    if (first === null) return refused(null, "The first SCRAM message is malformed");
    const { user, authorizationId } = first;
    if (authorizationId !== "" && authorizationId !== user) return foreignAuthorizationId(user);
    if (first.usesToken) return refused(user, "Delegation tokens are not supported");
    const own = user === nodeSecret?.username ? node : null;
    if (own === null && !(await awaitUsers(users, timers))) return usersNotLoaded;
    const stored = storedAccount(user, options);
    const account = own ?? stored;
    const { salt, iterations } = account.credential;
    const nonce = first.nonce + base64Of(crypto.randomBytes(24));
    const serverFirst = `r=${nonce},s=${base64Of(salt)},i=${iterations}`;
    const next: Step = (final) => finish(final, { mechanism, first, serverFirst, nonce, account });
    return { kind: "challenge", message: serverFirst, next };
  };
}

interface Account {
  readonly credential: ScramCredential;
  /** Null if the user does not exist. */
  readonly proof: Proof | null;
}

/** The nodes' user gets the salt of a decoy, so that a client cannot tell that it exists. */
async function nodeAccount(secret: NodeSecret, options: ScramOptions): Promise<Account> {
  const { mechanism, saltKey, crypto } = options;
  const { salt, iterations } = decoyCredential(saltKey, secret.username, mechanism);
  const cost = { mechanism, salt, iterations };
  const saltedPassword = await crypto.saltPassword({ ...cost, password: secret.password });
  const credential = scramCredentialOf({ ...cost, saltedPassword });
  return { credential, proof: { kind: "nodeSecret" } };
}

function storedAccount(user: string, { mechanism, users, saltKey }: ScramOptions): Account {
  // The decoy is computed for every user, so that the time of the reply reveals nothing.
  const decoy = decoyCredential(saltKey, user, mechanism);
  const credential = users.credentialOf(user, mechanism);
  if (credential === undefined) return { credential: decoy, proof: null };
  return { credential, proof: { kind: "storedPassword", mechanism, credential } };
}

interface ClientFirst {
  readonly gs2Header: string;
  /** The message without `gs2Header`. */
  readonly bare: string;
  readonly authorizationId: string;
  readonly user: string;
  readonly nonce: string;
  /** Whether the client has sent Kafka's extension for delegation tokens. */
  readonly usesToken: boolean;
}

const clientFirstPattern = /^([ny],(?:a=([^,]*))?,)n=([^,]+),r=([!-+\--~]+)(?=,|$)/;

function parseClientFirst(message: string): ClientFirst | null {
  const match = clientFirstPattern.exec(message);
  if (match === null) return null;
  const [required, gs2Header = "", escapedId = "", escapedUser = "", nonce = ""] = match;
  const authorizationId = unescapeName(escapedId);
  const user = unescapeName(escapedUser);
  if (authorizationId === null || user === null) return null;
  const usesToken = /,tokenauth=true(,|$)/i.test(message.slice(required.length));
  const bare = message.slice(gs2Header.length);
  return { gs2Header, bare, authorizationId, user, nonce, usesToken };
}

/** What the server remembers between the two messages of a client. */
interface Challenged {
  readonly mechanism: ScramMechanism;
  readonly first: ClientFirst;
  readonly serverFirst: string;
  /** The client's nonce followed by the server's. */
  readonly nonce: string;
  readonly account: Account;
}

const clientFinalPattern = /^(c=([^,]+),r=([^,]+)(?:,[^,]+)*),p=([A-Za-z0-9+/]+={0,2})$/;

function finish(clientFinal: string, challenged: Challenged): Outcome {
  const { mechanism, first, serverFirst, nonce, account } = challenged;
  const { user } = first;
  const match = clientFinalPattern.exec(clientFinal);
  if (match === null) return refused(user, "The final SCRAM message is malformed");
  const [, withoutProof = "", channelBinding, sentNonce, clientProof = ""] = match;
  if (channelBinding !== base64Of(first.gs2Header)) {
    return refused(user, "The SCRAM channel binding does not match the first message");
  }
  // librdkafka before 2.6.1 prepends its own nonce again. Any other prefix would allow a replay
  // (CVE-2024-56128).
  if (sentNonce !== nonce && sentNonce !== first.nonce + nonce) {
    return refused(user, "The SCRAM nonce is not the one of this login");
  }
  const { credential, proof } = account;
  const authMessage = `${first.bare},${serverFirst},${withoutProof}`;
  const signature = hmac(mechanism, credential.storedKey, authMessage);
  const clientKey = xor(Buffer.from(clientProof, "base64"), signature);
  const isProved = isSameSecret(hash(mechanism, clientKey), credential.storedKey);
  if (proof === null) return invalidCredentials(user, `The user has no ${mechanism} credential`);
  if (!isProved) return invalidCredentials(user, "The password is wrong");
  const message = `v=${base64Of(hmac(mechanism, credential.serverKey, authMessage))}`;
  return { kind: "accepted", message, user, proof };
}
