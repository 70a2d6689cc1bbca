import { ChevronRight } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { type LabeledLink, matchPath } from "../routing/links.ts";
import { currentMatch } from "../routing/location.ts";
import "./page.css";

export interface PageProps {
  /** The heading, and the title of the browser's tab. */
  readonly title: string;
  /** The pages above this one, from the top down. */
  readonly breadcrumbs?: readonly LabeledLink[];
  /** Badges beside the heading. */
  readonly badges?: ComponentChildren;
  readonly description?: ComponentChildren;
  readonly actions?: ComponentChildren;
  /** Links to related views. The one that leads to the current view is marked. */
  readonly tabs?: readonly LabeledLink[];
  /** The page's sections, which are stacked with a gap. */
  readonly children?: ComponentChildren;
}

/** The root of every view. */
export function Page(props: PageProps) {
  const { title, breadcrumbs, badges, description, actions, tabs, children } = props;
  useEffect(() => {
    document.title = `${title} · Sordini`;
  }, [title]);
  return (
    <div class="page">
      <header class="page-header">
        <div class="page-heading">
          {breadcrumbs && <Breadcrumbs links={breadcrumbs} />}
          <div class="row">
            <h1>{title}</h1>
            {badges}
          </div>
          {description && <p class="muted">{description}</p>}
        </div>
        {actions && <div class="row">{actions}</div>}
      </header>
      {tabs && <Tabs label={title} links={tabs} />}
      {children}
    </div>
  );
}

function Breadcrumbs({ links }: { links: readonly LabeledLink[] }) {
  return (
    <nav class="breadcrumbs" aria-label="Breadcrumbs">
      {links.map(({ label, href }) => (
        <span key={href}>
          <a href={href}>{label}</a>
          <ChevronRight />
        </span>
      ))}
    </nav>
  );
}

function Tabs({ label, links }: { label: string; links: readonly LabeledLink[] }) {
  const isCurrent = (href: string) =>
    matchPath(new URL(href, location.href).pathname)?.view === currentMatch.value?.view;
  return (
    <nav class="tabs" aria-label={`Views of ${label}`}>
      {links.map(({ label, href }) => (
        <a key={href} href={href} aria-current={isCurrent(href) ? "page" : undefined}>
          {label}
        </a>
      ))}
    </nav>
  );
}
