import {
  firstRemaining,
  hasOnlyMarkers,
  isLagPartial,
  needsAttention,
  timeLagOf,
} from "@sordini/model/group-progress";
import { Eraser, History, Trash2 } from "lucide-preact";
import { useState } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import { useLastHour } from "../../client/history.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Age,
  Button,
  Card,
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
  Unknown,
  Warnings,
} from "../../components/index.ts";
import { link, type ViewProps } from "../../routing/links.ts";
import { formatNumber, groupName, partitionName } from "../../text/format.ts";
import { DeleteGroupDialog, DeleteOffsetsDialog } from "./delete-dialogs.tsx";
import {
  BehindBadge,
  formatTimeLag,
  Lag,
  LagChart,
  lagColumns,
  readingsOf,
  StateBadge,
  TrendBadge,
  useLagHistory,
} from "./lag.tsx";
import { Members } from "./members.tsx";
import { type Group, type PartitionLag, totalLag } from "./model.ts";
import { ProblemBadge, Problems } from "./problems.tsx";
import { Rebalances } from "./rebalances.tsx";
import { ResetDialog } from "./reset-dialog.tsx";
import { useGroupTarget } from "./target.ts";
import { isFarBehind, trendOf } from "./trend.ts";

export function GroupPage({ group }: ViewProps<"group">) {
  const query = useQuery("groups.describe", { group }, { refreshMs: 3000 });
  const { data } = query;
  const isApp = useQuery("apps.ownsGroup", { group }, { refreshMs: null }).data;
  return (
    <Page
      title={groupName(group)}
      breadcrumbs={[{ label: "Groups", href: link("groups") }]}
      actions={data && isApp === false && <Actions group={data} />}
      badges={data && <Badges group={data} />}
    >
      {isApp && <AppNotice app={group} />}
      <QueryView query={query}>
        {(described) => (
          <>
            <Problems problems={described.problems} />
            <Summary group={described} />
            <Partitions group={described} />
            <Members group={described} />
            {isSordini() && <Rebalances group={group} />}
          </>
        )}
      </QueryView>
    </Page>
  );
}

function AppNotice({ app }: { app: string }) {
  const action = <LinkButton href={link("app", { app, reset: 1 })}>Reset app</LinkButton>;
  return (
    <Notice action={action}>
      This is the group of the Streams app <a href={link("app", { app })}>{app}</a>. Its offsets and
      its state belong together, so reset the app to read its records again.
    </Notice>
  );
}

function Actions({ group }: { group: Group }) {
  const [dialog, setDialog] = useState<"reset" | "offsets" | "group" | null>(null);
  const props = { group, target: useGroupTarget(group), onClose: () => setDialog(null) };
  const hasNoPartitions = group.partitions.length === 0;
  return (
    <>
      <Button icon={History} disabled={hasNoPartitions} onClick={() => setDialog("reset")}>
        Reset offsets
      </Button>
      <Button icon={Eraser} disabled={hasNoPartitions} onClick={() => setDialog("offsets")}>
        Delete offsets
      </Button>
      <Button icon={Trash2} onClick={() => setDialog("group")}>
        Delete group
      </Button>
      {dialog === "reset" && <ResetDialog {...props} />}
      {dialog === "offsets" && <DeleteOffsetsDialog {...props} />}
      {dialog === "group" && <DeleteGroupDialog {...props} />}
    </>
  );
}

function Badges({ group: { state, partitions, problems } }: { group: Group }) {
  const summary = { lag: totalLag(partitions), lagMs: timeLagOf({ partitions, problems }) };
  const problem = problems.find(needsAttention);
  const isKnown = partitions.every(({ error }) => error === null);
  return (
    <>
      <StateBadge state={state} isWell={isKnown && !problem && !isFarBehind(summary)} />
      {problem && <ProblemBadge problem={problem} />}
      <BehindBadge {...summary} />
    </>
  );
}

