import { SearchX } from "lucide-preact";
import type { ComponentType } from "preact";
import { hasView } from "./client/features.ts";
import { Card, EmptyState, LinkButton, Page, Toasts } from "./components/index.ts";
import { AppPage } from "./pages/apps/app-page.tsx";
import { AppsPage } from "./pages/apps/apps-page.tsx";
import { BackupsPage } from "./pages/cluster/backups-page.tsx";
import { BrokerPage } from "./pages/cluster/broker-page.tsx";
import { BrokersPage } from "./pages/cluster/brokers-page.tsx";
import { ConnectionsPage } from "./pages/cluster/connections-page.tsx";
import { EventsPage } from "./pages/cluster/events-page.tsx";
import { MovesPage } from "./pages/cluster/moves-page.tsx";
import { QuorumPage } from "./pages/cluster/quorum-page.tsx";
import { TransactionsPage } from "./pages/cluster/transactions-page.tsx";
import { OverviewPage } from "./pages/overview/overview-page.tsx";
import { GroupPage } from "./pages/groups/group-page.tsx";
import { GroupsPage } from "./pages/groups/groups-page.tsx";
import { QueuePage } from "./pages/queues/queue-page.tsx";
import { QueuesPage } from "./pages/queues/queues-page.tsx";
import { SubjectPage } from "./pages/schemas/subject-page.tsx";
import { SubjectsPage } from "./pages/schemas/subjects-page.tsx";
import { AclsPage } from "./pages/security/acls-page.tsx";
import { QuotasPage } from "./pages/security/quotas-page.tsx";
import { UsersPage } from "./pages/security/users-page.tsx";
import { TopicConfigsPage } from "./pages/topics/configs-page.tsx";
import { TopicPartitionsPage } from "./pages/topics/partitions-page.tsx";
import { TopicSchemaPage } from "./pages/topics/schema-page.tsx";
import { TopicGroupsPage } from "./pages/topics/topic-groups-page.tsx";
import { TopicsPage } from "./pages/topics/topics-page.tsx";
import { MessagesPage } from "./pages/messages/messages-page.tsx";
import { link, type View, type ViewProps } from "./routing/links.ts";
import { currentMatch } from "./routing/location.ts";
import { Layout } from "./shell/layout.tsx";
import { RequireLogin } from "./shell/login.tsx";

/** The component of each view in `routing/links.ts`. */
const views: { readonly [V in View]: ComponentType<ViewProps<V>> } = {
  overview: OverviewPage,
  topics: TopicsPage,
  topicPartitions: TopicPartitionsPage,
  topicGroups: TopicGroupsPage,
  topicSchema: TopicSchemaPage,
  topicConfigs: TopicConfigsPage,
  groups: GroupsPage,
  group: GroupPage,
  queues: QueuesPage,
  queue: QueuePage,
  apps: AppsPage,
  app: AppPage,
  topicMessages: MessagesPage,
  brokers: BrokersPage,
  broker: BrokerPage,
  quorum: QuorumPage,
  events: EventsPage,
  moves: MovesPage,
  connections: ConnectionsPage,
  backups: BackupsPage,
  transactions: TransactionsPage,
  schemas: SubjectsPage,
  subject: SubjectPage,
  users: UsersPage,
  acls: AclsPage,
  quotas: QuotasPage,
};

export function App() {
  return (
    <RequireLogin>
      <Layout>
        <CurrentView />
      </Layout>
      <Toasts />
    </RequireLogin>
  );
}

function CurrentView() {
  const match = currentMatch.value;
  const Component = match && (views[match.view] as ComponentType<object>);
  if (!Component || !hasView(match.view)) return <NotFoundPage />;
  // The key keeps the state of one topic or group from appearing on the page of another.
  return <Component key={JSON.stringify(match)} {...match.props} />;
}

function NotFoundPage() {
  const action = <LinkButton href={link("overview")}>Go to the overview</LinkButton>;
  return (
    <Page title="Page not found">
      <Card>
        <EmptyState
          title="The console has no page at this address"
          icon={SearchX}
          action={action}
        />
      </Card>
    </Page>
  );
}
