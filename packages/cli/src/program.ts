import { Command } from "commander";
import { withDebug } from "./command.ts";
import { backupCreate } from "./commands/backup-create.ts";
import { backupList } from "./commands/backup-list.ts";
import { backupVerify } from "./commands/backup-verify.ts";
import { brokerCanStop } from "./commands/broker-can-stop.ts";
import { brokerDecommission } from "./commands/broker-decommission.ts";
import { brokerDrain } from "./commands/broker-drain.ts";
import { brokerMaintenance } from "./commands/broker-maintenance.ts";
import { certsCreate } from "./commands/certs-create.ts";
import { certsShow } from "./commands/certs-show.ts";
import { aclCheck } from "./commands/acl-check.ts";
import { aclAllow, aclDeny } from "./commands/acl-create.ts";
import { aclDelete } from "./commands/acl-delete.ts";
import { aclList } from "./commands/acl-list.ts";
import { aclSuggest } from "./commands/acl-suggest.ts";
import { clusterBalance } from "./commands/cluster-balance.ts";
import { clusterEvents } from "./commands/cluster-events.ts";
import { clusterHealth } from "./commands/cluster-health.ts";
import { clusterInfo } from "./commands/cluster-info.ts";
import { clusterFinalize } from "./commands/cluster-finalize.ts";
import { clusterConnections } from "./commands/cluster-connections.ts";
import { clusterElectLeaders } from "./commands/cluster-elect-leaders.ts";
import { clusterLogDirs } from "./commands/cluster-log-dirs.ts";
import { clusterResize } from "./commands/cluster-resize.ts";
import { clusterUnregister } from "./commands/cluster-unregister.ts";
import { clusterWait } from "./commands/cluster-wait.ts";
import { completeWords, completion } from "./commands/completion.ts";
import { configDelete } from "./commands/config-delete.ts";
import { configDescribe } from "./commands/config-describe.ts";
import { configSet } from "./commands/config-set.ts";
import { webConsole } from "./commands/console.ts";
import { consume } from "./commands/consume.ts";
import { dev } from "./commands/dev.ts";
import { exportRecords } from "./commands/export.ts";
import { groupDelete } from "./commands/group-delete.ts";
import { groupDeleteOffsets } from "./commands/group-delete-offsets.ts";
import { groupDescribe } from "./commands/group-describe.ts";
import { groupLag } from "./commands/group-lag.ts";
import { groupList } from "./commands/group-list.ts";
import { groupReset } from "./commands/group-reset.ts";
import { health } from "./commands/health.ts";
import { help } from "./commands/help.ts";
import { kafka } from "./commands/kafka.ts";
import { logDump } from "./commands/log-dump.ts";
import { logRepair } from "./commands/log-repair.ts";
import { offsets } from "./commands/offsets.ts";
import { mirrorCommands } from "./commands/mirror.ts";
import { objectStoreAdopt } from "./commands/object-store-adopt.ts";
import { objectStoreForget } from "./commands/object-store-forget.ts";
import { partitionCancel } from "./commands/partition-cancel.ts";
import { partitionMove } from "./commands/partition-move.ts";
import { partitionStatus } from "./commands/partition-status.ts";
import { produce } from "./commands/produce.ts";
import { profileDelete } from "./commands/profile-delete.ts";
import { profileList } from "./commands/profile-list.ts";
import { profileSet } from "./commands/profile-set.ts";
import { profileShow } from "./commands/profile-show.ts";
import { profileUse } from "./commands/profile-use.ts";
import { quarantineDelete } from "./commands/quarantine-delete.ts";
import { quarantineList } from "./commands/quarantine-list.ts";
import { queueChangeJobs } from "./commands/queue-change-jobs.ts";
import { queueDelete } from "./commands/queue-delete.ts";
import { queueDescribe } from "./commands/queue-describe.ts";
import { queueJobs } from "./commands/queue-jobs.ts";
import { queueList } from "./commands/queue-list.ts";
import { queuePause } from "./commands/queue-pause.ts";
import { queueReset } from "./commands/queue-reset.ts";
import { quorumAdd } from "./commands/quorum-add.ts";
import { quorumRecover } from "./commands/quorum-recover.ts";
import { quorumRemove } from "./commands/quorum-remove.ts";
import { quorumStatus } from "./commands/quorum-status.ts";
import { quotaDelete } from "./commands/quota-delete.ts";
import { quotaList } from "./commands/quota-list.ts";
import { quotaSet } from "./commands/quota-set.ts";
import { restore } from "./commands/restore.ts";
import { schemaCheck } from "./commands/schema-check.ts";
import { schemaCompatibility } from "./commands/schema-compatibility.ts";
import { schemaDelete } from "./commands/schema-delete.ts";
import { schemaDiff } from "./commands/schema-diff.ts";
import { schemaGet } from "./commands/schema-get.ts";
import { schemaList } from "./commands/schema-list.ts";
import { schemaMode } from "./commands/schema-mode.ts";
import { schemaRegister } from "./commands/schema-register.ts";
import { schemaTakeOver } from "./commands/schema-take-over.ts";
import { schemaVersions } from "./commands/schema-versions.ts";
import { server } from "./commands/server.ts";
import { streamsDescribe } from "./commands/streams-describe.ts";
import { streamsGet } from "./commands/streams-get.ts";
import { streamsList } from "./commands/streams-list.ts";
import { streamsReset } from "./commands/streams-reset.ts";
import { topicAlter } from "./commands/topic-alter.ts";
import { topicCreate } from "./commands/topic-create.ts";
import { topicDelete } from "./commands/topic-delete.ts";
import { topicDeleteRecords } from "./commands/topic-delete-records.ts";
import { topicRedrive } from "./commands/topic-redrive.ts";
import { topicDescribe } from "./commands/topic-describe.ts";
import { topicList } from "./commands/topic-list.ts";
import { txnAbort } from "./commands/txn-abort.ts";
import { txnDescribe } from "./commands/txn-describe.ts";
import { txnList } from "./commands/txn-list.ts";
import { userDelete } from "./commands/user-delete.ts";
import { userList } from "./commands/user-list.ts";
import { userSet } from "./commands/user-set.ts";
import { withConnectionOptions } from "./connection/options.ts";
import type { Context } from "./context.ts";
import { configureTree, rootCommand } from "./root-command.ts";

