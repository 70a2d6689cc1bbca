import type { Admin } from "./admin.ts";
import type { Consumer, ConsumerOptions } from "./consumer.ts";
import type { Producer, ProducerOptions } from "./producer.ts";
import type { OnWaiting } from "./waiting.ts";

export interface ClientOptions {
  /** `host:port`, several as a list or separated by commas. One that answers is enough. */
  readonly bootstrap: string | readonly string[];
  /** Names this program in the brokers' logs. Default "sordini-client". */
  readonly clientId?: string;
  /** A connection that is not there by then is given up, and tried again. Default 3 s. */
  readonly connectTimeoutMs?: number;
  /**
   * One request with its retries: an admin call, or the beginning of a consumer's reading. Brokers
   * that cannot be reached are waited for until then. Default 30 s.
   */
  readonly requestTimeoutMs?: number;
  /**
   * Metadata is asked for anew at this age; earlier when an answer shows it to be old. Default 60
   * s.
   */
  readonly metadataMaxAgeMs?: number;
  /**
   * Called when an admin call has waited for a second, and every five seconds while that lasts.
   * Producers and consumers that have no `onWaiting` of their own call it too.
   */
  readonly onWaiting?: OnWaiting;
}

/** What `Client` offers; connections are opened when they are first needed. */
export interface ClientApi extends AsyncDisposable {
  producer(options?: ProducerOptions): Producer;
  /** Throws SordiniError INVALID_CONFIG or INVALID_GROUP_ID for options that cannot be meant. */
  consumer(options?: ConsumerOptions): Consumer;
  admin(): Admin;
  /** Closes consumers (which commit first), producers (which flush first) and connections. */
  close(options?: { readonly timeoutMs?: number }): Promise<void>;
}
