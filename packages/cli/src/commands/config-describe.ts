import type { Command } from "commander";
import type { ConfigEntry } from "@sordini/client";
import { adminCommand, withAdmin } from "../command.ts";
import { type OwnerOptions, ownerOf, ownerText, withOwner } from "../config-owner.ts";
import type { Context } from "../context.ts";
import { type OutputFormat, outputOption, printListing } from "../output/listing.ts";
import type { Column } from "../output/table.ts";

const columns: readonly Column<ConfigEntry>[] = [
  { title: "CONFIG", value: ({ key }) => key },
  { title: "VALUE", value: ({ value }) => value ?? "" },
  { title: "SOURCE", value: ({ source }) => source },
];

interface Options extends OwnerOptions {
  readonly all?: boolean;
  readonly output: OutputFormat;
}

/** `sordini config describe` */
export function configDescribe(context: Context): Command {
  return withOwner(
    adminCommand("describe", {
      summary: "Show settings, and who gave them their values.",
      examples: [
        "sordini config describe --topic flights",
        "sordini config describe --broker 1 --all",
        "sordini config describe --broker 1 --all -o json | jq '.[] | select(.readOnly | not)'",
      ],
    }),
  )
    .option("--all", "also those that have their default")
    .addOption(outputOption())
    .action(async (options: Options, command: Command) => {
      const resource = ownerOf(options);
      await withAdmin(context, command, async (admin) => {
        const [described] = await admin.describeConfigs([resource]);
        const entries = described?.entries ?? [];
        const items = entries.filter(({ source }) => options.all === true || source !== "default");
        const nothing =
          resource.type === "cluster"
            ? "nothing was changed; --broker ID shows what a server's file sets"
            : "everything has its default";
        const what = items.length === 0 ? nothing : "settings";
        const heading = `${ownerText(resource)}: ${what}`;
        await printListing(context, options.output, { items, columns, heading });
      });
    });
}
