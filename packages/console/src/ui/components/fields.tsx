// Every field has a label, and reports its value instead of an event. A form validates its fields
// with the browser's own rules (`required`, `min`, `max` and `pattern`) before it submits.
//
// All fields listen to `input`, not `change`. A form may render again on `input`, which would
// revert to the old value before the later `change` event could read the new one.

import { Search } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useId, useState } from "preact/hooks";
import { applyShownEdit, withLineFeeds } from "../text/line-breaks.ts";
import "./fields.css";

export interface FieldProps<Value> {
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
  /** Keeps the label only for screen readers, as in a toolbar. */
  readonly hideLabel?: boolean;
  readonly hint?: ComponentChildren;
  /** What is wrong with the value. It replaces the hint. */
  readonly error?: string | null | undefined;
  readonly required?: boolean;
  readonly disabled?: boolean;
  /** Takes the focus when its dialog opens. */
  readonly autofocus?: boolean;
}

export interface TextFieldProps extends FieldProps<string> {
  /** The value is a string for every type, so that a half-typed number stays as it is. */
  readonly type?: "text" | "password" | "number" | "datetime-local";
  readonly placeholder?: string;
  readonly min?: number;
  readonly max?: number;
  readonly step?: number | "any";
  readonly pattern?: string;
  readonly autocomplete?: string;
  readonly mono?: boolean;
  /** Values that the browser offers while the user types. */
  readonly suggestions?: readonly string[];
}

export function TextField(props: TextFieldProps) {
  const { placeholder, min, max, step, pattern, mono, suggestions } = props;
  const control = useControl(props);
  // Preact's declarations accept only one input type at a time.
  const type = (props.type ?? "text") as "text";
  const listId = suggestions && `${control.id}-suggestions`;
  return (
    <Field {...props} id={control.id}>
      <input
        {...control}
        class={mono ? "control mono" : "control"}
        type={type}
        value={props.value}
        placeholder={placeholder}
        min={min}
        max={max}
        step={step}
        pattern={pattern}
        list={listId}
        autocomplete={props.autocomplete ?? "off"}
        autocapitalize="off"
        spellcheck={false}
        onInput={(event) => props.onChange(event.currentTarget.value)}
      />
      {suggestions && (
        <datalist id={listId}>
          {suggestions.map((value) => (
            <option key={value} value={value} />
          ))}
        </datalist>
      )}
    </Field>
  );
}

/** A field for the name of anything. Spaces around the name are not part of its value. */
export function NameField({ value, onChange, ...props }: TextFieldProps) {
  const [typed, setTyped] = useState(value);
  const edit = (text: string) => {
    setTyped(text);
    onChange(text.trim());
  };
  return <TextField {...props} value={typed.trim() === value ? typed : value} onChange={edit} />;
}

/** A field for code, such as a record or a schema. It keeps carriage returns. */
export function TextAreaField(props: FieldProps<string> & { rows?: number; placeholder?: string }) {
  const control = useControl(props);
  return (
    <Field {...props} id={control.id}>
      <textarea
        {...control}
        class="control mono"
        value={withLineFeeds(props.value)}
        rows={props.rows ?? 6}
        placeholder={props.placeholder}
        spellcheck={false}
        onInput={({ currentTarget: { value, selectionEnd } }) =>
          props.onChange(applyShownEdit(props.value, value, selectionEnd))
        }
      />
    </Field>
  );
}

export interface ChoiceProps<Value extends string> extends FieldProps<Value> {
  readonly options: readonly { readonly value: Value; readonly label: string }[];
}

export function SelectField<Value extends string>(props: ChoiceProps<Value>) {
  const control = useControl(props);
  return (
    <Field {...props} id={control.id}>
      <select
        {...control}
        class="control"
        value={props.value}
        onInput={(event) => props.onChange(event.currentTarget.value as Value)}
      >
        {props.options.map(({ value, label }) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </Field>
  );
}

/** A choice between a few options that are all visible. */
export function SegmentedField<Value extends string>(props: ChoiceProps<Value>) {
  const id = useId();
  return (
    <div class="field">
      <span id={id} class={props.hideLabel ? "visually-hidden" : "field-label"}>
        {props.label}
      </span>
      <div class="segments" role="radiogroup" aria-labelledby={id}>
        {props.options.map(({ value, label }) => (
          <label key={value}>
            <input
              type="radio"
              name={id}
              checked={value === props.value}
              disabled={props.disabled}
              onInput={() => props.onChange(value)}
            />
            {label}
          </label>
        ))}
      </div>
      <FieldMessage {...props} id={id} />
    </div>
  );
}

export function CheckboxField(props: FieldProps<boolean>) {
  const control = useControl(props);
  return (
    <div class="field">
      <label class="checkbox">
        <input
          {...control}
          type="checkbox"
          checked={props.value}
          onInput={(event) => props.onChange(event.currentTarget.checked)}
        />
        {props.label}
      </label>
      <FieldMessage {...props} id={control.id} />
    </div>
  );
}

/** A search box whose label is its placeholder. The "/" key moves the focus to the first one. */
export function SearchField(props: Pick<FieldProps<string>, "label" | "value" | "onChange">) {
  return (
    <div class="search-field">
      <Search />
      <input
        class="control"
        type="search"
        aria-label={props.label}
        placeholder={props.label}
        value={props.value}
        spellcheck={false}
        onInput={(event) => props.onChange(event.currentTarget.value)}
      />
    </div>
  );
}

/** Puts the fields of a form side by side, with equal widths. */
export function FieldRow({ children }: { children: ComponentChildren }) {
  return <div class="field-row">{children}</div>;
}

/** A row of fields and buttons that wraps on a narrow screen. */
export function Toolbar({ children }: { children: ComponentChildren }) {
  return <div class="toolbar">{children}</div>;
}

type Description = Omit<FieldProps<unknown>, "value" | "onChange">;

function useControl({ hint, error, required, disabled, autofocus }: Description) {
  const id = useId();
  return {
    id,
    required,
    disabled,
    autofocus,
    "aria-invalid": Boolean(error),
    "aria-describedby": error || hint ? `${id}-message` : undefined,
  };
}

function Field(props: Description & { id: string; children: ComponentChildren }) {
  return (
    <div class="field">
      <label for={props.id} class={props.hideLabel ? "visually-hidden" : "field-label"}>
        {props.label}
      </label>
      {props.children}
      <FieldMessage {...props} />
    </div>
  );
}

function FieldMessage({ id, hint, error }: Description & { id: string }) {
  if (!error && !hint) return null;
  return (
    <p id={`${id}-message`} class={error ? "field-error small" : "muted small"}>
      {error || hint}
    </p>
  );
}
