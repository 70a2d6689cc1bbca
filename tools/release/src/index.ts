export { buildStandalone, buildTesting } from "./standalone.ts";
export { buildTarballs, type Tarball } from "./tarballs.ts";
