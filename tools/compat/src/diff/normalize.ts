import { errorCode, errorName } from "@sordini/base";
import { type Api, type Fields, type FieldType, layoutOf, zeroUuid } from "@sordini/wire";
import { describeBatches, describeTime } from "./batches.ts";
import { type Names, withAliases } from "./names.ts";

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json;
}

type Struct = Readonly<Record<string, unknown>>;

export interface Exchange {
  readonly api: Api;
  readonly version: number;
  readonly request: Struct;
}

/** Error messages are not compared, because Sordini words them differently. */
const ignoredFields = new Set([
  "errorMessage",
  "batchIndexErrorMessage",
  "acknowledgeErrorMessage",
]);

/** These differ between any two nodes. Only whether they have a value is compared. */
const opaqueFields = new Set([
  "clusterId",
  "documentation",
  "finalizedFeaturesEpoch",
  "logDir",
  "port",
  "producerId",
  "sessionId",
  "totalBytes",
  "usableBytes",
  "DescribeQuorum.highWatermark",
  "DescribeQuorum.leaderEpoch",
  "DescribeQuorum.logEndOffset",
]);

/** The fields that identify an entry of an array, in the order in which keys show them. */
const keyFields = [
  "resourceType",
  "resourceName",
  "name",
  "topic",
  "topicName",
  "groupId",
  "transactionalId",
  "key",
  "feature",
  "user",
  "index",
  "partition",
  "partitionIndex",
  "partitionId",
  "batchIndex",
  "apiKey",
  "memberId",
  "nodeId",
  "brokerId",
  "replicaId",
];

/**
 * Maps each array that can list other scenarios' topics or groups to the field that names an entry.
 */
const listings: Readonly<Record<string, string>> = {
  "Metadata.topics": "name",
  "ListGroups.groups": "groupId",
  "ListTransactions.transactionStates": "transactionalId",
  "DescribeLogDirs.topics": "name",
  "ElectLeaders.replicaElectionResults": "topic",
  "ListConfigResources.configResources": "resourceName",
  "DescribeTopicPartitions.topics": "name",
};

/**
 * Turns the responses of one scenario into JSON that is equal for two nodes that behave alike.
 *
 * Generated ids, ports and times become placeholders, and fields at their schema default are left
 * out. An array of named entries becomes an object, because Kafka returns most of them in hash
 * order.
 */
export class Normalizer {
  readonly #names: Names;
  readonly #placeholders = new Map<string, string>();
  readonly #memberCounts = new Map<unknown, number>();

  constructor(names: Names) {
    this.#names = names;
  }

  /** Makes later responses show a topic's id as `<id of NAME>`. */
  addTopic({ name, topicId }: { readonly name: string; readonly topicId: string }): void {
    this.#placeholders.set(topicId, `<id of ${withAliases(name)}>`);
  }

  normalize(response: Struct, exchange: Exchange): JsonObject {
    this.#learnMemberId(response, exchange);
    return this.#struct(response, exchange.api.response, exchange);
  }

  /** Numbers the member ids that the coordinator generates, separately for each group. */
  #learnMemberId({ memberId }: Struct, { request }: Exchange): void {
    if (typeof memberId !== "string" || memberId === "" || memberId === request["memberId"]) return;
    if (this.#placeholders.has(memberId)) return;
    const count = (this.#memberCounts.get(request["groupId"]) ?? 0) + 1;
    this.#memberCounts.set(request["groupId"], count);
    this.#placeholders.set(memberId, `<member ${count}>`);
  }

  #struct(struct: Struct, fields: Fields, exchange: Exchange): JsonObject {
    const { plain, tagged } = layoutOf(fields, { version: exchange.version, isFlexible: true });
    const result: Record<string, Json> = {};
    for (const field of [...plain, ...tagged.values()]) {
      if (ignoredFields.has(field.name)) continue;
      const value = this.#value(struct[field.name], field, exchange);
      const byDefault = this.#value(field.default, field, exchange);
      const isDefault = JSON.stringify(value) === JSON.stringify(byDefault);
      if (!isDefault || keyFields.includes(field.name)) result[field.name] = value;
    }
    return result;
  }

  #value(value: unknown, field: { name: string; type: FieldType }, exchange: Exchange): Json {
    const { name, type } = field;
    if (value === null) return null;
    if (opaqueFields.has(name) || opaqueFields.has(`${exchange.api.name}.${name}`)) {
      return value === "" || value === 0 || value === -1 ? value : "<set>";
    }
    switch (type.kind) {
      case "struct":
        return this.#struct(value as Struct, type.fields, exchange);
      case "array":
        return this.#array(value as readonly unknown[], { name, type: type.entry }, exchange);
      case "bytes":
        if (name === "records") return describeBatches(value as Uint8Array);
        return describeBytes(value as Uint8Array);
      case "uuid":
        return this.#placeholders.get(value as string) ?? (value === zeroUuid ? "<zero>" : "<id>");
      case "string":
        return this.#placeholders.get(value as string) ?? shortened(withAliases(value as string));
      case "int64":
        return describeTime(value as number);
      default:
        return /errorCode$/i.test(name) ? describeError(value as number) : (value as Json);
    }
  }

  #array(
    entries: readonly unknown[],
    entry: { name: string; type: FieldType },
    exchange: Exchange,
  ): Json {
    const nameField = listings[`${exchange.api.name}.${entry.name}`];
    const relevant = entries.filter((each) => {
      return nameField === undefined || this.#isRelevant((each as Struct)[nameField], exchange);
    });
    const values = relevant.map((each) => this.#value(each, entry, exchange));
    // The order of synonyms is their precedence.
    if (entry.name === "synonyms") return values;
    values.sort((a, b) => compareText(JSON.stringify(a), JSON.stringify(b)));
    return entry.type.kind === "struct" ? byKey(values as JsonObject[]) : values;
  }

  /** False for a topic or group that is only listed because another scenario created it. */
  #isRelevant(name: unknown, { request }: Exchange): boolean {
    if (typeof name !== "string" || this.#names.owns(name) || /^\d+$/.test(name)) return true;
    return JSON.stringify(request["topics"] ?? request["topicPartitions"] ?? []).includes(
      JSON.stringify(name),
    );
  }
}

/** Repeated keys are numbered, so that a duplicate entry is a difference. */
function byKey(entries: readonly JsonObject[]): JsonObject {
  const result: Record<string, Json> = {};
  for (const entry of entries) {
    const named = keyFields.filter((name) => name in entry);
    const used = named.length > 0 ? named : ["topicId"].filter((name) => name in entry);
    const key = used.map((name) => String(entry[name] as string | number | null)).join(" ") || "-";
    let unique = key;
    for (let copy = 2; Object.hasOwn(result, unique); copy++) unique = `${key} #${copy}`;
    const rest = Object.entries(entry).filter(([name]) => !used.includes(name));
    result[unique] = Object.fromEntries(rest);
  }
  return result;
}

/** Shows unprintable bytes in hexadecimal, as in a URL. */
function describeBytes(bytes: Uint8Array): string {
  const text = withAliases(Buffer.from(bytes).toString("latin1"));
  return text.replaceAll(/[^ -~]/g, (byte) => `%${Buffer.from(byte, "latin1").toString("hex")}`);
}

function describeError(code: number): string {
  const name = errorName(code);
  return errorCode(name) === code ? name : `error ${code}`;
}

function shortened(text: string): string {
  return text.length > 80 ? `<${text.length} characters>` : text;
}

function compareText(a: string, b: string): number {
  return Number(a > b) - Number(a < b);
}
