import { expect, onTestFinished, test, vi } from "vitest";
import { loadFormat } from "../src/index.ts";
import { resolved } from "./schemas.ts";

// Schema libraries often generate code. Each text would escape from a string or a comment in it.
const injections = ['"+probe()+"', "'+probe()+'", "`+probe()+`", "*/probe()/*", "\nprobe()//"];

test.each(injections)("S43: the text %j in a schema or a record is only data", async (text) => {
  const probe = vi.fn();
  vi.stubGlobal("probe", probe);
  onTestFinished(() => void vi.unstubAllGlobals());
  const field = { name: "a", type: "string", doc: text, default: text };
  const proto = `message M { optional string a = 1 [default = ${JSON.stringify(text)}]; }`;
  for (const schema of [
    resolved("AVRO", { type: "record", name: "M", fields: [field] }),
    resolved("JSON", { $comment: text, properties: { a: { const: text }, [text]: false } }),
    { schemaType: "PROTOBUF", schema: proto, dependencies: [] } as const,
  ]) {
    const codec = (await loadFormat(schema.schemaType)).codec(schema);
    const payload = codec.fromJson(JSON.stringify({ a: text }));
    expect(JSON.parse(codec.toJson(payload))).toEqual({ a: text });
  }
  expect(probe).not.toHaveBeenCalled();
});

test("S44: a schema cannot refer to a URL or a file", async () => {
  const [json, protobuf] = [await loadFormat("JSON"), await loadFormat("PROTOBUF")];
  for (const target of ["http://127.0.0.1:1/schema", "file:///etc/hosts", "/etc/hosts"]) {
    const remote = resolved("JSON", { $ref: target });
    expect(() => json.parse(remote, { strictness: "strict" })).toThrow("never fetched");
    const schema = `import "${target}"; message M {}`;
    const importing = { schemaType: "PROTOBUF", schema, dependencies: [] } as const;
    expect(() => protobuf.parse(importing, { strictness: "strict" })).toThrow(
      "not among the schema's references",
    );
  }
});
