import { Users } from "lucide-preact";
import { useQuery } from "../../client/hooks.ts";
import { Card, EmptyState, QueryView, Warnings } from "../../components/index.ts";
import type { ViewProps } from "../../routing/links.ts";
import { GroupTable } from "../groups/group-table.tsx";
import { QueueTable } from "../queues/queue-table.tsx";
import { TopicPage } from "./topic-page.tsx";

export function TopicGroupsPage({ topic }: ViewProps<"topicGroups">) {
  // The brokers describe every group to find those of one topic.
  const query = useQuery("topics.groups", { topic }, { refreshMs: 10_000 });
  const { data: listing, error } = useQuery("queues.list", {}, { refreshMs: 10_000 });
  const queues = listing?.queues.filter(({ topics }) => topics.includes(topic)) ?? [];
  const reasons = listing?.complete === false ? listing.warnings : [];
  const empty = (
    <EmptyState title="No consumer group reads this topic" icon={Users}>
      A group appears here once it has an assignment or an offset, if you may describe it.
    </EmptyState>
  );
  return (
    <TopicPage topic={topic}>
      <Warnings sentences={error ? [`The queues are unknown: ${error.message}`] : reasons} />
      {queues.length > 0 && (
        <Card title="Queues" flush>
          <QueueTable queues={queues} urlPrefix="queues-" />
        </Card>
      )}
      <Card flush>
        <QueryView query={query}>
          {(summaries) => <GroupTable topic={topic} summaries={summaries} empty={empty} />}
        </QueryView>
      </Card>
    </TopicPage>
  );
}
