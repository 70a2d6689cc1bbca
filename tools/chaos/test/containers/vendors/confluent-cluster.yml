# Three nodes in the style of Confluent's examples.
x-node: &node
  image: confluentinc/cp-kafka:8.0.0
  healthcheck:
    test: kafka-topics --bootstrap-server $$(hostname):29092 --list
    interval: 10s
    timeout: 2m
    retries: 30

x-environment: &environment
  CLUSTER_ID: local-kafka-cluster
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:29093,2@kafka2:29093,3@kafka3:29093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_HEAP_OPTS: -Xms256m -Xmx512m
  KAFKA_LOG4J_LOGGERS: kafka.controller=INFO,state.change.logger=INFO

services:
  kafka1:
    <<: *node
    hostname: kafka1
    ports:
      - "9092:9092"
    volumes:
      - data1:/var/lib/kafka/data
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: INTERNAL://kafka1:29092,CONTROLLER://kafka1:29093,EXTERNAL://0.0.0.0:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka1:29092,EXTERNAL://localhost:9092

  kafka2:
    <<: *node
    hostname: kafka2
    ports:
      - "9093:9093"
    volumes:
      - data2:/var/lib/kafka/data
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_LISTENERS: INTERNAL://kafka2:29092,CONTROLLER://kafka2:29093,EXTERNAL://0.0.0.0:9093
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka2:29092,EXTERNAL://localhost:9093

  kafka3:
    <<: *node
    hostname: kafka3
    ports:
      - "9094:9094"
    volumes:
      - data3:/var/lib/kafka/data
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_LISTENERS: INTERNAL://kafka3:29092,CONTROLLER://kafka3:29093,EXTERNAL://0.0.0.0:9094
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka3:29092,EXTERNAL://localhost:9094

  create-topic:
    image: confluentinc/cp-kafka:8.0.0
    depends_on:
      kafka1: { condition: service_healthy }
      kafka2: { condition: service_healthy }
      kafka3: { condition: service_healthy }
    command: >
      bash -c "kafka-topics --bootstrap-server kafka1:29092 --create --if-not-exists
      --topic orders --partitions 3 --config retention.ms=86400000"

  client:
    image: confluentinc/cp-kafka:8.0.0
    depends_on:
      create-topic: { condition: service_completed_successfully }
    command: sleep infinity

volumes:
  data1:
  data2:
  data3:
