export { SordiniClientProxy } from "./nest/client-proxy.ts";
export * from "./nest/module.ts";
export type {
  SordiniClientProxyOptions,
  SordiniServerOptions,
  TransportOptions,
} from "./nest/options.ts";
export { SordiniServer } from "./nest/server.ts";
