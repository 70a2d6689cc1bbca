export { SaslListener, type SaslListenerPorts } from "./listener.ts";
export type { SaslCrypto } from "./scram-keys.ts";
export type { SaslConnection, ServerSession } from "./session.ts";
export {
  type EnabledMechanisms,
  type ListenerSettings,
  type MechanismSettings,
  nodeSaslOptions,
  type NodeSecret,
  readSaslSettings,
  SaslConfigError,
  type SaslSettings,
} from "./settings.ts";
