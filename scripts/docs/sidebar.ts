/** The site's navigation. Each section maps page titles to paths relative to docs/. */
export const sections: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Get started": {
    Overview: "index",
    Install: "start/install",
    kafkajs: "start/kafkajs",
    Python: "start/python",
    "TypeScript SDK": "start/sdk",
    Concepts: "concepts",
  },
  SDK: {
    Guide: "sdk/guide",
    "Typed topics": "sdk/typed-topics",
    "Retries and dead letters": "sdk/dead-letters",
    "Graceful shutdown": "sdk/shutdown",
    Testing: "sdk/testing",
  },
  Migrate: {
    "From Apache Kafka": "migrate/from-kafka",
    "Protocol differences": "migrate/protocol-differences",
    "From kafkajs": "migrate/from-kafkajs",
  },
  Operations: {
    "Run a cluster": "operations/cluster",
    "Docker Compose": "operations/compose",
    "Sizing and disks": "operations/sizing",
    "Consumer groups": "operations/groups",
    "Restart and upgrade": "operations/restart",
    "Back up and restore": "operations/backup",
    "Disk failures": "operations/disk-failures",
    "Replace a controller": "operations/replace-a-controller",
    "Recover a lost quorum": "recover-a-quorum",
    "Log messages": "operations/log-messages",
  },
  Reference: {
    "Command line": "reference/cli",
    "SDK API": "reference/sdk",
    "Testing API": "reference/testing",
    Configuration: "configuration",
    Errors: "reference/errors",
    Compatibility: "compatibility",
    "How we test": "how-we-test",
  },
};
