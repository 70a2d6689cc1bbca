import { ChevronsUpDown, CircleUser, LogOut } from "lucide-preact";
import { useId } from "preact/hooks";
import type { Output } from "../client/calls.ts";
import { toApiError } from "../client/http.ts";
import { logOut, session } from "../client/session.ts";
import { Button, SegmentedField, toast } from "../components/index.ts";
import { chooseTheme, theme } from "../theme.ts";

const themes = [
  { value: "system", label: "System" },
  { value: "light", label: "Light" },
  { value: "dark", label: "Dark" },
] as const;

export function UserMenu({ node }: { node: Output<"shell.node"> | undefined }) {
  const id = useId();
  const { principal, isAnonymous, canLogOut, cluster } = session.value ?? {};
  const userName = isAnonymous ? "Anonymous" : principal?.replace(/^User:/, "");
  const name = cluster?.bootstrap ?? userName;
  const onLogOut = () =>
    void logOut().catch((error) => toast(`Cannot log out. ${toApiError(error).message}`, "danger"));
  return (
    <>
      <button type="button" class="user-button" popovertarget={id} aria-label={`${name}: settings`}>
        <CircleUser />
        <span>{name}</span>
        <ChevronsUpDown />
      </button>
      <div id={id} class="user-menu" popover="auto">
        <div>
          <p>
            <strong>{cluster?.bootstrap ?? principal}</strong>
          </p>
          {cluster && <p class="muted small">This console uses the credentials of the CLI.</p>}
          {isAnonymous && <p class="muted small">This cluster requires no login.</p>}
        </div>
        <SegmentedField label="Theme" options={themes} value={theme.value} onChange={chooseTheme} />
        {canLogOut && (
          <Button icon={LogOut} onClick={onLogOut}>
            Log out
          </Button>
        )}
        {node && (
          <p class="muted small">
            Sordini {node.version}
            {node.nodeId !== null && ` on node ${node.nodeId}`}
          </p>
        )}
      </div>
    </>
  );
}
