import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import { Button, CodeBlock, Dialog, Notice, QueryView } from "../../components/index.ts";
import { useUrlState } from "../../routing/location.ts";
import { formatDateTime } from "../../text/format.ts";
import { type Content, ContentField } from "../messages/content-field.tsx";
import { FieldSection } from "../messages/record-content.tsx";
import { encodingLabels } from "../messages/url-state.ts";

const { none: _, ...keyEncodings } = encodingLabels;

const limitAdvice = {
  time:
    "The changelog is too long to search here, so values may be missing. " +
    "The command sordini streams get can search for longer.",
  size: "The key has more windows than are shown here.",
};

interface LookupDialogProps {
  readonly app: string;
  readonly store: string;
  readonly onClose: () => void;
}

/** Asks for a key, and shows its committed value or its open windows. */
export function LookupDialog({ app, store, onClose }: LookupDialogProps) {
  const [sharedKey, shareKey] = useUrlState("key");
  const [draft, setDraft] = useState<Content>({ encoding: "text", text: sharedKey });
  const [key, setKey] = useState(sharedKey === "" ? null : draft);
  const query = useQuery("apps.lookUp", key && { app, store, key }, { refreshMs: null });
  const lookUp = () => {
    setKey(draft);
    shareKey(draft.encoding === "text" ? draft.text : "");
    query.refresh();
  };
  // A line break would become part of the key, so it takes Shift.
  const submitOnEnter = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    if (!(event.target instanceof HTMLTextAreaElement)) return;
    event.preventDefault();
    lookUp();
  };
  const footer = (
    <Button type="submit" variant="primary">
      Look up
    </Button>
  );
  return (
    <Dialog
      title={`Look up a key in ${store}`}
      footer={footer}
      onSubmit={lookUp}
      onClose={onClose}
      wide
    >
      <div onKeyDown={submitOnEnter}>
        <ContentField
          label="Key"
          topic=""
          content={draft}
          encodings={keyEncodings}
          onChange={(changes) => setDraft({ ...draft, ...changes })}
        />
      </div>
      {key && <QueryView query={query}>{(found) => <Values found={found} />}</QueryView>}
      {key?.encoding === "text" && (
        <CodeBlock label="command" text={cli("streams get", [app, store, key.text])} />
      )}
    </Dialog>
  );
}

function Values({ found: { values, stoppedBy, warnings } }: { found: Output<"apps.lookUp"> }) {
  const notices = stoppedBy === null ? warnings : [...warnings, limitAdvice[stoppedBy]];
  return (
    <>
      {notices.map((notice) => (
        <Notice key={notice} tone="warning">
          {notice}
        </Notice>
      ))}
      {values.length === 0 && stoppedBy === null && (
        <Notice tone="info">The store has no value and no open window for this key.</Notice>
      )}
      {values.map((each, index) => (
        <FieldSection key={index} label={labelOf(each)} field={each.value} absent="It is null." />
      ))}
    </>
  );
}

function labelOf({ window, timeMs }: Output<"apps.lookUp">["values"][number]): string {
  if (window) return `${formatDateTime(window.startMs)} to ${formatDateTime(window.endMs)}`;
  return timeMs === null ? "Value" : `Value at event time ${formatDateTime(timeMs)}`;
}
