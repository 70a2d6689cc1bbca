import { readFileSync } from "node:fs";

/** The instructions of the Dockerfile's last stage that define how a container runs. */
export interface Image {
  readonly command: readonly string[];
  readonly healthcheck: readonly string[];
  readonly volumes: readonly string[];
  readonly ports: readonly number[];
  readonly user: string;
  readonly stopSignal: string;
  readonly baseImages: readonly string[];
}

/**
 * Reads a Dockerfile. Throws if a required instruction is missing, repeated or not in exec form.
 */
export function readDockerfile(path: string): Image {
  const lines = readFileSync(path, "utf8")
    .replaceAll(/\\\n\s*/g, "")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"));
  const from = lines.filter((line) => line.startsWith("FROM "));
  const stage = lines.slice(lines.lastIndexOf(from.at(-1) as string));
  const argument = (pattern: RegExp): string => {
    const found = stage.flatMap((line) => pattern.exec(line)?.[1] ?? []);
    if (found.length !== 1) throw new Error(`${path}: ${found.length} lines ${String(pattern)}`);
    return found[0] as string;
  };
  return {
    command: JSON.parse(argument(/^CMD (\[.*\])$/)) as string[],
    healthcheck: JSON.parse(argument(/^HEALTHCHECK .* ?CMD (\[.*\])$/)) as string[],
    volumes: argument(/^VOLUME (.*)$/).split(" "),
    ports: argument(/^EXPOSE (.*)$/)
      .split(" ")
      .map(Number),
    user: argument(/^USER (.*)$/),
    stopSignal: argument(/^STOPSIGNAL (.*)$/),
    baseImages: from.map((line) => line.split(" ")[1] as string),
  };
}
