/**
 * Tells what registering a schema did, because a registry responds alike whether it has added a
 * version or found one. `earlierVersions` are those that the subject had just before.
 */
export function outcomeOfRegistration(version: number, earlierVersions: readonly number[]) {
  const latestVersion = earlierVersions.reduce((max, each) => Math.max(max, each), version);
  return { isNew: !earlierVersions.includes(version), latestVersion };
}
