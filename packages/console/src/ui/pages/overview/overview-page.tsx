import { useQuery } from "../../client/hooks.ts";
import { Card, CodeBlock, LinkButton, Notice, Page, Stat, Stats } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { cli, withInput } from "../../text/cli.ts";
import { formatNumber, unknownValue } from "../../text/format.ts";
import { Health } from "./health.tsx";
import { StuckGroups } from "./stuck-groups.tsx";
import { Traffic } from "./traffic.tsx";
import { Apps, Queues } from "./workloads.tsx";
import { WorstLag } from "./worst-lag.tsx";
import "./overview.css";

export function OverviewPage() {
  const size = useQuery("overview.size", {});
  const lag = useQuery("overview.lag", {}, { refreshMs: 10_000 });
  const { activeBrokers, brokers, topics, partitions, bootstrap } = size.data ?? {};
  return (
    <Page title="Overview">
      <Health />
      <StuckGroups query={lag} />
      <Stats>
        <Stat
          label="Brokers up"
          value={brokers === undefined ? unknownValue : `${activeBrokers} of ${brokers}`}
        />
        <Stat label="Topics" value={formatNumber(topics)} />
        <Stat label="Partitions" value={formatNumber(partitions)} />
        <Stat label="Groups" value={formatNumber(lag.data?.groups)} />
      </Stats>
      {size.error && !size.error.isDisconnected && (
        <Notice tone="warning">Cannot count the brokers and topics. {size.error.message}</Notice>
      )}
      {topics === 0 && bootstrap && <FirstSteps bootstrap={bootstrap} />}
      <Traffic />
      <WorstLag query={lag} />
      <Apps />
      <Queues />
    </Page>
  );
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
