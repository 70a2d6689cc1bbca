// The entry of the worker thread, in which records are decompressed, decoded, searched and encoded.
import { serveCalls } from "@sordini/schemas";
import type { PublishedApp } from "@sordini/streams/tools";
import { sampleLengthMax, schemaLookupsMax } from "../limits.ts";
import type { RawRecord } from "../model.ts";
import { Codecs, type SchemaLookups, type SchemaUse } from "./codecs.ts";
import { applyEdit, type Edit, editableOf } from "./edit.ts";
import { examine, type ExamineRequest } from "./examine.ts";
import { renderContent, toJsonLine } from "./render.ts";

interface Call<Request> {
  readonly request: Request;
  readonly schemas: SchemaLookups;
}

const functions = {
  /** If schemas are `missing`, the caller looks them up and repeats the call. */
  async examine({ request, schemas }: Call<ExamineRequest>) {
    const codecs = await Codecs.load(schemas);
    const examined = examine(request, codecs);
    const missing = codecs.missing.slice(0, schemaLookupsMax);
    return { examined, missing };
  },
  async decode({ request, schemas }: Call<readonly RawRecord[]>) {
    const codecs = await Codecs.load(schemas);
    const contents = request.map((record) => renderContent(record, codecs));
    return { contents, missing: codecs.missing.slice(0, schemaLookupsMax) };
  },
  async analyzeApp(published: PublishedApp) {
    return (await import("@sordini/streams/tools")).reportOf(published);
  },
  toJsonLine: (record: RawRecord) => toJsonLine(record, { timestampMs: record.timestampMs }),
  async sample({ request, schemas }: Call<SchemaUse & { messageName?: string | undefined }>) {
    const found = (await Codecs.load(schemas)).find(request.key, request.side);
    if (found instanceof Error) throw found;
    const text = found.codec.sample({ messageName: request.messageName, nowMs: Date.now() });
    if (text.length <= sampleLengthMax) return text;
    throw new Error(`A sample would be longer than ${sampleLengthMax} characters.`);
  },
  async messageTypes({ request, schemas }: Call<SchemaUse>) {
    const found = (await Codecs.load(schemas)).find(request.key, request.side);
    if (found instanceof Error) throw found;
    return found.codec.messageTypes?.names() ?? null;
  },
  async editable({ request, schemas }: Call<RawRecord>) {
    const codecs = await Codecs.load(schemas);
    return { editable: editableOf(request, codecs), missing: codecs.missing };
  },
  async encode({ request, schemas }: Call<{ original: RawRecord; edit: Edit }>) {
    const codecs = await Codecs.load(schemas);
    const { record, losses } = applyEdit(request.original, request.edit, codecs);
    const jsonLine = toJsonLine(record, { timestampMs: record.timestampMs });
    return { record, losses, jsonLine, missing: codecs.missing };
  },
};

export type MessagesFunctions = typeof functions;

serveCalls(functions);
