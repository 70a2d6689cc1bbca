import { type ClientApi, SordiniError } from "@sordini/client";
import { BoundedWorker, type CallResult, SchemaError } from "@sordini/schemas";
import { resolveSchema } from "@sordini/schemas/wire";
import type { AppReport, PublishedApp } from "@sordini/streams/tools";
import { EndpointError } from "../failures.ts";
import { schemaLookupMs, schemaLookupsMax, schemasLengthMax, workerDeadlineMs } from "./limits.ts";
import type { RawRecord, RecordContent, Rendering, Side } from "./model.ts";
import { lookupKeyOf, type SchemaKey, type SchemaLookup, type SchemaUse } from "./worker/codecs.ts";
import type { Edit, Editable, Edited } from "./worker/edit.ts";
import type { Examined, ExamineRequest } from "./worker/examine.ts";
import type { MessagesFunctions } from "./worker/messages-worker.ts";

export type MessagesWorker = Pick<BoundedWorker<MessagesFunctions>, "call">;

const emptyRecord: RawRecord = { key: null, value: null, headers: [] };

/** Returns the worker that all users share. Its thread starts with the first call. */
export function createMessagesWorker(
  deadlineMs = workerDeadlineMs,
): BoundedWorker<MessagesFunctions> {
  const module = new URL("./worker/messages-worker.ts", import.meta.url);
  return new BoundedWorker(module, { deadlineMs, heapMiB: 512 });
}

/**
 * One request's use of the worker. It looks up schemas in the registry as the requesting user. In a
 * registry with contexts, the subjects of `topic` select the context, and null selects the default.
 */
