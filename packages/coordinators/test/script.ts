// A golden script consists of blocks separated by empty lines. Each block has one command line,
// "----" and the expected output. Lines that start with "#" are comments. Running a script must
// reproduce its file exactly.

export interface ScriptCommand {
  readonly verb: string;
  /** The arguments without "=", in order. */
  readonly words: readonly string[];
  /** The key=value arguments. */
  readonly options: ReadonlyMap<string, string>;
}

export function renderScript(script: string, run: (command: ScriptCommand) => string): string {
  const blocks = script.trimEnd().split(/\n\n+/);
  const rendered = blocks.map((block) => {
    const lines = block.split("\n");
    const command = lines.find((line) => !line.startsWith("#"));
    if (command === undefined) return block;
    const input = lines.slice(0, lines.indexOf(command) + 1);
    return [...input, "----", run(parseCommand(command))].join("\n");
  });
  return `${rendered.join("\n\n")}\n`;
}

function parseCommand(line: string): ScriptCommand {
  const [verb = "", ...rest] = line.split(/ +/);
  const options = rest.filter((word) => word.includes("="));
  return {
    verb,
    words: rest.filter((word) => !word.includes("=")),
    options: new Map(
      options.map((word) => {
        const at = word.indexOf("=");
        return [word.slice(0, at), word.slice(at + 1)];
      }),
    ),
  };
}
