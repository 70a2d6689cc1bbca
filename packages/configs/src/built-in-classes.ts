/** The classes of Kafka 4.4 that a TLS or SASL setting can name. Plug-ins may share the package. */
const securityClasses = new Set([
  "AbstractLogin$DefaultLoginCallbackHandler",
  "BrokerJwtValidator",
  "ClientCredentialsJwtRetriever",
  "ClientJwtValidator",
  "CommonNameLoggingSslEngineFactory",
  "DefaultJwtRetriever",
  "DefaultJwtValidator",
  "DefaultKafkaPrincipalBuilder",
  "DefaultLogin",
  "DefaultSslEngineFactory",
  "FileJwtRetriever",
  "JwtBearerJwtRetriever",
  "KerberosClientCallbackHandler",
  "KerberosLogin",
  "OAuthBearerLoginCallbackHandler",
  "OAuthBearerRefreshingLogin",
  "OAuthBearerSaslClientCallbackHandler",
  "OAuthBearerUnsecuredLoginCallbackHandler",
  "OAuthBearerUnsecuredValidatorCallbackHandler",
  "OAuthBearerValidatorCallbackHandler",
  "PlainServerCallbackHandler",
  "SaslClientCallbackHandler",
  "SaslServerCallbackHandler",
  "ScramServerCallbackHandler",
]);

/** Returns whether a fully qualified name is that of a security class that ships with Kafka. */
export function isBuiltInClass(name: string): boolean {
  return name.startsWith("org.apache.kafka.") && securityClasses.has(name.split(".").at(-1) ?? "");
}
