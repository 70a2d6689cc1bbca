import { byteOrderMark, type CsvRow, CsvTable } from "@sordini/search/csv";
import { useEffect, useRef, useState } from "preact/hooks";
import { type Input, readStream } from "../../client/calls.ts";
import { type ApiError, toApiError } from "../../client/http.ts";
import {
  Button,
  CodeBlock,
  Dialog,
  ErrorNotice,
  FieldRow,
  SegmentedField,
  TextField,
  toast,
} from "../../components/index.ts";
import { cli, fromFile } from "../../text/cli.ts";
import { formatCount } from "../../text/format.ts";
import { download } from "./download.ts";
import { openDialog, optionsOf, originStart, type PageInput } from "./url-state.ts";

type ExportInput = Input<"messages.export">;

const formats = optionsOf<ExportInput["rendering"]>({ jsonl: "JSON lines", csv: "CSV" });
/** The browser holds the whole file, so an export ends at this many characters. */
const lengthMax = 256 << 20;

export function ExportDialog({ request }: { request: PageInput }) {
  const [rendering, setRendering] = useState<ExportInput["rendering"]>("jsonl");
  const [limit, setLimit] = useState("1000");
  const [count, setCount] = useState<number | null>(null);
  const [error, setError] = useState<ApiError | null>(null);
  const cancellation = useRef(new AbortController()).current;
  useEffect(() => () => cancellation.abort(), []);
  const { topic } = request.view;
  const name = `${topic}.${rendering}`;
  const run = async () => {
    setError(null);
    setCount(0);
    try {
      const input = { ...request, start: originStart(), limit: Number(limit), rendering };
      const { records, warning } = await collect(input, cancellation.signal, setCount);
      download(name, rendering === "csv" ? csvLines(records as CsvRow[]) : (records as string[]));
      toast(
        `Exported ${formatCount(records.length, "record")}. ${warning}`,
        warning ? "warning" : "success",
      );
      openDialog(null);
    } catch (thrown) {
      setError(toApiError(thrown));
      setCount(null);
    }
  };
  const footer = (
    <>
      <ErrorNotice error={error} />
      <Button onClick={() => openDialog(null)}>Cancel</Button>
      <Button type="submit" variant="primary" isBusy={count !== null}>
        {count === null ? "Export" : `Read ${formatCount(count, "record")}`}
      </Button>
    </>
  );
  return (
    <Dialog
      title="Export records"
      footer={footer}
      onSubmit={() => count === null && void run()}
      onEdit={() => setError(null)}
      onClose={() => openDialog(null)}
    >
      <p>
        The export starts where the first page starts, and has the same partitions, search and
        filter. The file lists the oldest record first.
      </p>
      <FieldRow>
        <SegmentedField
          label="Format"
          value={rendering}
          options={formats}
          onChange={setRendering}
        />
        <TextField
          label="Record limit"
          type="number"
          min={1}
          max={100_000}
          required
          value={limit}
          onChange={setLimit}
        />
      </FieldRow>
      <FormatHelp rendering={rendering} topic={topic} name={name} />
    </Dialog>
  );
}

function FormatHelp({ rendering, topic, name }: Record<"rendering" | "topic" | "name", string>) {
  return rendering === "csv" ? (
    <p class="muted">
      CSV has a column for each field. A cell that a spreadsheet would run as a formula gets an
      apostrophe in front.
    </p>
  ) : (
    <div class="field">
      <span class="muted">JSON lines have the exact bytes. To produce them again, run:</span>
      <CodeBlock
        label="command"
        text={fromFile(name, cli("produce", [topic], { input: "jsonl" }))}
      />
    </div>
  );
}

function csvLines(rows: readonly CsvRow[]): string[] {
  const table = new CsvTable(rows);
  return [byteOrderMark + table.header(), ...rows.map((row) => table.line(row))];
}

/** Returns the records in the order of their offsets, and a sentence if some are missing. */
async function collect(
  input: ExportInput,
  signal: AbortSignal,
  onProgress: (count: number) => void,
) {
  const records: (string | CsvRow)[] = [];
  let length = 0;
  let warning = "";
  let isBackward = false;
  const updates = readStream("messages.export", input, { signal });
  for await (const { rows, direction, unavailable, status, filterError } of updates) {
    records.push(...rows);
    length += JSON.stringify(rows).length;
    isBackward = direction === "backward";
    onProgress(records.length);
    warning = [
      unavailable.length > 0 &&
        `${formatCount(unavailable.length, "partition")} could not be read.`,
      filterError !== null && `The filter failed for some records: ${filterError}.`,
      status === "full" && "The record limit was reached, so there may be more.",
      length >= lengthMax &&
        `The file ends at ${lengthMax >> 20} MiB. Use sordini consume for more.`,
    ]
      .filter(Boolean)
      .join(" ");
    if (length >= lengthMax) break;
  }
  return { records: isBackward ? records.reverse() : records, warning };
}
