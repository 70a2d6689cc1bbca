import { markdownTable } from "@sordini/toolkit/markdown-table";
import type { Result } from "../checks/run-checks.ts";
import { knownFailures } from "../known-failures.ts";
import { checkNames, type ClientReport } from "../results.ts";
import { shareChecks } from "../share/checks.ts";
import { shareSuites } from "../share/suites.ts";
import { apiTable } from "./api-table.ts";
import { featureTable } from "./features.ts";

/** The clients of each table. More than four columns of results would not fit on the page. */
export const clientTables: Readonly<Record<string, readonly string[]>> = {
  "Java and Go": ["kafka-clients", "franz-go", "sarama", "kafka-go"],
  Python: ["confluent-kafka", "kafka-python", "kafka-python-legacy", "aiokafka"],
  "Node.js and kcat": ["kafkajs", "@platformatic/kafka", "kcat"],
};

const marks: Readonly<Record<Result["outcome"], string>> = {
  passed: "yes",
  failed: "**no**",
  unsupported: "n/a",
  untested: "not tested",
};

const legend = `| Result | Meaning |
| --- | --- |
| ${marks.passed} | The test ran and passed. |
| ${marks.failed} | The test ran and failed. |
| ${marks.unsupported} | The client does not have this feature, with any broker. |
| ${marks.untested} | Sordini has this feature, but we have not tested it with this client. |`;

const clientNotes = `\
The security tests use one node that runs from JKS stores and enforces ACLs. Over TLS, mutual TLS
and each SASL mechanism, the client produces, consumes in a group and commits. Its only ACLs allow
Write and Read on the topic, and Read on the group. OAUTHBEARER tokens are signed, and the node
verifies them with a JWKS. Java and confluent-kafka request their tokens from the provider
themselves.

The tests work around two bugs in the clients, which can also stall your consumers:

- With KIP-848, franz-go 1.22.4 can keep dialing a dead group coordinator until it next refreshes
  its metadata. Lower \`kgo.MetadataMaxAge\` to shorten that wait.
- kafka-python 3.0.13 can drop out of its group for good if \`poll\` times out while the consumer
  rejoins for new partitions. Give \`poll\` a timeout of several seconds.`;

/** The suite is not in this repository, so its results are written by hand. */
const systemTests = `## Kafka's system tests

Apache Kafka 4.3.1 has 90 system tests in its \`core\`, \`client\` and \`tools\` directories. In
January 2027, we ran 71 of them unedited against Sordini, each with one set of parameters. An
adapter replaced their machines with network namespaces, and the brokers' JMX with our metrics.

| Result | Tests | Notes |
| --- | --: | --- |
| Passed | 68 | One needed a fix to a quota. Two others passed only when they were repeated. |
| Failed | 3 | They meet [differences](./migrate/kafka-tools.md#differences) in Kafka's tools. |
| Left out | 5 | They need Kerberos, delegation tokens or several log directories. |
| Left out | 8 | They upgrade Kafka itself, or read its metadata files. |
| Left out | 6 | Five test the suite's own tools, and one needs the kernel to delay packets. |

The failures concern \`kafka-replica-verification.sh\`, and the observers and \`add-controller\` of
\`kafka-metadata-quorum.sh\`. Of the repeated tests, one had lacked the client's debug log, and the
other had timed out on an overloaded machine.`;

/** Returns the text of docs/compatibility.md for the given results. It runs no client. */
export function compatibilityPage(reports: readonly ClientReport[]): string {
  const reportOf = (name: string): ClientReport => {
    return reports.find((each) => each.name === name) ?? { name, version: "", results: [] };
  };
  const clientSections = Object.entries(clientTables).map(([title, names]) => {
    return clientSection(title, names.map(reportOf));
  });
  const frameworks = reportOf("frameworks");
  const tools = reportOf("kafka-tools");
  return `# Compatibility

This page lists the Kafka [features](#features), [clients](#clients),
[frameworks](#kafka-streams-and-kafka-connect), [tools](#kafkas-shell-tools) and
[API versions](#api-keys-and-versions) that work with Sordini.
[Protocol differences](./migrate/protocol-differences.md) lists the responses that differ from
Kafka's.

<!-- Generated from tools/compat/results.json by \`npm run gen\`; do not edit. -->

## Features

${featureTable()}

MirrorMaker 2 works in both directions, with group offsets. \`sordini mirror\`
[copies from Apache Kafka without changing offsets](./migrate/live-migration.md).

## Clients

\`npm run compat\` runs each client, unmodified, against a cluster of three brokers. The first
address in the bootstrap list is unreachable on purpose.

${clientNotes}

${legend}

${clientSections.join("\n\n")}

${shareConsumerSection(reportOf)}

${tutorialSection(reportOf("tutorials"))}

## Kafka Streams and Kafka Connect

Each program is killed with SIGKILL while it has an open transaction, and is then restarted. Its
committed output must be exact: no record is missing, and none is repeated. The programs use Apache
Kafka ${frameworks.version}, and Connect runs as a distributed worker.
[Debezium, sink connectors, Spark and Flink](./integrations/index.md) have their own tested pages.

${programTable("Program", frameworks.results)}

## Kafka's shell tools

These commands use the tools of Apache Kafka ${tools.version}. The test checks the output of each,
including the errors that are expected for a group with active members.

${programTable("Command", tools.results.map(asCode))}

${reassignmentSection(reportOf("reassignment-tool"))}

${shareToolSection(reportOf("share-tools"))}

${securityToolSection(reportOf("security-tools"))}

${systemTests}

${apiSection(reportOf("version-guess"))}
`;
}

