// The types for the user methods of `Admin`.

/** A SASL mechanism for which the cluster stores a user's credential. */
export type ScramMechanism = "SCRAM-SHA-256" | "SCRAM-SHA-512";

/** A user and its new password, for `setUser`. */
export interface NewUser {
  /** The name with which the user logs in. In ACLs, its principal is `User:NAME`. */
  readonly name: string;
  /** The client derives keys from the password, and sends only those. */
  readonly password: string;
  /** The mechanisms with which the user can log in. Default: both. */
  readonly mechanisms?: readonly ScramMechanism[] | undefined;
  /** How often the password is hashed, from 4096 to 16384. Default: 4096. */
  readonly iterations?: number | undefined;
}

/** A result of `describeUsers`. */
export interface UserDescription {
  readonly name: string;
  /** The mechanisms with which the user can log in. */
  readonly credentials: readonly UserCredential[];
}

/** One credential of a user, without its salt and keys. */
export interface UserCredential {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
}
