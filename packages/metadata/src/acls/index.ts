export * from "./acl.ts";
export type { AclIndex } from "./acl-index.ts";
export { type AddressBits, anyAddress, parseAddress } from "./addresses.ts";
export * from "./evaluate.ts";
export { type AclFilter, checkAclFilter, findAcls } from "./filter.ts";
