import { cli, fromFile } from "@sordini/base/commands";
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
  Warnings,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import { download } from "./download.ts";
import { collectExport } from "./export-result.ts";
import { SelectionSummary } from "./selection.tsx";
import { openDialog, optionsOf, originStart, type View } from "./url-state.ts";

type ExportInput = Input<"messages.export">;

const formats = optionsOf<ExportInput["rendering"]>({ jsonl: "JSON lines", csv: "CSV" });
const recordsMax = 100_000;
const lengthMax = 256 << 20;

/** Saves the records that match. It stays open to say what the file lacks, if anything. */
export function ExportDialog({ view }: { view: View }) {
  const [result, setResult] = useState<Summary | null>(null);
  const finish = (summary: Summary) => {
    if (summary.gaps.length > 0) return setResult(summary);
    toast(`Exported ${formatCount(summary.count, "record")}.`);
    close();
  };
  if (result === null) return <ExportForm view={view} onSaved={finish} />;
  const footer = (
    <Button type="submit" variant="primary">
      Done
    </Button>
  );
  return (
    <Dialog title="The export may be incomplete" footer={footer} onSubmit={close} onClose={close}>
      <p>Exported {formatCount(result.count, "record")}.</p>
      <Warnings sentences={result.gaps} />
    </Dialog>
  );
}

interface Summary {
  readonly count: number;
  readonly gaps: readonly string[];
}

function close(): void {
  openDialog(null);
}

function ExportForm({ view, onSaved }: { view: View; onSaved: (_: Summary) => void }) {
  const [rendering, setRendering] = useState<ExportInput["rendering"]>("jsonl");
  const [limit, setLimit] = useState(String(recordsMax));
  const [count, setCount] = useState<number | null>(null);
  const [error, setError] = useState<ApiError | null>(null);
  const cancellation = useRef(new AbortController()).current;
  useEffect(() => () => cancellation.abort(), []);
  const { topic } = view;
  const name = `${topic}.${rendering}`;
  const run = async () => {
    setError(null);
    setCount(0);
    try {
      const input = { view, start: originStart(), limit: Number(limit), rendering };
      const updates = readStream("messages.export", input, { signal: cancellation.signal });
      const options = { lengthMax, onProgress: setCount };
      const { records, gaps } = await collectExport(updates, options);
      download(name, rendering === "csv" ? csvLines(records as CsvRow[]) : (records as string[]));
      onSaved({ count: records.length, gaps });
    } catch (thrown) {
      setError(toApiError(thrown));
      setCount(null);
    }
  };
  const footer = (
    <>
      <ErrorNotice error={error} />
      <Button onClick={close}>Cancel</Button>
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
      onClose={close}
    >
      <SelectionSummary view={view} isFixed />
      <p>The file has the selected records of all pages, with the oldest first.</p>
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
          max={recordsMax}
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
