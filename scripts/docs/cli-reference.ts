// Generates docs/reference/cli.md from the same definitions that `sordini --help` prints.

import { markdownTable } from "@sordini/toolkit/markdown-table";
import {
  commandAliases,
  optionAliases,
  createProgram,
  kafkaTools,
  processContext,
  type Tool,
} from "sordini";
import { code, generatedNote, prose } from "./markdown.ts";

type Command = ReturnType<typeof createProgram>;

const rootCommand = createProgram(processContext());

const intro = `# Command line

Run it as \`npx sordini\` in the checkout, or in a project where you have
[installed it](../start/install.md). Add \`--help\` to any command to see its section of this page.

- **Cluster address:** \`-b HOST[:PORT][,...]\` (the default port is 9092), otherwise
  \`SORDINI_BOOTSTRAP\`, otherwise the profile's, otherwise \`127.0.0.1:9092\`. List several
  brokers, so that commands work while one is down.
- **Output:** results go to stdout, everything else to stderr. \`--debug\` adds stack traces.
- **Units:** settings for times and sizes accept a unit, as in \`retention.ms=7d\` (\`ms\`, \`s\`,
  \`m\`, \`h\`, \`d\`, \`w\`) and \`segment.bytes=1GiB\` (\`kB\` to \`TB\` are powers of 1000, and
  \`KiB\` to \`TiB\` of 1024). Tables round sizes, and \`-o json\` has the exact numbers.
- **Timeouts:** an administration command ends at most half a second after its \`--timeout\`, even
  if it is waiting for replicas to move. With \`--watch\` or \`--follow\`, the timeout applies to
  each request instead.
- **Tab completion:** see [\`sordini completion\`](#sordini-completion).
- **Exit codes:** 0 for success, 1 for an error, 2 for invalid arguments, and 3 if a check fails.
`;

const connectionIntro = `## Connection options

Every command that connects to a cluster accepts these options, before or after its name.
They override the environment, which overrides a profile. No option takes a password or a token,
because other users can see the arguments of a process.

A profile that is selected by \`SORDINI_PROFILE\` or \`sordini profile use\` applies only to its own
brokers. To use it with another address, name it with \`--profile\`.

With \`--command-config\`, these keys of Kafka's clients apply: \`bootstrap.servers\`,
\`security.protocol\`, \`ssl.truststore.*\`, \`ssl.keystore.*\`, \`ssl.key.password\`,
\`ssl.endpoint.identification.algorithm\`, \`sasl.mechanism\` and \`sasl.jaas.config\`.
If neither the file, \`--bootstrap\` nor \`SORDINI_BOOTSTRAP\` names brokers, the selected profile
applies, and the file overrides the settings that it names, but turns off neither TLS nor the login.
`;

const habitsIntro = `## Spellings from other tools

Commands also accept what people are used to from Kafka's scripts, kcat and rpk. Every noun has a
plural, as in \`topics ls\`. A topic or group argument can be written as \`--topic NAME\` or
\`--group NAME\`. A command's own option takes precedence, so \`cluster wait --brokers 3\` still
waits for three brokers.
`;

/** The commands that print the results of Streams or of the admin's preview methods. */
const previewCommands = [
  /^sordini (streams|broker|partition|quarantine|backup|mirror) /,
  /^sordini cluster (health|events|connections|balance)$/,
  /^sordini topic alter$/,
];

const previewNote = "The JSON of this command is a [preview](./stability.md#previews).\n";

const commonOptions = ["--bootstrap", "--debug"];

/** Kafka's tools by their full names. They parse their own flags, which Commander does not know. */
const toolsByName = new Map<string, Tool>();
for (const { name, load } of kafkaTools) {
  toolsByName.set(`sordini kafka ${name}`, (await load()).tool);
}

