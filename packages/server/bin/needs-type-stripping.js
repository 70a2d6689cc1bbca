// The sources are TypeScript. On a Node version that cannot run them, this module prints a clear
// error instead of a stack trace. The release build omits it and has its own version check.
if (!process.features.typescript) {
  process.stderr.write(
    `sordini: Node ${process.versions.node} cannot run the TypeScript sources. ` +
      "Use `npx sordini`, which runs the Node 26 that `npm ci` installed.\n",
  );
  process.exit(1);
}
