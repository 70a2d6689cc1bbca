import { acceptedDifferences } from "@sordini/compat/accepted-differences";
import { kafkaVersion } from "@sordini/toolkit/java";
import { markdownTable } from "@sordini/toolkit/markdown-table";
import { generatedNote } from "./markdown.ts";

/** Returns the text of docs/migrate/protocol-differences.md. */
export function protocolDifferencesPage(): string {
  const rows = acceptedDifferences.map(({ request, kafka, sordini, reason }) => {
    return [request, kafka, sordini, reason];
  });
  return `# Protocol differences

\`npm run compat:diff\` sends the same requests to one node of Apache Kafka ${kafkaVersion} and
one node of Sordini and compares the responses. It covers every API and version that Sordini
serves. This page lists every difference that it finds; any other fails \`npm run test:full\`.

The test does not compare generated ids, ports, clock times, the wording of error messages, or the
order of topics and partitions in a response. Like Sordini, it reads 64-bit values above 2^53 - 1
as 2^53 - 1, so it does not see that a committed offset of \`Long.MAX_VALUE\` comes back smaller.
It does not cover failures or clusters of several nodes. [From Apache Kafka](./from-kafka.md)
lists missing features and operational differences.

${generatedNote("tools/compat/src/diff/accepted-differences.ts")}
${markdownTable(["Request", "Apache Kafka", "Sordini", "Why"], rows)}
`;
}
