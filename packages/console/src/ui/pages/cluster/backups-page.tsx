import { cli, type CliFlags } from "@sordini/base/commands";
import type { BackupSummary } from "@sordini/client";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Age,
  Badge,
  Button,
  Card,
  ChangeDialog,
  CodeBlock,
  type Column,
  Dialog,
  EmptyState,
  Notice,
  numberColumn,
  QueryView,
  Stat,
  Stats,
  Table,
  textColumn,
  Unknown,
  Warnings,
} from "../../components/index.ts";
import { hrefWith, setUrlParameters, urlParameter } from "../../routing/location.ts";
import { formatBytes, formatCount, formatDateTime, formatDuration } from "../../text/format.ts";
import { ClusterLayout } from "./cluster-layout.tsx";

type Brokers = Output<"backups.uploads">;

/** Each refresh of the list makes requests to the object store, which cost money. */
const listRefreshMs = 60_000;

const columns: readonly Column<BackupSummary>[] = [
  {
    id: "created",
    header: "Created",
    sortBy: ({ createdAtMs }) => createdAtMs,
    cell: ({ id, createdAtMs }) => <a href={hrefWith({ id })}>{formatDateTime(createdAtMs)}</a>,
  },
  textColumn("Id", ({ id }) => id, { optional: true }),
  {
    id: "state",
    header: "State",
    width: 130,
    cell: ({ problems, isPartial }) =>
      problems.length === 0 ? (
        <Badge tone="success" reassures={false}>
          {isPartial ? "Deleted topics" : "Complete"}
        </Badge>
      ) : (
        <Badge tone="warning">{formatCount(problems.length, "problem")}</Badge>
      ),
  },
  numberColumn("Topics", ({ topicCount }) => topicCount, { optional: true }),
  numberColumn("Groups", ({ groupCount }) => groupCount, { optional: true }),
  numberColumn("Size", ({ bytes }) => bytes, { format: formatBytes, optional: true }),
];

export function BackupsPage() {
  const query = useQuery("backups.uploads", {});
  return (
    <ClusterLayout>
      <QueryView query={query}>
        {(brokers) =>
          brokers.some(({ status }) => status !== null) ? (
            <>
              <Uploads brokers={brokers} />
              <Backups url={storeUrlOf(brokers)} />
            </>
          ) : (
            <NoStore brokers={brokers} />
          )
        }
      </QueryView>
    </ClusterLayout>
  );
}

function NoStore({ brokers }: { brokers: Brokers }) {
  const isComplete = brokers.every(({ error }) => error === null);
  const subject = isComplete ? "This cluster has" : "The brokers that respond have";
  return (
    <>
      <Warnings sentences={brokers.map(describeError)} />
      <EmptyState title={`${subject} no object store`}>
        Set <code>sordini.object.store.url</code> on every node to start continuous backups.
      </EmptyState>
    </>
  );
}

function describeError({ nodeId, error }: Brokers[number]): string | null {
  return error && `The uploads of broker ${nodeId} are unknown: ${error}`;
}

function storeUrlOf(brokers: Brokers): string | null {
  return brokers.find(({ status }) => status?.url)?.status?.url ?? null;
}

