import { signal } from "@preact/signals";
import { Columns3 } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Message } from "../../../api/messages/model.ts";
import { Button, CheckboxField, Dialog, TextField } from "../../components/index.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { shownMessages } from "./shown-messages.ts";
import { openDialog } from "./url-state.ts";

const automaticColumnsMax = 5;
const choicesMax = 200;

/** The columns for which the previews of wide records have to be read again. */
export const requestedColumns = signal<string[]>([]);

/** Returns whether a record may have a field that its preview lacks. */
export function isUnread({ cells, hasMoreCells }: Message, path: string): boolean {
  return hasMoreCells === true && !cells?.some(([name]) => name === path);
}

export function requestColumns(paths: readonly string[]): void {
  const added = paths.filter((path) => !requestedColumns.peek().includes(path));
  if (added.length === 0) return;
  requestedColumns.value = [...requestedColumns.peek(), ...added].slice(-choicesMax);
}

/** Returns the paths of the fields to show as columns. Without any, the whole value is shown. */
export function chosenPaths(messages: readonly Message[]): string[] {
  const chosen = urlParameter("columns");
  if (chosen !== null)
    return chosen.split(",").filter(Boolean).slice(0, choicesMax).map(unescapePath);
  const values = messages.filter(({ value }) => value !== null);
  const isStructured = 2 * values.filter(({ cells }) => cells).length > values.length;
  // The reason of a dead letter needs the space.
  if (!isStructured || messages.some(({ failure }) => failure)) return [];
  return pathsOf(messages).slice(0, automaticColumnsMax);
}

/** Lists the fields that the records have, with those that are rare or mostly null last. */
function pathsOf(messages: readonly Message[]): string[] {
  const counts = new Map<string, number>();
  for (const { cells = [] } of messages) {
    for (const [path, text] of cells)
      counts.set(path, (counts.get(path) ?? 0) + Number(text !== "null" && text !== ""));
  }
  const rarity = (path: string) => Number((counts.get(path) ?? 0) < messages.length / 4);
  return [...counts.keys()].sort((a, b) => rarity(a) - rarity(b)).slice(0, choicesMax);
}

/** The button and the dialog with which the user chooses fields. */
export function ColumnPicker() {
  const chosen = chosenPaths(shownMessages.value);
  const all = [...new Set([...pathsOf(shownMessages.value), ...chosen])];
  if (all.length === 0) return null;
  const choose = (paths: string[]) => setUrlParameters({ columns: paths.map(escapePath).join() });
  const close = () => openDialog(null);
  const footer = (
    <>
      <Button onClick={() => choose([])}>Clear all</Button>
      <Button variant="primary" onClick={close}>
        Done
      </Button>
    </>
  );
  return (
    <>
      <Button small icon={Columns3} onClick={() => openDialog("columns")}>
        Fields: {chosen.length} of {all.length}
      </Button>
      {urlParameter("dialog") === "columns" && (
        <Dialog title="Fields as columns" footer={footer} onClose={close}>
          <p class="muted">If no field is chosen, the list shows the whole value.</p>
          {(all.length >= choicesMax || shownMessages.value.some((each) => each.hasMoreCells)) && (
            <OtherField onAdd={(path) => choose([...new Set([...chosen, path])])} />
          )}
          <div class="messages-choices">
            {all.map((path) => (
              <CheckboxField
                key={path}
                label={path}
                value={chosen.includes(path)}
                onChange={(isOn) =>
                  choose(isOn ? [...chosen, path] : chosen.filter((each) => each !== path))
                }
              />
            ))}
          </div>
        </Dialog>
      )}
    </>
  );
}

function OtherField({ onAdd }: { onAdd: (path: string) => void }) {
  const [path, setPath] = useState("");
  const add = () => {
    onAdd(path);
    setPath("");
  };
  return (
    <div class="stack">
      <TextField
        label="Another field"
        hint="These records have more fields than are listed. Type a path such as user.name."
        value={path}
        onChange={setPath}
        mono
      />
      <div>
        <Button small disabled={path === ""} onClick={add}>
          Add field
        </Button>
      </div>
    </div>
  );
}

/** Commas separate the paths in the URL, but a field's name may contain one too. */
function escapePath(path: string): string {
  return path.replaceAll(/[%,]/g, encodeURIComponent);
}

function unescapePath(text: string): string {
  return text.replaceAll(/%2[5C]/g, decodeURIComponent);
}
