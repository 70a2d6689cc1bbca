#!/usr/bin/env node
// This is the `sordini` command of the repository's own package.json. In a checkout, it runs the
// sources. An installation from git replaces this file (tools/release/src/git-package.ts).
if (/[\\/]node_modules[\\/]/.test(__dirname)) {
  process.stderr.write(
    "sordini: This copy was installed from git, but was not built. " +
      "Install it again with npm, and without --ignore-scripts. " +
      "For other package managers, build the tarballs in a checkout.\n",
  );
  process.exitCode = 1;
} else {
  void import("./sordini.js");
}
