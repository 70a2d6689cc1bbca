import { describe, expect, test } from "vitest";
import { checkTopicName, isInternalTopic } from "../src/index.ts";

describe("topic names", () => {
  test.each(["flights", "a", "A.b_c-9", "__consumer_offsets", "...", "x".repeat(249)])(
    "%s is allowed",
    (name) => expect(checkTopicName(name)).toBeNull(),
  );

  test.each([
    ["", "A topic name must not be empty"],
    [".", 'A topic cannot be named "."'],
    ["..", 'A topic cannot be named ".."'],
    ["__cluster_metadata", '"__cluster_metadata" is reserved for the metadata log'],
    ["x".repeat(250), "The topic name has 250 characters, but the maximum is 249"],
    ["a b", 'Topic name "a b" contains " ": use letters, digits, ".", "_" and "-"'],
    ["flüge", 'Topic name "flüge" contains "ü": use letters, digits, ".", "_" and "-"'],
    ["a\n", 'Topic name "a\\n" contains "\\n": use letters, digits, ".", "_" and "-"'],
    ["🛫", 'Topic name "🛫" contains "🛫": use letters, digits, ".", "_" and "-"'],
  ])("%j is refused", (name, message) => {
    expect(checkTopicName(name)).toEqual({ error: "INVALID_TOPIC_EXCEPTION", message });
  });

  test("internal topics are identified by name", () => {
    expect(["__consumer_offsets", "__transaction_state", "__mine"].map(isInternalTopic)).toEqual([
      true,
      true,
      false,
    ]);
  });
});
