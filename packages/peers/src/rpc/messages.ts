// numbers.ts configures protobufjs, so it must be evaluated before the generated code.
import "./numbers.ts";

export { grpc, sordini } from "./generated/rpc.js";
