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
  urlPrefix = "",
}: {
  queues: readonly Row[];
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
    />
  );
}

export function queueColumns(): Column<Row>[] {
  return [
    {
      id: "name",
      header: "Name",
      sortBy: ({ group }) => group,
      cell: ({ group, topics, pausedTopics }) => (
        <>
          <a href={link("queue", { group })}>{group}</a>{" "}
          {Boolean(pausedTopics?.length) && (
            <Badge tone="warning">
              {pausedTopics?.length === topics.length ? "Paused" : "Partly paused"}
            </Badge>
          )}
        </>
      ),
    },
    textColumn("Topics", ({ topics }) => topics.join(", "), { width: 160, wideOnly: true }),
    numberColumn("Workers", (row) => row.workers, { width: 88, optional: true }),
    numberColumn("Scheduled", (row) => row.scheduled, { wideOnly: true, sordiniOnly: true }),
    ...backlogColumns(),
  ];
}

/** The columns that a queue and its partitions have in common. */
export function backlogColumns(): Column<QueueBacklog>[] {
  if (!isSordini()) return [numberColumn("Unfinished", (row) => row.unfinished, { width: 110 })];
  return [
    numberColumn("Ready", (row) => row.ready, { width: 92 }),
    numberColumn("Active", (row) => row.active, { width: 80, optional: true }),
    numberColumn("Retrying", (row) => row.retrying, { width: 88, wideOnly: true }),
    numberColumn("Dead", (row) => row.dead, { width: 80, optional: true }),
    numberColumn("Oldest", (row) => row.oldestAgeMs, { width: 108, format: formatTimeLag }),
  ];
}
