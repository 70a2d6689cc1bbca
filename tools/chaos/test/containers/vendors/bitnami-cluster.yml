# Three nodes in the style of Bitnami's examples.
x-node: &node
  image: bitnami/kafka:3.9
  healthcheck:
    test: kafka-broker-api-versions.sh --bootstrap-server localhost:9092
    interval: 10s
    timeout: 2m
    retries: 30

x-environment: &environment
  KAFKA_KRAFT_CLUSTER_ID: abcdefghijklmnopqrstuv
  KAFKA_CFG_PROCESS_ROLES: controller,broker
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka-0:9093,1@kafka-1:9093,2@kafka-2:9093
  KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT,PLAINTEXT:PLAINTEXT
  KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CFG_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR: 2

services:
  kafka-0:
    <<: *node
    ports:
      - "19094:9094"
    volumes:
      - kafka_0_data:/bitnami/kafka
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 0
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka-0:9092,EXTERNAL://localhost:19094

  kafka-1:
    <<: *node
    ports:
      - "29094:9094"
    volumes:
      - kafka_1_data:/bitnami/kafka
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092,EXTERNAL://localhost:29094

  kafka-2:
    <<: *node
    ports:
      - "39094:9094"
    volumes:
      - kafka_2_data:/bitnami/kafka
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 2
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092,EXTERNAL://localhost:39094

  create-topic:
    image: bitnami/kafka:3.9
    depends_on:
      kafka-0: { condition: service_healthy }
      kafka-1: { condition: service_healthy }
      kafka-2: { condition: service_healthy }
    command: >
      kafka-topics.sh --bootstrap-server kafka-0:9092
      --create --if-not-exists --topic orders --partitions 3 --replication-factor 3

  client:
    image: bitnami/kafka:3.9
    depends_on:
      create-topic: { condition: service_completed_successfully }
    command: sleep infinity

volumes:
  kafka_0_data:
  kafka_1_data:
  kafka_2_data:
