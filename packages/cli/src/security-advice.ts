/** The SDK's name of each security option, and what a user of the CLI sets instead. */
const replacements: readonly (readonly [sdk: string, cli: string])[] = [
  ["the credentials in the sasl option", "the user and the password or token"],
  ["the function in the sasl option", "--sasl-token-file"],
  ["the sasl option", "--sasl-user"],
  ["sasl.mechanism", "--sasl-mechanism"],
  ["pass the tls option", "pass --tls or --tls-ca"],
  ["the tls option", "the --tls options"],
  ["tls.ca", "--tls-ca"],
  ["tls.cert", "--tls-cert"],
  ["tls.key", "--tls-key"],
  ["tls.passphrase", "SORDINI_TLS_KEY_PASSWORD"],
  ["tls.servername", "--tls-server-name"],
];

/** The SDK appends its advice to a cause. The cause may quote a topic's name, so it is kept. */
const advice = /; (?:pass|check|connect|remove|set) [^;"]*/g;

/** Rewrites the SDK's advice about TLS and SASL so that it names the CLI's options. */
export function withCliAdvice(message: string): string {
  return message.replaceAll(advice, (text) =>
    replacements.reduce((result, [sdk, cli]) => result.replace(sdk, cli), text),
  );
}
