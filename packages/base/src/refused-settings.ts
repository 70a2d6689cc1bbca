// A hosted service or an operator's policy may refuse any setting of a topic, and its error does
// not say which one in a form that a program can read.

type Settings = Readonly<Record<string, string>>;

/** Returns whether a cluster's error may concern the value of a setting. */
export function isSettingRefusal(error: unknown): error is Error {
  if (!(error instanceof Error && "code" in error)) return false;
  return error.code === "POLICY_VIOLATION" || error.code === "INVALID_CONFIG";
}

export interface SettingsRequest<Result> {
  /** The keys that are never left out. */
  readonly requiredKeys: readonly string[];
  readonly send: (
    settings: Settings,
    options: { readonly validateOnly: boolean },
  ) => Promise<Result>;
  /** Receives each `key=value` that is left out, with the cluster's reason. */
  readonly onRefused: (setting: string, reason: string) => void;
}

/**
 * Sends settings. If the cluster refuses them, this validates the required ones alone, adds each
 * other one that the cluster accepts, and sends those. It rejects if a required one is refused.
 */
export async function sendAcceptedSettings<Result>(
  settings: Settings,
  { requiredKeys, send, onRefused }: SettingsRequest<Result>,
): Promise<Result> {
  try {
    return await send(settings, { validateOnly: false });
  } catch (error) {
    if (!isSettingRefusal(error)) throw error;
  }
  const entries = Object.entries(settings);
  let accepted = Object.fromEntries(entries.filter(([key]) => requiredKeys.includes(key)));
  await send(accepted, { validateOnly: true });
  for (const [key, value] of entries.filter(([each]) => !requiredKeys.includes(each))) {
    try {
      const extended = { ...accepted, [key]: value };
      await send(extended, { validateOnly: true });
      accepted = extended;
    } catch (error) {
      if (!isSettingRefusal(error)) throw error;
      onRefused(`${key}=${value}`, error.message);
    }
  }
  return send(accepted, { validateOnly: false });
}