function Summary({ group }: { group: Group }) {
  const { partitions, problems, members, type, assignor } = group;
  const lag = totalLag(partitions);
  // A total that lacks a partition would look as if the group had caught up.
  const isComplete = partitions.every(({ error }) => error === null);
  const hour = useLastHour({ of: "lag", group: group.group });
  const readings = readingsOf(hour, { group: group.group, lag: isComplete ? lag : null });
  const [commitAgeMs] = partitions.flatMap((each) => each.commitAgeMs ?? []).sort((a, b) => a - b);
  const hasNoRecords = hasOnlyMarkers(partitions.filter(({ offset }) => offset !== null));
  const trend = trendOf(readings, {
    lagMs: timeLagOf({ partitions, problems }),
    hasNoRecords,
    problems,
    isRead: members.length > 0,
  });
  const lastCommit =
    commitAgeMs === undefined ? (
      "No commit yet"
    ) : (
      <>
        Last commit <Age ms={commitAgeMs} />
      </>
    );
  // Kafka does not report the time of a commit.
  let outlook = isSordini() ? lastCommit : undefined;
  if (trend.kind === "catchingUp") outlook = `About ${formatTimeLag(trend.timeLeftMs)} to go`;
  return (
    <>
      <Stats>
        <Stat
          label="Lag"
          value={isComplete ? <Lag lag={lag} problems={problems} /> : <Unknown />}
          detail={
            hasNoRecords && !isLagPartial(problems)
              ? "Only markers or aborted records"
              : "Unread records"
          }
        />
        {isSordini() && (
          <Stat
            label="Time lag"
            value={isComplete ? formatTimeLag(timeLagOf({ partitions, problems })) : <Unknown />}
            detail="Age of the oldest unread record"
          />
        )}
        <Stat label="Trend" value={<TrendBadge trend={trend} />} detail={outlook} />
        <Stat
          label="Members"
          value={formatNumber(members.length)}
          detail={`${type} protocol${assignor ? ` (${assignor})` : ""}`}
        />
      </Stats>
      <LagChart group={group.group} hour={hour} hasNoRecords={hasNoRecords} />
    </>
  );
}

function Partitions({ group: { partitions, problems } }: { group: Group }) {
  const problemsIn = Map.groupBy(problems, partitionName);
  const progressOf = (row: PartitionLag) => {
    const ofRow = problemsIn.get(partitionName(row)) ?? [];
    return {
      lagMs: row.lagMs,
      hasNoRecords: row.hasNoRecords,
      problems: ofRow,
      isChecked: row.error === null,
      isRead: row.memberId !== null,
    };
  };
  const historyOf = useLagHistory(partitions, partitionName);
  const failed = partitions.find(({ error }) => error !== null);
  const empty = (
    <EmptyState title="No partitions">
      The group has no assignment and no offset in the topics that you may describe.
    </EmptyState>
  );
  return (
    <Card title="Lag by partition" flush>
      <Warnings
        sentences={failed ? [`The lag of some partitions is unknown: ${failed.error}`] : []}
      />
      <Table
        label="Partitions"
        rows={partitions}
        columns={[...columns, ...lagColumns(historyOf, progressOf)]}
        rowKey={partitionName}
        empty={empty}
      />
    </Card>
  );
}

const columns: readonly Column<PartitionLag>[] = [
  {
    id: "topic",
    header: "Topic",
    sortBy: ({ topic }) => topic,
    // The records of a partition with a lag are listed from the oldest unfinished one.
    cell: (row) => {
      const { topic, partition, lag } = row;
      const offset = lag ? firstRemaining(row) : undefined;
      return <a href={link("topicMessages", { topic, partition, offset })}>{topic}</a>;
    },
  },
  numberColumn("Partition", (row) => row.partition, { width: 84 }),
  numberColumn("Committed", (row) => row.offset, { width: 120, wideOnly: true }),
  numberColumn("End offset", (row) => row.endOffset, { width: 120, wideOnly: true }),
];
