/**
 * What an operator loses because Sordini ignores a setting. Every ignored setting must state it.
 *
 * - "tuning": nothing, because the setting only sizes or times a part of Kafka's implementation.
 * - "unreachable": nothing, because it configures a feature whose use already fails or warns.
 * - Otherwise, the values that satisfy `when` change Kafka's behaviour, and health reports them.
 */
export type IgnoredImpact =
  "tuning" | "unreachable" | { readonly when: (value: string) => boolean; readonly advice: string };

/** The impact of a setting for which only `harmless`, in lower case, describes Sordini. */
export function reportedUnless(harmless: string, advice: string): IgnoredImpact {
  return { when: (value) => value.toLowerCase() !== harmless, advice };
}

/** Returns what Sordini does instead, or null if this value needs no report. */
export function adviceForIgnored(impact: IgnoredImpact | undefined, value: string): string | null {
  return typeof impact === "object" && impact.when(value.trim()) ? impact.advice : null;
}
