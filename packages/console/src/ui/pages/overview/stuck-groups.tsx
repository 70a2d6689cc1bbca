import { Fragment } from "preact";
import type { Output } from "../../client/calls.ts";
import type { Query } from "../../client/hooks.ts";
import { Card, Notice } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatCount, formatNumber, groupName } from "../../text/format.ts";
import { formatTimeLag } from "../groups/lag.tsx";
import { Cause, ProblemBadge } from "../groups/problems.tsx";

/** Names the groups of which it is unknown whether they are stuck. */
export function UncheckedGroups({ query: { data } }: { query: Query<Output<"overview.lag">> }) {
  if (data === undefined || data.uncheckedCount === 0) return null;
  const { unchecked, uncheckedCount } = data;
  const more = uncheckedCount - unchecked.length;
  return (
    <Notice tone="warning">
      {formatCount(uncheckedCount, "group")} could not be checked, and may be stalled:{" "}
      {unchecked.map((group, index) => (
        <Fragment key={group}>
          {index > 0 && ", "}
          <a href={link("group", { group })}>{groupName(group)}</a>
        </Fragment>
      ))}
      {more > 0 && ` and ${formatNumber(more)} more`}.
    </Notice>
  );
}

/** Shows the groups that are stuck or have lost records. `WorstLag` says what could not be read. */
export function StuckGroups({ query: { data } }: { query: Query<Output<"overview.lag">> }) {
  if (data === undefined || data.stuck.length === 0) return null;
  const { stuck, stuckCount } = data;
  const more = stuckCount > stuck.length && (
    <a href={link("groups", { sort: "state" })}>
      {formatCount(stuckCount - stuck.length, "more group")}
    </a>
  );
  return (
    <Card title="Groups that need attention" actions={more} flush>
      <ul class="groups-problems" aria-label="Groups that need attention">
        {stuck.map(({ group, problem }) => (
          <li key={group}>
            <ProblemBadge problem={problem} />
            <div>
              <p>
                <a href={link("group", { group })}>
                  <strong>{groupName(group)}</strong>
                </a>
                {problem.ageMs !== null && (
                  <span class="muted">
                    {" "}
                    has a record that is {formatTimeLag(problem.ageMs)} old
                  </span>
                )}
              </p>
              <Cause problem={problem} />
            </div>
          </li>
        ))}
      </ul>
    </Card>
  );
}
