import { cli } from "@sordini/base/commands";
import type { UserDescription } from "@sordini/client";
import { KeyRound, Plus, Trash2, Users } from "lucide-preact";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import { session } from "../../client/session.ts";
import {
  actionsColumn,
  Button,
  Card,
  ChangeDialog,
  type Column,
  EmptyState,
  QueryView,
  Table,
  NameField,
  TextField,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { SecurityLayout } from "./security-layout.tsx";

const columns: readonly Column<UserDescription>[] = [
  { id: "name", header: "User", cell: ({ name }) => name, sortBy: ({ name }) => name },
  {
    id: "mechanisms",
    header: "Mechanisms",
    cell: ({ credentials }) => credentials.map(({ mechanism }) => mechanism).join(", "),
    width: 300,
    optional: true,
  },
  {
    id: "acls",
    header: "Permissions",
    cell: ({ name }) => <a href={link("acls", { for: `User:${name}` })}>Show ACLs</a>,
    width: 110,
  },
];

const empty = (
  <EmptyState title="No users have a password" icon={Users}>
    Clients that log in with a certificate or a token need no user here.
  </EmptyState>
);

type OpenDialog = { kind: "create" } | { kind: "password" | "delete"; name: string };

export function UsersPage() {
  const query = useQuery("security.users", {});
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const onClose = () => setDialog(null);
  const rowActions = actionsColumn<UserDescription>([
    {
      icon: KeyRound,
      label: ({ name }) => `Change the password of ${name}`,
      onClick: ({ name }) => setDialog({ kind: "password", name }),
    },
    {
      icon: Trash2,
      label: ({ name }) => `Delete ${name}`,
      onClick: ({ name }) => setDialog({ kind: "delete", name }),
    },
  ]);
  const actions = (
    <Button variant="primary" icon={Plus} onClick={() => setDialog({ kind: "create" })}>
      Create user
    </Button>
  );
  return (
    <SecurityLayout actions={actions}>
      <Card flush>
        <QueryView query={query}>
          {(users) => (
            <Table
              label="Users"
              rows={users}
              columns={[...columns, rowActions]}
              rowKey={({ name }) => name}
              filterBy={({ name }) => name}
              empty={empty}
            />
          )}
        </QueryView>
      </Card>
      {dialog?.kind === "create" && <PasswordDialog users={query.data} onClose={onClose} />}
      {dialog?.kind === "password" && <PasswordDialog name={dialog.name} onClose={onClose} />}
      {dialog?.kind === "delete" && <DeleteUserDialog name={dialog.name} onClose={onClose} />}
    </SecurityLayout>
  );
}

interface PasswordDialogProps {
  /** The user whose password changes. Without it, the dialog creates a user. */
  readonly name?: string;
  /** The existing users, if they are known. The endpoint also refuses to create one of them. */
  readonly users?: readonly UserDescription[] | undefined;
  readonly onClose: () => void;
}

/** The password is only ever sent in the request's body. The command prompts for it. */
function PasswordDialog({ users, onClose, ...props }: PasswordDialogProps) {
  const [name, setName] = useState(props.name ?? "");
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const isNew = props.name === undefined;
  const isTaken = users?.some((user) => user.name === name) === true;
  const confirm = () => {
    if (name === "" || isTaken) return "Enter a name that no user has.";
    if (password === "" || password !== repeated) return "Enter the same password twice.";
    return { name, password, isNew };
  };
  const secret = { type: "password", autocomplete: "new-password", required: true } as const;
  return (
    <ChangeDialog
      title={isNew ? "Create a user" : `Change the password of "${name}"`}
      action={isNew ? "Create user" : "Change password"}
      endpoint="security.setUser"
      input={confirm()}
      command={cli("user set", [name || "NAME"])}
      success={isNew ? `Created user "${name}".` : `Changed the password of "${name}".`}
      onClose={onClose}
    >
      {isNew && (
        <NameField
          label="Name"
          hint={`In ACLs, the user is User:${name || "NAME"}.`}
          error={isTaken ? "This user already exists." : null}
          value={name}
          onChange={setName}
          required
        />
      )}
      <TextField {...secret} label="New password" value={password} onChange={setPassword} />
      <TextField
        {...secret}
        label="Repeat the password"
        error={password.startsWith(repeated) ? null : "The passwords do not match."}
        value={repeated}
        onChange={setRepeated}
      />
    </ChangeDialog>
  );
}

function DeleteUserDialog({ name, onClose }: { name: string; onClose: () => void }) {
  const isSelf = session.value?.principal === `User:${name}`;
  const effect = isSelf
    ? "This is your own user. You will be logged out, and cannot log in again."
    : "The user's connections and logins end.";
  return (
    <ChangeDialog
      title={`Delete user "${name}"`}
      action="Delete user"
      endpoint="security.deleteUser"
      input={{ name }}
      command={cli("user delete", [name])}
      warning={`${effect} Its ACLs and quotas remain.`}
      confirmName={isSelf ? name : undefined}
      success={`Deleted user "${name}".`}
      onClose={onClose}
    />
  );
}
