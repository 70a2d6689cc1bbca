import { ArrowDown, ArrowUp, CircleHelp, SearchX } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { isSordini } from "../client/features.ts";
import { useUrlState } from "../routing/location.ts";
import { formatNumber } from "../text/format.ts";
import { Button } from "./button.tsx";
import { SearchField, Toolbar } from "./fields.tsx";
import { EmptyState } from "./states.tsx";
import { filterRows, type SortValue, sortRows } from "./table-rows.ts";
import { Warnings } from "./warnings.tsx";
import "./table.css";

export interface Column<Row> {
  /** Names the column in the URL. */
  readonly id: string;
  readonly header: string;
  readonly cell: (row: Row) => ComponentChildren;
  /** How many columns a row's cell covers, or 0 if an earlier cell covers it. Default: 1. */
  readonly span?: (row: Row) => number;
  /** Makes the column sortable. */
  readonly sortBy?: (row: Row) => SortValue;
  /** In pixels. The columns without a width share the remaining space. */
  readonly width?: number;
  /** Numbers are aligned at the end, and sort in descending order first. */
  readonly align?: "end";
  /** Hides the column when the table is narrow, as on a phone. */
  readonly optional?: boolean;
  /** Hides the column unless the table is wide, so that it is also hidden on a tablet. */
  readonly wideOnly?: boolean;
  /** Hides the column on Kafka, which does not report its values. */
  readonly sordiniOnly?: boolean;
  /** Keeps the header only for screen readers, as for a column of buttons. */
  readonly hideHeader?: boolean;
}

export interface TableProps<Row> {
  /** What the rows are, in the plural: "Topics". It is the table's accessible name. */
  readonly label: string;
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  readonly rowKey: (row: Row) => string | number;
  /** Shown instead of the table if there are no rows at all. */
  readonly empty: ComponentChildren;
  /** Why rows may be missing. With a sentence here, the table never claims that there are none. */
  readonly incomplete?: readonly (string | null)[];
  /** A column's id, with "-" in front for descending order. Default: the order of `rows`. */
  readonly defaultSort?: string;
  /** Adds a filter box, which searches the text that this returns. */
  readonly filterBy?: (row: Row) => string;
  /** More controls beside the filter box. */
  readonly toolbar?: ComponentChildren;
  /** The prefix of the URL parameters `sort` and `filter`, if a view has several tables. */
  readonly urlPrefix?: string;
  /** Lets cells take several lines. Such a table renders all of its rows. */
  readonly wrap?: boolean;
  /** A shortcut for the mouse. The row must also contain a link or a button for the keyboard. */
  readonly onRowClick?: (row: Row) => void;
  readonly isSelected?: (row: Row) => boolean;
}

/** This must match the height of a row in table.css. */
const rowHeight = 40;
/** A table scrolls sideways before its columns without a width become narrower than this. */
const flexibleWidthMin = 120;
const virtualFromRows = 100;
/** Rows are rendered this far beyond the visible ones, and the window moves in steps this large. */
const overscanRows = 10;

/** A table for a flush `Card`. A long one scrolls by itself, and renders only the visible rows. */
export function Table<Row>(props: TableProps<Row>) {
  const { label, filterBy, toolbar, urlPrefix = "", incomplete = [] } = props;
  const isComplete = incomplete.every((sentence) => sentence === null);
  const columns = props.columns.filter(({ sordiniOnly }) => !sordiniOnly || isSordini());
  const [sort, setSort] = useUrlState(`${urlPrefix}sort`, props.defaultSort);
  const [filter, setFilter] = useUrlState(`${urlPrefix}filter`);
  const sortBy = columns.find(({ id }) => sort === id || sort === `-${id}`)?.sortBy;
  const matching = filterBy ? filterRows(props.rows, filterBy, filter) : props.rows;
  const rows = sortBy ? sortRows(matching, sortBy, sort.startsWith("-")) : matching;
  const total = props.rows.length;
  // An acronym such as "ACLs" keeps its capitals.
  const noun = label.replace(/^[A-Z](?![A-Z])/, (initial) => initial.toLowerCase());
  return (
    <div class="table">
      <Warnings sentences={incomplete} />
      {(toolbar || (filterBy && total > 0)) && (
        <Toolbar>
          {filterBy && <SearchField label={`Filter ${noun}`} value={filter} onChange={setFilter} />}
          {toolbar}
          <span class="table-count muted small">
            {rows.length < total && `${formatNumber(rows.length)} of `}
            {formatNumber(total)} {isComplete ? "in total" : "known"}
          </span>
        </Toolbar>
      )}
      {total === 0 && isComplete && props.empty}
      {total === 0 && !isComplete && (
        <EmptyState title={`The ${noun} are unknown`} icon={CircleHelp} />
      )}
      {total > 0 && rows.length === 0 && (
        <EmptyState
          title={`No ${noun} match the filter`}
          icon={SearchX}
          action={<Button onClick={() => setFilter("")}>Clear filter</Button>}
        />
      )}
      {rows.length > 0 && (
        <ScrollingTable
          {...props}
          key={filter}
          columns={columns}
          rows={rows}
          sort={sort}
          onSort={setSort}
        />
      )}
    </div>
  );
}

