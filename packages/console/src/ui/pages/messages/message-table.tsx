import { signal } from "@preact/signals";
import { type ComponentChildren, Fragment } from "preact";
import { useCallback, useEffect, useMemo, useState } from "preact/hooks";
import type { Message, Notices, Row } from "../../../api/messages/model.ts";
import { Badge, Button, type Column, Notice, Table } from "../../components/index.ts";
import { hrefWith, navigate } from "../../routing/location.ts";
import { formatCount, formatTimestamp } from "../../text/format.ts";
import { chosenPaths, isUnread, requestColumns } from "./columns.tsx";
import { InlineField, Reason, typeOf, VisibleText } from "./field.tsx";
import { shownMessages } from "./shown-messages.ts";
import { currentRecord, recordId, select } from "./url-state.ts";

const narrowScreen = matchMedia("(width < 760px)");
const isNarrow = signal(narrowScreen.matches);
narrowScreen.addEventListener("change", ({ matches }) => (isNarrow.value = matches));

const recordHref = (row: Row) => hrefWith({ record: recordId(row) });

/** Makes a cell that stays empty for a batch that cannot be read. */
function ofMessage(cell: (message: Message) => ComponentChildren): Column<Row>["cell"] {
  return (row) => ("problem" in row ? null : cell(row));
}

const positionColumns: readonly Column<Row>[] = [
  {
    id: "time",
    header: "Time",
    width: 208,
    optional: true,
    cell: ofMessage((row) => <span class="messages-time">{formatTimestamp(row.timestampMs)}</span>),
  },
  {
    id: "partition",
    header: "Partition",
    width: 68,
    align: "end",
    optional: true,
    cell: (row) => row.partition,
  },
  {
    id: "offset",
    header: "Offset",
    width: 84,
    align: "end",
    cell: (row) => (
      <a href={recordHref(row)} aria-label={`Offset ${row.offset} of partition ${row.partition}`}>
        {row.offset}
      </a>
    ),
  },
];

const keyColumn: Column<Row> = {
  id: "key",
  header: "Key",
  cell: ofMessage((row) => <InlineField field={row.key} />),
};

const valueColumn: Column<Row> = {
  id: "value",
  header: "Value",
  cell: (row) =>
    "problem" in row ? (
      <>
        <Badge tone="danger">unreadable</Badge> {row.problem}
      </>
    ) : (
      <InlineField field={row.value} absent={row.failure ? "no value" : "tombstone"} />
    ),
};

const typeColumn: Column<Row> = {
  id: "type",
  header: "Type",
  cell: ofMessage(({ value }) => (
    <span class="mono" title={value?.messageName}>
      {typeOf(value)}
    </span>
  )),
};

const reasonColumn: Column<Row> = {
  id: "reason",
  header: "Reason",
  cell: ofMessage(({ failure }) => failure && <Reason failure={failure} />),
};

const attemptsColumn: Column<Row> = {
  id: "attempts",
  header: "Attempts",
  width: 84,
  align: "end",
  optional: true,
  cell: ofMessage(({ failure }) => failure && <VisibleText text={failure.attempts} />),
};

const wrappedValueColumn: Column<Row> = {
  ...valueColumn,
  cell: (row) => <p class="messages-wrapped">{valueColumn.cell(row)}</p>,
};

const headersColumn: Column<Row> = {
  id: "headers",
  header: "Headers",
  width: 80,
  align: "end",
  optional: true,
  cell: ofMessage((row) => <span class="muted">{row.headerCount || ""}</span>),
};

function hasCells(row: Row): row is Message {
  return !("problem" in row) && row.cells !== undefined;
}

function textAt({ cells }: Message, path: string): string {
  return cells?.find(([name]) => name === path)?.[1] ?? "";
}

/** A row without fields, such as a tombstone, shows its whole value across these columns. */
function fieldColumn(path: string, index: number, paths: readonly string[]): Column<Row> {
  const wholeSpan = index === 0 ? paths.length : 0;
  return {
    id: `value.${path}`,
    header: path,
    span: (row) => (hasCells(row) ? 1 : wholeSpan),
    cell: (row) =>
      hasCells(row) ? (
        <bdi class="mono" dir="ltr">
          {isUnread(row, path) ? (
            <span class="muted">Loading…</span>
          ) : (
            <VisibleText text={textAt(row, path)} />
          )}
        </bdi>
      ) : (
        valueColumn.cell(row)
      ),
  };
}

/** Returns the pixels that fit these texts in the monospace font, within limits. */
function widthFor(texts: readonly string[], lengthMax: number): number {
  const longest = Math.max(4, ...texts.map(({ length }) => length));
  return 26 + 7.3 * Math.min(longest, lengthMax);
}

