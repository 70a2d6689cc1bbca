import { join } from "node:path";
import { installPythonPackage } from "@sordini/toolkit/installers";
import { adaptersDirectory } from "../../clients/adapters-directory.ts";
import { type AdapterProcess, startAdapter } from "../../clients/stdio-adapter.ts";
import type { Administration, SchemaAdapter, SchemaClient, TopicRequest } from "../adapter.ts";
import { lastVersionOf, type Value, type Version } from "../examples.ts";
import { descriptorsOf } from "./descriptors.ts";
import { append, readAll } from "./records.ts";

const version = "2.16.2";

export const confluentPython: SchemaClient = {
  name: "confluent-python",
  async open() {
    const python = await installPythonPackage({
      name: "confluent-kafka-schemas",
      version,
      requirements: [`confluent-kafka[avro,json,protobuf,schemaregistry]==${version}`],
    });
    return adapterOf(startAdapter([python, join(adaptersDirectory, "schema_registry_adapter.py")]));
  },
};

/** A record whose bytes are in base64. */
interface TextRecord {
  readonly value: string;
  readonly headers: Readonly<Record<string, string>>;
}

function adapterOf(python: AdapterProcess): SchemaAdapter {
  return {
    writesGuidHeaders: true,

    async write(request, written) {
      const encoded = await python.invoke("encode", await withSchema(request, written));
      const { value, headers } = encoded as TextRecord;
      const decode = (text: string) => Buffer.from(text, "base64");
      await append(request, { value: decode(value), headers: mapValues(headers, decode) });
    },

    async read(request) {
      const common = await withSchema(request, lastVersionOf(request.example));
      return readAll(request, async ({ value, headers }) => {
        const encode = (bytes: Buffer) => bytes.toString("base64");
        const record = { value: encode(value), headers: mapValues(headers, encode) };
        return (await python.invoke("decode", { ...common, record })) as Value;
      });
    },

    administer(connection, subject) {
      const callOf =
        (call: keyof Administration) =>
        (...args: unknown[]) =>
          python.invoke("administer", { connection, subject, call, args });
      return Object.fromEntries(calls.map((call) => [call, callOf(call)]));
    },

    errorCodeOf(error) {
      const code = /SR code (\d+)/.exec(String(error))?.[1];
      return code === undefined ? undefined : Number(code);
    },

    close: () => python.close(),
  };
}

const calls = [
  "register",
  "lookUp",
  "idOfVersion",
  "listVersions",
  "isCompatible",
  "getCompatibility",
  "setCompatibility",
  "getMode",
  "setMode",
  "deleteVersion",
  "deleteSubject",
] as const;

async function withSchema(request: TopicRequest, used: Version): Promise<object> {
  const { example } = request;
  const descriptors = example.schemaType === "PROTOBUF" ? await descriptorsOf(example, used) : null;
  return { ...request, version: { ...used, descriptors: descriptors?.toString("base64") } };
}

function mapValues<A, B>(object: Readonly<Record<string, A>>, convert: (value: A) => B) {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, convert(value)]));
}
