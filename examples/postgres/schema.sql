-- The tables of the service that takes payments.

CREATE TABLE payments (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  account text NOT NULL,
  cents integer NOT NULL
);

-- A row stays here until the cluster has stored it. The sequence must keep its default of CACHE 1,
-- so that a later insert gets a higher id in every session.
CREATE TABLE outbox (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  -- This identifies the row, because ids repeat in another database, and after lost commits.
  uuid uuid NOT NULL DEFAULT gen_random_uuid(),
  topic text NOT NULL,
  key bytea,
  value bytea,
  headers jsonb NOT NULL,
  -- A row that the broker refuses would block all later ones.
  CONSTRAINT fits_in_a_record CHECK (
    coalesce(length(key), 0) + coalesce(length(value), 0) + octet_length(headers::text) < 1000000
  )
);

-- The published rows. A restored cluster lacks those that were published after its backup.
CREATE TABLE outbox_history (
  LIKE outbox,
  published_at timestamptz NOT NULL DEFAULT now()
);

-- The tables of the service that keeps balances, which may be in another database.

CREATE TABLE balances (
  account text PRIMARY KEY,
  cents bigint NOT NULL,
  payments bigint NOT NULL
);

-- The outbox rows that have been applied.
CREATE TABLE inbox (
  outbox_uuid text PRIMARY KEY,
  received_at timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE invalid_records (
  topic text NOT NULL,
  partition integer NOT NULL,
  record_offset bigint NOT NULL,
  value bytea
);
