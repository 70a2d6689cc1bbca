# One node in the style of Confluent's examples. Two of its listeners bind the container's name.
services:
  broker:
    image: confluentinc/cp-kafka:8.0.0
    hostname: broker
    ports:
      - "9092:9092"
    volumes:
      - data:/var/lib/kafka/data
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_LISTENERS: PLAINTEXT://broker:29092,CONTROLLER://broker:29093,PLAINTEXT_HOST://0.0.0.0:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: "false"
      KAFKA_JMX_HOSTNAME: localhost
      KAFKA_JMX_PORT: 9101
    healthcheck:
      test: [CMD, kafka-broker-api-versions, --bootstrap-server, "broker:29092"]
      interval: 5s
      timeout: 2m
      retries: 30

  create-topic:
    image: confluentinc/cp-kafka:8.0.0
    depends_on:
      broker: { condition: service_healthy }
    entrypoint: [/bin/sh, -c]
    command:
      - |
        kafka-topics --bootstrap-server broker:29092 --create --if-not-exists --topic orders \
          --partitions 1 --replication-factor 1 &&
        kafka-topics --bootstrap-server broker:29092 --list

  client:
    image: confluentinc/cp-kafka:8.0.0
    depends_on:
      create-topic: { condition: service_completed_successfully }
    command: sleep infinity

volumes:
  data:
