import { useQuery } from "../../client/hooks.ts";
import { Notice, Page, type PageProps } from "../../components/index.ts";
import { link } from "../../routing/links.ts";

const tabs = [
  { label: "Users", href: link("users") },
  { label: "ACLs", href: link("acls") },
  { label: "Quotas", href: link("quotas") },
];

/** The header and the tabs of the security views, with a warning if ACLs protect nothing. */
export function SecurityLayout({ actions, children }: Pick<PageProps, "actions" | "children">) {
  const { data: authorizer, error } = useQuery("security.authorizer", {}, { refreshMs: null });
  // A denial proves that ACLs are enforced.
  const isUnknown = authorizer === undefined && error !== null && error.status !== 403;
  return (
    <Page title="Security" tabs={tabs} actions={actions}>
      {authorizer === "none" && (
        <Notice tone="warning">
          <strong>This cluster has no authorizer,</strong> so every client may do everything.
        </Notice>
      )}
      {authorizer === "auditOnly" && (
        <Notice tone="warning">
          <strong>ACLs are not enforced.</strong> Because of <code>sordini.acl.audit.only</code>,
          the broker logs denied requests but serves them.
        </Notice>
      )}
      {isUnknown && (
        <Notice tone="warning">It is unknown whether ACLs are enforced: {error.message}</Notice>
      )}
      {children}
    </Page>
  );
}
