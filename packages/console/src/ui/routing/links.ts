/** The path of every view below `/ui/`. `app.tsx` says which component shows it. */
export const paths = {
  overview: "",
  topics: "topics",
  topicMessages: "topics/:topic/messages",
  topicPartitions: "topics/:topic/partitions",
  topicGroups: "topics/:topic/groups",
  topicSchema: "topics/:topic/schema",
  topicConfigs: "topics/:topic/configs",
  groups: "groups",
  group: "groups/:group",
  queues: "queues",
  queue: "queues/:group",
  apps: "apps",
  app: "apps/:app",
  brokers: "cluster/brokers",
  broker: "cluster/brokers/:nodeId",
  quorum: "cluster/quorum",
  events: "cluster/events",
  moves: "cluster/moves",
  connections: "cluster/connections",
  backups: "cluster/backups",
  transactions: "cluster/transactions",
  schemas: "schemas",
  subject: "schemas/:subject",
  users: "security/users",
  acls: "security/acls",
  quotas: "security/quotas",
} as const;

/** Shorter paths that a user may type, with the views that they lead to. */
const shortPaths: Readonly<Record<string, View>> = {
  "topics/:topic": "topicMessages",
  cluster: "brokers",
  security: "users",
};

export type View = keyof typeof paths;

type ParameterNames<Path> = Path extends `${infer Head}/${infer Rest}`
  ? ParameterNames<Head> | ParameterNames<Rest>
  : Path extends `:${infer Name}`
    ? Name
    : never;

/** The values in a view's path, which its component receives as props. */
export type ViewProps<V extends View> = Readonly<Record<ParameterNames<(typeof paths)[V]>, string>>;

type LinkValues = Readonly<Record<string, string | number | undefined>>;

type LinkArguments<V extends View> = keyof ViewProps<V> extends never
  ? [values?: LinkValues]
  : [values: Readonly<Record<keyof ViewProps<V>, string | number>> & LinkValues];

/**
 * Returns the URL of a view. Values that are not part of its path go into the query.
 *
 * @example link("topicMessages", { topic: "orders", partition: 2 })
 */
export function link<V extends View>(view: V, ...[values]: LinkArguments<V>): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries<LinkValues[string]>(values ?? {})) {
    if (value !== undefined) query.set(name, String(value));
  }
  const path = paths[view].replace(/:(\w+)/g, (_, name: string) => {
    const value = query.get(name) ?? "";
    query.delete(name);
    return encodeSegment(value);
  });
  return query.size === 0 ? `/ui/${path}` : `/ui/${path}?${query.toString()}`;
}

export interface LabeledLink {
  readonly label: string;
  readonly href: string;
}

export interface Match {
  readonly view: View;
  readonly props: Readonly<Record<string, string>>;
}

/** Returns the view that a URL's path shows, or null if there is none. */
export function matchPath(pathname: string): Match | null {
  const segments = pathname.split("/").filter(Boolean).slice(1);
  const candidates = [
    ...Object.entries(paths).map(([view, path]) => [path, view as View] as const),
    ...Object.entries(shortPaths),
  ];
  for (const [path, view] of candidates) {
    const props = matchSegments(path.split("/").filter(Boolean), segments);
    if (props !== null) return { view, props };
  }
  return null;
}

/** Returns the first segment of a view's path, which names its entry in the navigation. */
export function sectionOf(view: View): string {
  return paths[view].split("/")[0] ?? "";
}

function matchSegments(pattern: string[], segments: string[]): Match["props"] | null {
  if (pattern.length !== segments.length) return null;
  const props: Record<string, string> = {};
  for (const [index, expected] of pattern.entries()) {
    const segment = segments[index] ?? "";
    if (expected.startsWith(":")) props[expected.slice(1)] = decodeSegment(segment);
    else if (expected !== segment) return null;
  }
  return props;
}

// Browsers remove the segments "." and ".." even if they are percent-encoded. These and the empty
// name therefore get a tilde in front, and so do the names that look like the result of that.
function encodeSegment(name: string): string {
  return /^~*\.{0,2}$/.test(name) ? `~${name}` : encodeURIComponent(name);
}

function decodeSegment(segment: string): string {
  if (/^~+\.{0,2}$/.test(segment)) return segment.slice(1);
  try {
    return decodeURIComponent(segment);
  } catch {
    // A URL that was typed by hand may contain a bare percent sign.
    return segment;
  }
}