/** Builds the command tree. Most commands are `NOUN VERB`, and the most common are top-level. */
export function createProgram(context: Context): Command {
  const program = rootCommand();
  program.commandsGroup("Servers:");
  program.addCommand(dev(context)).addCommand(server(context)).addCommand(health(context));
  program.commandsGroup("Records:");
  program.addCommand(produce(context)).addCommand(consume(context)).addCommand(offsets(context));
  program.addCommand(exportRecords(context));
  program.commandsGroup("Administration:");
  for (const command of administration(context)) program.addCommand(command);
  for (const command of accessAndSettings(context)) program.addCommand(command);
  program.commandsGroup("Operations:");
  for (const command of operations(context)) program.addCommand(command);
  program.commandsGroup("Compatibility:");
  program.addCommand(kafka(context));
  program.commandsGroup("Setup:");
  for (const command of setup(context)) program.addCommand(command);

  program.addCommand(help(program), { hidden: true });
  program.addCommand(completeWords(context, createProgram), { hidden: true });
  program.addHelpText(
    "after",
    "\nRun `sordini help COMMAND` for a command's options and examples.",
  );
  configureTree(program, context);
  return program;
}

function administration(context: Context): Command[] {
  return [
    webConsole(context),
    noun("topic", "Create, inspect, change and delete topics.", [
      topicCreate(context),
      topicList(context),
      topicDescribe(context),
      topicAlter(context),
      topicDelete(context),
      topicDeleteRecords(context),
      topicRedrive(context),
    ]),
    noun("group", "Inspect consumer groups and manage their offsets.", [
      groupList(context),
      groupDescribe(context),
      groupLag(context),
      groupReset(context),
      groupDeleteOffsets(context),
      groupDelete(context),
    ]),
    noun("queue", "Inspect and manage job queues (share groups) and their jobs.", [
      queueList(context),
      queueDescribe(context),
      queueJobs(context),
      queueChangeJobs(context, "retry"),
      queueChangeJobs(context, "promote"),
      queueChangeJobs(context, "remove"),
      queuePause(context, "pause"),
      queuePause(context, "resume"),
      queueReset(context),
      queueDelete(context),
    ]),
    noun("schema", "Manage the subjects and schemas of the schema registry.", [
      schemaList(context),
      schemaVersions(context),
      schemaGet(context),
      schemaRegister(context),
      schemaCheck(context),
      schemaDiff(context),
      schemaDelete(context),
      schemaCompatibility(context),
      schemaMode(context),
      schemaTakeOver(context),
    ]),
    noun("txn", "Inspect and abort transactions.", [
      txnList(context),
      txnDescribe(context),
      txnAbort(context),
    ]),
    noun("streams", "Manage the apps that are built with @sordini/streams.", [
      streamsList(context),
      streamsDescribe(context),
      streamsGet(context),
      streamsReset(context),
    ]),
  ];
}

