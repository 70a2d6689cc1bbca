import { useState } from "preact/hooks";
import { Button, Dialog } from "../../components/index.ts";
import { type Content, ContentField } from "./content-field.tsx";
import { encodingLabels, openDialog, select, type View } from "./url-state.ts";

const { none: _, ...keyEncodings } = encodingLabels;

/** Asks for a key, and then shows only the records that have it. */
export function KeyDialog({ view }: { view: View }) {
  const [key, setKey] = useState<Content>(view.key ?? { encoding: "text", text: "" });
  const lookUp = () => {
    openDialog(null);
    const cleared = ["from", "offset", "time", "partition", "search", "filter", "live"];
    select({
      ...Object.fromEntries(cleared.map((name) => [name, null])),
      key: key.text,
      keyAs: key.encoding === "text" ? null : key.encoding,
      keySchema: key.encoding === "schema" ? String(key.schemaId ?? "") : null,
      keyMessage: key.encoding === "schema" ? (key.messageName ?? null) : null,
    });
  };
  const footer = (
    <Button type="submit" variant="primary" disabled={key.text === ""}>
      Look up
    </Button>
  );
  return (
    <Dialog
      title="Look up a key"
      footer={footer}
      onSubmit={lookUp}
      onClose={() => openDialog(null)}
    >
      <ContentField
        label="Key"
        topic={view.topic}
        content={key}
        encodings={keyEncodings}
        onChange={(changes) => setKey({ ...key, ...changes })}
      />
      <p class="muted">
        This searches every partition, starting with the latest record. A key matches whichever
        version of its schema it was written with.
      </p>
    </Dialog>
  );
}
