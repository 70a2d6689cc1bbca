import type { KafkaConfig } from "kafkajs";

/**
 * Installs one of Testcontainers' Kafka modules and starts `image` with it. Resolves as soon as the
 * broker is ready. Rejects with MissingRuntimeError if its language is not installed.
 */
export type KafkaModule = (image: string) => Promise<StartedContainer>;

/** A running container. Disposing of it lets the module remove it. */
export interface StartedContainer extends AsyncDisposable {
  readonly id: string;
  /** How a client on the host connects. */
  readonly client: KafkaConfig;
}
