import type { PasswordLogin, Security, TokenLogin } from "../adapter.ts";

/** Returns the settings with which librdkafka, in kcat or in confluent-kafka, connects securely. */
export function librdkafkaSettings({
  caFile,
  certificate,
  sasl,
}: Security): Record<string, string> {
  return {
    "security.protocol": sasl === undefined ? "SSL" : "SASL_SSL",
    "ssl.ca.location": caFile,
    ...(certificate && {
      "ssl.certificate.location": certificate.certFile,
      "ssl.key.location": certificate.keyFile,
    }),
    ...(sasl && saslSettings(sasl)),
  };
}

function saslSettings(sasl: PasswordLogin | TokenLogin): Record<string, string> {
  if (sasl.mechanism === "OAUTHBEARER") {
    return {
      "sasl.mechanism": sasl.mechanism,
      "sasl.oauthbearer.method": "oidc",
      "sasl.oauthbearer.token.endpoint.url": sasl.endpoint.url,
      "sasl.oauthbearer.client.id": sasl.endpoint.clientId,
      "sasl.oauthbearer.client.secret": sasl.endpoint.clientSecret,
    };
  }
  return {
    "sasl.mechanism": sasl.mechanism,
    "sasl.username": sasl.username,
    "sasl.password": sasl.password,
  };
}
