import { randomBytes, timingSafeEqual } from "node:crypto";

/** Lets a node recognize its calls to itself on a PLAINTEXT listener. */
export interface OwnCalls {
  /** These options contain the secret, so only a channel to this node itself may have them. */
  readonly grpcOptions: { readonly "grpc.secondary_user_agent": string };
  readonly isOwnCall: (userAgent: string) => boolean;
}

/**
 * Creates a secret that lasts until the node stops. grpc-js appends it to the user agent of each
 * call. That suffix is not part of the client id, so no log or list of connections shows it.
 */
export function createOwnCalls(): OwnCalls {
  const secret = randomBytes(16).toString("hex");
  const expected = Buffer.from(secret);
  return {
    grpcOptions: { "grpc.secondary_user_agent": secret },
    isOwnCall(userAgent) {
      const suffix = Buffer.from(userAgent.slice(-secret.length));
      return suffix.length === expected.length && timingSafeEqual(suffix, expected);
    },
  };
}
