import type { Command } from "commander";
import { collected } from "../arguments.ts";
import { becomeServer } from "../become-server.ts";
import { describedCommand } from "../command.ts";
import type { Context } from "../context.ts";

interface Options {
  readonly config: string;
  readonly override?: readonly string[];
}

/** `sordini server --config FILE` */
export function server({ environment }: Context): Command {
  return describedCommand("server", {
    summary: "Run a server as a broker, a controller or both, depending on process.roles.",
    examples: [
      "sordini server --config server.properties",
      "sordini server --config server.properties --override log.dirs=/var/lib/sordini",
      "KAFKA_NODE_ID=2 sordini server --config server.properties",
    ],
  })
    .requiredOption("--config <file>", "The server.properties file, which uses Kafka's keys")
    .option(
      "--override <key=value>",
      "Override a setting from the file or the environment; repeatable",
      collected((text) => text),
    )
    .action(({ config, override = [] }: Options) =>
      becomeServer({ configFile: config, overrides: override, environment }),
    );
}
