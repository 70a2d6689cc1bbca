import { isLagPartial, needsAttention } from "@sordini/model/group-progress";
import { findQueueObstacle } from "@sordini/model/stuck";
import { Fragment } from "preact";
import { Age, Badge, Card, Notice } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatCount, formatDuration, formatNumber, groupName } from "../../text/format.ts";
import { formatTimeLag } from "../groups/lag.tsx";
import { Cause, ProblemBadge } from "../groups/problems.tsx";
import { hasStopped, type Ranked } from "./ranking.ts";

const alertsMax = 10;
const uncheckedMax = 5;
const views = {
  Group: "groups",
  App: "apps",
  Queue: "queues",
  Transaction: "transactions",
} as const;

/** Lists what holds up work, the most urgent first. It is absent if nothing does. */
export function Alerts({ ranking }: { ranking: readonly Ranked[] }) {
  const alerts = ranking.filter(({ isAlert }) => isAlert);
  if (alerts.length === 0) return null;
  const more = [...Map.groupBy(alerts.slice(alertsMax), ({ kind }) => kind)].map(([kind, rest]) => (
    <a key={kind} href={kind === "Group" ? link("groups", { sort: "state" }) : link(views[kind])}>
      {formatCount(rest.length, `more ${kind.toLowerCase()}`)}
    </a>
  ));
  return (
    <Card title="Needs attention" actions={more} flush>
      <ul class="groups-problems" aria-label="Needs attention">
        {alerts.slice(0, alertsMax).map((entry) => {
          const { name, href, text, problem } = describe(entry);
          return (
            <li key={href}>
              {problem ? (
                <ProblemBadge problem={problem} />
              ) : (
                <Badge tone="warning">{entry.kind}</Badge>
              )}
              <div>
                <p>
                  <a href={href}>
                    <strong>{name}</strong>
                  </a>{" "}
                  {text}
                </p>
                {problem && <Cause problem={problem} />}
              </div>
            </li>
          );
        })}
      </ul>
    </Card>
  );
}

/** Lists the groups that have stopped lately. It is no alert, because a job may have finished. */
export function StoppedGroups({ ranking }: { ranking: readonly Ranked[] }) {
  const groups = ranking
    .filter((each) => each.kind === "Group")
    .filter((each) => !each.isAlert && hasStopped(each));
  if (groups.length === 0) return null;
  const more = groups.length > alertsMax && (
    <a href={link("groups")}>{formatCount(groups.length - alertsMax, "more group")}</a>
  );
  return (
    <Card title="Without a consumer" actions={more} flush>
      <ul class="groups-problems" aria-label="Without a consumer">
        {groups.slice(0, alertsMax).map((entry) => (
          <li key={entry.group}>
            <Badge>No consumer</Badge>
            <p>
              <a href={link("group", { group: entry.group })}>{groupName(entry.group)}</a>{" "}
              {describeLag(entry)} Its last commit was <Age ms={entry.commitAgeMs} />.
            </p>
          </li>
        ))}
      </ul>
    </Card>
  );
}

function describeLag({ lag, lagMs, problems }: Ranked<"Group">): string {
  const atLeast = isLagPartial(problems) ? "at least " : "";
  const facts = [
    lag && `a total lag of ${atLeast}${formatCount(lag, "record")}`,
    !lag && problems.some(({ kind }) => kind === "uncommitted") && "records without a commit",
    lagMs && `a time lag of ${formatTimeLag(lagMs)}`,
  ].filter(Boolean);
  return facts.length === 0 ? "" : `has ${facts.join(" and ")}.`;
}

const queueProblems = {
  paused: "is paused",
  noWorker: "has no worker",
  oldJob: "has workers, but is falling behind",
} as const;

function describe(entry: Ranked) {
  if (entry.kind === "Group") {
    const { group, problems } = entry;
    const problem = problems.find(needsAttention);
    const text = describeLag(entry);
    return { name: groupName(group), href: link("group", { group }), text, problem };
  }
  if (entry.kind === "App") {
    const { app, lastError } = entry;
    const text = lastError ? `has crashed. Its last error was ${lastError.code}.` : "has crashed.";
    return { name: app, href: link("app", { app }), text };
  }
  if (entry.kind === "Queue") {
    const { group, unfinished, oldestAgeMs } = entry;
    const age =
      oldestAgeMs === null ? "" : ` The oldest has waited ${formatDuration(oldestAgeMs)}.`;
    const jobs = formatCount(unfinished ?? 0, "unfinished job");
    const text = `${queueProblems[findQueueObstacle(entry) ?? "oldJob"]}, with ${jobs}.${age}`;
    return { name: group, href: link("queue", { group }), text };
  }
  const { transactionalId: id, ageMs, partitionCount } = entry;
  const text =
    `has been open for ${formatDuration(ageMs)}, and holds back read_committed consumers in ` +
    `${formatCount(partitionCount, "partition")}.`;
  return { name: id, href: link("transactions", { id }), text };
}

/** Names the groups of which it is unknown whether they are stuck. */
export function UncheckedGroups({ ranking }: { ranking: readonly Ranked[] }) {
  const groups = ranking.flatMap((each) =>
    each.kind === "Group" && !each.isChecked && !each.isAlert ? each.group : [],
  );
  if (groups.length === 0) return null;
  return (
    <Notice tone="warning">
      {formatCount(groups.length, "group")} could not be checked, and may be stalled:{" "}
      {groups.slice(0, uncheckedMax).map((group, index) => (
        <Fragment key={group}>
          {index > 0 && ", "}
          <a href={link("group", { group })}>{groupName(group)}</a>
        </Fragment>
      ))}
      {groups.length > uncheckedMax && ` and ${formatNumber(groups.length - uncheckedMax)} more`}.
    </Notice>
  );
}
