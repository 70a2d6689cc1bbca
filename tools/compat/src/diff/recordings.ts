import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Json } from "./normalize.ts";
import type { Observation } from "./session.ts";

// A recording has one line per response: `API VERSIONS | LABEL | JSON`. Versions of a request that
// have the same response share a line.

export const recordingsDirectory = join(import.meta.dirname, "..", "..", "recordings");

/** Replaces the recording of Kafka's responses in a scenario. */
export function writeRecording(scenario: string, observations: readonly Observation[]): void {
  const lines = Map.groupBy(observations, ({ api, label, response }) => {
    return `${api} | ${label} | ${JSON.stringify(response)}`;
  });
  const text = Array.from(lines, ([line, same]) => {
    const versions = same.map(({ version }) => version).join(",");
    return `${line.replace(" ", ` v${versions} `)}\n`;
  });
  mkdirSync(recordingsDirectory, { recursive: true });
  writeFileSync(pathOf(scenario), text.join(""));
}

/** Returns Kafka's responses in a scenario, or none if it has not been recorded. */
export function readRecording(scenario: string): Observation[] {
  if (!existsSync(pathOf(scenario))) return [];
  const lines = readFileSync(pathOf(scenario), "utf8").split("\n").slice(0, -1);
  return lines.flatMap((line) => {
    const [, api, versions, label, json] = /^(\w+) v([\d,]+) \| (.*?) \| (.*)$/s.exec(line) ?? [];
    if (api === undefined || versions === undefined || label === undefined || json === undefined) {
      throw new Error(`Malformed line in ${pathOf(scenario)}: ${line}`);
    }
    const response = JSON.parse(json) as Json;
    return versions.split(",").map((each) => ({ api, version: Number(each), label, response }));
  });
}

function pathOf(scenario: string): string {
  return join(recordingsDirectory, `${scenario}.txt`);
}
