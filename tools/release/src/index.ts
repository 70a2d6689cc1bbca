export { bundle } from "./bundle.ts";
export { oldestNode } from "./node-version.ts";
export { buildStandalone, buildTesting } from "./standalone.ts";
export { buildTarballs, type Tarball } from "./tarballs.ts";
