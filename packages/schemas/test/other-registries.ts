// Read-only imitations of other vendors' registries, with the limits that their sources show.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";

export interface ImitatedVersion {
  readonly subject: string;
  readonly version: number;
  readonly id: number;
  readonly guid?: string;
  readonly schema: string;
  readonly references?: readonly { name: string; subject: string; version: number }[];
  readonly deleted?: boolean;
}

/**
 * Apicurio 2 has no paging, and Confluent's lists of subjects are limited only by a setting.
 * Confluent 7 does not say in which subject it has found an id.
 */
export type Vendor = "confluent" | "confluent 7" | "apicurio" | "apicurio 2" | "redpanda";

/**
 * Serves the versions until the test ends. `requests` collects the paths of all requests. A proxy
 * responds with the status that `refuse` returns for a path and query.
 */
export async function imitateRegistry(
  vendor: Vendor,
  versions: readonly ImitatedVersion[],
  refuse: (target: string) => number | undefined = () => undefined,
) {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.resume().url as string, "http://registry");
    requests.push(pathname);
    const status = refuse(request.url as string);
    if (status !== undefined) return void response.writeHead(status).end("Refused by the proxy");
    const path = pathname.slice(1).split("/").map(decodeURIComponent);
    if (pathname.startsWith("/contexts/")) {
      const context = contextOf(path.splice(0, 2)[1] as string);
      const subject = searchParams.get("subject") ?? "";
      if (!subject.startsWith(":.")) searchParams.set("subject", context + subject);
      const [root, name] = path;
      if (root === "subjects" && name?.startsWith(":.") === false) path[1] = context + name;
    }
    const body = new Call(vendor, versions, searchParams).respond(path);
    response.writeHead("error_code" in body ? 404 : 200).end(JSON.stringify(body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

const recordOf = (name: string, fields: Record<string, string>) =>
  JSON.stringify({
    type: "record",
    name,
    fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  });

/**
 * Each id and the subject `sum` mean something else in the context `.eu`. The topic `invoices`
 * belongs to that context, and the topic `bills` to the default one.
 */
export const twoContexts = {
  versions: ["", ":.eu:"].flatMap((context, index): ImitatedVersion[] => [
    {
      subject: `${context}sum`,
      version: 1,
      id: 1,
      schema: recordOf("Sum", context ? { tax: "int", net: "int" } : { net: "int", tax: "int" }),
    },
    {
      subject: context ? ":.eu:invoices-value" : "bills-value",
      version: 1,
      id: 2,
      guid: `${index}`.repeat(32).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-"),
      schema: recordOf("Invoice", { sum: "Sum" }),
      references: [{ name: "Sum", subject: "sum", version: 1 }],
    },
  ]),
  /** The numbers 7 and 50, with the id 2. */
  value: Uint8Array.of(0, 0, 0, 0, 2, 14, 100),
  /** The schema id header with the GUID of `:.eu:invoices-value`. */
  guidHeader: Buffer.from(`01${"1".repeat(32)}`, "hex"),
  decoded: { invoices: { sum: { tax: 7, net: 50 } }, bills: { sum: { net: 7, tax: 50 } } },
};

const noRoute = { error_code: 404, message: "Not found" };
const noSubject = { error_code: 40401, message: "Subject not found" };
const noSchema = { error_code: 40403, message: "Schema not found" };

const contextOf = (subject: string) => /^:\.[^:]+:/.exec(subject)?.[0] ?? "";
const plain = (subject: string) => subject.replace(/^:\.[^:]*:/, "");

class Call {
  readonly #vendor: Vendor;
  readonly #all: readonly ImitatedVersion[];
  readonly #visible: readonly ImitatedVersion[];
  readonly #query: URLSearchParams;

  constructor(vendor: Vendor, versions: readonly ImitatedVersion[], query: URLSearchParams) {
    this.#vendor = vendor;
    this.#all = versions;
    this.#visible = versions.filter(({ deleted }) => !deleted || query.has("deleted"));
    this.#query = query;
  }

  respond([root, ...path]: string[]): object {
    if (root === "subjects") return this.#subjects(path);
    if (root === "schemas") return this.#schemas(path);
    if (root === "contexts") {
      return [...new Set(this.#all.map(({ subject }) => contextOf(subject).slice(1, -1) || "."))];
    }
    if (root !== "compatibility") return noRoute;
    const [, subject, , version] = path;
    if (version === undefined && this.#vendor === "redpanda") return noRoute;
    if (!this.#visible.some((each) => each.subject === subject)) return noSubject;
    return { is_compatible: false, messages: [`Compared with ${version}`] };
  }

  #subjects([subject, versions, version, referencedBy]: string[]): object {
    if (subject === undefined) {
      const prefix = this.#vendor.startsWith("apicurio") ? "" : this.#query.get("subjectPrefix");
      const names = [...new Set(this.#visible.map((each) => each.subject))];
      return this.#page(names.filter((name) => name.startsWith(prefix ?? "")));
    }
    const own = this.#visible.filter((each) => each.subject === subject);
    if (own.length === 0) return noSubject;
    if (versions === undefined) return own.at(-1) as object;
    if (version === undefined) return this.#page(own.map((each) => each.version));
    if (referencedBy !== undefined) {
      const referrers = this.#visible.filter(
        (each) =>
          contextOf(each.subject) === contextOf(subject) &&
          each.references?.some((reference) => reference.subject === plain(subject)),
      );
      return this.#page(referrers.map(({ id }) => id));
    }
    const found = own.findLast((each) => version === "latest" || each.version === Number(version));
    return found ? { ...found, deleted: undefined } : { error_code: 40402 };
  }

  #schemas([kind, key, part]: string[]): object {
    if (kind === undefined) return this.#listSchemas();
    if (kind === "guids") {
      const found = this.#all.find(({ guid }) => guid === key);
      if (found === undefined) return noSchema;
      if (part === undefined) return { schema: found.schema, references: found.references };
      return [{ context: contextOf(found.subject).slice(1, -1) || ".", id: found.id }];
    }
    const found = this.#byId(Number(key));
    if (found === undefined) return noSchema;
    const { schema, references } = found;
    if (part === undefined && this.#vendor === "confluent 7") return { schema, references };
    if (part === undefined) return { ...found, id: undefined };
    const uses = this.#visible.filter(
      ({ id, subject }) => id === found.id && contextOf(subject) === contextOf(found.subject),
    );
    return this.#page(uses.map(({ subject, version }) => ({ subject, version })));
  }

  /** A plain subject is searched in all contexts. A qualified one must have the schema itself. */
  #byId(id: number): ImitatedVersion | undefined {
    const wanted = this.#query.get("subject") ?? "";
    const uses = this.#all.filter((each) => each.id === id);
    const inContext = uses.find(({ subject }) => contextOf(subject) === contextOf(wanted));
    if (plain(wanted) === "") return inContext;
    if (contextOf(wanted) !== "") return uses.find(({ subject }) => subject === wanted);
    return uses.find(({ subject }) => plain(subject) === plain(wanted)) ?? inContext;
  }

  #listSchemas(): object {
    if (this.#vendor === "redpanda" || this.#vendor === "apicurio 2") return noRoute;
    const prefix = this.#query.get("subjectPrefix") ?? "";
    const matching = (list: readonly ImitatedVersion[]) =>
      list.filter(({ subject }) => subject.startsWith(prefix));
    // Apicurio applies the prefix to a page, so a short page need not be the last.
    if (this.#vendor === "apicurio") return matching(this.#page(this.#visible));
    return this.#page(matching(this.#visible));
  }

  #page<T>(items: readonly T[]): readonly T[] {
    if (this.#vendor === "redpanda") return items;
    if (this.#vendor === "apicurio 2") return items.slice(0, 1_000);
    const offset = Number(this.#query.get("offset"));
    const limit = Number(this.#query.get("limit")) || 1_000;
    const allowed = this.#vendor === "confluent" ? Math.min(limit, 1_000) : limit;
    return items.slice(offset, offset + allowed);
  }
}