export function cliPage(): string {
  const program = createProgram(processContext());
  const connectionOptions = program.options
    .filter(({ helpGroupHeading }) => helpGroupHeading === "Connection options:")
    .map(({ flags, description }) => [code(flags), prose(description)]);
  return [
    intro,
    generatedNote("packages/cli"),
    connectionIntro,
    `${markdownTable(["Option", "Meaning"], connectionOptions)}\n`,
    habitsIntro,
    `${markdownTable(["You can type", "It means", "Where"], habitRows())}\n`,
    ...sectionsOf(program, "sordini"),
  ].join("\n");
}

function habitRows(): string[][] {
  const options = optionAliases.map(({ flag, option, value, command }) => [
    code(value === undefined ? `${flag} X` : flag),
    code(`${option} ${value ?? "X"}`),
    command === undefined ? "Any command with that option" : code(command),
  ]);
  const commands = [...commandAliases].map((names) => [...names.map(code), "As a command"]);
  return [...options, ...commands];
}

function sectionsOf(command: Command, name: string): string[] {
  const tool = toolsByName.get(name);
  if (tool !== undefined) return toolSectionsOf(tool, name);
  if (command.commands.length > 0) {
    return command.commands
      .filter((child) => !child.name().startsWith("__")) // Only the completion scripts run it.
      .flatMap((child) => sectionsOf(child, `${name} ${child.name()}`));
  }
  const hasPreviewJson =
    command.options.some(({ long }) => long === "--output") &&
    previewCommands.some((pattern) => pattern.test(name));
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
    ...(hasPreviewJson ? [previewNote] : []),
    `Usage: ${code(`${name} ${command.usage()}`)}\n`,
    ...(rows.length === 0 ? [] : [`${markdownTable(["Argument or option", "Meaning"], rows)}\n`]),
    ...epilogueOf(command),
  ];
}

function toolSectionsOf({ description, usage, subcommands }: Tool, name: string): string[] {
  if (subcommands !== undefined) {
    return Object.entries(subcommands).flatMap(([word, each]) =>
      toolSectionsOf(each, `${name} ${word}`),
    );
  }
  const rows = usage
    .filter(([syntax]) => !/^--(help|version)\b/.test(syntax))
    .map(([syntax, meaning]) => [code(syntax), prose(meaning)]);
  return [
    `## ${name}\n`,
    `${prose(description)}\n`,
    ...(rows.length === 0 ? [] : [`${markdownTable(["Flag", "Meaning"], rows)}\n`]),
  ];
}

/** Returns the text below the options in `--help`. Indented lines become a list. */
function epilogueOf(command: Command): string[] {
  let printed = "";
  command.configureOutput({ writeOut: (text) => (printed += text) });
  command.configureHelp({ formatHelp: () => "" }).outputHelp();
  // The page lists the connection options at its top, so it omits each command's pointer to them.
  printed = printed.replace(/^For TLS, logins and profiles, .*\n/m, "");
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
    const tool = toolsByName.get(`sordini ${rest.split(/\s+/, 2).join(" ")}`);
    if (tool !== undefined) return unknownFlagsOf(tool, rest.split(/\s+/).slice(2));
    let command = rootCommand;
    return rest.split(/\s+/).filter((word) => {
      if (/^--?[a-z]/i.test(word)) {
        const options = [...command.options, ...command.createHelp().visibleOptions(command)];
        return !options.some(({ long, short }) => [long, short].includes(word.split("=")[0]));
      }
      if (command.commands.length === 0 || !/^[a-z-]+$/.test(word)) return false;
      const child = command.commands.find((each) => each.name() === word);
      command = child ?? command;
      return child === undefined;
    });
  });
}

function unknownFlagsOf(tool: Tool, words: readonly string[]): string[] {
  const { usage } = tool.subcommands?.[words[0] ?? ""] ?? tool;
  const known = ["--help", ...usage.flatMap(([syntax]) => syntax.split(/,? /))];
  return words.filter(
    (word) => /^--?[a-z]/i.test(word) && !known.includes(word.replace(/=.*/, "")),
  );
}
