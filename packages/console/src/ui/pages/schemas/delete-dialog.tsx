import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import type { Query } from "../../client/hooks.ts";
import { ChangeDialog } from "../../components/index.ts";

export interface DeleteDialogProps {
  readonly subject: string;
  /** Default: the whole subject. */
  readonly version?: number;
  /** That version, or the newest one of the subject. */
  readonly shown: Query<Output<"schemas.version">>;
  /** Whether it was already soft-deleted, in which case this deletion is permanent. */
  readonly isSoftDeleted: boolean;
  /** Called after a permanent deletion. */
  readonly onRemoved: () => void;
  readonly onClose: () => void;
}

const softWarning =
  "Producers can no longer look it up. Consumers can still read existing records.";
const permanentWarning =
  "Records that were written with it become unreadable, unless another subject has the same " +
  "schema. This cannot be undone.";

export function DeleteDialog(props: DeleteDialogProps) {
  const { subject, onRemoved, onClose } = props;
  const { data, error } = props.shown;
  // A refresh of the page's data must not change what the open dialog deletes, or how.
  const [{ version, isSoftDeleted: permanent }] = useState(props);
  const target = version === undefined ? `"${subject}"` : `version ${version} of "${subject}"`;
  return (
    <ChangeDialog
      title={`${permanent ? "Permanently delete" : "Soft-delete"} ${target}`}
      action={permanent ? "Delete permanently" : "Soft-delete"}
      endpoint="schemas.delete"
      target={{ error, data: data && { version: data.version, id: data.id } }}
      input={{ subject, version, permanent }}
      command={cli("schema delete", [subject], { version, permanent, yes: permanent })}
      warning={permanent ? permanentWarning : softWarning}
      confirmName={permanent ? subject : undefined}
      success={`${permanent ? "Permanently deleted" : "Soft-deleted"} ${target}.`}
      onDone={() => permanent && onRemoved()}
      onClose={onClose}
    />
  );
}
