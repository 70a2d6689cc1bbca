import { KeyRound, Radio, RefreshCw } from "lucide-preact";
import { useState } from "preact/hooks";
import {
  Button,
  CheckboxField,
  SearchField,
  SelectField,
  TextField,
  Toolbar,
} from "../../components/index.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { formatDateTime } from "../../text/format.ts";
import {
  checkParameters,
  currentOrigin,
  decoderLabels,
  numberOf,
  openDialog,
  optionsOf,
  originLabels,
  select,
  type View,
} from "./url-state.ts";

interface ControlsProps {
  readonly view: View;
  readonly limit: number;
  readonly isLive: boolean;
  readonly typed: ReturnType<typeof useTypedParameters>;
  readonly onRefresh: () => void;
}

const pageSizes = ["25", "50", "100", "500"].map((size) => ({ value: size, label: size }));

/** Choices apply at once. Typed text applies on Enter, because a search can be expensive. */
export function Controls({ view, limit, isLive, typed, onRefresh }: ControlsProps) {
  const { bind, apply } = typed;
  const origin = currentOrigin();
  const submit = (event: Event) => {
    event.preventDefault();
    if (apply()) onRefresh();
  };
  const startAt = (from: string) => {
    const time = from === "time" ? String(Date.now() - 3_600_000) : null;
    apply({ from: from === "newest" ? null : from, offset: from === "offset" ? "0" : null, time });
  };
  return (
    <form class="stack messages-controls" role="search" onSubmit={submit}>
      <Toolbar>
        <SearchField label="Search keys, values and headers" {...bind("search")} />
        <div class="messages-filter">
          <TextField
            label="Filter expression"
            hideLabel
            mono
            placeholder='Filter, such as value.status == "late"'
            {...bind("filter")}
          />
        </div>
        <Button type="submit" icon={RefreshCw}>
          Apply
        </Button>
        <Button icon={KeyRound} onClick={() => openDialog("key")}>
          Look up key
        </Button>
        <Button icon={Radio} onClick={() => apply({ live: isLive ? null : "1" })}>
          {isLive ? "Stop live tail" : "Live tail"}
        </Button>
        <OptionsToggle />
      </Toolbar>
      <Toolbar>
        {!isLive && (
          <SelectField
            label="Start at"
            value={origin}
            options={optionsOf(originLabels)}
            onChange={startAt}
          />
        )}
        {origin === "offset" && <TextField label="Offset" {...bind("offset")} />}
        {origin === "time" && (
          <TextField label="Local time" type="datetime-local" step={1} {...bind("time")} />
        )}
        <TextField label="Partitions" placeholder="All, or 0, 3-5" {...bind("partition")} />
        <DisplayOptions view={view} limit={limit} isLive={isLive} />
      </Toolbar>
      <FilterHelp />
    </form>
  );
}

/** On a phone, the stylesheet hides the second toolbar until this is expanded. */
function OptionsToggle() {
  const [isOpen, setOpen] = useState(false);
  return (
    <div class={isOpen ? "messages-options" : "messages-options collapsed"}>
      <Button onClick={() => setOpen(!isOpen)}>{isOpen ? "Less" : "More"}</Button>
    </div>
  );
}

/** Holds the text of the fields until `apply` moves it into the URL. */
export function useTypedParameters() {
  const applied = typedParameters();
  const base = JSON.stringify([applied, urlParameter("key")]);
  const [draft, setDraft] = useState({ base, typed: applied });
  if (draft.base !== base) setDraft({ base, typed: applied });
  const typed = draft.base === base ? draft.typed : applied;
  // The field has no milliseconds, so a time that was not edited is taken from the URL.
  const time = typed.time === applied.time ? urlParameter("time") : String(Date.parse(typed.time));
  const parameters: Record<string, string | null> = { ...typed, time };
  const errors: Record<string, string | null> = checkParameters((name) => parameters[name] ?? null);
  const bind = (name: keyof typeof typed) => ({
    value: typed[name],
    error: errors[name],
    onChange: (value: string) => setDraft({ base, typed: { ...typed, [name]: value } }),
  });
  /** Returns false, and applies nothing, if a field that is still needed is invalid. */
  const apply = (changes: Readonly<Record<string, string | null>> = {}) => {
    const isValid = Object.entries(errors).every(([name, error]) => !error || name in changes);
    if (!isValid) return false;
    setDraft({ base, typed: applied });
    select({ ...parameters, ...changes });
    return true;
  };
  return { bind, apply, isPending: JSON.stringify(typed) !== JSON.stringify(applied) };
}

function typedParameters() {
  const text = (name: string) => urlParameter(name) ?? "";
  const timeMs = numberOf("time");
  return {
    search: text("search"),
    filter: text("filter"),
    partition: text("partition"),
    offset: text("offset"),
    time: timeMs === undefined ? "" : formatDateTime(timeMs).replace(" ", "T"),
  };
}

function DisplayOptions({ view, limit, isLive }: Omit<ControlsProps, "typed" | "onRefresh">) {
  const decoder = (side: "key" | "value") => ({
    value: view.decoders[side],
    options: optionsOf(decoderLabels),
    onChange: (name: string) =>
      setUrlParameters({ [`${side}Decoder`]: name === "auto" ? null : name }),
  });
  return (
    <>
      <SelectField label="Key decoder" {...decoder("key")} />
      <SelectField label="Value decoder" {...decoder("value")} />
      {!isLive && (
        <SelectField
          label="Page size"
          value={String(limit)}
          options={pageSizes}
          onChange={(size) => setUrlParameters({ limit: size })}
        />
      )}
      <CheckboxField
        label="Uncommitted and aborted"
        value={view.isolation === "read_uncommitted"}
        onChange={(isOn) => select({ uncommitted: isOn ? "1" : null })}
      />
    </>
  );
}

const filterExamples = [
  'value.customer.id == 9007199254740993 && key != "test"',
  'value.items.exists(item, item.sku.matches("^A-[0-9]+$"))',
  'headers["source"].startsWith("billing") || value == null',
];

function FilterHelp() {
  return (
    <details class="messages-help small">
      <summary class="muted">How to write a filter</summary>
      <p>
        A filter is written in the Common Expression Language (CEL). It can use the decoded{" "}
        <code>key</code> and <code>value</code>, <code>headers</code>, <code>partition</code>,{" "}
        <code>offset</code> and <code>timestampMs</code>. Regular expressions have RE2 syntax.
        Numbers and times in text compare by their value. To compute with text, write{" "}
        <code>int(value.cents)</code>.
      </p>
      <pre>{filterExamples.join("\n")}</pre>
    </details>
  );
}
