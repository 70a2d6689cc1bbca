# One node with SASL_SSL in the style of Apache's examples: JKS stores, and users in a JAAS file.
services:
  broker:
    image: apache/kafka:4.1.0
    hostname: broker
    ports:
      - "9094:9094"
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
      - data:/tmp/kraft-combined-logs
    environment:
      CLUSTER_ID: 4L6g3nShT-eMCtK--X86sw
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_LISTENERS: CONTROLLER://:29093,SASL_SSL_HOST://:9094,SASL_SSL://:19094
      KAFKA_ADVERTISED_LISTENERS: SASL_SSL_HOST://localhost:9094,SASL_SSL://broker:19094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL,SASL_SSL_HOST:SASL_SSL
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: SASL_SSL
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: /tmp/kraft-combined-logs
      KAFKA_SSL_KEYSTORE_FILENAME: kafka.keystore.jks
      KAFKA_SSL_KEYSTORE_CREDENTIALS: store-password
      KAFKA_SSL_KEY_CREDENTIALS: store-password
      KAFKA_SSL_TRUSTSTORE_FILENAME: kafka.truststore.jks
      KAFKA_SSL_TRUSTSTORE_CREDENTIALS: store-password
      KAFKA_SSL_CLIENT_AUTH: requested
      KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM: ""
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/broker_jaas.conf
    healthcheck:
      test: >
        /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server broker:19094
        --command-config /etc/kafka/secrets/plain.properties
      interval: 5s
      timeout: 2m
      retries: 30

  create-topic:
    image: apache/kafka:4.1.0
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
    depends_on:
      broker: { condition: service_healthy }
    command: >
      /opt/kafka/bin/kafka-topics.sh --bootstrap-server broker:19094
      --command-config /etc/kafka/secrets/plain.properties --create --if-not-exists --topic orders

  client:
    image: apache/kafka:4.1.0
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
    depends_on:
      create-topic: { condition: service_completed_successfully }
    command: sleep infinity

volumes:
  data:
