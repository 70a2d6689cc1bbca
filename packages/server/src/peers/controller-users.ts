import type { ScramUsers } from "@sordini/model";
import { CredentialStore } from "@sordini/broker";
import type { NodeMetadata } from "../http/served-node.ts";

/** How soon the connections of a deleted user are closed. */
const removalPollMs = 1_000;

/** Returns the SCRAM users in a controller's metadata. It polls only while one is logged in. */
export function controllerUsers(metadata: NodeMetadata): ScramUsers {
  const store = new CredentialStore(metadata);
  const update = (): void => store.onMetadata(metadata.image);
  return {
    get isLoaded() {
      return store.isLoaded;
    },
    credentialOf(user, mechanism) {
      update();
      return store.credentialOf(user, mechanism);
    },
    onRemoved(listener) {
      const unsubscribe = store.onRemoved(listener);
      const poll = setInterval(update, removalPollMs).unref();
      return () => {
        clearInterval(poll);
        unsubscribe();
      };
    },
  };
}
