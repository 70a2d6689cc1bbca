// Generates docs/reference/errors.md from the error codes and the text in error-advice.ts.

import { errorCode, type ErrorName } from "@sordini/base";
import { type ErrorCode, SordiniError } from "@sordini/client";
import { markdownTable } from "@sordini/toolkit/markdown-table";
import { errorAdvice } from "./error-advice.ts";
import { code, generatedNote } from "./markdown.ts";

const intro = `# Errors

Sordini uses Kafka's error names and numbers. In the SDK, an error is a \`SordiniError\` whose
\`code\` is one of these names. Read its \`message\` first: it names the topic, limit or address.
The numbers from 400 up belong to the schema registry, and are those of Confluent's REST API.

**Retriable** means that the same request may succeed later. Clients retry those errors themselves,
so you normally see one only after a timeout. See also
[errors in the SDK](../sdk/guide.md#timeouts-and-errors) and the servers'
[log messages](../operations/log-messages.md).
`;

export function errorsPage(): string {
  const rows = Object.entries(errorAdvice)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, advice]) => [`${code(name)} (${describeCode(name as ErrorCode)})`, ...advice]);
  const titles = ["Error", "Meaning", "What to do"];
  return [
    intro,
    generatedNote("scripts/docs/error-advice.ts"),
    `${markdownTable(titles, rows)}\n`,
  ].join("\n");
}

export function isSdkOnly(name: ErrorCode): name is Exclude<ErrorCode, ErrorName> {
  return (
    name === "CLIENT_CLOSED" ||
    name === "CLIENT_FAULT" ||
    name === "PROCESSING_TIMED_OUT" ||
    name === "TLS_HANDSHAKE_FAILED" ||
    name === "TRANSACTION_ABORTED" ||
    name === "TRANSACTION_OUTCOME_UNKNOWN"
  );
}

function describeCode(name: ErrorCode): string {
  const number = isSdkOnly(name) ? "SDK only" : errorCode(name);
  return new SordiniError(name, "").retriable ? `${number}, retriable` : String(number);
}
