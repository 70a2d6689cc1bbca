export { brokerProcesses } from "./broker-processes.ts";
export { supervise } from "./supervisor.ts";
