import { Download, Pencil, Send } from "lucide-preact";
import { useRef, useState } from "preact/hooks";
import { useAppOfTopic } from "../../client/apps.ts";
import type { Failure, Message, RecordAddress, Row } from "../../../api/messages/model.ts";
import { call, type Input } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import { toApiError } from "../../client/http.ts";
import { Button, Dialog, Notice, Properties, QueryView, toast } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { formatTimestamp } from "../../text/format.ts";
import { download } from "./download.ts";
import { Reason, VisibleText } from "./field.tsx";
import { EditDialog } from "./produce-dialog.tsx";
import { FieldSection, HeadersSection, StackSection } from "./record-content.tsx";
import { ResendDialog } from "./resend-dialog.tsx";
import { ResendLetterDialog } from "./resend-letter-dialog.tsx";
import { openDialog, type View } from "./url-state.ts";

interface RecordDialogProps {
  readonly view: View;
  readonly address: RecordAddress;
  readonly onProduced: () => void;
}

/** Shows one record, or one of the dialogs that resend it. */
export function RecordDialog({ view, address, onProduced }: RecordDialogProps) {
  const { topic, isolation } = view;
  const isWritable = useAppOfTopic(topic) === null;
  const dialog = isWritable ? urlParameter("dialog") : null;
  const isEditing = dialog === "edit";
  const [isWhole, setWhole] = useState(false);
  const { decoders } = view;
  const rendering = isWhole ? "whole" : "detail";
  const query = useQuery(
    "messages.record",
    { topic, isolation, ...address, decoders, rendering },
    { refreshMs: null },
  );
  // A copy is made from the record that was shown first, even if a refresh finds another.
  const topicId = useRef<string>(undefined);
  topicId.current ??= query.data?.topicId;
  const source = { topic, topicId: topicId.current, isolation, ...address };
  const row = query.data?.record;
  const message = row && !("problem" in row) ? row : undefined;
  const isDeadJob = message?.headers.some(({ name }) => name === "__dlq.errors.group");
  const close = () => setUrlParameters({ record: null, dialog: null });
  const onDone = () => {
    close();
    onProduced();
  };
  const handlers = { onDone, onClose: () => openDialog(null) };
  if (message && (dialog === "resend" || isEditing)) {
    if (message.failure && message.failure.topic !== topic) {
      return (
        <ResendLetterDialog source={source} message={message} isEditing={isEditing} {...handlers} />
      );
    }
    if (isEditing)
      return (
        <EditDialog source={source} topic={topic} partition={address.partition} {...handlers} />
      );
    return <ResendDialog source={source} original={message} {...handlers} />;
  }
  const footer = message && (
    <>
      <Button icon={Download} onClick={() => void save(source)}>
        Download
      </Button>
      {isWritable && (
        <>
          <Button icon={Pencil} onClick={() => openDialog("edit")}>
            Edit and resend
          </Button>
          <Button icon={Send} onClick={() => openDialog("resend")}>
            {isDeadJob ? "Retry" : "Resend"}
          </Button>
        </>
      )}
    </>
  );
  const loadWhole = isWhole ? undefined : () => setWhole(true);
  return (
    <Dialog
      title={`Offset ${address.offset} of ${topic}-${address.partition}`}
      footer={footer}
      onClose={close}
      wide
    >
      <QueryView query={query}>
        {({ record }) => <Details row={record} onLoadWhole={loadWhole} />}
      </QueryView>
    </Dialog>
  );
}

function save(source: Input<"messages.recordLine">): Promise<void> {
  return call("messages.recordLine", source).then(
    (line) => download(`${source.topic}-${source.partition}-${source.offset}.jsonl`, [line]),
    (error: unknown) => toast(toApiError(error).message, "danger"),
  );
}

function isComplete({ key, value, headers, headerCount }: Message): boolean {
  const fields = [key, value, ...headers.map((header) => header.value)];
  return headers.length === headerCount && !fields.some((field) => field?.isTruncated);
}

function Details({ row, onLoadWhole }: { row: Row; onLoadWhole: (() => void) | undefined }) {
  if ("problem" in row) return <Notice tone="danger">{row.problem}</Notice>;
  const { timestampMs, failure } = row;
  return (
    <>
      {failure && (
        <Notice tone="neutral">
          <Reason failure={failure} />
        </Notice>
      )}
      <Properties
        items={{
          ...(failure && originOf(failure)),
          "Local time": formatTimestamp(timestampMs),
          Timestamp: timestampMs,
        }}
      />
      {!isComplete(row) && (
        <Notice
          action={
            onLoadWhole && (
              <Button small onClick={onLoadWhole}>
                Load everything
              </Button>
            )
          }
        >
          {onLoadWhole
            ? "This record is large, so only its beginning is shown."
            : "This record is too large to show completely. Download it instead."}
        </Notice>
      )}
      {(row.key || !failure) && (
        <FieldSection label="Key" field={row.key} absent="The record has no key." />
      )}
      <FieldSection
        label="Value"
        field={row.value}
        absent={
          failure
            ? "The dead letter has no value."
            : "The value is null, which makes this record a tombstone."
        }
      />
      {failure?.stack && <StackSection stack={failure.stack} />}
      <HeadersSection content={row} />
    </>
  );
}

function originOf({ topic, group, attempts }: Failure) {
  const show = (text: string) => (text === "" ? undefined : <VisibleText text={text} />);
  return {
    "Original topic": topic ? (
      <a href={link("topicMessages", { topic })}>{show(topic)}</a>
    ) : undefined,
    Group: show(group),
    Attempts: show(attempts),
  };
}
