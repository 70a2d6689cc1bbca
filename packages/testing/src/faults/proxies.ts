// The chaos tool builds its own network from these parts. The published package omits this entry.
export { Link, type LinkConditions, type LinkTraffic, normalConditions } from "./link.ts";
export { type Route, TcpProxy } from "./tcp-proxy.ts";
