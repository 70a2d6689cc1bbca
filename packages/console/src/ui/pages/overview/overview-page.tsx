import { cli, withInput } from "@sordini/base/commands";
import { useQuery } from "../../client/hooks.ts";
import { isLive } from "../../client/liveness.ts";
import {
  Card,
  CodeBlock,
  LinkButton,
  Notice,
  Page,
  QueryView,
  Stat,
  Stats,
  Unknown,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatNumber, unknownValue } from "../../text/format.ts";
import { Alerts, StoppedGroups, UncheckedGroups } from "./alerts.tsx";
import { Health } from "./health.tsx";
import { rank } from "./ranking.ts";
import { Traffic } from "./traffic.tsx";
import { Apps, Queues } from "./workloads.tsx";
import { WorstLag } from "./worst-lag.tsx";
import "./overview.css";

export function OverviewPage() {
  const size = useQuery("overview.size", {});
  const lag = useQuery("groups.list", {}, { refreshMs: 10_000 });
  const apps = useQuery("apps.list", {}, { refreshMs: 10_000 });
  const queues = useQuery("queues.list", {}, { refreshMs: 10_000 });
  const transactions = useQuery("overview.transactions", {}, { refreshMs: 10_000 });
  const ranking = rank([
    ...ofKind("Group", lag.data?.groups),
    ...ofKind("App", apps.data?.apps),
    ...ofKind("Queue", queues.data?.queues),
    ...ofKind("Transaction", transactions.data?.open),
  ]);
  // The cards of the groups, the apps and the queues say what is unknown about those.
  const warnings =
    transactions.error?.isDisconnected === false
      ? [`Open transactions are unknown. ${transactions.error.message}`]
      : (transactions.data?.warnings ?? []);
  const { activeBrokers, brokers, topics, partitions, bootstrap } = size.data ?? {};
  const brokersUp = brokers === undefined ? unknownValue : `${activeBrokers} of ${brokers}`;
  const groups =
    lag.error !== null || lag.data?.complete === false ? null : lag.data?.groups.length;
  return (
    <Page title="Overview">
      <Health />
      <Alerts ranking={ranking} />
      <UncheckedGroups ranking={ranking} />
      <Warnings sentences={warnings} />
      <Stats>
        <Stat
          label="Brokers up"
          value={size.error ? <Unknown reason={size.error.message} /> : brokersUp}
        />
        <Stat label="Topics" value={formatNumber(topics)} />
        <Stat label="Partitions" value={formatNumber(partitions)} />
        <Stat label="Groups" value={groups === null ? <Unknown /> : formatNumber(groups)} />
      </Stats>
      {size.error && !size.error.isDisconnected && (
        <Notice tone="warning">Cannot count the brokers and topics. {size.error.message}</Notice>
      )}
      {topics === 0 && isLive.value && bootstrap && <FirstSteps bootstrap={bootstrap} />}
      {lag.data && <QueryView query={lag}>{() => <StoppedGroups ranking={ranking} />}</QueryView>}
      <Traffic />
      <WorstLag query={lag} ranking={ranking} />
      <Apps query={apps} ranking={ranking} />
      <Queues query={queues} ranking={ranking} />
    </Page>
  );
}

function ofKind<const Kind, Row>(kind: Kind, rows: readonly Row[] = []) {
  return rows.map((row) => ({ ...row, kind }));
}

function FirstSteps({ bootstrap }: { bootstrap: string }) {
  const commands = [
    cli("topic create", ["greetings"], { bootstrap }),
    withInput("Hello", cli("produce", ["greetings"], { bootstrap })),
    cli("consume", ["greetings"], { from: "start", bootstrap }),
  ];
  const action = (
    <LinkButton small variant="primary" href={link("topics")}>
      Go to topics
    </LinkButton>
  );
  return (
    <Card title="Get started" actions={action}>
      <p>
        You have no topics yet. Create one here or in a terminal. Kafka clients can connect to{" "}
        <code>{bootstrap}</code>.
      </p>
      <CodeBlock label="commands" text={commands.join("\n")} />
    </Card>
  );
}