function tutorialSection({ results }: ClientReport): string {
  return `### Python tutorials

These are short beginner's programs with default settings and no error handling.

${programTable("Program", results)}`;
}

function reassignmentSection({ results }: ClientReport): string {
  return `### Reassignment

These commands run in this order. The first move is throttled and then cancelled. The second one
completes, and raises the replication factor.

${programTable("Command", results.map(asCode))}`;
}

function shareConsumerSection(reportOf: (name: string) => ClientReport): string {
  const sharing = shareSuites.map(({ name, client }) => ({ ...reportOf(name), name: client }));
  return clientSection("Share consumers", sharing, Object.keys(shareChecks));
}

function shareToolSection({ results }: ClientReport): string {
  return `### Share groups

These commands run in this order. The group \`busy\` has a member that uses Sordini's SDK.

${programTable("Command", results.map(asCode))}`;
}

function securityToolSection({ results }: ClientReport): string {
  return `### Users, ACLs and quotas

These commands run in this order over SASL_SSL. \`ADMIN\` is the properties file of a super user,
and \`CAROL\` that of the user whom the first command creates. The test expects Kafka's errors
while that user lacks an ACL or a credential, and for delegation tokens. It also checks that the
quota throttles the producer.

${programTable("Command", results.map(asCode))}`;
}

function apiSection({ results }: ClientReport): string {
  return `## API keys and versions

The table lists every API that Kafka's clients and admin tools use. It omits the APIs that only
brokers and controllers call, because Sordini's nodes use gRPC among themselves. The Kafka column
shows the versions that Kafka advertises. Both brokers advertise Produce from version 0, for the
sake of older librdkafka releases, but accept it only from version 3.

${apiTable()}

Some tools display a Kafka version that they derive from this table. They cannot recognize a later
release than 3.5, because Sordini omits AddPartitionsToTxn v4, which only Kafka's brokers send.

${programTable("Check", results)}`;
}

function clientSection(
  title: string,
  reports: readonly ClientReport[],
  names = checkNames,
): string {
  const titles = ["Feature", ...reports.map(({ name, version }) => `${name} ${version}`)];
  const rows = names.map((name) => {
    const results = reports.map((report) => report.results.find(({ check }) => check === name));
    return [name, ...results.map((result) => marks[result?.outcome ?? "untested"])];
  });
  const notes = reports.flatMap(notesOf).join("\n");
  return `### ${title}\n\n${markdownTable(titles, rows)}\n\n${notes}`.trim();
}

/** Returns the list items that explain a client's results other than "yes". */
function notesOf({ name, results }: ClientReport): string[] {
  const unsupported = results.filter(({ outcome }) => outcome === "unsupported");
  const features = new Set(unsupported.map(({ reason }) => String(reason)));
  const list = new Intl.ListFormat("en-GB").format(features);
  const notes = features.size === 0 ? [] : [`- ${name} lacks ${list}.`];
  for (const { check, outcome, reason } of results) {
    if (outcome === "untested") notes.push(`- ${name}, "${check}": ${reason}`);
    if (outcome !== "failed") continue;
    const known = knownFailures.find((each) => each.client === name && each.check === check);
    notes.push(`- ${name} fails "${check}": ${known?.reason ?? reason}`);
  }
  return notes;
}

function programTable(title: string, results: readonly Result[]): string {
  const rows = results.map(({ check, outcome }) => [check, marks[outcome]]);
  return markdownTable([title, "Works"], rows);
}

function asCode(result: Result): Result {
  return { ...result, check: `\`${result.check}\`` };
}
