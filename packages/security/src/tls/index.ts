export type { SecuritySettings } from "../settings.ts";
export * from "./certificate-names.ts";
export {
  type KeyMaterial,
  readKeyMaterial,
  storeSettingKeys,
} from "./key-material.ts";
export * from "./key-store.ts";
export * from "./principal-rules.ts";
export * from "./protocol-options.ts";
export { TlsConfigError } from "./settings.ts";
export * from "./tls-server.ts";
export { trialHandshake } from "./trial-handshake.ts";
export { allowsUsage, certificatesOf } from "./trust.ts";
