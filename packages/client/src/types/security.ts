export type {
  Pem,
  SaslOptions,
  SaslPasswordOptions,
  SaslTokenOptions,
  Secret,
  TlsOptions,
} from "@sordini/model";