interface Sorting {
  readonly sort: string;
  readonly onSort: (sort: string) => void;
}

// Scrolling changes only this component's state, so it does not sort the rows again.
function ScrollingTable<Row>(props: TableProps<Row> & Sorting) {
  const { label, rows, columns, rowKey, wrap = false, sort, onSort } = props;
  const [scrolledSteps, setScrolledSteps] = useState(0);
  const isVirtual = !wrap && rows.length > virtualFromRows;
  const count = isVirtual ? Math.ceil(screen.height / rowHeight) + 3 * overscanRows : rows.length;
  const first = Math.max(0, Math.min((scrolledSteps - 1) * overscanRows, rows.length - count));
  const shown = rows.slice(first, first + count);
  const columnsWidth = columns.reduce((sum, { width = flexibleWidthMin }) => sum + width, 0);
  return (
    <div
      class={isVirtual ? "table-scroller virtual" : "table-scroller"}
      tabIndex={0}
      role="group"
      aria-label={label}
      onScroll={({ currentTarget }) =>
        setScrolledSteps(Math.floor(currentTarget.scrollTop / rowHeight / overscanRows))
      }
    >
      <table
        class={wrap ? "wrap" : ""}
        style={{ "--columns-width": `${columnsWidth}px` }}
        aria-label={label}
        aria-rowcount={rows.length + 1}
      >
        <thead>
          <tr aria-rowindex={1}>
            {columns.map((column) => (
              <HeaderCell key={column.id} column={column} sort={sort} onSort={onSort} />
            ))}
          </tr>
        </thead>
        <tbody>
          <Spacer rows={first} />
          {shown.map((row, index) => (
            <BodyRow key={rowKey(row)} table={props} row={row} index={first + index} />
          ))}
          <Spacer rows={rows.length - first - shown.length} />
        </tbody>
      </table>
    </div>
  );
}

function HeaderCell<Row>({ column, sort, onSort }: Sorting & { column: Column<Row> }) {
  const { id, header, width } = column;
  const [ascending, descending] = [id, `-${id}`];
  const [initial, reversed] = column.align ? [descending, ascending] : [ascending, descending];
  const direction = sort === ascending ? "ascending" : "descending";
  const isSorted = sort === ascending || sort === descending;
  return (
    <th
      scope="col"
      class={classesOf(column)}
      style={{ width: width && `${width}px` }}
      aria-sort={isSorted ? direction : undefined}
    >
      {column.sortBy ? (
        <button type="button" onClick={() => onSort(sort === initial ? reversed : initial)}>
          {header}
          {isSorted && (sort === ascending ? <ArrowUp /> : <ArrowDown />)}
        </button>
      ) : (
        <span class={column.hideHeader ? "visually-hidden" : ""}>{header}</span>
      )}
    </th>
  );
}

function BodyRow<Row>({ table, row, index }: { table: TableProps<Row>; row: Row; index: number }) {
  const { columns, onRowClick, isSelected } = table;
  const onClick = ({ target }: MouseEvent) => {
    const isOnControl = (target as Element).closest("a, button, input, label, dialog") !== null;
    if (!isOnControl && getSelection()?.type !== "Range") onRowClick?.(row);
  };
  return (
    <tr
      class={onRowClick ? "clickable" : ""}
      aria-rowindex={index + 2}
      aria-current={isSelected?.(row) || undefined}
      onClick={onClick}
    >
      {columns
        .filter(({ span }) => span?.(row) !== 0)
        .map((column) => (
          <td
            key={column.id}
            colSpan={column.span?.(row)}
            class={classesOf(column)}
            onMouseEnter={revealClippedText}
          >
            {column.cell(row)}
          </td>
        ))}
    </tr>
  );
}

/** Takes the space of the rows that are not rendered. */
function Spacer({ rows }: { rows: number }) {
  return rows > 0 ? <tr aria-hidden="true" style={{ height: `${rows * rowHeight}px` }} /> : null;
}

function classesOf<Row>({ align, optional, wideOnly }: Column<Row>): string {
  return [align, optional && "optional", wideOnly && "wide-only"].filter(Boolean).join(" ");
}

function revealClippedText({ currentTarget: cell }: { currentTarget: HTMLElement }): void {
  cell.title = cell.scrollWidth > cell.clientWidth ? cell.innerText.slice(0, 1000) : "";
}
