# Three nodes with SASL_SSL in the style of Bitnami's examples. Clients, brokers and controllers
# have separate users, and one password comes from a file.
x-node: &node
  image: bitnami/kafka:3.9
  healthcheck:
    test: >
      kafka-topics.sh --bootstrap-server localhost:9092
      --command-config /etc/kafka/secrets/scram.properties --list
    interval: 10s
    timeout: 2m
    retries: 30

x-environment: &environment
  KAFKA_KRAFT_CLUSTER_ID: abcdefghijklmnopqrstuv
  KAFKA_CFG_PROCESS_ROLES: controller,broker
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka-0:9093,1@kafka-1:9093,2@kafka-2:9093
  KAFKA_CFG_LISTENERS: SASL_SSL://:9092,CONTROLLER://:9093,EXTERNAL://:9094
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:SASL_PLAINTEXT,EXTERNAL:SASL_SSL,SASL_SSL:SASL_SSL
  KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL: PLAIN
  KAFKA_CONTROLLER_USER: controller
  KAFKA_CONTROLLER_PASSWORD: controller-secret
  KAFKA_CFG_INTER_BROKER_LISTENER_NAME: SASL_SSL
  KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA-256
  KAFKA_INTER_BROKER_USER: broker
  KAFKA_INTER_BROKER_PASSWORD: broker-secret
  KAFKA_CLIENT_LISTENER_NAME: SASL_SSL
  KAFKA_CLIENT_USERS: alice,bob
  KAFKA_CLIENT_PASSWORDS: alice-secret,bob-secret
  KAFKA_TLS_TYPE: JKS
  KAFKA_CERTIFICATE_PASSWORD_FILE: /etc/kafka/secrets/store-password

services:
  kafka-0:
    <<: *node
    ports:
      - "19094:9094"
    volumes:
      - kafka_0_data:/bitnami/kafka
      - ./secrets:/etc/kafka/secrets:ro
      - ./secrets/kafka.keystore.jks:/opt/bitnami/kafka/config/certs/kafka.keystore.jks:ro
      - ./secrets/kafka.truststore.jks:/opt/bitnami/kafka/config/certs/kafka.truststore.jks:ro
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 0
      KAFKA_CFG_ADVERTISED_LISTENERS: SASL_SSL://kafka-0:9092,EXTERNAL://localhost:19094

  kafka-1:
    <<: *node
    ports:
      - "29094:9094"
    volumes:
      - kafka_1_data:/bitnami/kafka
      - ./secrets:/etc/kafka/secrets:ro
      - ./secrets/kafka.keystore.jks:/opt/bitnami/kafka/config/certs/kafka.keystore.jks:ro
      - ./secrets/kafka.truststore.jks:/opt/bitnami/kafka/config/certs/kafka.truststore.jks:ro
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_ADVERTISED_LISTENERS: SASL_SSL://kafka-1:9092,EXTERNAL://localhost:29094

  kafka-2:
    <<: *node
    ports:
      - "39094:9094"
    volumes:
      - kafka_2_data:/bitnami/kafka
      - ./secrets:/etc/kafka/secrets:ro
      - ./secrets/kafka.keystore.jks:/opt/bitnami/kafka/config/certs/kafka.keystore.jks:ro
      - ./secrets/kafka.truststore.jks:/opt/bitnami/kafka/config/certs/kafka.truststore.jks:ro
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 2
      KAFKA_CFG_ADVERTISED_LISTENERS: SASL_SSL://kafka-2:9092,EXTERNAL://localhost:39094

  create-topic:
    image: bitnami/kafka:3.9
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
    depends_on:
      kafka-0: { condition: service_healthy }
      kafka-1: { condition: service_healthy }
      kafka-2: { condition: service_healthy }
    command: >
      kafka-topics.sh --bootstrap-server kafka-0:9092
      --command-config /etc/kafka/secrets/scram.properties
      --create --if-not-exists --topic orders --partitions 3 --replication-factor 3

  client:
    image: bitnami/kafka:3.9
    volumes:
      - ./secrets:/etc/kafka/secrets:ro
    depends_on:
      create-topic: { condition: service_completed_successfully }
    command: sleep infinity

volumes:
  kafka_0_data:
  kafka_1_data:
  kafka_2_data:
