import { describe, expect, test } from "vitest";
import { wordsAreStandard } from "./tidy/dialect.ts";
import { repositoryOf } from "./tidy/repository.ts";

function violationsIn(path: string, text: string): string[] {
  return wordsAreStandard(repositoryOf({ [path]: text }));
}

describe("the dialect rule", () => {
  test("names the replacement", () => {
    expect(violationsIn("README.md", "# Title\nThe door is open.")).toEqual([
      'README.md:2: instead of "door", write listener',
    ]);
  });

  test("checks file names", () => {
    expect(violationsIn("src/front-door.ts", "")).toEqual([
      'src/front-door.ts: in the file name, instead of "door", write listener',
    ]);
  });

  test.each(["frontDoor", "doorOf", "FRONT_DOOR", "Nobody reads.", "LogKeeper", "whyNotOpenable"])(
    "finds a dialect word in %s",
    (text) => expect(violationsIn("a.ts", `// ${text}`)).toHaveLength(1),
  );

  test.each(["an example", "recommended", "ZooKeeper", "it led to", "troubleshooting", "isFilled"])(
    "accepts %s",
    (text) => expect(violationsIn("a.ts", `// ${text}`)).toEqual([]),
  );

  test.each([
    ["NodeClaim", "subjectClaim"],
    ["clientShare", "describeShareGroup"],
    ["onRestore", "planRestore"],
    ["readDeletionMarkers", "writeMarkers"],
  ])("refuses %s, but accepts %s", (retired, kept) => {
    expect(violationsIn("a.ts", retired)).toHaveLength(1);
    expect(violationsIn("a.ts", kept)).toEqual([]);
  });
});
