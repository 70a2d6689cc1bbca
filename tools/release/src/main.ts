// `npm run build`
import { rmSync } from "node:fs";
import { join, relative } from "node:path";
import { root } from "./checkout.ts";
import { buildStandalone } from "./standalone.ts";
import { buildTarballs } from "./tarballs.ts";

const help = `Usage: npm run build [-- --standalone]

Empties dist/, then builds and packs sordini, @sordini/client, @sordini/streams and
@sordini/testing there.

  --standalone  Build only dist/standalone: sordini and its native libraries, for the image
`;

const output = join(root, "dist");
const option = process.argv.slice(2).join(" ");

if (option === "") {
  rmSync(output, { recursive: true, force: true });
  for (const { path, bytes, unpackedBytes, files } of await buildTarballs(output)) {
    const [packed, unpacked] = [bytes, unpackedBytes].map((each) => Math.round(each / 1000));
    const sizes = `${packed} kB, unpacked ${unpacked} kB in ${files.length} files`;
    process.stdout.write(`${relative(root, path)}: ${sizes}\n`);
  }
} else if (option === "--standalone") {
  rmSync(join(output, "standalone"), { recursive: true, force: true });
  await buildStandalone(join(output, "standalone"));
} else if (option === "--help" || option === "-h") {
  process.stdout.write(help);
} else {
  process.stderr.write(`build: unknown option ${option}\n${help}`);
  process.exitCode = 2;
}
