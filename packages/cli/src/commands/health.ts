import type { Command } from "commander";
import { collected, wholeNumber } from "../arguments.ts";
import { describedCommand } from "../command.ts";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { write } from "../output/byte-sink.ts";

interface Options {
  readonly config: string;
  readonly override?: readonly string[];
  readonly timeoutMs: number;
}

/** `sordini health --config FILE` */
export function health({ environment, stdout }: Context): Command {
  return describedCommand("health", {
    summary: "Check whether the local server is serving. Exits with code 0 if it is, or else 1.",
    examples: [
      "sordini health --config server.properties",
      "sordini health --config server.properties --timeout-ms 500",
    ],
  })
    .requiredOption("--config <file>", "The server's configuration file, to find its listeners")
    .option(
      "--override <key=value>",
      "Override a setting, as for `sordini server`; repeatable",
      collected((text) => text),
    )
    .option("--timeout-ms <ms>", "How long to wait for a response", wholeNumber(1, 600_000), 3000)
    .action(async ({ config, override = [], timeoutMs }: Options) => {
      const { checkServerHealth } = await import("@sordini/server/health");
      const sources = { configFile: config, environment, overrides: override };
      const problem = await checkServerHealth(sources, timeoutMs);
      if (problem !== null) throw new UserError(problem);
      await write(stdout, "serving\n");
    });
}
