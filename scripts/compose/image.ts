import { readFileSync } from "node:fs";
import { join } from "node:path";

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

const root = join(import.meta.dirname, "../..");

/** Maps the programs and files of the image to their equivalents in this checkout. */
const localEquivalents: Readonly<Record<string, readonly string[]>> = {
  node: [process.execPath],
  "/opt/sordini/lib/server.js": [join(root, "packages/server/bin/server.js")],
  sordini: [process.execPath, join(root, "packages/cli/bin/sordini.js")],
  "/opt/sordini/image/health": [
    process.execPath,
    join(root, "packages/cli/bin/sordini.js"),
    "health",
  ],
  "/mnt/shared/config/server.properties": [join(root, "deploy/server.properties")],
};

/** Translates a command of the image so that it runs from this checkout. */
export function localCommand(command: readonly string[]): string[] {
  return command.flatMap((word) => localEquivalents[word] ?? [word]);
}
