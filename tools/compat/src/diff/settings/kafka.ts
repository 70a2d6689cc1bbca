import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { settingsFiles } from "./files.ts";
import { environment, type StartNode, type Verdict, Workspace } from "./workspace.ts";

interface Recordings {
  /** Kafka's verdict on each file, by the file's name. */
  readonly files: Verdict;
  /** The values that Kafka accepts, by `SCOPE KEY`. The scope is `file` or a resource type. */
  readonly values: readonly string[];
}

/** Returns Kafka's recorded verdicts. */
export function readVerdicts<K extends keyof Recordings>(kind: K): Map<string, Recordings[K]> {
  const lines = readFileSync(pathOf(kind), "utf8").trimEnd().split("\n");
  return new Map(
    lines.map((line) => {
      const [name = "", json = ""] = line.split(" | ");
      return [name, JSON.parse(json) as Recordings[K]];
    }),
  );
}

/** Starts Kafka on each file, tries values for each of its settings, and records the verdicts. */
export async function recordVerdicts(
  [program = "java", ...flags]: readonly string[],
  print: (line: string) => void,
): Promise<void> {
  using workspace = await Workspace.create();
  const urls = `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${workspace.keysUrl}`;
  const source = join(import.meta.dirname, "SettingsOracle.java");
  const java = spawn(program, [...flags, "-XX:+UseSerialGC", urls, source], {
    stdio: ["pipe", "pipe", "inherit"],
    env: { ...process.env, ...environment },
  });
  const responses = createInterface({ input: java.stdout })[Symbol.asyncIterator]();
  const send = async (command: string): Promise<unknown> => {
    java.stdin.write(`${command}\n`);
    const line = await responses.next();
    if (line.done) throw new Error(`Java exited during the command "${command}"`);
    return JSON.parse(line.value);
  };
  const start: StartNode = async (configFile) => {
    const refusal = (await send(`start ${configFile}`)) as string | null;
    return refusal ?? { [Symbol.asyncDispose]: async () => void (await send("stop")) };
  };
  try {
    const { configFile, plaintext } = await workspace.write([]);
    await start(configFile);
    writeVerdicts("values", (await send(`values ${plaintext}`)) as object);
    await send("stop");
    const verdicts: Record<string, Verdict> = {};
    for (const file of settingsFiles) {
      const { verdict, reason } = await workspace.run(file, start);
      print(`${file.name}: Kafka ${verdict}. ${reason}`);
      verdicts[file.name] = verdict;
    }
    writeVerdicts("files", verdicts);
  } finally {
    java.kill();
  }
}

function writeVerdicts(kind: keyof Recordings, verdicts: object): void {
  const lines = Object.entries(verdicts).map(([name, each]) => `${name} | ${JSON.stringify(each)}`);
  writeFileSync(pathOf(kind), `${lines.join("\n")}\n`);
}

function pathOf(kind: keyof Recordings): string {
  return join(import.meta.dirname, "..", "..", "..", "testdata", `settings-${kind}.txt`);
}
