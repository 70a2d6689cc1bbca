import type { CliCommand } from "@sordini/base/commands";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Endpoints } from "../../api/endpoints/index.ts";
import type { Targeted } from "../../api/targets.ts";
import type { ChangeName, Input, Output } from "../client/calls.ts";
import { type Query, runChange } from "../client/hooks.ts";
import type { ApiError } from "../client/http.ts";
import { Button } from "./button.tsx";
import { CodeBlock } from "./code.tsx";
import { Dialog } from "./dialog.tsx";
import { Notice } from "./display.tsx";
import { NameField } from "./fields.tsx";
import { ErrorNotice } from "./states.tsx";
import { toast } from "./toasts.tsx";

/** What a change has done, or why it found nothing to do. */
export type ChangeReport = string | { readonly unchanged: string };

export interface ChangeDialogProps<Name extends ChangeName> {
  readonly title: string;
  /** The text of the submit button, such as "Create topic". */
  readonly action: string;
  readonly endpoint: Name;
  /** The change, or a sentence that tells the user why it cannot be submitted yet. */
  readonly input: Input<Name> | string;
  /** The commands that make the same change, from `cli()`. */
  readonly command: CliCommand | readonly CliCommand[];
  /** What will be lost. It marks the change as destructive. */
  readonly warning?: string | undefined;
  /** The name that the user must type to confirm a change that deletes data. */
  readonly confirmName?: string | undefined;
  /** Notices that the user must see before submitting. They stay in view, above the buttons. */
  readonly status?: ComponentChildren;
  /** The toast that is shown after the change, such as `Created topic "orders".` */
  readonly success: string | ((output: Output<Name>) => ChangeReport);
  /** Called after the change, just before `onClose`. */
  readonly onDone?: (output: Output<Name>) => void;
  readonly onClose: () => void;
  readonly wide?: boolean;
  /** The fields, and a preview if there is one. */
  readonly children?: ComponentChildren;
}

type Shown<Identity> = Pick<Query<Identity>, "data" | "error">;

/** A change of a topic, group, queue or subject needs the identity that the page has shown. */
type TargetProps<Name extends ChangeName> =
  Targeted<Endpoints[Name]["target"]> extends { target: infer Identity }
    ? { readonly target: Shown<Identity> }
    : { readonly target?: undefined };

/** Every change goes through this dialog, so every change shows its command and its errors. */
export function ChangeDialog<Name extends ChangeName>(
  props: ChangeDialogProps<Name> & TargetProps<NoInfer<Name>>,
) {
  const { title, action, command, warning, confirmName } = props;
  const { submit, close, clearError, isRunning, error } = useSubmission(props);
  const [typedName, setTypedName] = useState("");
  const [hasEscaped, setEscaped] = useState(false);
  const request = useRequest(props, typedName);
  const isBlocked = typeof request === "string";
  const commands = [command].flat();
  const isDestructive = warning !== undefined || confirmName !== undefined;

  const footer = (
    <>
      {props.status}
      {hasEscaped && (
        <Notice>You have edits that were not sent. To discard them, choose Cancel.</Notice>
      )}
      <ErrorNotice error={error} />
      {error?.isTemporary && (
        <Notice tone="warning">The change may have been made. Check before you retry.</Notice>
      )}
      {isBlocked && <p class="dialog-obstacle muted small">{request}</p>}
      <Button onClick={close}>Cancel</Button>
      <Button
        type="submit"
        variant={isDestructive ? "danger" : "primary"}
        disabled={isBlocked}
        isBusy={isRunning}
      >
        {action}
      </Button>
    </>
  );
  return (
    <Dialog
      title={title}
      wide={props.wide}
      footer={footer}
      onClose={close}
      onSubmit={() => !isBlocked && !isRunning && void submit(request)}
      onEdit={() => {
        clearError();
        setEscaped(false);
      }}
      onEscapeFromDraft={() => setEscaped(true)}
    >
      {props.children}
      {warning !== undefined && <Notice tone="warning">{warning}</Notice>}
      {confirmName !== undefined && (
        <NameField
          label={`Type "${confirmName}" to confirm`}
          value={typedName}
          onChange={setTypedName}
          mono
        />
      )}
      {commands.length > 0 && (
        <div class="field">
          <span class="field-label muted">Equivalent command</span>
          <CodeBlock label="command" text={commands.join("\n")} />
        </div>
      )}
    </Dialog>
  );
}

/** Returns the input with its target, or why the change cannot be submitted. */
function useRequest<Name extends ChangeName>(
  { input, target, confirmName }: ChangeDialogProps<Name> & { target?: Shown<unknown> | undefined },
  typedName: string,
): Input<Name> | string {
  // The dialog keeps the first id of each topic, and never turns to a later one of that name.
  const [firstIds] = useState(() => new Map<string, string>());
  // Any other part is kept once it is not null, like the offsets of a group that had members.
  const first = useRef<Record<string, unknown>>({}).current;
  const { topics: shown, ...parts } = (target?.data ?? {}) as Partial<Targeted<"topic">["target"]>;
  for (const [part, value] of Object.entries(parts)) first[part] ??= value;
  const topics = shown?.map(({ topic, topicId }) => {
    if (!firstIds.has(topic)) firstIds.set(topic, topicId);
    return { topic, topicId: firstIds.get(topic) };
  });
  if (target && !target.data) return target.error?.message ?? "Waiting for the cluster.";
  if (typeof input === "string") return input;
  if (confirmName && typedName !== confirmName.trim()) return "Type the name exactly as shown.";
  return { ...input, target: target && { ...first, topics } };
}

function useSubmission<Name extends ChangeName>(props: ChangeDialogProps<Name>) {
  const { endpoint, success, onDone, onClose } = props;
  const [isRunning, setRunning] = useState(false);
  const [error, setError] = useState<ApiError | null>(null);
  // Closing the dialog does not cancel a running change, so a toast then reports its result.
  const isClosed = useRef(false);
  // The dialog also disappears with its page.
  const isShown = useRef(true);
  useEffect(() => () => void (isShown.current = false), []);
  const close = () => {
    isClosed.current = true;
    onClose();
  };
  const submit = async (input: Input<Name>) => {
    setRunning(true);
    setError(null);
    const result = await runChange(endpoint, input);
    setRunning(false);
    if ("error" in result) {
      if (isClosed.current || !isShown.current) toast(result.error.message, "danger");
      else setError(result.error);
      return;
    }
    const report = typeof success === "string" ? success : success(result.output);
    if (typeof report === "string") toast(report);
    else toast(`Nothing changed. ${report.unchanged}`, "info");
    if (isClosed.current) return;
    onDone?.(result.output);
    onClose();
  };
  // After a temporary error, the change may have been made, and no edit makes that untrue.
  const clearError = () => setError((old) => (old?.isTemporary ? old : null));
  return { submit, close, clearError, isRunning, error };
}
