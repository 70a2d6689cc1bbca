// Generates docs/reference/cli.md from the same definitions that `sordini --help` prints.

import { createProgram, processContext } from "sordini";
import { code, generatedNote, prose, table } from "./markdown.ts";

type Command = ReturnType<typeof createProgram>;

const intro = `# Command line

Run it as \`npx sordini\` in the checkout, or in a project where you have
[installed it](../start/install.md). Add \`--help\` to any command to see its section of this page.

- **Cluster address:** \`-b HOST:PORT[,HOST:PORT]\`, otherwise \`SORDINI_BOOTSTRAP\`, otherwise
  \`127.0.0.1:9092\`. List several brokers, so that commands work while one is down.
- **Output:** results go to stdout, everything else to stderr. \`--debug\` adds stack traces.
- **Exit codes:** 0 for success, 1 for an error, 2 for invalid arguments.
`;

const commonOptions = ["--bootstrap", "--debug"];

export function cliPage(): string {
  const sections = sectionsOf(createProgram(processContext()), "sordini");
  return [intro, generatedNote("packages/cli"), ...sections].join("\n");
}

function sectionsOf(command: Command, name: string): string[] {
  if (command.commands.length > 0) {
    return command.commands.flatMap((child) => sectionsOf(child, `${name} ${child.name()}`));
  }
  const help = command.createHelp();
  const rows = [
    ...command.registeredArguments
      .filter(({ description }) => description !== "")
      .map((argument) => [code(argument.name()), prose(help.argumentDescription(argument))]),
    ...command.options
      .filter(({ long = "", hidden }) => !hidden && !commonOptions.includes(long))
      .map((option) => [code(option.flags), prose(help.optionDescription(option))]),
  ];
  return [
    `## ${name}\n`,
    `${prose(command.description())}\n`,
    `Usage: ${code(`${name} ${command.usage()}`)}\n`,
    ...(rows.length === 0 ? [] : [table(["Argument or option", "Meaning"], rows)]),
    ...epilogueOf(command),
  ];
}

/** Returns the text below the options in `--help`. Indented lines become a list. */
function epilogueOf(command: Command): string[] {
  let printed = "";
  command.configureOutput({ writeOut: (text) => (printed += text) });
  command.configureHelp({ formatHelp: () => "" }).outputHelp();
  return (printed.match(/(^ .*\n)+|(^\S.*\n)+/gm) ?? []).map((lines) =>
    lines.startsWith(" ")
      ? lines.replaceAll(/^ +(.*)/gm, (_, line: string) => `- ${code(line)}`)
      : prose(lines),
  );
}

/** Returns the commands and options in a shell line that `sordini` does not support. */
export function unknownWordsIn(line: string): string[] {
  const unquoted = line.replaceAll(/'[^']*'|"[^"]*"/g, "TEXT");
  return [...unquoted.matchAll(/(?:^|npx |[|&] )sordini ([^|&#]*)/g)].flatMap(([, rest = ""]) => {
    let command = createProgram(processContext());
    return rest.split(/\s+/).filter((word) => {
      if (/^--?[a-z]/i.test(word)) {
        const options = command.createHelp().visibleOptions(command);
        return !options.some(({ long, short }) => [long, short].includes(word.split("=")[0]));
      }
      if (command.commands.length === 0 || !/^[a-z-]+$/.test(word)) return false;
      const child = command.commands.find((each) => each.name() === word);
      command = child ?? command;
      return child === undefined;
    });
  });
}
