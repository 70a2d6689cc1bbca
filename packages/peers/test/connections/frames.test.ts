import { expect, test } from "vitest";
import { FrameTracker } from "../../src/connections/frames.ts";

const stream = Buffer.from([0, 0, 0, 0, 3, 7, 7, 7, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0, ...Array(256)]);

test("messages are found regardless of chunk boundaries", () => {
  for (let bytes = 1; bytes <= stream.length; bytes++) {
    const found: string[] = [];
    const frames = new FrameTracker({
      onHeader: (length, isCompressed) =>
        found.push(`${length}${isCompressed ? " compressed" : ""}`),
      onComplete: (complete) => found.push(`complete ${complete}`),
    });
    for (let at = 0; at < stream.length; at += bytes) {
      frames.track(stream.subarray(at, at + bytes));
    }
    expect(found).toEqual(["3", "complete 8", "0 compressed", "complete 5", "256", "complete 261"]);
  }
});
