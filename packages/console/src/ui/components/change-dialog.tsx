import type { CliCommand } from "@sordini/base/commands";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ChangeName, Input, Output } from "../client/calls.ts";
import { runChange } from "../client/hooks.ts";
import type { ApiError } from "../client/http.ts";
import { Button } from "./button.tsx";
import { CodeBlock } from "./code.tsx";
import { Dialog } from "./dialog.tsx";
import { Notice } from "./display.tsx";
import { TextField } from "./fields.tsx";
import { ErrorNotice } from "./states.tsx";
import { toast } from "./toasts.tsx";

/** What a change has done, or why it found nothing to do. */
export type ChangeReport = string | { readonly unchanged: string };

export interface ChangeDialogProps<Name extends ChangeName> {
  readonly title: string;
  /** The text of the submit button, such as "Create topic". */
  readonly action: string;
  readonly endpoint: Name;
  /** Null disables the submit button, while the fields do not yet describe a change. */
  readonly input: Input<Name> | null;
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

/** Every change goes through this dialog, so every change shows its command and its errors. */
export function ChangeDialog<Name extends ChangeName>(props: ChangeDialogProps<Name>) {
  const { title, action, input, command, warning, confirmName } = props;
  const { submit, close, clearError, isRunning, error } = useSubmission(props);
  const [typedName, setTypedName] = useState("");
  const [hasEscaped, setEscaped] = useState(false);
  const canSubmit = input !== null && (confirmName === undefined || typedName === confirmName);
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
      <Button onClick={close}>Cancel</Button>
      <Button
        type="submit"
        variant={isDestructive ? "danger" : "primary"}
        disabled={!canSubmit}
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
      onSubmit={() => canSubmit && !isRunning && void submit(input)}
      onEdit={() => {
        clearError();
        setEscaped(false);
      }}
      onEscapeFromDraft={() => setEscaped(true)}
    >
      {props.children}
      {warning !== undefined && <Notice tone="warning">{warning}</Notice>}
      {confirmName !== undefined && (
        <TextField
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
