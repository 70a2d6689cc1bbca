import { type ResolveFnOutput, registerHooks } from "node:module";

/**
 * Registers a fast module resolver for Sordini's sources. It resolves `./x.ts` relative to the
 * importer and caches the location of each `@sordini` package. Node's resolver checks symbolic
 * links and package.json files for each of 300 modules, which takes a sixth of the startup time.
 * The same modules are loaded, and JavaScript files are resolved as usual.
 */
export function resolveOwnSources(): void {
  const packages = new Map<string, ResolveFnOutput>();
  registerHooks({
    resolve(specifier, context, nextResolve) {
      if (/^\.\.?\/.*\.ts$/.test(specifier)) {
        const { href } = new URL(specifier, context.parentURL);
        return { url: href, format: "module-typescript", shortCircuit: true };
      }
      if (!specifier.startsWith("@sordini/")) return nextResolve(specifier, context);
      const known = packages.get(specifier);
      if (known !== undefined) return known;
      const found = { ...nextResolve(specifier, context), shortCircuit: true };
      packages.set(specifier, found);
      return found;
    },
  });
}
