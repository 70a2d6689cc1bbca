const isBun = "bun" in process.versions;
const isDeno = "deno" in process.versions;
const isNode = !isBun && !isDeno;

/** The capabilities that Node has and that Bun or Deno lacks. */
export const runtimeSupports = {
  /** Node's V8 flags are accepted. Bun and Deno report a Node version, but have other flags. */
  nodeFlags: isNode,
  /** TLS verifies a chain although it is told not to reject it. Only Node is known to do so. */
  verificationWithoutRejection: isNode,
  /** A TLS server has DHE cipher suites. Bun has none, and refuses the `dhparam` option. */
  dheCiphers: !isBun,
  /** A certificate's `keyUsage` lists its extended key usages. Deno lists the basic ones. */
  extendedKeyUsage: !isDeno,
  /** An HTTP/2 session can be destroyed while it handles a frame (denoland/deno#36788). */
  immediateSessionDestroy: !isDeno,
  /** A child's exit code is reported even if it was sent a signal. Deno reports none. */
  exitCodeAfterSignal: !isDeno,
} as const;
