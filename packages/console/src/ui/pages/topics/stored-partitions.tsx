import type { StoredPartition } from "@sordini/client";
import { useQuery } from "../../client/hooks.ts";
import { Card, type Column, numberColumn, Table, Warnings } from "../../components/index.ts";
import { formatBytes, formatCount } from "../../text/format.ts";

const offset = { width: 140, optional: true };
const size = { width: 120, format: formatBytes };

const columns: readonly Column<StoredPartition>[] = [
  { id: "partition", header: "Partition", cell: ({ partition }) => partition },
  numberColumn("Remote start", (row) => row.remoteStartOffset, offset),
  numberColumn("Remote end", (row) => row.remoteEndOffset, offset),
  numberColumn("Remote size", (row) => row.remoteBytes, size),
  numberColumn("Local start", (row) => row.localStartOffset, offset),
  numberColumn("Local size", (row) => row.localBytes, size),
];

/** Compares the remote and the local records. It shows nothing unless a store is known to exist. */
export function StoredPartitions({
  topic,
  partitionCount,
}: {
  topic: string;
  partitionCount: number;
}) {
  const { data = [], error } = useQuery("backups.uploads", { topic }, { refreshMs: 20_000 });
  // During an election, two brokers may report the same partition.
  const reported = data.flatMap(({ partitions }) => partitions);
  const rows = [...new Map(reported.map((row) => [row.partition, row])).values()];
  if (rows.length === 0) return null;
  const known = formatBytes(rows.reduce((sum, { remoteBytes }) => sum + remoteBytes, 0));
  const missing = partitionCount - rows.length;
  const total = missing > 0 ? `at least ${known}` : known;
  const description = rows.some(({ tiered }) => tiered)
    ? `This topic is tiered. The store has ${total}, and serves the offsets below the local start.`
    : `The store has ${total} of this topic, for backups.`;
  return (
    <Card title="Object store" description={description} flush>
      <Warnings sentences={[error && error.message, ...data.map((broker) => broker.error)]} />
      <Table
        label="Object store"
        rows={rows.sort((a, b) => a.partition - b.partition)}
        columns={columns}
        rowKey={({ partition }) => partition}
        urlPrefix="store-"
        empty={null}
        incomplete={
          missing > 0 ? [`No leader has reported on ${formatCount(missing, "partition")}.`] : []
        }
      />
    </Card>
  );
}
