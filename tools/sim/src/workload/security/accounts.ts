import { createHash } from "node:crypto";
import { anonymousPrincipal, type Rng } from "@sordini/base";
import { scramIterationsMin } from "@sordini/model";
import { type Acl, type NewCredential, newCredential } from "@sordini/metadata";
import { type SaslCrypto, scramCredentialOf } from "@sordini/security/sasl-client";

// The principals and resources of a run with security.

export const superUser = "User:admin";
/** The user of `sordini.initial.users`, which the administrator deletes but never creates. */
export const firstUser = "first";
/** The users whose ACLs and passwords change. */
export const restrictedUsers = ["alice", "bob"];
/** This user always exists and may always write, but its quota changes. */
export const throttledUser = "slow";

export const dataTopic = "guarded-data";
/** Nothing is written to this topic, so its fetches stay parked. */
export const idleTopic = "guarded-idle";
export const guardedGroup = "guarded-group";

export const mechanism = "SCRAM-SHA-256";
/** A user has one of these passwords, and clients try both. */
export const passwords = ["usual", "other"] as const;
export type Password = (typeof passwords)[number];

/** Returns an ACL for every host. A name that ends with a hyphen is a prefix. */
export function aclOf(fields: Omit<Acl, "host" | "patternType">): Acl {
  const patternType = fields.resourceName.endsWith("-") ? "prefixed" : "literal";
  return { ...fields, patternType, host: "*" };
}

/** The ACLs that never change. They cover the other workloads, whose clients are anonymous. */
export const fixedAcls: readonly Acl[] = (
  [
    [anonymousPrincipal, "all", "topic", "*"],
    [anonymousPrincipal, "all", "group", "*"],
    [anonymousPrincipal, "write", "transactionalId", "*"],
    [anonymousPrincipal, "all", "cluster", "kafka-cluster"],
    [`User:${throttledUser}`, "write", "topic", dataTopic],
  ] as const
).map(([principal, operation, resourceType, resourceName]) =>
  aclOf({ permission: "allow", principal, operation, resourceType, resourceName }),
);

/** Returns what the cluster stores for a password. */
export function credentialOf(user: string, password: Password): NewCredential {
  const salt = Buffer.from(`salt of ${user}`);
  const saltedPassword = saltQuickly(password, salt);
  const salted = { mechanism, salt, iterations: scramIterationsMin, saltedPassword } as const;
  return newCredential(mechanism, scramCredentialOf(salted));
}

/** Returns the operations of SASL with seeded random bytes, and without the thread pool. */
export function deterministicCrypto(rng: Rng): SaslCrypto {
  return {
    randomBytes: (count) => Uint8Array.from({ length: count }, () => rng.uint32()),
    saltPassword: ({ password, salt }) => Promise.resolve(saltQuickly(password, salt)),
  };
}

/** One hash replaces PBKDF2, which a broker never runs for a SCRAM login. */
function saltQuickly(password: string, salt: Uint8Array): Uint8Array {
  return createHash("sha256").update(salt).update(password).digest();
}
