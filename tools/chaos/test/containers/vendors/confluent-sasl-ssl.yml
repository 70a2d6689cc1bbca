# One node with SASL_SSL in the style of Confluent's examples. One listener has its users in a
# variable and the other in a JAAS file, and the controller listener uses mutual TLS.
services:
  broker:
    image: confluentinc/cp-kafka:8.0.0
    hostname: broker
    ports:
      - "9093:9093"
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
      - data:/var/lib/kafka/data
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_LISTENERS: INTERNAL://broker:29092,CONTROLLER://broker:29093,SASL_SSL://0.0.0.0:9093
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://broker:29092,SASL_SSL://localhost:9093
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:SSL,INTERNAL:SASL_SSL,SASL_SSL:SASL_SSL
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SSL_KEYSTORE_FILENAME: kafka.keystore.jks
      KAFKA_SSL_KEYSTORE_CREDENTIALS: store-password
      KAFKA_SSL_KEY_CREDENTIALS: store-password
      KAFKA_SSL_TRUSTSTORE_FILENAME: kafka.truststore.jks
      KAFKA_SSL_TRUSTSTORE_CREDENTIALS: store-password
      KAFKA_SSL_CLIENT_AUTH: required
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_LISTENER_NAME_INTERNAL_PLAIN_SASL_JAAS_CONFIG: |
        org.apache.kafka.common.security.plain.PlainLoginModule required \
        username="broker" password="broker-secret" \
        user_broker="broker-secret" user_alice="alice-secret";
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/broker_jaas.conf
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:broker;User:CN=kafka
      KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "true"
    healthcheck:
      test: >
        kafka-topics --bootstrap-server broker:29092
        --command-config /etc/kafka/secrets/plain.properties --list
      interval: 5s
      timeout: 2m
      retries: 30

  create-topic:
    image: confluentinc/cp-kafka:8.0.0
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
    depends_on:
      broker: { condition: service_healthy }
    command: >
      kafka-topics --bootstrap-server broker:29092
      --command-config /etc/kafka/secrets/plain.properties --create --if-not-exists --topic orders

  client:
    image: confluentinc/cp-kafka:8.0.0
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
    depends_on:
      create-topic: { condition: service_completed_successfully }
    command: sleep infinity

volumes:
  data:
