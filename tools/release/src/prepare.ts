// npm runs this script after each installation in a checkout, where it does nothing. To install
// from a git URL, npm makes a clone in its cache, runs this script there, and packs the clone.
if (/[\\/]_cacache[\\/]tmp[\\/]git-clone[^\\/]*$/.test(process.cwd())) {
  await (await import("./git-package.ts")).replaceSourcesWithProducts();
}
