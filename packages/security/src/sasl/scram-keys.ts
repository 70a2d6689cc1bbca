// The computations of SCRAM that clients and servers share (RFC 5802, section 3).

import { createHash, createHmac, pbkdf2, randomBytes, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";
import type { ScramCredential, ScramMechanism } from "@sordini/model";

export interface SaltingOptions {
  readonly mechanism: ScramMechanism;
  readonly password: string;
  readonly salt: Uint8Array;
  readonly iterations: number;
}

/** A password after `saltPassword`, which is what AlterUserScramCredentials carries. */
export interface SaltedPassword extends Omit<SaltingOptions, "password"> {
  readonly saltedPassword: Uint8Array;
}

/** The operations of SASL that are not deterministic. The simulator replaces them. */
export interface SaslCrypto {
  readonly randomBytes: (count: number) => Uint8Array;
  readonly saltPassword: (options: SaltingOptions) => Promise<Uint8Array>;
}

export const systemCrypto: SaslCrypto = { randomBytes, saltPassword };

/** The hash function of each mechanism, and the size of its keys. */
export const scramHashes = {
  "SCRAM-SHA-256": { name: "sha256", bytes: 32 },
  "SCRAM-SHA-512": { name: "sha512", bytes: 64 },
} as const;

/**
 * Runs PBKDF2 on Node's thread pool. Like Kafka, it hashes the password's UTF-8 bytes without
 * SASLprep, so two Unicode spellings of one password are different passwords.
 */
export function saltPassword(options: SaltingOptions): Promise<Uint8Array> {
  const { name, bytes } = scramHashes[options.mechanism];
  return promisify(pbkdf2)(options.password, options.salt, options.iterations, bytes, name);
}

/** Returns what a server stores for a password. */
export function scramCredentialOf(salted: SaltedPassword): ScramCredential {
  const { mechanism, salt, iterations, saltedPassword } = salted;
  return {
    salt,
    iterations,
    storedKey: hash(mechanism, clientKeyOf(salted)),
    serverKey: hmac(mechanism, saltedPassword, "Server Key"),
  };
}

/** Returns a new salt. It looks like the salts of Kafka's tools and those of unknown users. */
export function randomSalt(): Uint8Array {
  return saltFrom(randomBytes(32));
}

/** Formats 32 or more random bytes as Kafka formats a salt: 130 bits as digits in base 36. */
export function saltFrom(random: Uint8Array): Uint8Array {
  const bits = BigInt.asUintN(130, BigInt(`0x${Buffer.from(random).toString("hex")}`));
  return Buffer.from(bits.toString(36));
}

/** Returns the RFC's ClientKey, of which a server stores only the hash. */
export function clientKeyOf({ mechanism, saltedPassword }: SaltedPassword): Uint8Array {
  return hmac(mechanism, saltedPassword, "Client Key");
}

/** Computes an HMAC with the mechanism's hash function. */
export function hmac(mechanism: ScramMechanism, key: Uint8Array, text: string): Uint8Array {
  return createHmac(scramHashes[mechanism].name, key).update(text).digest();
}

/** Applies the mechanism's hash function. */
export function hash(mechanism: ScramMechanism, bytes: Uint8Array): Uint8Array {
  return createHash(scramHashes[mechanism].name).update(bytes).digest();
}

/** Combines two arrays with exclusive or. The result has the length of `left`. */
export function xor(left: Uint8Array, right: Uint8Array): Uint8Array {
  return left.map((byte, index) => byte ^ (right[index] ?? 0));
}

/** Compares two secrets in a time that reveals neither their contents nor their lengths. */
export function isSameSecret(left: Uint8Array | string, right: Uint8Array | string): boolean {
  const digestOf = (secret: Uint8Array | string) => createHash("sha256").update(secret).digest();
  return timingSafeEqual(digestOf(left), digestOf(right));
}
