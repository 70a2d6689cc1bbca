import { kafkaVersion } from "@sordini/toolkit/java";
import { markdownTable } from "@sordini/toolkit/markdown-table";
import { apiByKey } from "@sordini/wire";
import { readRecording } from "../diff/recordings.ts";

/** The names of the client-facing APIs that have no schema in `wire`, by API key. */
const unsupportedApis: Readonly<Record<number, string>> = {
  17: "SaslHandshake",
  29: "DescribeAcls",
  30: "CreateAcls",
  31: "DeleteAcls",
  36: "SaslAuthenticate",
  38: "CreateDelegationToken",
  39: "RenewDelegationToken",
  40: "ExpireDelegationToken",
  41: "DescribeDelegationToken",
  48: "DescribeClientQuotas",
  49: "AlterClientQuotas",
  50: "DescribeUserScramCredentials",
  51: "AlterUserScramCredentials",
  71: "GetTelemetrySubscriptions",
  72: "PushTelemetry",
  88: "StreamsGroupHeartbeat",
  89: "StreamsGroupDescribe",
  93: "StreamsGroupTopologyDescriptionUpdate",
  94: "UnregisterController",
};

/** The share coordinator's APIs. Kafka advertises them, but only brokers call them. */
const interBrokerKeys = new Set([83, 84, 85, 86, 87]);

/** Version ranges by API key, as recorded. A recording omits a bound that is 0. */
type RecordedRanges = Readonly<Record<number, { minVersion?: number; maxVersion?: number }>>;

/**
 * Returns the table of API keys. Sordini's versions come from the schemas in `wire`, and Kafka's
 * from its recorded ApiVersions response. Throws if Kafka advertises a key that has no name here.
 */
export function apiTable(): string {
  const kafka = kafkaRanges();
  const listed = [...Object.keys(kafka), ...Object.keys(unsupportedApis)].map(Number);
  const keys = new Set([...apiByKey.keys(), ...listed]);
  const rows = [...keys]
    .filter((key) => !interBrokerKeys.has(key))
    .sort((a, b) => a - b)
    .map((key) => {
      const api = apiByKey.get(key);
      const name = api?.name ?? unsupportedApis[key];
      if (name === undefined) throw new Error(`API key ${key} has no name in api-table.ts`);
      const range = kafka[key];
      return [
        String(key),
        name,
        api === undefined ? "**no**" : formatRange(api.versions),
        range === undefined
          ? "with a plugin"
          : formatRange([range.minVersion ?? 0, range.maxVersion ?? 0]),
      ];
    });
  return markdownTable(["Key", "API", "Sordini", `Kafka ${kafkaVersion}`], rows);
}

function kafkaRanges(): RecordedRanges {
  const recorded = readRecording("fields-ApiVersions").findLast(({ label }) => label === "valid");
  if (recorded === undefined) throw new Error("Kafka's ApiVersions response is not recorded");
  return (recorded.response as { readonly apiKeys: RecordedRanges }).apiKeys;
}

function formatRange([first, last]: readonly [number, number]): string {
  return first === last ? String(first) : `${first}–${last}`;
}
