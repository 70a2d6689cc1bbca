export { buildTesting } from "./standalone.ts";
export { buildTarballs } from "./tarballs.ts";
