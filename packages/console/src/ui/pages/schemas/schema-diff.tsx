import { formatSchemaForDiff, type SchemaVersion } from "@sordini/model/schemas";
import { structuredPatch } from "diff";
import { useMemo } from "preact/hooks";
import { CodeBlock, Notice } from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import "./schema-diff.css";

/** The comparison blocks the tab, so it gives up after this time. */
const diffTimeoutMs = 1000;

const lineClasses: Readonly<Record<string, string>> = {
  "+": "schemas-line tone-success",
  "-": "schemas-line tone-danger",
  "@": "muted",
};

/** Shows a unified diff, in which + and - mark the changed lines even without color. */
export function SchemaDiff({ older, newer }: Record<"older" | "newer", SchemaVersion>) {
  const [oldText, newText] = [formatSchemaForDiff(older), formatSchemaForDiff(newer)];
  const lines = useMemo(() => diffLines({ oldText, newText }), [oldText, newText]);
  if (lines === undefined) {
    return <Notice tone="warning">These versions differ too much to be compared here.</Notice>;
  }
  if (lines.length === 0) return <Notice>These versions have the same schema.</Notice>;
  const [added, removed] = ["+", "-"].map((prefix) =>
    formatCount(lines.filter((line) => line.startsWith(prefix)).length, "line"),
  );
  return (
    <>
      <p class="muted small">
        Since version {older.version}: {added} added (+), {removed} removed (-).
      </p>
      <CodeBlock label="diff" text={lines.join("\n")}>
        {lines.map((line, index) => (
          <span key={index} class={lineClasses[line.charAt(0)]}>{`${line}\n`}</span>
        ))}
      </CodeBlock>
    </>
  );
}

function diffLines({ oldText, newText }: Record<"oldText" | "newText", string>) {
  const options = { context: 6, timeout: diffTimeoutMs };
  const patch = structuredPatch("", "", oldText, newText, undefined, undefined, options);
  return patch?.hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    `@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`,
    ...lines,
  ]);
}
