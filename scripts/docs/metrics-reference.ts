// Generates docs/reference/metrics.md from the table that defines the metrics.

import { type MetricSection, metricSections } from "@sordini/telemetry/metric-definitions";
import { markdownTable } from "@sordini/toolkit/markdown-table";
import { code, generatedNote, prose } from "./markdown.ts";

const intro = `# Metrics

A node with an HTTP listener serves metrics in Prometheus's text format. Names that start with
\`kafka_\` are those of kafka_exporter and of Strimzi, so their dashboards and alerts work.

- \`/metrics\` has the node's own series. Scrape it on every node. Only the leader of a partition or
  the coordinator of a group reports its series, so sums over all nodes are correct.
- \`/metrics/cluster\` has kafka_exporter's series for the whole cluster, and any broker serves it.
  Use it for dashboards that select a single \`instance\`. If you scrape both paths, give them
  different \`job\` labels, or sums will count these series twice.

A scrape never waits for another node. Consumer lag and \`/metrics/cluster\` need the offsets of
other brokers, which a broker requests in the background for as long as it is being scraped. These
values are usually less than 10 seconds old, and never more than 30. A series whose value is unknown
is left out, so the first scrape after a start or after five minutes without one may lack some.
\`sordini_metrics_missing_brokers\` shows when that is the case.

Without an active controller, the metadata cannot change: no partition is reported as offline or
under-replicated, and dead brokers still count in \`kafka_brokers\`. Alert on
\`kafka_controller_kafkacontroller_activecontrollercount\`, \`sordini_broker_controller_connected\`
and \`sordini_broker_stalled_partitions\`, which each node determines by itself.

A coordinator reports up to 100,000 partitions of groups, where each group counts as ten more.
\`sordini_metrics_omitted_groups\` counts the groups beyond that.
`;

export function metricsPage(): string {
  const note = generatedNote("packages/telemetry/src/metrics/definitions.ts");
  return [intro, note, ...metricSections.map(sectionText)].join("\n");
}

function sectionText({ title, reportedBy, isClusterWide, metrics }: MetricSection): string {
  const rows = Object.entries(metrics).map(([name, { type, labels, help }]) => [
    code(name),
    type,
    labels.map(code).join(", "),
    prose(help),
  ]);
  const paths = isClusterWide ? " Also on `/metrics/cluster`." : "";
  const titles = ["Name", "Type", "Labels", "Meaning"];
  return `## ${title}\n\n${reportedBy}${paths}\n\n${markdownTable(titles, rows)}\n`;
}
