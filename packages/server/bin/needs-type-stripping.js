// The sources are TypeScript. A Node that cannot run them is told so, rather than left to print a
// stack trace about a file extension. The build leaves this file out: it has a check of its own.
if (!process.features.typescript) {
  process.stderr.write(
    `sordini: Node ${process.versions.node} cannot run a checkout's sources; ` +
      "use `npx sordini`, which takes the Node 24 that `npm ci` installed.\n",
  );
  process.exit(1);
}
