import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { defineConfig } from "@rspress/core";
import { contributorPages, root } from "./pages.ts";
import { sections } from "./sidebar.ts";

const images = join(root, "docs", "images");
const manifest = readFileSync(join(root, "packages", "cli", "package.json"), "utf8");
const { version } = JSON.parse(manifest) as { version: string };

export default defineConfig({
  root: join(root, "docs"),
  outDir: join(root, ".sordini", "site"),
  title: "Sordini",
  description: "A Kafka-compatible, replicated event log in TypeScript.",
  globalStyles: join(root, "scripts", "docs", "site.css"),
  logo: "/logo.svg",
  logoText: "Sordini",
  icon: pathToFileURL(join(images, "logo.svg")),
  // The logo and the home page's picture are named by URL, so they are served as they are.
  builderConfig: { server: { publicDir: { name: images } } },
  llms: false,
  route: { exclude: contributorPages },
  themeConfig: {
    nav: [
      { text: "Documentation", link: "/overview" },
      { text: "SDK", link: "/sdk/guide" },
      { text: `Version ${version}`, link: "/start/install" },
    ],
    sidebar: {
      "/": Object.entries(sections).map(([text, pages]) => ({
        text,
        items: Object.entries(pages).map(([text, path]) => ({ text, link: `/${path}` })),
      })),
    },
  },
});
