import type { QueueWorker } from "@sordini/client";
import { Eraser, Users } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { isSordini } from "../../client/features.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Badge,
  Button,
  Card,
  ChangeDialog,
  type Column,
  EmptyState,
  LinkButton,
  Notice,
  numberColumn,
  Page,
  QueryView,
  Stat,
  Stats,
  Table,
  textColumn,
  Warnings,
} from "../../components/index.ts";
import { link, type ViewProps } from "../../routing/links.ts";
import { cli } from "../../text/cli.ts";
import { formatCount, formatNumber, partitionName } from "../../text/format.ts";
import { formatTimeLag } from "../groups/lag.tsx";
import { formatAssignment } from "../groups/members.tsx";
import { backlogColumns } from "./queue-table.tsx";

type Queue = Output<"queues.describe">;

export function QueuePage({ group }: ViewProps<"queue">) {
  const query = useQuery("queues.describe", { group }, { refreshMs: 3000 });
  const { data } = query;
  return (
    <Page
      title={group}
      breadcrumbs={[{ label: "Queues", href: link("queues") }]}
      actions={data && <Purge queue={data} />}
      badges={data && <WorkersBadge queue={data} />}
    >
      <QueryView query={query}>
        {(queue) => (
          <>
            {Boolean(queue.expired) && (
              <Notice tone="warning">
                Retention or a deletion of records has removed{" "}
                {formatCount(queue.expired ?? 0, "unfinished job")} since the last reset.
              </Notice>
            )}
            <Counts queue={queue} />
            <DeadLetters queue={queue} />
            <Partitions queue={queue} />
            <Workers workers={queue.workers} />
          </>
        )}
      </QueryView>
    </Page>
  );
}

function WorkersBadge({ queue: { workers, unfinished } }: { queue: Queue }) {
  if (workers.length === 0)
    return <Badge tone={unfinished ? "warning" : "neutral"}>No workers</Badge>;
  return <Badge tone="success">{formatCount(workers.length, "worker")}</Badge>;
}

function Counts({ queue }: { queue: Queue }) {
  if (!isSordini()) {
    return (
      <Stats>
        <Stat label="Unfinished" value={formatNumber(queue.unfinished)} detail="Ready or active" />
      </Stats>
    );
  }
  return (
    <Stats>
      <Stat label="Ready" value={formatNumber(queue.ready)} detail="Waiting for a worker" />
      <Stat label="Active" value={formatNumber(queue.active)} detail="Held by a worker" />
      <Stat label="Retrying" value={formatNumber(queue.retrying)} detail="In their backoff" />
      <Stat label="Scheduled" value={formatNumber(queue.scheduled)} detail="Not delivered yet" />
      <Stat label="Dead" value={formatNumber(queue.dead)} detail="Since the last reset" />
      <Stat label="Oldest" value={formatTimeLag(queue.oldestAgeMs)} detail="Unfinished job" />
    </Stats>
  );
}

function DeadLetters({ queue: { group, deadLettering } }: { queue: Queue }) {
  const query = useQuery("queues.settings", { group }, { refreshMs: 30_000 });
  const target = query.data?.copiesRecords ? query.data.deadLetterTopic : null;
  const redrive = target && (
    <LinkButton small href={link("topicMessages", { topic: target, dialog: "redrive" })}>
      Redrive
    </LinkButton>
  );
  return (
    <Card title="Dead letters" actions={redrive}>
      <div class="stack">
        <QueryView query={query}>
          {({ deadLetterTopic: topic, copiesRecords }) =>
            topic === null ? (
              <p>
                The group names no dead-letter topic, so the brokers skip jobs that fail for good.
              </p>
            ) : (
              <p>
                Jobs that fail for good go to <a href={link("topicMessages", { topic })}>{topic}</a>
                {copiesRecords ? "." : ", without their keys and values."}
              </p>
            )
          }
        </QueryView>
        {Boolean(deadLettering) && (
          <Notice tone="warning">
            The brokers have yet to write {formatCount(deadLettering ?? 0, "dead letter")}. If this
            lasts, the <a href={link("overview")}>health check</a> names the likely cause.
          </Notice>
        )}
      </div>
    </Card>
  );
}

function Partitions({ queue: { partitions, warnings } }: { queue: Queue }) {
  const columns: Column<Queue["partitions"][number]>[] = [
    {
      id: "partition",
      header: "Partition",
      cell: ({ topic, partition }) => (
        <a href={link("topicMessages", { topic, partition })}>
          {partitionName({ topic, partition })}
        </a>
      ),
    },
    numberColumn("Start offset", (row) => row.startOffset, { width: 120, wideOnly: true }),
    ...backlogColumns(),
  ];
  const empty = (
    <EmptyState title="No partitions">The queue reads no topic that you may describe.</EmptyState>
  );
  return (
    <Card title="Jobs by partition" flush>
      <Warnings sentences={warnings} />
      <Table
        label="Partitions"
        rows={partitions}
        columns={columns}
        rowKey={partitionName}
        empty={empty}
      />
    </Card>
  );
}

const workerColumns: readonly Column<QueueWorker>[] = [
  textColumn("Client", ({ clientId }) => clientId),
  textColumn("Member", ({ memberId }) => memberId, { wideOnly: true }),
  textColumn("Host", ({ host }) => host, { width: 150, optional: true }),
  textColumn("Assignment", ({ assignment }) => formatAssignment(assignment)),
];

function Workers({ workers }: { workers: readonly QueueWorker[] }) {
  const empty = (
    <EmptyState title="No worker is running" icon={Users}>
      Jobs wait until a worker starts, or until retention removes them.
    </EmptyState>
  );
  return (
    <Card title="Workers" flush>
      <Table
        label="Workers"
        rows={workers}
        columns={workerColumns}
        rowKey={({ memberId }) => memberId}
        urlPrefix="workers-"
        empty={empty}
      />
    </Card>
  );
}

function Purge({ queue: { group, workers, partitions, unfinished } }: { queue: Queue }) {
  const [isOpen, setOpen] = useState(false);
  const count = unfinished === null ? "" : ` (${formatNumber(unfinished)} now)`;
  return (
    <>
      <Button icon={Eraser} disabled={partitions.length === 0} onClick={() => setOpen(true)}>
        Purge
      </Button>
      {isOpen && (
        <ChangeDialog
          title="Purge the queue"
          action="Purge queue"
          endpoint="queues.purge"
          input={workers.length === 0 ? { group } : null}
          command={cli("queue reset", [group], { to: "latest" })}
          warning={`The queue skips all of its unfinished jobs${count}.`}
          confirmName={group}
          success={`Purged queue "${group}".`}
          onClose={() => setOpen(false)}
        >
          <p>The records stay in their topics, and scheduled jobs are still delivered.</p>
          {workers.length > 0 && (
            <Notice tone="warning">
              <strong>The queue has {formatCount(workers.length, "worker")}.</strong> Stop all
              workers before you purge it.
            </Notice>
          )}
        </ChangeDialog>
      )}
    </>
  );
}
