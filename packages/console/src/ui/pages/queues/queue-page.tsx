import type { QueueWorker } from "@sordini/client";
import { Users } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { isSordini } from "../../client/features.ts";
import { type Query, useQuery } from "../../client/hooks.ts";
import {
  Badge,
  Card,
  type Column,
  EmptyState,
  LinkButton,
  Notice,
  numberColumn,
  Page,
  QueryView,
  SelectField,
  Stat,
  Stats,
  Table,
  textColumn,
  Warnings,
} from "../../components/index.ts";
import { link, type ViewProps } from "../../routing/links.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { formatCount, formatNumber, partitionName } from "../../text/format.ts";
import { formatTimeLag } from "../groups/lag.tsx";
import { formatAssignment } from "../groups/members.tsx";
import { JobList } from "./job-list.tsx";
import { stateNames, StateTabs } from "./job-states.tsx";
import { PurgeButton } from "./purge-dialog.tsx";
import { PauseButton, RetryAllButton } from "./queue-actions.tsx";
import { backlogColumns, pauseLabelOf } from "./queue-table.tsx";
import "./queues.css";

type Queue = Output<"queues.describe">;
type Settings = Query<Output<"queues.settings">>;

export function QueuePage({ group }: ViewProps<"queue">) {
  const whole = useQuery("queues.describe", { group }, { refreshMs: 3000 });
  const topics = whole.data?.topics ?? [];
  // Jobs are listed for one topic. With a topic, a queue can be shown before its group exists.
  const hasChoice = topics.length > 1 && isSordini();
  const topic = urlParameter("topic") ?? (hasChoice ? topics[0] : null);
  const ofTopic = useQuery("queues.describe", topic ? { group, topic } : null, { refreshMs: 3000 });
  const query = topic ? ofTopic : whole;
  const settings = useQuery("queues.settings", whole.data ? { group } : null, {
    refreshMs: 30_000,
  });
  const { data } = query;
  const actions = (
    <>
      {hasChoice && (
        <SelectField
          label="Topic"
          hideLabel
          value={topic ?? ""}
          options={topics.map((name) => ({ value: name, label: name }))}
          onChange={(name) => setUrlParameters({ topic: name, cursor: null, job: null })}
        />
      )}
      {data && <PauseAction queue={data} />}
      {whole.data && data && <PurgeButton group={group} topics={data.topics} />}
    </>
  );
  return (
    <Page
      title={group}
      breadcrumbs={[{ label: "Queues", href: link("queues") }]}
      actions={actions}
      description={data && <Summary queue={data} />}
      badges={data && <Badges queue={data} />}
    >
      <QueryView query={query}>
        {(queue) => (
          <>
            <Warnings sentences={queue.warnings} />
            {Boolean(queue.expired) && (
              <Notice tone="warning">
                Retention or a deletion of records has removed{" "}
                {formatCount(queue.expired ?? 0, "unfinished job")} since the last reset.
              </Notice>
            )}
            {whole.error?.status === 404 && (
              <Notice>
                No worker has joined this queue yet, so its jobs wait for the first one.
              </Notice>
            )}
            <Jobs queue={queue} />
            {whole.data && <DeadLetters queue={queue} query={settings} />}
            <Partitions queue={queue} />
            <Workers workers={queue.workers} />
          </>
        )}
      </QueryView>
    </Page>
  );
}

function PauseAction({ queue: { group, topics, pausedTopics } }: { queue: Queue }) {
  const [topic] = topics;
  if (!isSordini() || topic === undefined || pausedTopics === null) return null;
  return <PauseButton queue={{ group, topic }} isPaused={pausedTopics.includes(topic)} />;
}

function Badges({ queue }: { queue: Queue }) {
  const pause = pauseLabelOf(queue);
  return (
    <>
      {pause && <Badge tone={queue.pausedTopics ? "warning" : "neutral"}>{pause}</Badge>}
      <WorkersBadge queue={queue} />
    </>
  );
}

function WorkersBadge({ queue: { workers, unfinished } }: { queue: Queue }) {
  if (workers.length === 0)
    return <Badge tone={unfinished ? "warning" : "neutral"}>No workers</Badge>;
  return <Badge tone="success">{formatCount(workers.length, "worker")}</Badge>;
}

function Summary({ queue: { topics, oldestAgeMs } }: { queue: Queue }) {
  const [topic] = topics;
  if (topic === undefined || topics.length > 1) return null;
  return (
    <>
      Jobs of the topic <a href={link("topicMessages", { topic })}>{topic}</a>.
      {Boolean(oldestAgeMs) && ` The oldest unfinished one is ${formatTimeLag(oldestAgeMs)} old.`}
    </>
  );
}

function Jobs({ queue }: { queue: Queue }) {
  // The first state that has jobs is chosen only once, so that the page never changes by itself.
  const [initial] = useState(() => stateNames.find((name) => queue[name]) ?? "ready");
  const state = stateNames.find((name) => name === urlParameter("state")) ?? initial;
  const [topic] = queue.topics;
  if (!isSordini() || topic === undefined) {
    return (
      <Stats>
        <Stat label="Unfinished" value={formatNumber(queue.unfinished)} detail="Ready or active" />
      </Stats>
    );
  }
  return (
    <>
      <StateTabs counts={queue} current={state} />
      <JobList
        key={`${topic} ${state}`}
        queue={{ group: queue.group, topic }}
        state={state}
        workers={queue.workers}
        actions={
          state === "dead" && (
            <RetryAllButton queue={{ group: queue.group, topic }} hasJobs={queue.dead !== 0} />
          )
        }
      />
    </>
  );
}

/** Apache Kafka cannot retry a job, so its dead letters are copied back instead. */
function Redrive({ settings: { data } }: { settings: Settings }) {
  if (!data?.copiesRecords || data.deadLetterTopic === null) return null;
  return (
    <LinkButton
      small
      href={link("topicMessages", { topic: data.deadLetterTopic, dialog: "redrive" })}
    >
      Redrive all
    </LinkButton>
  );
}

function DeadLetters({ queue: { deadLettering }, query }: { queue: Queue; query: Settings }) {
  return (
    <Card title="Dead letters" actions={!isSordini() && <Redrive settings={query} />}>
      <div class="stack">
        <QueryView query={query}>
          {({ deadLetterTopic: topic, copiesRecords }) =>
            topic === null ? (
              <p>
                The group names no dead-letter topic, so the brokers skip jobs that fail for good. A
                worker of the SDK names one when it starts.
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

function Partitions({ queue: { partitions } }: { queue: Queue }) {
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
