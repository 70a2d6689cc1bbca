/** Whether a topic is the cluster's own. Tools hide it by default, and redrive nothing to it. */
export function isInternalTopic(name: string): boolean {
  return name.startsWith("__") || name === "_schemas";
}

const statusSuffix = "-streams-status";

/** Returns the name of the topic in which a Streams app describes itself. */
export function statusTopicOf(app: string): string {
  return app + statusSuffix;
}

/** Returns the name of the topic in which a Streams app keeps late records by default. */
export function lateTopicOf(app: string): string {
  return `${app}-streams-late`;
}

/** Returns the sorted names of the Streams apps whose status topic is among `topics`. */
export function appsAmong(topics: readonly { readonly name: string }[]): string[] {
  return topics
    .filter(({ name }) => name.endsWith(statusSuffix))
    .map(({ name }) => name.slice(0, -statusSuffix.length))
    .sort();
}

/** Whether a topic is named like an internal topic of the Streams app `app`. */
export function isNamedAfterApp(topic: string, app: string): boolean {
  if ([`${app}-metadata`, statusTopicOf(app), lateTopicOf(app)].includes(topic)) return true;
  return topic.startsWith(app) && /^-.+-(changelog|repartition)$/.test(topic.slice(app.length));
}
