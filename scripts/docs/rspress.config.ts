import { join } from "node:path";
import { defineConfig } from "@rspress/core";
import { contributorPages, root } from "./pages.ts";
import { sections } from "./sidebar.ts";

export default defineConfig({
  root: join(root, "docs"),
  outDir: join(root, ".sordini", "site"),
  title: "Sordini",
  description: "A Kafka-compatible, replicated event log in TypeScript.",
  globalStyles: join(root, "scripts", "docs", "site.css"),
  llms: false,
  route: { exclude: contributorPages },
  themeConfig: {
    sidebar: {
      "/": Object.entries(sections).map(([text, pages]) => ({
        text,
        items: Object.entries(pages).map(([text, path]) => ({ text, link: `/${path}` })),
      })),
    },
  },
});
