import { entriesPerRequestMax } from "@sordini/base";
import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const security = sordini.security.v1;
const service = "sordini.security.v1.AclService";

/** Creates, lists, deletes and checks ACLs (docs/adr/0046). */
export const aclService = {
  createAcls: {
    ...unary,
    ...path(`${service}/CreateAcls`),
    ...request(codec(security.CreateAclsRequest), {
      1: { what: "ACLs", max: entriesPerRequestMax },
    }),
    ...response(codec(security.CreateAclsResponse)),
  },
  describeAcls: {
    ...unary,
    ...path(`${service}/DescribeAcls`),
    ...request(codec(security.DescribeAclsRequest)),
    ...response(codec(security.DescribeAclsResponse)),
  },
  deleteAcls: {
    ...unary,
    ...path(`${service}/DeleteAcls`),
    ...request(codec(security.DeleteAclsRequest), {
      1: { what: "filters", max: entriesPerRequestMax },
    }),
    ...response(codec(security.DeleteAclsResponse)),
  },
  checkAcl: {
    ...unary,
    ...path(`${service}/CheckAcl`),
    ...request(codec(security.CheckAclRequest)),
    ...response(codec(security.CheckAclResponse)),
  },
} as const;
