import { fetchPages } from "./rest-lists.ts";

type Query = Readonly<Record<string, string | number | boolean | undefined>>;

/** Sends one request of the REST API, and resolves to its JSON. */
export type Send = <Result>(
  method: "GET" | "POST" | "PUT" | "DELETE",
  /** The segments of the path. Those that are null are left out. */
  path: readonly (string | number | null)[],
  options?: {
    readonly query?: Query;
    readonly body?: object;
    /** Whether a proxy may refuse this request for good. Such a response is then not retried. */
    readonly isOptional?: boolean;
  },
) => Promise<Result>;

/** Fetches all pages of a list. */
export function list<Item>(path: Parameters<Send>[1], query: Query, send: Send): Promise<Item[]> {
  return fetchPages((range) => send<Item[]>("GET", path, { query: { ...query, ...range } }));
}
