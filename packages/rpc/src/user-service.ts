import { entriesPerRequestMax } from "@sordini/base";
import { scramMechanisms } from "@sordini/model";
import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const security = sordini.security.v1;

const users = { what: "users", max: entriesPerRequestMax };
const credentials = { what: "credentials", max: scramMechanisms.length };

/** Manages the SCRAM users (docs/adr/0048). */
export const userService = {
  describeUsers: {
    ...unary,
    ...path("sordini.security.v1.UserService/DescribeUsers"),
    ...request(codec(security.DescribeUsersRequest), { 1: users }),
    ...response(codec(security.DescribeUsersResponse)),
  },
  setUser: {
    ...unary,
    ...path("sordini.security.v1.UserService/SetUser"),
    ...request(codec(security.SetUserRequest), { 2: credentials }),
    ...response(codec(security.SetUserResponse)),
  },
  deleteUser: {
    ...unary,
    ...path("sordini.security.v1.UserService/DeleteUser"),
    ...request(codec(security.DeleteUserRequest)),
    ...response(codec(security.DeleteUserResponse)),
  },
} as const;
