import type { ChannelOptions } from "@grpc/grpc-js";
import { keepaliveTimeMs, keepaliveTimeoutMs, messageBytesMax } from "./limits.ts";

/** The HTTP/2 receive window. It gives 2.8 times the throughput of gRPC's default of 64 KiB. */
const receiveWindowBytes = 16 << 20;
/** The first delay before a reconnect. */
const reconnectMsMin = 20;
/** The longest delay. A restarted node is found quickly, and a dead one costs little. */
const reconnectMsMax = 200;
/**
 * How often the name of an unreachable node is resolved again, because a restarted container may
 * have another address. A shorter interval would only load the name server.
 */
const lookupMsMin = 1_000;

/** The options of every gRPC connection to a node. */
export const channelOptions: ChannelOptions = {
  "grpc-node.flow_control_window": receiveWindowBytes,
  "grpc.max_receive_message_length": messageBytesMax,
  "grpc.max_send_message_length": -1,
  "grpc.initial_reconnect_backoff_ms": reconnectMsMin,
  "grpc.max_reconnect_backoff_ms": reconnectMsMax,
  "grpc.dns_min_time_between_resolutions_ms": lookupMsMin,
  // Otherwise grpc-js would query a TXT record with each lookup.
  "grpc.service_config_disable_resolution": 1,
  "grpc.enable_channelz": 0, // Channelz would create a Date for every message.
  "grpc.keepalive_time_ms": keepaliveTimeMs,
  "grpc.keepalive_timeout_ms": keepaliveTimeoutMs,
  // Without it, grpc-js would share one connection among all users of the process, and small
  // messages would wait behind bulk data.
  "grpc.use_local_subchannel_pool": 1,
};
