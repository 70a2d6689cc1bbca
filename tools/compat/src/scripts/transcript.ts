// A transcript has one entry for each step: the command line after `$`, each line of stdout after
// `|`, the selected part of stderr after `!`, and the exit code.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Scenario, Step } from "./scenario.ts";

export type Transcript = readonly string[];

export interface Outcome {
  /** Null if the tool was killed because it took too long. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const recordingsDirectory = join(import.meta.dirname, "..", "..", "testdata", "scripts");

/** Formats the entry of one step. */
export function entryOf(step: Step, { exitCode, stdout, stderr }: Outcome): string {
  const lines = (step.normalize?.(stdout) ?? stdout).split("\n");
  const unterminated = lines.pop();
  const selected = step.stderr?.exec(stderr)?.[0] ?? `no match for ${step.stderr} in: ${stderr}`;
  return [
    `$ ${step.line}`,
    ...lines.map((line) => `|${line}`),
    ...(unterminated === "" ? [] : [`|${unterminated} (no line break)`]),
    ...(step.stderr === undefined ? [] : selected.split("\n").map((line) => `!${line}`)),
    `exit ${exitCode}\n`,
  ].join("\n");
}

/** Describes each step whose entries differ, whose tool hung, or whose `stderr` did not match. */
export function differencesOf(transcripts: Record<"kafka" | "sordini", Transcript>): string[] {
  const { kafka, sordini } = transcripts;
  const length = Math.max(kafka.length, sordini.length);
  return Array.from({ length }, (_, step) => [kafka[step], sordini[step]])
    .filter(([theirs, ours = ""]) => theirs !== ours || /^(!no match for|exit null)/m.test(ours))
    .map(([theirs = "(nothing)\n", ours = "(nothing)\n"]) => `Kafka:\n${theirs}Sordini:\n${ours}`);
}

/** Replaces the recording of Kafka's tools in a scenario. */
export function writeRecording(scenario: Scenario, transcript: Transcript): void {
  mkdirSync(recordingsDirectory, { recursive: true });
  writeFileSync(pathOf(scenario), transcript.join(""));
}

/** Returns what Kafka's tools printed in a scenario, or nothing if it has not been recorded. */
export function readRecording(scenario: Scenario): Transcript {
  if (!existsSync(pathOf(scenario))) return [];
  return readFileSync(pathOf(scenario), "utf8").split(/^(?=\$ )/m);
}

function pathOf({ name }: Scenario): string {
  return join(recordingsDirectory, `${name}.txt`);
}
