import {
  explainProblem,
  type GroupProblem,
  needsAttention,
  problemLabel,
} from "@sordini/model/group-progress";
import { Badge, Card } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatCount, partitionName } from "../../text/format.ts";
import "./groups.css";

const shownPerKindMax = 5;

/** Explains the first few problems of each kind, and counts the others. */
export function Problems({ problems }: { problems: readonly GroupProblem[] }) {
  if (problems.length === 0) return null;
  const ofKinds = [...Map.groupBy(problems, ({ kind }) => kind).values()];
  return (
    <Card title="Problems" flush>
      <ul class="groups-problems" aria-label="Problems">
        {ofKinds.flatMap((ofKind) =>
          ofKind.slice(0, shownPerKindMax).map((problem, index) => (
            <li key={`${problem.kind} ${partitionName(problem)}`}>
              <ProblemBadge problem={problem} />
              <div>
                <Cause problem={problem} />
                {index === shownPerKindMax - 1 && ofKind.length > shownPerKindMax && (
                  <p class="muted">
                    This also affects{" "}
                    {formatCount(ofKind.length - shownPerKindMax, "other partition")}.
                  </p>
                )}
              </div>
            </li>
          )),
        )}
      </ul>
    </Card>
  );
}

export function ProblemBadge({ problem }: { problem: GroupProblem }) {
  return (
    <Badge tone={needsAttention(problem) ? "warning" : "neutral"}>{problemLabel(problem)}</Badge>
  );
}

/** Explains a problem, and links to the record or the transaction that causes it. */
export function Cause({ problem }: { problem: GroupProblem }) {
  return (
    <p>
      {explainProblem(problem)} <CauseLinks problem={problem} />
    </p>
  );
}

function CauseLinks({ problem }: { problem: GroupProblem }) {
  const { topic, partition, kind, offset, recordOffset, transaction } = problem;
  if (kind === "beyondEnd") return null;
  if (kind === "deleted")
    return <a href={link("topicConfigs", { topic })}>Show the topic's retention</a>;
  if (transaction?.id === null) {
    return (
      <>
        Its id is unknown. <a href={link("transactions")}>Show transactions</a>
      </>
    );
  }
  if (transaction !== undefined) {
    return (
      <a class="groups-cause" href={link("transactions", { id: transaction.id })}>
        Show transaction "{transaction.id}"
      </a>
    );
  }
  // Without an exact offset, the list of records begins with the right one.
  const record = recordOffset === null ? undefined : `${partition}-${recordOffset}`;
  return (
    <a href={link("topicMessages", { topic, partition, offset, record })}>
      {record === undefined ? "Show records" : "Show record"}
    </a>
  );
}
