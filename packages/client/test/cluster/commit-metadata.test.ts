import { expect, test } from "vitest";
import { sendWithOrigins, splitMetadata } from "../../src/cluster/commit-metadata.ts";
import { SordiniError } from "../../src/errors.ts";

/** Returns the metadata that a coordinator with this limit stores. */
async function store(leaderEpoch: number, lengthMax = 4_096): Promise<string> {
  const epochs = Array.from({ length: leaderEpoch + 1 }, (_, epoch) => ({ epoch, start: epoch }));
  const position = { topicId: "id", offset: 10, leaderEpoch, epochs, metadata: "mine" };
  let stored = "";
  await sendWithOrigins([position], { clusterId: "c", namesTopics: false }, async ([sent]) => {
    stored = sent!.metadata;
    if (stored.length > lengthMax) throw new SordiniError("OFFSET_METADATA_TOO_LARGE", "Too large");
  });
  return stored;
}

test("a bounded history covers every offset that was read before the commit", async () => {
  const { metadata, origin } = splitMetadata(await store(12));
  expect(metadata).toBe("mine");
  expect(origin?.epochs.join(" ")).toBe("2,0 3,3 4,4 5,5 6,6 7,7 8,8 9,9");
});

test("the origin is left out if it is not needed or does not fit", async () => {
  expect([await store(0), await store(1, 4)]).toEqual(["mine", "mine"]);
  await expect(store(1, 3)).rejects.toThrow("Too large");
});

test.each(["a\nsordini:{", "a\nsordini:{}"])("%j belongs to the application", (metadata) => {
  expect(splitMetadata(metadata)).toEqual({ metadata, origin: null });
});
