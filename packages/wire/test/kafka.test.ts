import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type Api, apis, encodeRequest } from "../src/index.ts";
import { fromJson, toJson } from "./as-json.ts";
import { encodeWithKafka, type Written } from "./encode-with-kafka.ts";
import { readRequest, responseBytes, type Value } from "./other-clients.ts";

// For every API and version, our encoding must equal Apache Kafka's byte for byte, and must decode
// to the same message. Setting KAFKA_CLASSPATH regenerates the expected bytes.

const file = new URL("../testdata/kafka.jsonl", import.meta.url);
const { KAFKA_CLASSPATH: classpath } = process.env;
if (classpath !== undefined) {
  const messages = await encodeWithKafka(classpath);
  const lines = messages.map((message) => `${JSON.stringify(message)}\n`);
  writeFileSync(file, lines.join(""));
}
const lines = readFileSync(file, "utf8").trimEnd().split("\n");
const written = lines.map((line) => JSON.parse(line) as Written);
type Sample = Written & { readonly api: Api; readonly body: string };

const apiByName = new Map<string, Api>(Object.values(apis).map((api) => [api.name, api]));

/** Returns the header's empty tagged fields in hex. ApiVersions responses never have them. */
function tagsOf({ flexibleSince }: Api, { name, version }: Written): string {
  const isFlexible = flexibleSince !== null && version >= flexibleSince;
  return isFlexible && name !== "ApiVersionsResponse" ? "00" : "";
}

const [requests, responses] = ["Request", "Response"].map((side) =>
  written
    .filter(({ name }) => name.endsWith(side))
    .map((message) => {
      const api = apiByName.get(message.name.slice(0, -side.length)) as Api;
      return { ...message, api, body: `${tagsOf(api, message)}${message.bytes}` };
    }),
) as [Sample[], Sample[]];

describe("Apache Kafka", () => {
  test.each(requests)("$name v$version", ({ api, version, fields, body }) => {
    const request = fromJson(fields, api.request, version);
    const header = { apiVersion: version, correlationId: 0, clientId: null };
    const ours = Buffer.concat(encodeRequest(api, header, request)).subarray(14);
    expect(ours.toString("hex")).toBe(body);
    const read = readRequest(api, version, Buffer.from(body, "hex")) as Value;
    expect(toJson(read, api.request, version)).toEqual(fields);
  });

  test.each(responses)("$name v$version", ({ api, version, fields, body }) => {
    const response = fromJson(fields, api.response, version);
    expect(responseBytes(api, version, response).toString("hex")).toBe(body);
  });
});
