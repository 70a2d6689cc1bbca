import { type CliCommand, cli } from "@sordini/base/commands";
import { operationsByType, principalsFor } from "@sordini/model/acls";
import type { Acl } from "@sordini/client";
import { Plus, Shield, ShieldOff, Trash2 } from "lucide-preact";
import { useState } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  actionsColumn,
  Badge,
  Button,
  Card,
  ChangeDialog,
  type Column,
  EmptyState,
  QueryView,
  SelectField,
  Table,
  textColumn,
} from "../../components/index.ts";
import { useUrlState } from "../../routing/location.ts";
import { AccessTest } from "./access-test.tsx";
import { CreateAclDialog } from "./create-acl-dialog.tsx";
import {
  describeAcl,
  isCheckedType,
  resourceFlag,
  resourceLabels,
  resourceOptions,
} from "./resources.tsx";
import { SecurityLayout } from "./security-layout.tsx";

const columns: readonly Column<Acl>[] = [
  textColumn("Principal", ({ principal }) => principal),
  {
    id: "operation",
    header: "Access",
    cell: ({ permission, operation }) => (
      <Badge tone={permission === "allow" ? "success" : "danger"} reassures={false}>
        {permission === "allow" ? "Allow" : "Deny"} {operation}
      </Badge>
    ),
    sortBy: ({ permission, operation }) => permission + operation,
  },
  {
    id: "resource",
    header: "Resource",
    cell: ({ resourceType, resourceName, patternType }) => (
      <>
        {resourceType !== "cluster" && resourceName}
        <div class="muted small">
          {resourceLabels[resourceType]} {patternType === "prefixed" && "prefix"}
        </div>
      </>
    ),
    sortBy: ({ resourceType, resourceName }) => `${resourceType} ${resourceName}`,
  },
  {
    id: "host",
    header: "Host",
    cell: ({ host }) => (host === "*" ? <span class="muted">Any</span> : host),
    sortBy: ({ host }) => host,
    width: 150,
    optional: true,
  },
];

export function AclsPage() {
  const query = useQuery("security.acls", {});
  const [isCreating, setCreating] = useState(false);
  if (query.error?.code === "SECURITY_DISABLED") return <AclsDisabled />;
  const actions = (
    <Button variant="primary" icon={Plus} onClick={() => setCreating(true)}>
      Create ACLs
    </Button>
  );
  return (
    <SecurityLayout actions={actions}>
      {isSordini() && <AccessTest />}
      <Card title="ACLs" flush>
        <QueryView query={query}>{(acls) => <AclTable acls={acls} />}</QueryView>
      </Card>
      {isCreating && <CreateAclDialog onClose={() => setCreating(false)} />}
    </SecurityLayout>
  );
}

function AclsDisabled() {
  return (
    <SecurityLayout>
      <Card>
        <EmptyState title="ACLs are disabled" icon={ShieldOff}>
          To enable them, set <code>authorizer.class.name</code> and <code>super.users</code> on
          every node. To try them, run <code>sordini dev --secure</code>.
        </EmptyState>
      </Card>
    </SecurityLayout>
  );
}

function AclTable({ acls }: { acls: readonly Acl[] }) {
  const [type, setType] = useUrlState("type");
  const [principal, setPrincipal] = useUrlState("for");
  const [deleting, setDeleting] = useState<Acl | null>(null);
  const rowActions = actionsColumn<Acl>([
    { icon: Trash2, label: (acl) => `Delete: ${describeAcl(acl)}`, onClick: setDeleting },
  ]);
  const principals = new Set(["", principal, ...acls.map((acl) => acl.principal)]);
  const principalOptions = [...principals].toSorted().map((value) => {
    return { value, label: value === "" ? "All principals" : `Applies to ${value}` };
  });
  const isShown = (acl: Acl) =>
    (type === "" || acl.resourceType === type) &&
    (principal === "" || principalsFor(principal).includes(acl.principal));
  const toolbar = (
    <>
      <SelectField
        label="Filter by principal"
        hideLabel
        value={principal}
        options={principalOptions}
        onChange={setPrincipal}
      />
      <SelectField
        label="Filter by resource type"
        hideLabel
        value={type}
        options={[{ value: "", label: "All resources" }, ...resourceOptions]}
        onChange={setType}
      />
    </>
  );
  const empty = (
    <EmptyState title={acls.length === 0 ? "No ACLs" : "No ACLs match the selection"} icon={Shield}>
      By default, only super users may use a resource that has no ACL.
    </EmptyState>
  );
  return (
    <>
      <Table
        label="ACLs"
        rows={acls.filter(isShown)}
        columns={[...columns, rowActions]}
        rowKey={(acl) => JSON.stringify(acl)}
        filterBy={(acl) => Object.values(acl).join(" ")}
        toolbar={toolbar}
        empty={empty}
      />
      {deleting && <DeleteAclDialog acl={deleting} onClose={() => setDeleting(null)} />}
    </>
  );
}

function DeleteAclDialog({ acl, onClose }: { acl: Acl; onClose: () => void }) {
  const effect = acl.permission === "allow" ? "lose" : "gain";
  return (
    <ChangeDialog
      title="Delete an ACL"
      action="Delete ACL"
      endpoint="security.deleteAcl"
      input={acl}
      command={deleteCommands(acl)}
      warning={`Clients may ${effect} this access immediately, even on open connections.`}
      success={(deleted) =>
        deleted.length > 0 ? "Deleted the ACL." : { unchanged: "The ACL was already deleted." }
      }
      onClose={onClose}
    >
      <p>{describeAcl(acl)}</p>
    </ChangeDialog>
  );
}

/** There is no command for an ACL on a feature that Sordini lacks, such as delegation tokens. */
function deleteCommands(acl: Acl): CliCommand[] {
  const { principal, resourceType, resourceName, operation, host, permission } = acl;
  const known = ["all", ...Object.values(operationsByType).flat()];
  if (!isCheckedType(resourceType) || !known.includes(operation)) return [];
  const resource = resourceFlag(resourceType, resourceName);
  const prefixed = acl.patternType === "prefixed";
  return [cli("acl delete", [], { principal, ...resource, prefixed, operation, host, permission })];
}
