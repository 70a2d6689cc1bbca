export * from "./acl.ts";
export { type AclIndex, allEntries } from "./acl-index.ts";
export * from "./evaluate.ts";
export { type AclFilter, checkAclFilter, findAcls } from "./filter.ts";
