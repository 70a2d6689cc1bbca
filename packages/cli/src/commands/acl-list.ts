import type { Command } from "commander";
import { aclColumns } from "../acls/columns.ts";
import { type FilterOptions, filtersOf, findAcls, withFilters } from "../acls/filters.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { type OutputFormat, outputOption, printListing } from "../output/listing.ts";

/** `sordini acl list` */
export function aclList(context: Context): Command {
  const command = adminCommand("list", {
    summary:
      "List ACLs.\n" +
      "For a resource, this includes the prefixed and wildcard ACLs that apply to it.",
    examples: ["sordini acl list --principal alice", "sordini acl list --topic orders -o json"],
  });
  return withFilters(command)
    .addOption(outputOption())
    .action(async (options: FilterOptions & { readonly output: OutputFormat }) => {
      await withAdmin(context, command, async (admin) => {
        const items = await findAcls(admin, filtersOf(options, "match"));
        await printListing(context, options.output, { items, columns: aclColumns });
      });
    });
}
