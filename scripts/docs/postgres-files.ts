// Shows the files of examples/postgres on the site, so that its guide needs no repository.

import { readFileSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { root } from "./pages.ts";

const modules = ["database", "outbox", "relay", "balances", "sink", "after-restore"];
const paths = ["schema.sql", ...modules.map((name) => `src/${name}.ts`)];

/** Returns the text of docs/integrations/postgres-files.md. */
export function postgresFilesPage(): string {
  return `# Files of the database example

<!-- \`npm run gen\` writes this page from examples/postgres. -->

The [PostgreSQL guide](./postgres.md) uses these files. They are not part of the SDK, so save them
in your project's directory, and change them as you need.

${paths.map(sectionOf).join("\n")}
Check that you have all of them, and then return to [the guide](./postgres.md#run-several-relays):

\`\`\`sh
ls ${paths.map((path) => basename(path)).join(" ")}
\`\`\`
`;
}

function sectionOf(path: string): string {
  const name = basename(path);
  const language = extname(path).slice(1);
  const comment = language === "sql" ? "--" : "//";
  const text = readFileSync(join(root, "examples/postgres", path), "utf8");
  return `## ${name}\n\n\`\`\`${language}\n${comment} ${name}\n${text}\`\`\`\n`;
}
