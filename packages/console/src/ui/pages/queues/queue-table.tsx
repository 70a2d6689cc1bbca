import type { QueueBacklog } from "@sordini/client";
import { ListChecks } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import { isSordini } from "../../client/features.ts";
import {
  Badge,
  type Column,
  EmptyState,
  numberColumn,
  Table,
  textColumn,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatTimeLag } from "../groups/lag.tsx";

type Row = Output<"queues.list">["queues"][number];

export function QueueTable({
  queues,
  incomplete = [],
  urlPrefix = "",
}: {
  queues: readonly Row[];
  /** Why queues may be missing. */
  incomplete?: readonly string[];
  urlPrefix?: string;
}) {
  const empty = (
    <EmptyState title="No queues" icon={ListChecks}>
      A queue is a share group. It appears here once a worker joins it, if you may describe it.
    </EmptyState>
  );
  return (
    <Table
      label="Queues"
      rows={queues}
      columns={queueColumns()}
      rowKey={({ group }) => group}
      filterBy={({ group, topics }) => [group, ...topics].join(" ")}
      urlPrefix={urlPrefix}
      empty={empty}
      incomplete={incomplete}
    />
  );
}

export function queueColumns(): Column<Row>[] {
  return [
    {
      id: "name",
      header: "Name",
      sortBy: ({ group }) => group,
      cell: (queue) => (
        <>
          <a href={link("queue", { group: queue.group })}>{queue.group}</a>{" "}
          <PauseBadge queue={queue} />
        </>
      ),
    },
    textColumn("Topics", ({ topics }) => topics.join(", "), { width: 160, wideOnly: true }),
    numberColumn("Workers", (row) => row.workers, { width: 88, optional: true }),
    numberColumn("Scheduled", (row) => row.scheduled, { wideOnly: true, sordiniOnly: true }),
    ...backlogColumns(),
  ];
}

/** Shows nothing only for a queue that is known not to be paused. */
export function PauseBadge({ queue }: { queue: Pick<Row, "topics" | "pausedTopics"> }) {
  const { topics, pausedTopics } = queue;
  if (pausedTopics === null) return <Badge>May be paused</Badge>;
  if (pausedTopics.length === 0) return null;
  return (
    <Badge tone="warning">
      {pausedTopics.length === topics.length ? "Paused" : "Partly paused"}
    </Badge>
  );
}

/** The columns that a queue and its partitions have in common. */
export function backlogColumns(): Column<QueueBacklog>[] {
  if (!isSordini()) return [numberColumn("Unfinished", (row) => row.unfinished, { width: 110 })];
  return [
    numberColumn("Ready", (row) => row.ready, { width: 92 }),
    numberColumn("Active", (row) => row.active, { width: 80, optional: true }),
    numberColumn("Retrying", (row) => row.retrying, { width: 88, wideOnly: true }),
    numberColumn("Dead", (row) => row.dead, { width: 80 }),
    numberColumn("Oldest", (row) => row.oldestAgeMs, {
      width: 108,
      format: formatTimeLag,
      optional: true,
    }),
  ];
}
