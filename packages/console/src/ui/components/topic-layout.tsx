import { useAppOfTopic } from "../client/apps.ts";
import { hasView } from "../client/features.ts";
import { useQuery } from "../client/hooks.ts";
import { link } from "../routing/links.ts";
import { Notice } from "./display.tsx";
import { Page, type PageProps } from "./page.tsx";

export interface TopicLayoutProps
  extends Pick<PageProps, "actions" | "badges" | "description" | "children"> {
  readonly topic: string;
}

/** The header and the tabs that all views of one topic share. */
export function TopicLayout({ topic, children, ...props }: TopicLayoutProps) {
  const app = useAppOfTopic(topic);
  const mirrorOf = useQuery("topics.mirrorOf", { topic }, { refreshMs: 15_000 }).data;
  const tabs = [
    { label: "Messages", href: link("topicMessages", { topic }) },
    { label: "Partitions", href: link("topicPartitions", { topic }) },
    { label: "Groups", href: link("topicGroups", { topic }) },
    ...(hasView("topicSchema") ? [{ label: "Schema", href: link("topicSchema", { topic }) }] : []),
    { label: "Configs", href: link("topicConfigs", { topic }) },
  ];
  const breadcrumbs = [{ label: "Topics", href: link("topics") }];
  return (
    <Page title={topic} breadcrumbs={breadcrumbs} tabs={tabs} {...props}>
      {app && (
        <Notice>
          This is an internal topic of the Streams app <a href={link("app", { app })}>{app}</a>. Its
          format is private, and only the app may change it.
        </Notice>
      )}
      {mirrorOf && (
        <Notice>
          This topic is a mirror of cluster <code>{mirrorOf.clusterId}</code>. It is read-only until
          you run <code>sordini mirror promote</code>.
        </Notice>
      )}
      {children}
    </Page>
  );
}
