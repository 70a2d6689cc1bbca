// These functions define the common kinds of table columns.

import type { LucideIcon } from "lucide-preact";
import { formatNumber, unknownValue } from "../text/format.ts";
import { Button } from "./button.tsx";
import type { Column } from "./table.tsx";

type ColumnLayout = Pick<Column<unknown>, "width" | "optional" | "wideOnly" | "sordiniOnly">;

/** Defines a sortable column of texts, some of which may be missing. */
export function textColumn<Row>(
  header: string,
  textOf: (row: Row) => string | null,
  layout: ColumnLayout = {},
): Column<Row> {
  const cell = (row: Row) => textOf(row) || unknownValue;
  return { id: idOf(header), header, sortBy: textOf, cell, ...layout };
}

export interface NumberColumnOptions extends ColumnLayout {
  /** Default: `formatNumber`. */
  readonly format?: (value: number | null) => string;
}

/** Defines a sortable column of numbers, some of which may be unknown. */
export function numberColumn<Row>(
  header: string,
  valueOf: (row: Row) => number | null | undefined,
  { format = formatNumber, ...layout }: NumberColumnOptions = {},
): Column<Row> {
  const sortBy = (row: Row) => valueOf(row) ?? null;
  const cell = (row: Row) => format(sortBy(row));
  return { id: idOf(header), header, align: "end", width: 100, sortBy, cell, ...layout };
}

export interface RowAction<Row> {
  readonly icon: LucideIcon;
  /** Names the action and the row, because the button has only an icon. */
  readonly label: (row: Row) => string;
  readonly onClick: (row: Row) => void;
  /** Selects the rows that have this button. Default: all rows. */
  readonly appliesTo?: (row: Row) => boolean;
}

/** Defines a table's last column, which has one button for each action. */
export function actionsColumn<Row>(actions: readonly RowAction<Row>[]): Column<Row> {
  const cell = (row: Row) =>
    actions
      .filter(({ appliesTo }) => appliesTo?.(row) ?? true)
      .map((action) => (
        <Button
          key={actions.indexOf(action)}
          small
          variant="ghost"
          icon={action.icon}
          label={action.label(row)}
          onClick={() => action.onClick(row)}
        />
      ));
  const width = 26 + 28 * actions.length;
  return { id: "actions", header: "Actions", hideHeader: true, align: "end", width, cell };
}

function idOf(header: string): string {
  return header.toLowerCase().replace(/\W+/g, "-");
}
