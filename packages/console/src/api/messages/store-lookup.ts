import { readFrame, schemaIdHeaders } from "@sordini/schemas/wire";
import { type ChangelogSearch, lookUpKey } from "@sordini/streams/tools";
import type { CallContext } from "../endpoint.ts";
import { EndpointError } from "../failures.ts";
import type { Inspection } from "./inspection.ts";
import { scanMsMax } from "./limits.ts";
import type { Field } from "./model.ts";
import { Scan } from "./scan.ts";
import { takeSnapshot } from "./snapshot.ts";
import type { Content } from "./worker/encode.ts";

/** The most windows that are decoded and sent to the page. */
const windowsMax = 100;

/** Looks up a key in a store of a Streams app. The worker thread searches the changelog. */
export async function lookUpInStore(
  { client, admin, signal }: CallContext,
  inspectionOf: (topic: string | null) => Inspection,
  request: { readonly app: string; readonly store: string; readonly key: Content },
) {
  const inspection = inspectionOf(null);
  const key = await encodeKey(inspection, request.key);
  const timeLimit = AbortSignal.timeout(scanMsMax);
  async function* search({ topic, partition, ...conditions }: ChangelogSearch) {
    const selection = { topic, partitions: [partition], isolation: "read_committed" } as const;
    const { bounds, unavailable } = await takeSnapshot(admin, selection);
    const scan = new Scan({
      ...selection,
      admin,
      inspection,
      direction: "backward",
      ranges: bounds.map(({ start, end }) => ({ partition, from: end, to: start })),
      conditions,
      decoders: { key: "hex", value: "hex" },
      rendering: "raw",
      // Only the newest record of an exact key matters.
      limit: conditions.keyStart === 0 ? 1 : Number.MAX_SAFE_INTEGER,
    });
    while (!scan.isDone) {
      signal.throwIfAborted();
      timeLimit.throwIfAborted();
      yield* await scan.step();
    }
    const [failure] = [...unavailable, ...scan.unavailable];
    if (failure) throw new EndpointError(`Cannot read ${topic}-${partition}. ${failure.reason}`);
  }
  const analyze = inspection.analyzeApp;
  const found = await lookUpKey(client, { ...request, key, search, timeLimit, analyze });
  const shown = found.values.slice(-windowsMax);
  const decoded = new Map<(typeof shown)[number], Field | null>();
  for (const [topic, values] of Map.groupBy(shown, (each) => each.sourceTopic ?? found.topic)) {
    const contents = await inspectionOf(topic).decode(
      values.map(({ bytes, schemaIdHeader }) => {
        return { key: null, value: bytes, headers: [[schemaIdHeaders.value, schemaIdHeader]] };
      }),
    );
    values.forEach((each, index) => decoded.set(each, contents[index]?.value ?? null));
  }
  return {
    ...found,
    stoppedBy: found.stoppedBy ?? (shown.length < found.values.length ? ("size" as const) : null),
    values: shown.map((each) => {
      return { window: each.window, timeMs: each.timeMs, value: decoded.get(each) ?? null };
    }),
  };
}

/** Returns the key as a store has it, which is without a schema id. */
async function encodeKey(inspection: Inspection, content: Content): Promise<Uint8Array> {
  const draft = { key: content, value: { encoding: "none", text: "" }, headers: [] } as const;
  const { key } = (await inspection.encode(draft)).record;
  if (key === null) throw new EndpointError("A lookup needs a key.");
  return content.encoding === "schema" ? (readFrame(key)?.payload ?? key) : key;
}
