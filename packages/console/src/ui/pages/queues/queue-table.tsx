import type { QueueBacklog } from "@sordini/client";
import { ListChecks } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import { isSordini } from "../../client/features.ts";
import {
  type Column,
  EmptyState,
  numberColumn,
  Table,
  textColumn,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatTimeLag } from "../groups/lag.tsx";
import "./queues.css";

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
      // The pause has its own line, because a phone would cut it off after the name.
      cell: (queue) => (
        <>
          <a href={link("queue", { group: queue.group })}>{queue.group}</a>
          <div class={queue.pausedTopics === null ? "small muted" : "small queues-paused"}>
            {pauseLabelOf(queue)}
          </div>
        </>
      ),
    },
    textColumn("Topics", ({ topics }) => topics.join(", "), { width: 160, wideOnly: true }),
    numberColumn("Workers", (row) => row.workers, { width: 88, optional: true }),
    numberColumn("Scheduled", (row) => row.scheduled, { wideOnly: true, sordiniOnly: true }),
    ...backlogColumns(),
  ];
}

/** Returns null only for a queue that is known not to be paused. */
export function pauseLabelOf({ topics, pausedTopics }: Pick<Row, "topics" | "pausedTopics">) {
  if (pausedTopics === null) return "May be paused";
  if (pausedTopics.length === 0) return null;
  return pausedTopics.length === topics.length ? "Paused" : "Partly paused";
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
