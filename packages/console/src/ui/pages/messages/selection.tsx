import { X } from "lucide-preact";
import { formatDateTime } from "../../text/format.ts";
import { VisibleText } from "./field.tsx";
import { encodingLabels, select, type View, withoutStart } from "./url-state.ts";

type Selection = Required<Omit<View, "topic" | "decoders" | "columns">>;
/** The text of a part that is in effect, and the parameters that remove it. */
type Part = readonly [text: string | false | undefined, removal: Record<string, string | null>];

/** A field that is added to `View` does not compile until it is described here. */
function partsOf(view: View): Record<keyof Selection, Part> {
  const { key, search, filter, partitions, from, isolation } = view;
  const format = key && key.encoding !== "text" ? ` (${encodingLabels[key.encoding]})` : "";
  const start = typeof from === "object" ? formatDateTime(from.timestampMs) : `offset ${from}`;
  return {
    key: [
      key && `Key ${key.text}${format}`,
      { key: null, keyAs: null, keySchema: null, keyMessage: null },
    ],
    search: [search && `Contains ${search}`, { search: null }],
    filter: [filter && `Filter ${filter}`, { filter: null }],
    partitions: [partitions && `Partitions ${partitions.join(", ")}`, { partition: null }],
    from: [from !== undefined && `From ${start}`, withoutStart],
    isolation: [isolation === "read_uncommitted" && "Uncommitted too", { uncommitted: null }],
  };
}

/** The one description of which records the list, the tail and the export have. */
export function SelectionSummary({ view, isFixed = false }: { view: View; isFixed?: boolean }) {
  const parts = Object.values(partsOf(view)).flatMap(([text, removal]) =>
    text ? { text, removal } : [],
  );
  return (
    <div class="messages-selection" role="group" aria-label="Selection">
      <span class="muted">Selection:</span>
      {parts.length === 0 && "All committed records"}
      {parts.map(({ text, removal }) => (
        <span key={text} class="messages-part">
          <bdi dir="ltr">
            <VisibleText text={text} />
          </bdi>
          {!isFixed && (
            <button type="button" aria-label={`Remove: ${text}`} onClick={() => select(removal)}>
              <X />
            </button>
          )}
        </span>
      ))}
    </div>
  );
}
