// `npm run task gen:kubernetes` needs helm, so it is not part of `npm run gen`.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { chartDirectory, headerOf, manifestsPath } from "./manifests.ts";

const options = ["--namespace", "sordini", "--no-hooks", "--kube-version", "1.28.0"];
const rendered = execFileSync("helm", ["template", "sordini", chartDirectory, ...options], {
  encoding: "utf8",
});
// Versions of helm differ in the blank lines between objects.
const objects = rendered.replaceAll(/ +$/gm, "").replaceAll(/\n+(?=\n---\n|\n$)/g, "");
writeFileSync(manifestsPath, headerOf(objects) + objects);
