import { registerHooks } from "node:module";
import { expect, inject, test } from "vitest";
import { PartitionExport } from "../src/partition-export.ts";
import { discardPassed } from "../src/staged-files.ts";
import { type Code, simulateExport } from "./simulated-export.ts";

test("exporters under random faults write each record once, under its date", async () => {
  for (let run = 0; run < 300 * inject("runsFactor"); run++) {
    const seed = inject("seed") + run;
    await simulateExport({ PartitionExport, discardPassed }, seed).catch((cause: unknown) => {
      throw new Error(`The seed ${seed} fails`, { cause });
    });
  }
});

const discardsMarkers = "await this.#discard(claim.files.map(markerOf));";

/** Each bug replaces a fragment that occurs once in a file of `src/`. */
const plantedBugs: Record<string, [file: string, fragment: string, replacement: string]> = {
  "any marker of the same name proves a publication": [
    "claim-chain.ts",
    "({ markerId }) => !ids.has(markerId)",
    "({ name }) => !staged.some((file) => file.name === name)",
  ],
  "the marker of one file proves the publication of all": [
    "claim-chain.ts",
    "({ markerId }) => !ids.has(markerId)",
    "() => !gone.some(({ markerId }) => ids.has(markerId))",
  ],
  "one visible file proves the publication of all": [
    "claim-chain.ts",
    "missing.length === 0",
    "missing.length < Math.max(1, unmarked.length)",
  ],
  "a marker proves nothing": ["claim-chain.ts", "!ids.has(markerId)", "true"],
  "only a claim's first file is published": [
    "claim-chain.ts",
    "eachInParallel(claim.files,",
    "eachInParallel(claim.files.slice(0, 1),",
  ],
  "the markers are deleted before the claim is updated": [
    "claim-chain.ts",
    "const published =",
    `${discardsMarkers} const published =`,
  ],
  "an exporter does not recognize its own claim": ["claim-chain.ts", "&& !isOwn", ""],
  "files are reported at each attempt": [
    "claim-chain.ts",
    "this.#reportedStart !== claim.start",
    "true",
  ],
  "a marker is younger than its file": [
    "staged-files.ts",
    "return new OpenFile(await fileFormat.open(), await this.#stage(name), markerId);",
    "const upload = await this.#stage(name), marker = await this.#stage(name); " +
      "return new OpenFile(await fileFormat.open(), upload, (await marker.finish()).id);",
  ],
  "the files of an open claim are swept": [
    "staged-files.ts",
    "start < position",
    "start <= position",
  ],
  "records after the range's end are spooled": ["stage-range.ts", "of taken", "of records"],
  "two files of a date have one name": ["stage-range.ts", "left[0].offset", "this.#range.start"],
};

test.each(Object.entries(plantedBugs))("the seeds notice if %s", async (name, bug) => {
  const code = await withBug(name, bug);
  const search = async (): Promise<void> => {
    for (let seed = 1; seed <= 3_000; seed++) await simulateExport(code, seed);
  };
  await expect(search()).rejects.toThrow(/deep-equal|cannot be found/);
});

/** Loads a copy of the package's modules, which a query in their URLs tells apart. */
async function withBug(name: string, [file, fragment, replacement]: string[]): Promise<Code> {
  const query = `?bug=${name.replaceAll(/\W/g, "-")}`;
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const isCopied = context.parentURL?.endsWith(query) && specifier.startsWith("./");
      return next(isCopied ? specifier + query : specifier, context);
    },
    load(url, context, next) {
      const loaded = next(url, context);
      if (!url.endsWith(`/${file}${query}`)) return loaded;
      const parts = Buffer.from(loaded.source as string)
        .toString()
        .split(fragment!);
      expect(parts, `The fragment must occur once in ${file}`).toHaveLength(2);
      return { ...loaded, source: parts.join(replacement) };
    },
  });
  try {
    const modules = ["partition-export", "staged-files"].map(
      (each) => import(`../src/${each}.ts${query}`),
    );
    return Object.assign({}, ...(await Promise.all(modules))) as Code;
  } finally {
    hooks.deregister();
  }
}
