import { expect, test } from "vitest";
import { decodeCommitNote, encodeCommitNote, portableMetadataOf } from "../src/commit-notes.ts";
import { replaceEntryTopicIds, streamsEntryFormat } from "../src/streams-entries.ts";

const origin = { offset: 5, clusterId: "c", topicId: "t", epochs: [{ epoch: 3, start: 2 }] };
const streams = { address: "host:1", fields: { hasState: 1, time: -1, watermark: Infinity } };

test.each([origin, { ...origin, streams }])("a note survives a round trip", (note) => {
  expect(decodeCommitNote(encodeCommitNote(note))).toEqual(note);
});

test.each([
  "",
  "host:1 hasState=1 epoch=3",
  `mine\n${encodeCommitNote(origin)}`,
  "sordini:{",
  "sordini:null",
  'sordini:{"offset":1,"epochs":[[1]]}',
  'sordini:{"offset":1,"epochs":[],"streams":null}',
])("%j belongs to the application, and a restore keeps it", (metadata) => {
  expect(decodeCommitNote(metadata)).toBeNull();
  expect(portableMetadataOf(metadata)).toBe(metadata);
});

test("a restored note loses only what refers to the old cluster", () => {
  expect(portableMetadataOf(encodeCommitNote(origin))).toBe("");
  const restored = decodeCommitNote(portableMetadataOf(encodeCommitNote({ ...origin, streams })));
  expect(restored).toEqual({ offset: 5, epochs: [], streams: { ...streams, address: "" } });
});

test("a restored entry gets new topic ids, and keeps names that look like one", () => {
  const entryWith = (topicId: string) =>
    JSON.stringify({
      format: streamsEntryFormat,
      topicIds: { old: topicId },
      sourceStarts: [{ topic: "old", topicId }],
    });
  const newIds = new Map([["old", "new"]]);
  expect(replaceEntryTopicIds(entryWith("old"), newIds)).toBe(entryWith("new"));
  for (const text of ["", "null", "{}"]) expect(replaceEntryTopicIds(text, newIds)).toBeNull();
});