function accessAndSettings(context: Context): Command[] {
  return [
    noun("user", "Manage the users that log in with a password.", [
      userList(context),
      userSet(context),
      userDelete(context),
    ]),
    noun("config", "Show and change settings without a restart.", [
      configDescribe(context),
      configSet(context),
      configDelete(context),
    ]),
    noun("acl", "Manage and explain what each principal may do.", [
      aclList(context),
      aclAllow(context),
      aclDeny(context),
      aclDelete(context),
      aclCheck(context),
      aclSuggest(context),
    ]),
    noun("quota", "Limit the throughput and request rates of clients.", [
      quotaList(context),
      quotaSet(context),
      quotaDelete(context),
    ]),
  ];
}

function operations(context: Context): Command[] {
  return [
    noun("cluster", "Inspect and manage brokers, leaders and upgrades.", [
      clusterHealth(context),
      clusterInfo(context),
      clusterEvents(context),
      clusterLogDirs(context),
      clusterConnections(context),
      clusterBalance(context),
      clusterResize(context),
      clusterElectLeaders(context),
      clusterWait(context),
      clusterUnregister(context),
      clusterFinalize(context),
    ]),
    noun("broker", "Take brokers out of service, temporarily or permanently.", [
      brokerCanStop(context),
      brokerMaintenance(context),
      brokerDrain(context),
      brokerDecommission(context),
    ]),
    noun("partition", "Move partitions between brokers.", [
      partitionMove(context),
      partitionStatus(context),
      partitionCancel(context),
    ]),
    noun("quarantine", "List and delete the data that nodes keep but do not serve.", [
      quarantineList(context),
      quarantineDelete(context),
    ]),
    noun("backup", "Create, list and verify the backups in the object store.", [
      backupCreate(context),
      backupList(context),
      backupVerify(context),
    ]),
    restore(context),
    noun(
      "mirror",
      "Copy topics from Kafka at the same offsets, and move in (preview).",
      mirrorCommands(context),
    ),
    noun("object-store", "Adopt or forget the object store.", [
      objectStoreAdopt(context),
      objectStoreForget(context),
    ]),
    noun("quorum", "Inspect and manage the controller quorum.", [
      quorumStatus(context),
      quorumAdd(context),
      quorumRemove(context),
      quorumRecover(context),
    ]),
    noun("log", "Inspect and repair log files on disk.", [logDump(context), logRepair(context)]),
  ];
}

function setup(context: Context): Command[] {
  return [
    localNoun("certs", "Create and inspect TLS certificates.", [
      certsCreate(context),
      certsShow(context),
    ]),
    localNoun("profile", "Save the connection options of a cluster under a name.", [
      profileSet(context),
      profileUse(context),
      profileList(context),
      profileShow(context),
      profileDelete(context),
    ]),
    completion(context),
  ];
}

function noun(name: string, summary: string, verbs: readonly Command[]): Command {
  return withConnectionOptions(localNoun(name, summary, verbs));
}

/** Groups commands that do not connect to a cluster. */
function localNoun(name: string, summary: string, verbs: readonly Command[]): Command {
  const command = new Command(name).description(summary);
  for (const verb of verbs) command.addCommand(verb);
  return withDebug(command);
}
