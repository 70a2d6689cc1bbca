import { encodeCommitNote } from "@sordini/model";
import { expect, test, vi } from "vitest";
import { sendWithOrigins, splitMetadata } from "../../src/cluster/commit-metadata.ts";
import { SordiniError } from "../../src/errors.ts";

const newLog = () => ({ debug: vi.fn(), info: vi.fn(), warn: vi.fn() });

/** Returns the metadata that a coordinator with this limit stores. */
async function store({ leaderEpoch = 1, metadata = "", lengthMax = 4_096, log = newLog() }) {
  const epochs = Array.from({ length: leaderEpoch + 1 }, (_, epoch) => ({ epoch, start: epoch }));
  const position = { topicId: "id", offset: 10, leaderEpoch, epochs, metadata };
  let stored = "";
  await sendWithOrigins([position], { clusterId: "c", namesTopics: false, log }, async ([sent]) => {
    stored = sent!.metadata;
    if (stored.length > lengthMax) throw new SordiniError("OFFSET_METADATA_TOO_LARGE", "Too large");
  });
  return stored;
}

test("a bounded history covers every offset that was read before the commit", async () => {
  const { metadata, origin } = splitMetadata(await store({ leaderEpoch: 12 }));
  expect(metadata).toBe("");
  const pairs = origin?.epochs.map(({ epoch, start }) => [epoch, start]);
  expect(pairs?.join(" ")).toBe("2,0 3,3 4,4 5,5 6,6 7,7 8,8 9,9");
  expect(await store({ leaderEpoch: 0 })).toBe("");
});

test("the application's metadata is stored unchanged, and the log says what it costs", async () => {
  const log = newLog();
  for (const metadata of ['{"file":7}', "sordini:{}"]) {
    expect(await store({ metadata, log })).toBe(metadata);
    expect(splitMetadata(metadata)).toEqual({ metadata, origin: null });
  }
  expect(log.info).toHaveBeenCalledOnce();
  await expect(store({ metadata: "mine", lengthMax: 3, log })).rejects.toThrow("Too large");
  expect(log.warn).not.toHaveBeenCalled();
});

test("a note that does not fit is left out with one warning", async () => {
  const options = { lengthMax: 4, log: newLog() };
  expect([await store(options), await store(options)]).toEqual(["", ""]);
  expect(options.log.warn).toHaveBeenCalledOnce();
});

test("a Streams commit is one note with one list of epochs", async () => {
  const streams = { address: "host:1", fields: { time: 7 } };
  const note = { offset: 10, epochs: [{ epoch: 1, start: 1 }], streams };
  const metadata = await store({ metadata: encodeCommitNote(note) });
  const origin = { ...note, clusterId: "c", epochs: [{ epoch: 0, start: 0 }, ...note.epochs] };
  expect(splitMetadata(metadata)).toEqual({ metadata, origin });
});
