import { apis } from "@sordini/wire";
import { awaitMetadata } from "./fixtures.ts";
import { password, type User } from "./nodes.ts";
import type { Request, SendOptions, Session } from "./session.ts";

// Helpers for the scenarios that need a secure node.

export type Acl = Request<typeof apis.createAcls>["creations"][number];

export const aclTypes = { topic: 2, group: 3, cluster: 4, transactionalId: 5 };
export const aclPatterns = { any: 1, match: 2, literal: 3, prefixed: 4 };
export const aclOperations = { any: 1, all: 2, read: 3, create: 5, describe: 8 };
export const aclPermissions = { any: 1, deny: 2, allow: 3 };

/** Returns the message with which a user logs in with PLAIN. */
export function plainMessage(user: string, secret = password): Uint8Array {
  return Buffer.from(`\0${user}\0${secret}`);
}

/** Returns the options that send a request as `user`. Logs in unless the user is connected. */
export async function as(session: Session, user: User): Promise<SendOptions> {
  const options = { connection: user, listener: "sasl" } as const;
  if (session.isConnected(user)) return options;
  await session.send(apis.saslHandshake, { mechanism: "PLAIN" }, options);
  const request = { authBytes: plainMessage(user) };
  const { errorCode, errorMessage } = await session.send(apis.saslAuthenticate, request, options);
  if (errorCode !== 0) throw new Error(`Cannot log in as ${user}: ${errorMessage}`);
  return options;
}

/** Creates ACLs, and waits until the broker enforces them. */
export async function createAcls(session: Session, creations: readonly Acl[]): Promise<void> {
  const { results } = await session.send(apis.createAcls, { creations });
  const failed = results.find(({ errorCode }) => errorCode !== 0);
  if (failed !== undefined) throw new Error(`Cannot create an ACL: ${failed.errorMessage}`);
  await awaitMetadata(session);
}
