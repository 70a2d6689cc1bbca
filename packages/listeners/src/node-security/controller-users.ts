import type { ScramUsers } from "@sordini/model";
import { CredentialStore } from "@sordini/broker";
import type { NodeMetadata } from "./node-metadata.ts";

/** How soon a connection learns that its user was deleted or its password changed. */
const changePollMs = 1_000;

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
    onChanged(listener) {
      const unsubscribe = store.onChanged(listener);
      const poll = setInterval(update, changePollMs).unref();
      return () => {
        clearInterval(poll);
        unsubscribe();
      };
    },
  };
}
