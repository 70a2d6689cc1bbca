import { findQueueObstacle } from "@sordini/model/stuck";
import type { Output } from "../../client/calls.ts";
import { type Query, useQuery } from "../../client/hooks.ts";
import { Badge, Card, LinkButton, Warnings } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatCount, formatDuration } from "../../text/format.ts";

interface Item {
  readonly kind: "App" | "Queue" | "Transaction";
  readonly name: string;
  readonly href: string;
  readonly problem: string;
}

const itemsPerKindMax = 5;

export interface StuckProps {
  readonly apps: Query<Output<"apps.list">>;
  readonly queues: Query<Output<"queues.list">>;
}

/** Lists the apps, queues and transactions that hold up work. It is absent if there are none. */
export function Stuck({ apps, queues }: StuckProps) {
  const transactions = useQuery("overview.transactions", {}, { refreshMs: 10_000 });
  const kinds = [
    { view: "apps", items: apps.data?.apps.flatMap(ofApp) },
    { view: "queues", items: queues.data?.queues.flatMap(ofQueue) },
    { view: "transactions", items: transactions.data?.open.map(ofTransaction) },
  ] as const;
  // The cards of the apps and the queues say what is unknown about those.
  const { data, error } = transactions;
  const hasFailed = error !== null && !error.isDisconnected;
  const unknown = hasFailed
    ? [`Open transactions are unknown. ${error.message}`]
    : (data?.warnings ?? []);
  if (!kinds.some(({ items }) => items?.length)) return <Warnings sentences={unknown} />;
  return (
    <Card title="Stuck work" flush>
      <Warnings sentences={unknown} />
      <ul class="overview-findings overview-stuck" aria-label="Stuck work">
        {kinds.map(({ view, items }) => items && <Items key={view} view={view} items={items} />)}
      </ul>
    </Card>
  );
}

function Items(props: { view: "apps" | "queues" | "transactions"; items: readonly Item[] }) {
  const { view, items } = props;
  return (
    <>
      {items.slice(0, itemsPerKindMax).map(({ kind, name, href, problem }) => (
        <li key={href}>
          <Badge tone="warning">{kind}</Badge>
          <p>
            <a href={href}>{name}</a> {problem}
          </p>
        </li>
      ))}
      {items.length > itemsPerKindMax && (
        <li>
          <LinkButton small href={link(view)}>
            {`${items.length - itemsPerKindMax} more ${view}`}
          </LinkButton>
        </li>
      )}
    </>
  );
}

function ofApp({ app, state, lastError }: Output<"apps.list">["apps"][number]): Item[] {
  if (state !== "crashed") return [];
  const problem = lastError ? `has crashed. Its last error was ${lastError.code}.` : "has crashed.";
  return [{ kind: "App", name: app, href: link("app", { app }), problem }];
}

const queueProblems = {
  paused: "is paused",
  noWorker: "has no worker",
  oldJob: "has workers, but is falling behind",
} as const;

function ofQueue(queue: Output<"queues.list">["queues"][number]): Item[] {
  const { group, unfinished, oldestAgeMs } = queue;
  const obstacle = findQueueObstacle(queue);
  if (obstacle === null || unfinished === null) return [];
  const age = oldestAgeMs === null ? "" : ` The oldest has waited ${formatDuration(oldestAgeMs)}.`;
  const jobs = formatCount(unfinished, "unfinished job");
  const problem = `${queueProblems[obstacle]}, with ${jobs}.${age}`;
  return [{ kind: "Queue", name: group, href: link("queue", { group }), problem }];
}

function ofTransaction(transaction: Output<"overview.transactions">["open"][number]): Item {
  const { transactionalId: id, ageMs, partitionCount } = transaction;
  const problem =
    `has been open for ${formatDuration(ageMs)}, and holds back read_committed consumers in ` +
    `${formatCount(partitionCount, "partition")}.`;
  return { kind: "Transaction", name: id, href: link("transactions", { id }), problem };
}