function columnsOf(messages: readonly Message[], paths: readonly string[]): Column<Row>[] {
  const fields = paths.map(fieldColumn).map((column) => {
    const texts = messages.map((each) => textAt(each, column.header));
    return { ...column, width: widthFor([column.header, ...texts], 25) };
  });
  const types = messages.flatMap(({ value }) => typeOf(value) ?? []);
  if (fields.length > 0 && types.length > 0) {
    fields.unshift({ ...typeColumn, width: widthFor(types, 25) });
  }
  if (!messages.some(({ failure }) => failure)) {
    return [
      ...positionColumns,
      keyColumn,
      ...(fields.length > 0 ? fields : [valueColumn, headersColumn]),
    ];
  }
  // The values and reasons of dead letters need the space of the columns that would say nothing.
  const hasPartitions = messages.some(({ partition }) => partition > 0);
  return [
    ...positionColumns.filter(({ id }) => id !== "partition" || hasPartitions),
    ...(messages.some((each) => each.key) ? [keyColumn] : []),
    ...(fields.length > 0
      ? [...fields, { ...reasonColumn, width: 320 }]
      : [wrappedValueColumn, reasonColumn]),
    attemptsColumn,
  ];
}

/** Gives the keys the width that the other columns leave, as far as they need it. */
function withKeyWidth(columns: Column<Row>[], messages: readonly Message[], tableWidth: number) {
  // Most formats have a label in front of the text.
  const keys = messages.map(({ key }) =>
    key?.format === "text" ? key.text : `${key?.format ?? ""} ${typeOf(key) ?? ""}${key?.text}`,
  );
  const valueWidth = widthFor(
    messages.map(({ value }) => value?.text ?? ""),
    40,
  );
  const others = columns.filter((column) => column !== keyColumn);
  const free = others.reduce(
    (left, { width = Math.max(120, valueWidth) }) => left - width,
    tableWidth,
  );
  const width = Math.max(widthFor(keys, 18), Math.min(free, widthFor(keys, Infinity)));
  return columns.map((column) => (column === keyColumn ? { ...column, width } : column));
}

/** On a phone, each part of a record has a line of its own. */
function MessageCard({ row, paths }: { row: Row; paths: readonly string[] }) {
  const message = "problem" in row ? undefined : row;
  const parts = useMemo(() => {
    const values = hasCells(row) && paths.length > 0 ? paths.map(fieldColumn) : [valueColumn];
    if (values[0] !== valueColumn && message?.value?.messageName) values.unshift(typeColumn);
    if (message?.failure?.attempts) values.push(attemptsColumn);
    return (message?.key ? [keyColumn, ...values] : values).map(({ id, header, cell }) => (
      <Fragment key={id}>
        <dt>
          <VisibleText text={header} />
        </dt>
        <dd>{cell(row)}</dd>
      </Fragment>
    ));
  }, [row, paths.join()]);
  return (
    <article class="messages-card">
      <header class="small">
        <a href={recordHref(row)}>
          Offset {row.offset} of partition {row.partition}
        </a>
        {message && <span class="messages-time">{formatTimestamp(message.timestampMs)}</span>}
      </header>
      {message?.failure && <Reason failure={message.failure} />}
      <dl>{parts}</dl>
    </article>
  );
}

export function MessageTable({ rows, empty }: { rows: readonly Row[]; empty: ComponentChildren }) {
  const open = currentRecord();
  const messages = rows.filter((row): row is Message => !("problem" in row));
  useEffect(() => {
    if (messages.length > 0) shownMessages.value = messages;
  }, [messages[0], messages.length]);
  const paths = chosenPaths(messages);
  const unread = paths.filter((path) => messages.some((each) => isUnread(each, path)));
  useEffect(() => requestColumns(unread), [JSON.stringify(unread)]);
  const [width, setWidth] = useState(0);
  const measure = useCallback((element: HTMLElement | null) => {
    const observer = new ResizeObserver(() => setWidth(element?.clientWidth ?? 0));
    if (element) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  if (isNarrow.value && rows.length > 0) {
    return (
      <div>
        {rows.map((row) => (
          <MessageCard key={recordId(row)} row={row} paths={paths} />
        ))}
      </div>
    );
  }
  return (
    <div class="messages-table" ref={measure}>
      <Table
        label="Messages"
        rows={rows}
        columns={withKeyWidth(columnsOf(messages, paths), messages, width)}
        rowKey={recordId}
        empty={empty}
        urlPrefix="table-"
        onRowClick={(row) => navigate(recordHref(row))}
        isSelected={(row) => open !== null && recordId(row) === recordId(open)}
      />
    </div>
  );
}

/** Says why records may be missing from the table. */
export function MissingRecords({ notices }: { notices: Notices | undefined }) {
  if (notices === undefined) return null;
  const { unavailable, heldBackOffsets, filterError } = notices;
  const named = unavailable.slice(0, 10).map(({ partition }) => partition);
  return (
    <>
      {unavailable.length > 0 && (
        <Notice tone="warning">
          The records of {formatCount(unavailable.length, "partition")} are missing (
          {named.join(", ")}
          {unavailable.length > named.length && ", …"}). {unavailable[0]?.reason}
        </Notice>
      )}
      {heldBackOffsets > 0 && (
        <Notice
          action={
            <Button small onClick={() => select({ uncommitted: "1" })}>
              Show uncommitted
            </Button>
          }
        >
          An open transaction hides {formatCount(heldBackOffsets, "offset")} at the end.
        </Notice>
      )}
      {filterError !== null && (
        <Notice tone="warning">
          The filter failed for some records, which do not match: <VisibleText text={filterError} />
        </Notice>
      )}
    </>
  );
}
