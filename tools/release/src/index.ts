export { buildTesting } from "./standalone.ts";
