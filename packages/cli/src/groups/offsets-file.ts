import { quoted } from "@sordini/base";
import type { TopicPartition } from "@sordini/client";
import { UserError } from "../errors.ts";

type GivenOffset = TopicPartition & { readonly offset: number };

/**
 * Parses the `topic,partition,offset` lines of `kafka-consumer-groups.sh --export`, or the output
 * of `sordini group lag -o json`. Throws a UserError that names the file and the line.
 */
export async function parseOffsets(
  text: string,
  { file }: { readonly file: string },
): Promise<GivenOffset[]> {
  try {
    const offsets = text.trimStart().startsWith("[") ? parseJson(text) : await parseCsv(text);
    if (offsets.length === 0) throw new SyntaxError("the file contains no offsets");
    return offsets;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new UserError(`${file}: ${error.message}`);
  }
}

const columnNames = ["topic", "partition", "offset"];

/** A header is optional. It may order the columns differently, and may follow a title. */
async function parseCsv(text: string): Promise<GivenOffset[]> {
  const { default: papa } = await import("papaparse");
  // No cell spans lines, and a title would mislead the search for the whole file's separator.
  const rows = text.split(/\r\n|\n|\r/).flatMap((line, index) => {
    const cells = line === "" ? [] : (papa.parse<string[]>(line).data[0] ?? []);
    const trimmed = cells.map((cell) => cell.trim());
    return trimmed.join("") === "" ? [] : [{ line: index + 1, cells: trimmed }];
  });
  const namesIn = (cells: string[]) => cells.map((cell) => cell.toLowerCase());
  const header = rows.find(({ cells }) =>
    columnNames.every((name) => namesIn(cells).includes(name)),
  );
  const names = header === undefined ? columnNames : namesIn(header.cells);
  return rows.flatMap(({ line, cells }) => {
    const [topic = "", partition = "", offset = ""] = columnNames.map(
      (name) => cells[names.indexOf(name)],
    );
    const isTitle = header !== undefined && line < header.line && !/^\d+$/.test(partition);
    if (isTitle || line === header?.line) return [];
    if (offset === "" || cells.slice(names.length).join("") !== "") {
      const example = "as in orders,0,1200 (the output of `group lag -o json` also works)";
      throw new SyntaxError(
        `line ${line} is not TOPIC,PARTITION,OFFSET, ${example}. ` +
          "A title or other columns need a header with these three names.",
      );
    }
    const invalid = [partition, offset].find((cell) => !/^\d+$/.test(cell));
    if (invalid !== undefined) {
      throw new SyntaxError(
        `line ${line} has ${quoted(invalid)} instead of a number in plain digits, such as 1200`,
      );
    }
    if (!/^[\w.-]+$/.test(topic)) {
      throw new SyntaxError(`line ${line} has ${quoted(topic)}, which is not a topic's name`);
    }
    return [{ topic, partition: Number(partition), offset: Number(offset) }];
  });
}

function parseJson(text: string): GivenOffset[] {
  return (JSON.parse(text) as (Record<string, unknown> | null)[]).flatMap((item, index) => {
    const { topic, partition, offset } = item ?? {};
    if (offset === null) return []; // The partition is assigned but has no committed offset.
    if (typeof topic === "string" && typeof partition === "number" && typeof offset === "number") {
      return [{ topic, partition, offset }];
    }
    throw new SyntaxError(`item ${index + 1} is not like {"topic":"a","partition":0,"offset":12}`);
  });
}