function Uploads({ brokers }: { brokers: Brokers }) {
  const statuses = brokers.flatMap(({ status }) => status ?? []);
  const backups = (statuses.find((each) => each.backups.error !== null) ?? statuses[0])?.backups;
  const sum = (key: "bytesBehind" | "partitionsBehind") =>
    statuses.reduce((total, each) => total + each[key], 0);
  const failing = brokers.filter(({ status, error }) => error === null && status?.error !== null);
  const names = failing.map(({ nodeId }) => `broker ${nodeId}`).join(", ");
  const isComplete = brokers.every(({ error }) => error === null);
  const lagMs = Math.max(...statuses.map(({ behindMs }) => behindMs));
  const schedule = backups?.intervalMs
    ? `Every ${formatDuration(backups.intervalMs)}`
    : "Periodic backups are off";
  return (
    <>
      {failing.length > 0 && (
        <Notice tone="danger">
          The object store fails on {names}:{" "}
          {failing[0]?.status?.error ?? "sordini.object.store.url is not set there."}
        </Notice>
      )}
      {failing.length === 0 && backups?.error && (
        <Notice tone="warning">Creating a backup failed: {backups.error}</Notice>
      )}
      <Warnings sentences={brokers.map(describeError)} />
      <Stats>
        <Stat
          label="Last complete backup"
          value={<Age ms={backups?.completeAgeMs} />}
          detail={backups && schedule}
        />
        <Stat
          label="Upload lag"
          value={isComplete ? formatDuration(lagMs) : <Unknown />}
          detail="Up to 5 minutes is normal"
        />
        <Stat
          label="Waiting for upload"
          value={isComplete ? formatBytes(sum("bytesBehind")) : <Unknown />}
          detail={isComplete && `In ${formatCount(sum("partitionsBehind"), "partition")}`}
        />
      </Stats>
    </>
  );
}

/** Names the store. It does not need the list of backups, which fails while the store is down. */
function Store({ url, clusterId }: { url: string; clusterId: string | undefined }) {
  return (
    <Card title="Object store" description={url}>
      <RestoreCommands whole={{ from: url, cluster: clusterId }} topic={{}} />
    </Card>
  );
}

function RestoreCommands({ whole, topic }: { whole: CliFlags | null; topic: CliFlags }) {
  return (
    <div class="stack">
      {whole !== null && (
        <>
          <p>To restore everything, run this against a new cluster. Keep a copy of it elsewhere.</p>
          <CodeBlock label="command that restores everything" text={cli("restore", [], whole)} />
        </>
      )}
      <p>To bring one topic back into this cluster:</p>
      <CodeBlock
        label="command that restores a topic"
        text={cli("restore", [], { ...topic, topic: "TOPIC" })}
      />
    </div>
  );
}

function Backups({ url }: { url: string | null }) {
  const query = useQuery("backups.list", {}, { refreshMs: listRefreshMs });
  const [isCreating, setCreating] = useState(false);
  const selected = query.data?.find(({ id }) => id === urlParameter("id"));
  const action = (
    <Button small onClick={() => setCreating(true)}>
      Back up now
    </Button>
  );
  return (
    <>
      {url !== null && <Store url={url} clusterId={query.data?.[0]?.clusterId} />}
      <Card
        title="Latest backups"
        description="Backups share their records."
        actions={action}
        flush
      >
        <QueryView query={query}>
          {(backups) => (
            <Table
              label="Backups"
              rows={backups}
              columns={columns}
              rowKey={({ id }) => id}
              defaultSort="-created"
              empty={<EmptyState title="No backup yet" />}
            />
          )}
        </QueryView>
        {selected && <BackupDialog {...selected} url={url} />}
        {isCreating && (
          <ChangeDialog
            title="Back up now"
            action="Create backup"
            endpoint="backups.create"
            input={{}}
            command={cli("backup create", [])}
            success={({ problems }) =>
              problems.length === 0
                ? "Created a backup."
                : "Created a backup, but it is incomplete."
            }
            onClose={() => setCreating(false)}
          >
            <p>The brokers first upload all committed records. Clients keep running.</p>
          </ChangeDialog>
        )}
      </Card>
    </>
  );
}

function BackupDialog(backup: BackupSummary & { url: string | null }) {
  const { id, createdAtMs, problems, isPartial, url } = backup;
  const title = `Backup of ${formatDateTime(createdAtMs)}`;
  return (
    <Dialog title={title} onClose={() => setUrlParameters({ id: null })}>
      <Warnings sentences={problems} />
      {isPartial && <p>This backup has only the topics that were about to be deleted.</p>}
      <RestoreCommands
        whole={isPartial ? null : { from: url, backup: id }}
        topic={{ backup: id }}
      />
    </Dialog>
  );
}
