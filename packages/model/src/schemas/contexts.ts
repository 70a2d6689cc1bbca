// Confluent's and Redpanda's registries can have contexts, each of which numbers its schemas on its
// own. A subject names its context with a prefix, as in `:.eu:orders-value`. Ours has none.

/** Returns the prefix that names a subject's context, such as `:.eu:`, or "" for the default. */
export function contextOf(subject: string): string {
  return /^:\.[^:]+:/.exec(subject)?.[0] ?? "";
}

/** Returns a subject without the prefix of its context. */
export function withoutContext(subject: string): string {
  return subject.replace(/^:\.[^:]*:/, "");
}

/** Returns the subject that a reference means in a schema of this context. */
export function inContext(subject: string, context = ""): string {
  return subject.startsWith(":.") ? subject : context + subject;
}
