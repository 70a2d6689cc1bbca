import {
  FileBraces,
  Layers,
  LayoutDashboard,
  ListChecks,
  Server,
  Shield,
  Users,
  Workflow,
} from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { hasView } from "../client/features.ts";
import { useQuery } from "../client/hooks.ts";
import { Button, Notice, Page } from "../components/index.ts";
import { OutOfDate } from "../components/out-of-date.tsx";
import { link, sectionOf } from "../routing/links.ts";
import { currentMatch } from "../routing/location.ts";
import { Brand } from "./brand.tsx";
import { useQuorumWatch } from "./quorum-watch.ts";
import { UserMenu } from "./user-menu.tsx";
import "./shell.css";

const sections = [
  { label: "Overview", view: "overview", icon: LayoutDashboard },
  { label: "Topics", view: "topics", icon: Layers },
  { label: "Groups", view: "groups", icon: Users },
  { label: "Queues", view: "queues", icon: ListChecks },
  { label: "Apps", view: "apps", icon: Workflow },
  { label: "Cluster", view: "brokers", icon: Server },
  { label: "Schemas", view: "schemas", icon: FileBraces },
  { label: "Security", view: "users", icon: Shield },
] as const;

/** Surrounds every view with the navigation, the user's menu and the notice of old data. */
export function Layout({ children }: { children: ComponentChildren }) {
  // This query also notices a frozen node, whose connections stay open.
  const node = useQuery("shell.node", {}, { refreshMs: 3000, timeoutMs: 8000 }).data;
  useQuorumWatch();
  const main = useRef<HTMLElement>(null);
  const match = currentMatch.value;
  const firstMatch = useRef(match);
  useEffect(() => {
    // As after loading a page, the keyboard and a screen reader continue at the new content.
    if (match !== firstMatch.current) main.current?.focus({ preventScroll: true });
  }, [match]);
  useEffect(() => {
    addEventListener("keydown", focusSearchOnSlash);
    return () => removeEventListener("keydown", focusSearchOnSlash);
  }, []);

  return (
    <div class="layout">
      <header class="sidebar">
        <button type="button" class="skip-link" onClick={() => main.current?.focus()}>
          Skip to content
        </button>
        <div class="sidebar-title">
          <Brand />
          <ClusterName />
        </div>
        <Navigation />
        <UserMenu node={node} />
      </header>
      <main ref={main} tabIndex={-1}>
        <OutOfDate />
        <ErrorBoundary key={JSON.stringify(match)}>{children}</ErrorBoundary>
      </main>
    </div>
  );
}

function ClusterName() {
  const name = useQuery("shell.clusterName", {}, { refreshMs: null }).data;
  return (
    <p class="cluster-name small" title={name}>
      <span class="muted">Cluster</span> {name}
    </p>
  );
}

function Navigation() {
  const current = currentMatch.value && sectionOf(currentMatch.value.view);
  return (
    <nav class="navigation" aria-label="Main">
      {sections
        .filter(({ view }) => hasView(view))
        .map(({ label, view, icon: Icon }) => (
          <a key={view} href={link(view)} aria-current={sectionOf(view) === current}>
            <Icon />
            {label}
          </a>
        ))}
    </nav>
  );
}

/** Keeps the navigation usable if a view throws. */
function ErrorBoundary({ children }: { children: ComponentChildren }) {
  const [error, retry] = useErrorBoundary((thrown) => reportError(thrown));
  if (error === undefined) return <>{children}</>;
  const action = (
    <Button small onClick={retry}>
      Retry
    </Button>
  );
  return (
    <Page title="This page failed">
      <Notice tone="danger" action={action}>
        The console has a bug. Please report it with this message: {String(error)}
      </Notice>
    </Page>
  );
}

function focusSearchOnSlash(event: KeyboardEvent): void {
  const isTyping = (event.target as Element).matches("input, textarea, select");
  const search = document.querySelector<HTMLElement>("input[type=search]");
  if (event.key !== "/" || isTyping || search === null) return;
  event.preventDefault();
  search.focus();
}
