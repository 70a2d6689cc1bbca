import { X } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "./button.tsx";
import { OutOfDate } from "./out-of-date.tsx";
import "./dialog.css";

export interface DialogProps {
  readonly title: string;
  /** Called when the user closes the dialog. The parent must then stop rendering it. */
  readonly onClose: () => void;
  readonly wide?: boolean | undefined;
  /** The buttons at the bottom. */
  readonly footer?: ComponentChildren;
  /** Called when the user submits the dialog and all of its fields are valid. */
  readonly onSubmit?: () => void;
  /** Called when the user edits any field. */
  readonly onEdit?: () => void;
  /**
   * Protects the text of a dialog that has a text area. Enter in another field then does not submit
   * it, and after an edit, Escape calls this function instead of `onClose`.
   */
  readonly onEscapeFromDraft?: () => void;
  readonly children?: ComponentChildren;
}

/** A modal dialog that is open for as long as it is rendered. A change needs a `ChangeDialog`. */
export function Dialog(props: DialogProps) {
  const { title, onClose, wide, footer, onSubmit, onEdit, onEscapeFromDraft, children } = props;
  const isEdited = useRef(false);
  const element = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    // Closing returns the focus to the control that opened the dialog.
    return () => dialog?.close();
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit?.();
  };
  const hasDraft = () => onEscapeFromDraft && element.current?.querySelector("textarea");
  const keepsDraft = (event: Event): boolean => {
    if (!isEdited.current || !hasDraft() || !event.cancelable) return false;
    event.preventDefault();
    onEscapeFromDraft?.();
    return true;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // A browser lets a page refuse only the first of several `cancel` events in a row.
    if (event.key === "Escape") keepsDraft(event);
    const isImplicitSubmit = event.key === "Enter" && event.target instanceof HTMLInputElement;
    if (isImplicitSubmit && hasDraft()) event.preventDefault();
  };
  const onInput = () => {
    isEdited.current = true;
    onEdit?.();
  };
  return (
    <dialog
      ref={element}
      class={wide ? "dialog wide" : "dialog"}
      aria-labelledby={titleId}
      onCancel={(event) => event.target === element.current && !keepsDraft(event) && onClose()}
      onKeyDown={onKeyDown}
    >
      <form onSubmit={submit} onInput={onInput}>
        <h2 id={titleId}>{title}</h2>
        <OutOfDate />
        <div class="dialog-body">{children}</div>
        {footer && <div class="dialog-footer">{footer}</div>}
        {/* This button comes last, so that the first field gets the focus. */}
        <Button variant="ghost" small icon={X} label="Close" onClick={onClose} />
      </form>
    </dialog>
  );
}