export class Inspection {
  readonly #worker: MessagesWorker;
  readonly #client: Pick<ClientApi, "schemaRegistry">;
  readonly #topic: string | null;
  readonly #schemas = {
    key: new Map<SchemaKey, SchemaLookup>(),
    value: new Map<SchemaKey, SchemaLookup>(),
  };
  #schemasLength = 0;
  #hasSkippedSchemas = false;

  constructor(
    worker: MessagesWorker,
    client: Pick<ClientApi, "schemaRegistry">,
    topic: string | null,
  ) {
    this.#worker = worker;
    this.#client = client;
    this.#topic = topic;
  }

  /** Why some of the records so far could not be decoded, or null if every schema was found. */
  get schemaProblem(): string | null {
    for (const lookups of Object.values(this.#schemas)) {
      for (const [key, lookup] of lookups) {
        // The lookups for the origins of dead letters take the place of the one that has failed.
        const isReplaced = () => lookups.keys().some((each) => `${each}`.startsWith(`${key} `));
        if ("problem" in lookup && !isReplaced()) return lookup.problem;
      }
    }
    return this.#hasSkippedSchemas ? `They name more than ${schemaLookupsMax} schemas.` : null;
  }

  get #lookups(): SchemaLookup[] {
    return [...this.#schemas.key.values(), ...this.#schemas.value.values()];
  }

  async examine<Form extends Rendering>(request: ExamineRequest<Form>): Promise<Examined<Form>> {
    for (;;) {
      const result = await this.#worker.call("examine", { request, schemas: this.#schemas });
      const { examined, missing } = valueOf(result);
      if (!(await this.#lookUpMissing(missing))) return examined as Examined<Form>;
    }
  }

  /** Decodes records that were not read from a log, with the automatic decoders. */
  async decode(request: readonly RawRecord[]): Promise<RecordContent[]> {
    for (;;) {
      const result = await this.#worker.call("decode", { request, schemas: this.#schemas });
      const { contents, missing } = valueOf(result);
      if (!(await this.#lookUpMissing(missing))) return contents;
    }
  }

  /** Returns the sides that have a subject in the topic, of which no version decodes them. */
  async misfits(record: RawRecord): Promise<Side[]> {
    const [content] = await this.decode([record]);
    const misfits: Side[] = [];
    for (const side of ["key", "value"] as const) {
      const field = content?.[side];
      if (!field) continue;
      const prefix = `${this.#topic}-${side}`;
      const listed = await this.#client.schemaRegistry().listSchemas({ prefix, deleted: true });
      const ids = listed.filter(({ subject }) => subject === prefix).map(({ id }) => id);
      if (ids.length > 0 && !ids.includes(field.schemaId ?? 0)) misfits.push(side);
    }
    return misfits;
  }

  /** Returns the line that makes `sordini produce` send a record. */
  async toJsonLine(record: RawRecord): Promise<string> {
    return valueOf(await this.#worker.call("toJsonLine", record));
  }

  /** Returns a record as the form for an edit shows it. */
  async editable(request: RawRecord): Promise<Editable> {
    for (;;) {
      const result = await this.#worker.call("editable", { request, schemas: this.#schemas });
      const { editable, missing } = valueOf(result);
      if (!(await this.#lookUpMissing(missing))) return editable;
    }
  }

  /** Returns an edited record, and the line that makes `sordini produce` send the same bytes. */
  async encode(edit: Edit, original = emptyRecord): Promise<Edited & { jsonLine: string }> {
    for (const side of ["key", "value"] as const) {
      const { encoding, schemaId: key } = edit[side] ?? {};
      if (encoding === "schema" && key !== undefined) await this.#lookUpAll([{ side, key }]);
    }
    const request = { original, edit };
    for (;;) {
      const result = await this.#worker.call("encode", { request, schemas: this.#schemas });
      const { missing, ...edited } = valueOf(result);
      if (!(await this.#lookUpMissing(missing))) return edited;
    }
  }

  /** Returns the names of a Protobuf schema's messages, or null for another format. */
  async messageTypes(request: SchemaUse): Promise<string[] | null> {
    await this.#lookUpAll([request]);
    return valueOf(await this.#worker.call("messageTypes", { request, schemas: this.#schemas }));
  }

  /**
   * Returns the ids and GUIDs of all versions of a key's schema. Many subjects can share a simple
   * schema, so those that are named after the topic are preferred.
   */
  async versionsOf(schemaId: number, topic: string): Promise<Set<SchemaKey>> {
    const registry = this.#client.schemaRegistry();
    const { context = "" } = await registry.getSchema(schemaId, { subject: `${topic}-key` });
    const uses = await registry.listUses(schemaId, { deleted: true, context });
    const all = uses.map((use) => use.subject);
    const own = all.filter((subject) => subject.startsWith(`${context}${topic}-`));
    const keys = new Set<SchemaKey>([schemaId]);
    for (const prefix of new Set((own.length > 0 ? own : all).slice(0, schemaLookupsMax))) {
      for (const { subject, id, guid } of await registry.listSchemas({ prefix, deleted: true })) {
        if (subject === prefix) keys.add(id).add(guid);
      }
    }
    return keys;
  }

  /** Returns a value of a schema as JSON text. */
  async sample(request: SchemaUse & { messageName?: string | undefined }): Promise<string> {
    await this.#lookUpAll([request]);
    return valueOf(await this.#worker.call("sample", { request, schemas: this.#schemas }));
  }

  /** Analyzes a Streams app's description and commits, which are as untrusted as any record. */
  readonly analyzeApp = async (published: PublishedApp): Promise<AppReport> =>
    valueOf(await this.#worker.call("analyzeApp", published), "Use `sordini streams describe`.");

  /** Returns false if no schema is missing, or if the request may look up no more. */
  async #lookUpMissing(missing: readonly SchemaUse[]): Promise<boolean> {
    const wanted = missing.slice(0, schemaLookupsMax - this.#lookups.length);
    this.#hasSkippedSchemas ||= wanted.length < missing.length;
    if (wanted.length > 0) await this.#lookUpAll(wanted);
    return wanted.length > 0;
  }

  /** The lookups share one deadline, so that an unavailable registry delays the page only once. */
  async #lookUpAll(uses: readonly SchemaUse[]): Promise<void> {
    const signal = AbortSignal.timeout(schemaLookupMs);
    for (const use of uses)
      this.#schemas[use.side].set(lookupKeyOf(use), await this.#lookUp(use, signal));
  }

  async #lookUp({ key, side, origin }: SchemaUse, signal: AbortSignal): Promise<SchemaLookup> {
    const topic = origin ?? this.#topic;
    const registry = this.#client.schemaRegistry();
    try {
      const found = await registry.getSchema(typeof key === "number" ? key : { guid: key }, {
        subject: topic === null ? undefined : `${topic}-${side}`,
        signal,
      });
      this.#charge(found.schema);
      const resolved = await resolveSchema(found, async (subject, version) => {
        const dependency = await registry.getVersion(subject, version, { deleted: true, signal });
        this.#charge(dependency.schema);
        return dependency;
      });
      return { id: found.id, resolved };
    } catch (error) {
      const isRefusal = error instanceof SordiniError || error instanceof SchemaError;
      if (!isRefusal && !signal.aborted) throw error;
      const reason = isRefusal ? error.message : "The registry did not respond in time.";
      return { problem: `Schema ${key} is not available: ${reason}` };
    }
  }

  #charge(schema: string): void {
    this.#schemasLength += schema.length;
    if (this.#schemasLength <= schemasLengthMax) return;
    throw new SchemaError(`The schemas of these records exceed ${schemasLengthMax >> 20} MiB.`);
  }
}

function valueOf<T>(
  result: CallResult<T>,
  advice = "Simplify the filter, or choose the decoder Text or Hex.",
): T {
  if (result.ok) return result.value;
  const { reason, message } = result;
  if (reason === "threw") throw new EndpointError(message);
  if (reason === "unavailable")
    throw new EndpointError(`${message}.`, { status: 429, code: "THROTTLING_QUOTA_EXCEEDED" });
  throw new EndpointError(`${message} and was stopped. ${advice}`);
}
