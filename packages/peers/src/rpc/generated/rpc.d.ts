// Generated from proto/ by `npm run gen`; not edited by hand.
import * as $protobuf from "protobufjs/minimal.js";
import Long = require("long");

/** Namespace sordini. */
export namespace sordini {

    /** Namespace peer. */
    namespace peer {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of an EventCursor.
             * @deprecated Use sordini.peer.v1.EventCursor.$Properties instead.
             */
            interface IEventCursor extends sordini.peer.v1.EventCursor.$Properties {
            }

            /** Represents an EventCursor. */
            class EventCursor {

                /**
                 * Constructs a new EventCursor.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.EventCursor.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EventCursor startedAtMs. */
                startedAtMs: number;

                /** EventCursor sequence. */
                sequence: number;

                /**
                 * Creates a new EventCursor instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns EventCursor instance
                 */
                static create(properties: sordini.peer.v1.EventCursor.$Shape): sordini.peer.v1.EventCursor & sordini.peer.v1.EventCursor.$Shape;
                static create(properties?: sordini.peer.v1.EventCursor.$Properties): sordini.peer.v1.EventCursor;

                /**
                 * Encodes the specified EventCursor message. Does not implicitly {@link sordini.peer.v1.EventCursor.verify|verify} messages.
                 * @param message EventCursor message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.EventCursor.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EventCursor message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.EventCursor & sordini.peer.v1.EventCursor.$Shape} EventCursor
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.EventCursor & sordini.peer.v1.EventCursor.$Shape;
            }

            namespace EventCursor {

                /** Properties of an EventCursor. */
                interface $Properties {

                    /** EventCursor startedAtMs */
                    startedAtMs?: (number|null);

                    /** EventCursor sequence */
                    sequence?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EventCursor. */
                type $Shape = sordini.peer.v1.EventCursor.$Properties;
            }

            /**
             * Properties of a RecordedEvent.
             * @deprecated Use sordini.peer.v1.RecordedEvent.$Properties instead.
             */
            interface IRecordedEvent extends sordini.peer.v1.RecordedEvent.$Properties {
            }

            /** Represents a RecordedEvent. */
            class RecordedEvent {

                /**
                 * Constructs a new RecordedEvent.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.RecordedEvent.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RecordedEvent nodeId. */
                nodeId: number;

                /** RecordedEvent timeMs. */
                timeMs: number;

                /** RecordedEvent type. */
                type: string;

                /** RecordedEvent level. */
                level: string;

                /** RecordedEvent message. */
                message: string;

                /** RecordedEvent cause. */
                cause: string;

                /** RecordedEvent topic. */
                topic: string;

                /** RecordedEvent partition. */
                partition: number;

                /** RecordedEvent group. */
                group: string;

                /** RecordedEvent broker. */
                broker: number;

                /** RecordedEvent count. */
                count: number;

                /** RecordedEvent subjects. */
                subjects: sordini.peer.v1.EventSubjectCount.$Properties[];

                /**
                 * Creates a new RecordedEvent instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RecordedEvent instance
                 */
                static create(properties: sordini.peer.v1.RecordedEvent.$Shape): sordini.peer.v1.RecordedEvent & sordini.peer.v1.RecordedEvent.$Shape;
                static create(properties?: sordini.peer.v1.RecordedEvent.$Properties): sordini.peer.v1.RecordedEvent;

                /**
                 * Encodes the specified RecordedEvent message. Does not implicitly {@link sordini.peer.v1.RecordedEvent.verify|verify} messages.
                 * @param message RecordedEvent message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.RecordedEvent.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RecordedEvent message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.RecordedEvent & sordini.peer.v1.RecordedEvent.$Shape} RecordedEvent
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.RecordedEvent & sordini.peer.v1.RecordedEvent.$Shape;
            }

            namespace RecordedEvent {

                /** Properties of a RecordedEvent. */
                interface $Properties {

                    /** RecordedEvent nodeId */
                    nodeId?: (number|null);

                    /** RecordedEvent timeMs */
                    timeMs?: (number|null);

                    /** RecordedEvent type */
                    type?: (string|null);

                    /** RecordedEvent level */
                    level?: (string|null);

                    /** RecordedEvent message */
                    message?: (string|null);

                    /** RecordedEvent cause */
                    cause?: (string|null);

                    /** RecordedEvent topic */
                    topic?: (string|null);

                    /** RecordedEvent partition */
                    partition?: (number|null);

                    /** RecordedEvent group */
                    group?: (string|null);

                    /** RecordedEvent broker */
                    broker?: (number|null);

                    /** RecordedEvent count */
                    count?: (number|null);

                    /** RecordedEvent subjects */
                    subjects?: (sordini.peer.v1.EventSubjectCount.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RecordedEvent. */
                type $Shape = sordini.peer.v1.RecordedEvent.$Properties;
            }

            /**
             * Properties of an EventSubjectCount.
             * @deprecated Use sordini.peer.v1.EventSubjectCount.$Properties instead.
             */
            interface IEventSubjectCount extends sordini.peer.v1.EventSubjectCount.$Properties {
            }

            /** Represents an EventSubjectCount. */
            class EventSubjectCount {

                /**
                 * Constructs a new EventSubjectCount.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.EventSubjectCount.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EventSubjectCount topic. */
                topic: string;

                /** EventSubjectCount group. */
                group: string;

                /** EventSubjectCount count. */
                count: number;

                /**
                 * Creates a new EventSubjectCount instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns EventSubjectCount instance
                 */
                static create(properties: sordini.peer.v1.EventSubjectCount.$Shape): sordini.peer.v1.EventSubjectCount & sordini.peer.v1.EventSubjectCount.$Shape;
                static create(properties?: sordini.peer.v1.EventSubjectCount.$Properties): sordini.peer.v1.EventSubjectCount;

                /**
                 * Encodes the specified EventSubjectCount message. Does not implicitly {@link sordini.peer.v1.EventSubjectCount.verify|verify} messages.
                 * @param message EventSubjectCount message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.EventSubjectCount.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EventSubjectCount message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.EventSubjectCount & sordini.peer.v1.EventSubjectCount.$Shape} EventSubjectCount
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.EventSubjectCount & sordini.peer.v1.EventSubjectCount.$Shape;
            }

            namespace EventSubjectCount {

                /** Properties of an EventSubjectCount. */
                interface $Properties {

                    /** EventSubjectCount topic */
                    topic?: (string|null);

                    /** EventSubjectCount group */
                    group?: (string|null);

                    /** EventSubjectCount count */
                    count?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EventSubjectCount. */
                type $Shape = sordini.peer.v1.EventSubjectCount.$Properties;
            }

            /**
             * Properties of a ReadEventsRequest.
             * @deprecated Use sordini.peer.v1.ReadEventsRequest.$Properties instead.
             */
            interface IReadEventsRequest extends sordini.peer.v1.ReadEventsRequest.$Properties {
            }

            /** Represents a ReadEventsRequest. */
            class ReadEventsRequest {

                /**
                 * Constructs a new ReadEventsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReadEventsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadEventsRequest after. */
                after?: (sordini.peer.v1.EventCursor.$Properties|null);

                /** ReadEventsRequest sinceMs. */
                sinceMs: number;

                /** ReadEventsRequest entriesMax. */
                entriesMax: number;

                /**
                 * Creates a new ReadEventsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadEventsRequest instance
                 */
                static create(properties: sordini.peer.v1.ReadEventsRequest.$Shape): sordini.peer.v1.ReadEventsRequest & sordini.peer.v1.ReadEventsRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReadEventsRequest.$Properties): sordini.peer.v1.ReadEventsRequest;

                /**
                 * Encodes the specified ReadEventsRequest message. Does not implicitly {@link sordini.peer.v1.ReadEventsRequest.verify|verify} messages.
                 * @param message ReadEventsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReadEventsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadEventsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReadEventsRequest & sordini.peer.v1.ReadEventsRequest.$Shape} ReadEventsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReadEventsRequest & sordini.peer.v1.ReadEventsRequest.$Shape;
            }

            namespace ReadEventsRequest {

                /** Properties of a ReadEventsRequest. */
                interface $Properties {

                    /** ReadEventsRequest after */
                    after?: (sordini.peer.v1.EventCursor.$Properties|null);

                    /** ReadEventsRequest sinceMs */
                    sinceMs?: (number|null);

                    /** ReadEventsRequest entriesMax */
                    entriesMax?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadEventsRequest. */
                type $Shape = sordini.peer.v1.ReadEventsRequest.$Properties;
            }

            /**
             * Properties of a ReadEventsResponse.
             * @deprecated Use sordini.peer.v1.ReadEventsResponse.$Properties instead.
             */
            interface IReadEventsResponse extends sordini.peer.v1.ReadEventsResponse.$Properties {
            }

            /** Represents a ReadEventsResponse. */
            class ReadEventsResponse {

                /**
                 * Constructs a new ReadEventsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReadEventsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadEventsResponse events. */
                events: sordini.peer.v1.RecordedEvent.$Properties[];

                /** ReadEventsResponse cursor. */
                cursor?: (sordini.peer.v1.EventCursor.$Properties|null);

                /** ReadEventsResponse hasMore. */
                hasMore: boolean;

                /** ReadEventsResponse hasGap. */
                hasGap: boolean;

                /**
                 * Creates a new ReadEventsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadEventsResponse instance
                 */
                static create(properties: sordini.peer.v1.ReadEventsResponse.$Shape): sordini.peer.v1.ReadEventsResponse & sordini.peer.v1.ReadEventsResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReadEventsResponse.$Properties): sordini.peer.v1.ReadEventsResponse;

                /**
                 * Encodes the specified ReadEventsResponse message. Does not implicitly {@link sordini.peer.v1.ReadEventsResponse.verify|verify} messages.
                 * @param message ReadEventsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReadEventsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadEventsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReadEventsResponse & sordini.peer.v1.ReadEventsResponse.$Shape} ReadEventsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReadEventsResponse & sordini.peer.v1.ReadEventsResponse.$Shape;
            }

            namespace ReadEventsResponse {

                /** Properties of a ReadEventsResponse. */
                interface $Properties {

                    /** ReadEventsResponse events */
                    events?: (sordini.peer.v1.RecordedEvent.$Properties[]|null);

                    /** ReadEventsResponse cursor */
                    cursor?: (sordini.peer.v1.EventCursor.$Properties|null);

                    /** ReadEventsResponse hasMore */
                    hasMore?: (boolean|null);

                    /** ReadEventsResponse hasGap */
                    hasGap?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadEventsResponse. */
                type $Shape = sordini.peer.v1.ReadEventsResponse.$Properties;
            }

            /**
             * Properties of a DescribeQuorumRequest.
             * @deprecated Use sordini.peer.v1.DescribeQuorumRequest.$Properties instead.
             */
            interface IDescribeQuorumRequest extends sordini.peer.v1.DescribeQuorumRequest.$Properties {
            }

            /** Represents a DescribeQuorumRequest. */
            class DescribeQuorumRequest {

                /**
                 * Constructs a new DescribeQuorumRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.DescribeQuorumRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new DescribeQuorumRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeQuorumRequest instance
                 */
                static create(properties: sordini.peer.v1.DescribeQuorumRequest.$Shape): sordini.peer.v1.DescribeQuorumRequest & sordini.peer.v1.DescribeQuorumRequest.$Shape;
                static create(properties?: sordini.peer.v1.DescribeQuorumRequest.$Properties): sordini.peer.v1.DescribeQuorumRequest;

                /**
                 * Encodes the specified DescribeQuorumRequest message. Does not implicitly {@link sordini.peer.v1.DescribeQuorumRequest.verify|verify} messages.
                 * @param message DescribeQuorumRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.DescribeQuorumRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeQuorumRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.DescribeQuorumRequest & sordini.peer.v1.DescribeQuorumRequest.$Shape} DescribeQuorumRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.DescribeQuorumRequest & sordini.peer.v1.DescribeQuorumRequest.$Shape;
            }

            namespace DescribeQuorumRequest {

                /** Properties of a DescribeQuorumRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeQuorumRequest. */
                type $Shape = sordini.peer.v1.DescribeQuorumRequest.$Properties;
            }

            /**
             * Properties of a DescribeQuorumResponse.
             * @deprecated Use sordini.peer.v1.DescribeQuorumResponse.$Properties instead.
             */
            interface IDescribeQuorumResponse extends sordini.peer.v1.DescribeQuorumResponse.$Properties {
            }

            /** Represents a DescribeQuorumResponse. */
            class DescribeQuorumResponse {

                /**
                 * Constructs a new DescribeQuorumResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.DescribeQuorumResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeQuorumResponse leaderId. */
                leaderId: number;

                /** DescribeQuorumResponse leaderEpoch. */
                leaderEpoch: number;

                /** DescribeQuorumResponse highWatermark. */
                highWatermark: number;

                /** DescribeQuorumResponse voters. */
                voters: sordini.peer.v1.QuorumReplica.$Properties[];

                /** DescribeQuorumResponse observers. */
                observers: sordini.peer.v1.QuorumReplica.$Properties[];

                /** DescribeQuorumResponse configuredVoterCount. */
                configuredVoterCount: number;

                /**
                 * Creates a new DescribeQuorumResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeQuorumResponse instance
                 */
                static create(properties: sordini.peer.v1.DescribeQuorumResponse.$Shape): sordini.peer.v1.DescribeQuorumResponse & sordini.peer.v1.DescribeQuorumResponse.$Shape;
                static create(properties?: sordini.peer.v1.DescribeQuorumResponse.$Properties): sordini.peer.v1.DescribeQuorumResponse;

                /**
                 * Encodes the specified DescribeQuorumResponse message. Does not implicitly {@link sordini.peer.v1.DescribeQuorumResponse.verify|verify} messages.
                 * @param message DescribeQuorumResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.DescribeQuorumResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeQuorumResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.DescribeQuorumResponse & sordini.peer.v1.DescribeQuorumResponse.$Shape} DescribeQuorumResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.DescribeQuorumResponse & sordini.peer.v1.DescribeQuorumResponse.$Shape;
            }

            namespace DescribeQuorumResponse {

                /** Properties of a DescribeQuorumResponse. */
                interface $Properties {

                    /** DescribeQuorumResponse leaderId */
                    leaderId?: (number|null);

                    /** DescribeQuorumResponse leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** DescribeQuorumResponse highWatermark */
                    highWatermark?: (number|null);

                    /** DescribeQuorumResponse voters */
                    voters?: (sordini.peer.v1.QuorumReplica.$Properties[]|null);

                    /** DescribeQuorumResponse observers */
                    observers?: (sordini.peer.v1.QuorumReplica.$Properties[]|null);

                    /** DescribeQuorumResponse configuredVoterCount */
                    configuredVoterCount?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeQuorumResponse. */
                type $Shape = sordini.peer.v1.DescribeQuorumResponse.$Properties;
            }

            /**
             * Properties of a QuorumReplica.
             * @deprecated Use sordini.peer.v1.QuorumReplica.$Properties instead.
             */
            interface IQuorumReplica extends sordini.peer.v1.QuorumReplica.$Properties {
            }

            /** Represents a QuorumReplica. */
            class QuorumReplica {

                /**
                 * Constructs a new QuorumReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.QuorumReplica.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuorumReplica nodeId. */
                nodeId: number;

                /** QuorumReplica directoryId. */
                directoryId: string;

                /** QuorumReplica logEndOffset. */
                logEndOffset: number;

                /** QuorumReplica lastContactMs. */
                lastContactMs: number;

                /** QuorumReplica lastCaughtUpMs. */
                lastCaughtUpMs: number;

                /** QuorumReplica endpoint. */
                endpoint?: (sordini.peer.v1.ControllerEndpoint.$Properties|null);

                /** QuorumReplica hasDiverged. */
                hasDiverged: boolean;

                /**
                 * Creates a new QuorumReplica instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuorumReplica instance
                 */
                static create(properties: sordini.peer.v1.QuorumReplica.$Shape): sordini.peer.v1.QuorumReplica & sordini.peer.v1.QuorumReplica.$Shape;
                static create(properties?: sordini.peer.v1.QuorumReplica.$Properties): sordini.peer.v1.QuorumReplica;

                /**
                 * Encodes the specified QuorumReplica message. Does not implicitly {@link sordini.peer.v1.QuorumReplica.verify|verify} messages.
                 * @param message QuorumReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.QuorumReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuorumReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.QuorumReplica & sordini.peer.v1.QuorumReplica.$Shape} QuorumReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.QuorumReplica & sordini.peer.v1.QuorumReplica.$Shape;
            }

            namespace QuorumReplica {

                /** Properties of a QuorumReplica. */
                interface $Properties {

                    /** QuorumReplica nodeId */
                    nodeId?: (number|null);

                    /** QuorumReplica directoryId */
                    directoryId?: (string|null);

                    /** QuorumReplica logEndOffset */
                    logEndOffset?: (number|null);

                    /** QuorumReplica lastContactMs */
                    lastContactMs?: (number|null);

                    /** QuorumReplica lastCaughtUpMs */
                    lastCaughtUpMs?: (number|null);

                    /** QuorumReplica endpoint */
                    endpoint?: (sordini.peer.v1.ControllerEndpoint.$Properties|null);

                    /** QuorumReplica hasDiverged */
                    hasDiverged?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuorumReplica. */
                type $Shape = sordini.peer.v1.QuorumReplica.$Properties;
            }

            /**
             * Properties of a ControllerEndpoint.
             * @deprecated Use sordini.peer.v1.ControllerEndpoint.$Properties instead.
             */
            interface IControllerEndpoint extends sordini.peer.v1.ControllerEndpoint.$Properties {
            }

            /** Represents a ControllerEndpoint. */
            class ControllerEndpoint {

                /**
                 * Constructs a new ControllerEndpoint.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ControllerEndpoint.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ControllerEndpoint host. */
                host: string;

                /** ControllerEndpoint port. */
                port: number;

                /**
                 * Creates a new ControllerEndpoint instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ControllerEndpoint instance
                 */
                static create(properties: sordini.peer.v1.ControllerEndpoint.$Shape): sordini.peer.v1.ControllerEndpoint & sordini.peer.v1.ControllerEndpoint.$Shape;
                static create(properties?: sordini.peer.v1.ControllerEndpoint.$Properties): sordini.peer.v1.ControllerEndpoint;

                /**
                 * Encodes the specified ControllerEndpoint message. Does not implicitly {@link sordini.peer.v1.ControllerEndpoint.verify|verify} messages.
                 * @param message ControllerEndpoint message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ControllerEndpoint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ControllerEndpoint message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ControllerEndpoint & sordini.peer.v1.ControllerEndpoint.$Shape} ControllerEndpoint
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ControllerEndpoint & sordini.peer.v1.ControllerEndpoint.$Shape;
            }

            namespace ControllerEndpoint {

                /** Properties of a ControllerEndpoint. */
                interface $Properties {

                    /** ControllerEndpoint host */
                    host?: (string|null);

                    /** ControllerEndpoint port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ControllerEndpoint. */
                type $Shape = sordini.peer.v1.ControllerEndpoint.$Properties;
            }

            /**
             * Properties of a ReplicateRequest.
             * @deprecated Use sordini.peer.v1.ReplicateRequest.$Properties instead.
             */
            interface IReplicateRequest extends sordini.peer.v1.ReplicateRequest.$Properties {
            }

            /** Represents a ReplicateRequest. */
            class ReplicateRequest {

                /**
                 * Constructs a new ReplicateRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicateRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicateRequest hello. */
                hello?: (sordini.peer.v1.ReplicateHello.$Properties|null);

                /** ReplicateRequest positions. */
                positions: sordini.peer.v1.ReplicaPosition.$Properties[];

                /** ReplicateRequest detach. */
                detach: sordini.peer.v1.ReplicaDetach.$Properties[];

                /** ReplicateRequest creditBytes. */
                creditBytes: number;

                /** ReplicateRequest hasFailedDirectory. */
                hasFailedDirectory: boolean;

                /** ReplicateRequest hasFullDirectory. */
                hasFullDirectory: boolean;

                /**
                 * Creates a new ReplicateRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicateRequest instance
                 */
                static create(properties: sordini.peer.v1.ReplicateRequest.$Shape): sordini.peer.v1.ReplicateRequest & sordini.peer.v1.ReplicateRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReplicateRequest.$Properties): sordini.peer.v1.ReplicateRequest;

                /**
                 * Encodes the specified ReplicateRequest message. Does not implicitly {@link sordini.peer.v1.ReplicateRequest.verify|verify} messages.
                 * @param message ReplicateRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicateRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicateRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicateRequest & sordini.peer.v1.ReplicateRequest.$Shape} ReplicateRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicateRequest & sordini.peer.v1.ReplicateRequest.$Shape;
            }

            namespace ReplicateRequest {

                /** Properties of a ReplicateRequest. */
                interface $Properties {

                    /** ReplicateRequest hello */
                    hello?: (sordini.peer.v1.ReplicateHello.$Properties|null);

                    /** ReplicateRequest positions */
                    positions?: (sordini.peer.v1.ReplicaPosition.$Properties[]|null);

                    /** ReplicateRequest detach */
                    detach?: (sordini.peer.v1.ReplicaDetach.$Properties[]|null);

                    /** ReplicateRequest creditBytes */
                    creditBytes?: (number|null);

                    /** ReplicateRequest hasFailedDirectory */
                    hasFailedDirectory?: (boolean|null);

                    /** ReplicateRequest hasFullDirectory */
                    hasFullDirectory?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicateRequest. */
                type $Shape = sordini.peer.v1.ReplicateRequest.$Properties;
            }

            /**
             * Properties of a ReplicateHello.
             * @deprecated Use sordini.peer.v1.ReplicateHello.$Properties instead.
             */
            interface IReplicateHello extends sordini.peer.v1.ReplicateHello.$Properties {
            }

            /** Represents a ReplicateHello. */
            class ReplicateHello {

                /**
                 * Constructs a new ReplicateHello.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicateHello.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicateHello clusterId. */
                clusterId: string;

                /** ReplicateHello followerId. */
                followerId: number;

                /** ReplicateHello brokerEpoch. */
                brokerEpoch: number;

                /** ReplicateHello leaderId. */
                leaderId: number;

                /** ReplicateHello directoryIds. */
                directoryIds: string[];

                /**
                 * Creates a new ReplicateHello instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicateHello instance
                 */
                static create(properties: sordini.peer.v1.ReplicateHello.$Shape): sordini.peer.v1.ReplicateHello & sordini.peer.v1.ReplicateHello.$Shape;
                static create(properties?: sordini.peer.v1.ReplicateHello.$Properties): sordini.peer.v1.ReplicateHello;

                /**
                 * Encodes the specified ReplicateHello message. Does not implicitly {@link sordini.peer.v1.ReplicateHello.verify|verify} messages.
                 * @param message ReplicateHello message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicateHello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicateHello message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicateHello & sordini.peer.v1.ReplicateHello.$Shape} ReplicateHello
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicateHello & sordini.peer.v1.ReplicateHello.$Shape;
            }

            namespace ReplicateHello {

                /** Properties of a ReplicateHello. */
                interface $Properties {

                    /** ReplicateHello clusterId */
                    clusterId?: (string|null);

                    /** ReplicateHello followerId */
                    followerId?: (number|null);

                    /** ReplicateHello brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** ReplicateHello leaderId */
                    leaderId?: (number|null);

                    /** ReplicateHello directoryIds */
                    directoryIds?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicateHello. */
                type $Shape = sordini.peer.v1.ReplicateHello.$Properties;
            }

            /**
             * Properties of a ReplicaPosition.
             * @deprecated Use sordini.peer.v1.ReplicaPosition.$Properties instead.
             */
            interface IReplicaPosition extends sordini.peer.v1.ReplicaPosition.$Properties {
            }

            /** Represents a ReplicaPosition. */
            class ReplicaPosition {

                /**
                 * Constructs a new ReplicaPosition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicaPosition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicaPosition topicId. */
                topicId: string;

                /** ReplicaPosition partition. */
                partition: number;

                /** ReplicaPosition leaderEpoch. */
                leaderEpoch: number;

                /** ReplicaPosition attachId. */
                attachId: number;

                /** ReplicaPosition logEndOffset. */
                logEndOffset: number;

                /** ReplicaPosition durableEndOffset. */
                durableEndOffset: number;

                /** ReplicaPosition lastEpoch. */
                lastEpoch: number;

                /** ReplicaPosition logStartOffset. */
                logStartOffset: number;

                /** ReplicaPosition cleanedEndOffset. */
                cleanedEndOffset: number;

                /** ReplicaPosition heldTombstoneEndOffset. */
                heldTombstoneEndOffset: number;

                /** ReplicaPosition storedCleanedByAllOffset. */
                storedCleanedByAllOffset: number;

                /** ReplicaPosition probeId. */
                probeId: number;

                /**
                 * Creates a new ReplicaPosition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicaPosition instance
                 */
                static create(properties: sordini.peer.v1.ReplicaPosition.$Shape): sordini.peer.v1.ReplicaPosition & sordini.peer.v1.ReplicaPosition.$Shape;
                static create(properties?: sordini.peer.v1.ReplicaPosition.$Properties): sordini.peer.v1.ReplicaPosition;

                /**
                 * Encodes the specified ReplicaPosition message. Does not implicitly {@link sordini.peer.v1.ReplicaPosition.verify|verify} messages.
                 * @param message ReplicaPosition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicaPosition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicaPosition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicaPosition & sordini.peer.v1.ReplicaPosition.$Shape} ReplicaPosition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicaPosition & sordini.peer.v1.ReplicaPosition.$Shape;
            }

            namespace ReplicaPosition {

                /** Properties of a ReplicaPosition. */
                interface $Properties {

                    /** ReplicaPosition topicId */
                    topicId?: (string|null);

                    /** ReplicaPosition partition */
                    partition?: (number|null);

                    /** ReplicaPosition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ReplicaPosition attachId */
                    attachId?: (number|null);

                    /** ReplicaPosition logEndOffset */
                    logEndOffset?: (number|null);

                    /** ReplicaPosition durableEndOffset */
                    durableEndOffset?: (number|null);

                    /** ReplicaPosition lastEpoch */
                    lastEpoch?: (number|null);

                    /** ReplicaPosition logStartOffset */
                    logStartOffset?: (number|null);

                    /** ReplicaPosition cleanedEndOffset */
                    cleanedEndOffset?: (number|null);

                    /** ReplicaPosition heldTombstoneEndOffset */
                    heldTombstoneEndOffset?: (number|null);

                    /** ReplicaPosition storedCleanedByAllOffset */
                    storedCleanedByAllOffset?: (number|null);

                    /** ReplicaPosition probeId */
                    probeId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicaPosition. */
                type $Shape = sordini.peer.v1.ReplicaPosition.$Properties;
            }

            /**
             * Properties of a ReplicaDetach.
             * @deprecated Use sordini.peer.v1.ReplicaDetach.$Properties instead.
             */
            interface IReplicaDetach extends sordini.peer.v1.ReplicaDetach.$Properties {
            }

            /** Represents a ReplicaDetach. */
            class ReplicaDetach {

                /**
                 * Constructs a new ReplicaDetach.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicaDetach.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicaDetach topicId. */
                topicId: string;

                /** ReplicaDetach partition. */
                partition: number;

                /**
                 * Creates a new ReplicaDetach instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicaDetach instance
                 */
                static create(properties: sordini.peer.v1.ReplicaDetach.$Shape): sordini.peer.v1.ReplicaDetach & sordini.peer.v1.ReplicaDetach.$Shape;
                static create(properties?: sordini.peer.v1.ReplicaDetach.$Properties): sordini.peer.v1.ReplicaDetach;

                /**
                 * Encodes the specified ReplicaDetach message. Does not implicitly {@link sordini.peer.v1.ReplicaDetach.verify|verify} messages.
                 * @param message ReplicaDetach message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicaDetach.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicaDetach message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicaDetach & sordini.peer.v1.ReplicaDetach.$Shape} ReplicaDetach
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicaDetach & sordini.peer.v1.ReplicaDetach.$Shape;
            }

            namespace ReplicaDetach {

                /** Properties of a ReplicaDetach. */
                interface $Properties {

                    /** ReplicaDetach topicId */
                    topicId?: (string|null);

                    /** ReplicaDetach partition */
                    partition?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicaDetach. */
                type $Shape = sordini.peer.v1.ReplicaDetach.$Properties;
            }

            /**
             * Properties of a ReplicateResponse.
             * @deprecated Use sordini.peer.v1.ReplicateResponse.$Properties instead.
             */
            interface IReplicateResponse extends sordini.peer.v1.ReplicateResponse.$Properties {
            }

            /** Represents a ReplicateResponse. */
            class ReplicateResponse {

                /**
                 * Constructs a new ReplicateResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicateResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicateResponse pushes. */
                pushes: sordini.peer.v1.ReplicaPush.$Properties[];

                /**
                 * Creates a new ReplicateResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicateResponse instance
                 */
                static create(properties: sordini.peer.v1.ReplicateResponse.$Shape): sordini.peer.v1.ReplicateResponse & sordini.peer.v1.ReplicateResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReplicateResponse.$Properties): sordini.peer.v1.ReplicateResponse;

                /**
                 * Encodes the specified ReplicateResponse message. Does not implicitly {@link sordini.peer.v1.ReplicateResponse.verify|verify} messages.
                 * @param message ReplicateResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicateResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicateResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicateResponse & sordini.peer.v1.ReplicateResponse.$Shape} ReplicateResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicateResponse & sordini.peer.v1.ReplicateResponse.$Shape;
            }

            namespace ReplicateResponse {

                /** Properties of a ReplicateResponse. */
                interface $Properties {

                    /** ReplicateResponse pushes */
                    pushes?: (sordini.peer.v1.ReplicaPush.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicateResponse. */
                type $Shape = sordini.peer.v1.ReplicateResponse.$Properties;
            }

            /**
             * Properties of a ReplicaPush.
             * @deprecated Use sordini.peer.v1.ReplicaPush.$Properties instead.
             */
            interface IReplicaPush extends sordini.peer.v1.ReplicaPush.$Properties {
            }

            /** Represents a ReplicaPush. */
            class ReplicaPush {

                /**
                 * Constructs a new ReplicaPush.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicaPush.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicaPush topicId. */
                topicId: string;

                /** ReplicaPush partition. */
                partition: number;

                /** ReplicaPush leaderEpoch. */
                leaderEpoch: number;

                /** ReplicaPush attachId. */
                attachId: number;

                /** ReplicaPush errorCode. */
                errorCode: number;

                /** ReplicaPush highWatermark. */
                highWatermark: number;

                /** ReplicaPush logStartOffset. */
                logStartOffset: number;

                /** ReplicaPush diverging. */
                diverging?: (sordini.peer.v1.DivergingEpoch.$Properties|null);

                /** ReplicaPush baseOffset. */
                baseOffset: number;

                /** ReplicaPush producers. */
                producers?: (sordini.peer.v1.LogSnapshot.$Properties|null);

                /** ReplicaPush tombstoneRemovalEndOffset. */
                tombstoneRemovalEndOffset: number;

                /** ReplicaPush cleaningTargetOffset. */
                cleaningTargetOffset: number;

                /** ReplicaPush cleanedByAllOffset. */
                cleanedByAllOffset: number;

                /** ReplicaPush probeId. */
                probeId: number;

                /** ReplicaPush batches. */
                batches: Uint8Array;

                /**
                 * Creates a new ReplicaPush instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicaPush instance
                 */
                static create(properties: sordini.peer.v1.ReplicaPush.$Shape): sordini.peer.v1.ReplicaPush & sordini.peer.v1.ReplicaPush.$Shape;
                static create(properties?: sordini.peer.v1.ReplicaPush.$Properties): sordini.peer.v1.ReplicaPush;

                /**
                 * Encodes the specified ReplicaPush message. Does not implicitly {@link sordini.peer.v1.ReplicaPush.verify|verify} messages.
                 * @param message ReplicaPush message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicaPush.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicaPush message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicaPush & sordini.peer.v1.ReplicaPush.$Shape} ReplicaPush
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicaPush & sordini.peer.v1.ReplicaPush.$Shape;
            }

            namespace ReplicaPush {

                /** Properties of a ReplicaPush. */
                interface $Properties {

                    /** ReplicaPush topicId */
                    topicId?: (string|null);

                    /** ReplicaPush partition */
                    partition?: (number|null);

                    /** ReplicaPush leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ReplicaPush attachId */
                    attachId?: (number|null);

                    /** ReplicaPush errorCode */
                    errorCode?: (number|null);

                    /** ReplicaPush highWatermark */
                    highWatermark?: (number|null);

                    /** ReplicaPush logStartOffset */
                    logStartOffset?: (number|null);

                    /** ReplicaPush diverging */
                    diverging?: (sordini.peer.v1.DivergingEpoch.$Properties|null);

                    /** ReplicaPush baseOffset */
                    baseOffset?: (number|null);

                    /** ReplicaPush producers */
                    producers?: (sordini.peer.v1.LogSnapshot.$Properties|null);

                    /** ReplicaPush tombstoneRemovalEndOffset */
                    tombstoneRemovalEndOffset?: (number|null);

                    /** ReplicaPush cleaningTargetOffset */
                    cleaningTargetOffset?: (number|null);

                    /** ReplicaPush cleanedByAllOffset */
                    cleanedByAllOffset?: (number|null);

                    /** ReplicaPush probeId */
                    probeId?: (number|null);

                    /** ReplicaPush batches */
                    batches?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicaPush. */
                type $Shape = sordini.peer.v1.ReplicaPush.$Properties;
            }

            /**
             * Properties of a LogSnapshot.
             * @deprecated Use sordini.peer.v1.LogSnapshot.$Properties instead.
             */
            interface ILogSnapshot extends sordini.peer.v1.LogSnapshot.$Properties {
            }

            /** Represents a LogSnapshot. */
            class LogSnapshot {

                /**
                 * Constructs a new LogSnapshot.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LogSnapshot.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogSnapshot endOffset. */
                endOffset: number;

                /** LogSnapshot epoch. */
                epoch: number;

                /** LogSnapshot content. */
                content: Uint8Array;

                /**
                 * Creates a new LogSnapshot instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogSnapshot instance
                 */
                static create(properties: sordini.peer.v1.LogSnapshot.$Shape): sordini.peer.v1.LogSnapshot & sordini.peer.v1.LogSnapshot.$Shape;
                static create(properties?: sordini.peer.v1.LogSnapshot.$Properties): sordini.peer.v1.LogSnapshot;

                /**
                 * Encodes the specified LogSnapshot message. Does not implicitly {@link sordini.peer.v1.LogSnapshot.verify|verify} messages.
                 * @param message LogSnapshot message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LogSnapshot.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogSnapshot message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LogSnapshot & sordini.peer.v1.LogSnapshot.$Shape} LogSnapshot
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LogSnapshot & sordini.peer.v1.LogSnapshot.$Shape;
            }

            namespace LogSnapshot {

                /** Properties of a LogSnapshot. */
                interface $Properties {

                    /** LogSnapshot endOffset */
                    endOffset?: (number|null);

                    /** LogSnapshot epoch */
                    epoch?: (number|null);

                    /** LogSnapshot content */
                    content?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogSnapshot. */
                type $Shape = sordini.peer.v1.LogSnapshot.$Properties;
            }

            /**
             * Properties of a DivergingEpoch.
             * @deprecated Use sordini.peer.v1.DivergingEpoch.$Properties instead.
             */
            interface IDivergingEpoch extends sordini.peer.v1.DivergingEpoch.$Properties {
            }

            /** Represents a DivergingEpoch. */
            class DivergingEpoch {

                /**
                 * Constructs a new DivergingEpoch.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.DivergingEpoch.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DivergingEpoch epoch. */
                epoch: number;

                /** DivergingEpoch endOffset. */
                endOffset: number;

                /**
                 * Creates a new DivergingEpoch instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DivergingEpoch instance
                 */
                static create(properties: sordini.peer.v1.DivergingEpoch.$Shape): sordini.peer.v1.DivergingEpoch & sordini.peer.v1.DivergingEpoch.$Shape;
                static create(properties?: sordini.peer.v1.DivergingEpoch.$Properties): sordini.peer.v1.DivergingEpoch;

                /**
                 * Encodes the specified DivergingEpoch message. Does not implicitly {@link sordini.peer.v1.DivergingEpoch.verify|verify} messages.
                 * @param message DivergingEpoch message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.DivergingEpoch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DivergingEpoch message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.DivergingEpoch & sordini.peer.v1.DivergingEpoch.$Shape} DivergingEpoch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.DivergingEpoch & sordini.peer.v1.DivergingEpoch.$Shape;
            }

            namespace DivergingEpoch {

                /** Properties of a DivergingEpoch. */
                interface $Properties {

                    /** DivergingEpoch epoch */
                    epoch?: (number|null);

                    /** DivergingEpoch endOffset */
                    endOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DivergingEpoch. */
                type $Shape = sordini.peer.v1.DivergingEpoch.$Properties;
            }

            /**
             * Properties of a SessionRequest.
             * @deprecated Use sordini.peer.v1.SessionRequest.$Properties instead.
             */
            interface ISessionRequest extends sordini.peer.v1.SessionRequest.$Properties {
            }

            /** Represents a SessionRequest. */
            class SessionRequest {

                /**
                 * Constructs a new SessionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.SessionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionRequest registration. */
                registration?: (sordini.peer.v1.Registration.$Properties|null);

                /** SessionRequest heartbeat. */
                heartbeat?: (sordini.peer.v1.Heartbeat.$Properties|null);

                /** SessionRequest message. */
                message?: ("registration"|"heartbeat");

                /**
                 * Creates a new SessionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionRequest instance
                 */
                static create(properties: sordini.peer.v1.SessionRequest.$Shape): sordini.peer.v1.SessionRequest & sordini.peer.v1.SessionRequest.$Shape;
                static create(properties?: sordini.peer.v1.SessionRequest.$Properties): sordini.peer.v1.SessionRequest;

                /**
                 * Encodes the specified SessionRequest message. Does not implicitly {@link sordini.peer.v1.SessionRequest.verify|verify} messages.
                 * @param message SessionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.SessionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.SessionRequest & sordini.peer.v1.SessionRequest.$Shape} SessionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.SessionRequest & sordini.peer.v1.SessionRequest.$Shape;
            }

            namespace SessionRequest {

                /** Properties of a SessionRequest. */
                interface $Properties {

                    /** SessionRequest registration */
                    registration?: (sordini.peer.v1.Registration.$Properties|null);

                    /** SessionRequest heartbeat */
                    heartbeat?: (sordini.peer.v1.Heartbeat.$Properties|null);

                    /** SessionRequest message */
                    message?: ("registration"|"heartbeat");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a SessionRequest. */
                type $Shape = {
                  registration?: sordini.peer.v1.Registration.$Shape|null;
                  heartbeat?: sordini.peer.v1.Heartbeat.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ message?: undefined; registration?: null; heartbeat?: null }|{ message?: "registration"; registration: sordini.peer.v1.Registration.$Shape; heartbeat?: null }|{ message?: "heartbeat"; registration?: null; heartbeat: sordini.peer.v1.Heartbeat.$Shape })
                );
            }

            /**
             * Properties of a Registration.
             * @deprecated Use sordini.peer.v1.Registration.$Properties instead.
             */
            interface IRegistration extends sordini.peer.v1.Registration.$Properties {
            }

            /** Represents a Registration. */
            class Registration {

                /**
                 * Constructs a new Registration.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.Registration.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Registration clusterId. */
                clusterId: string;

                /** Registration brokerId. */
                brokerId: number;

                /** Registration incarnationId. */
                incarnationId: string;

                /** Registration directoryIds. */
                directoryIds: string[];

                /** Registration endpoints. */
                endpoints: sordini.peer.v1.Endpoint.$Properties[];

                /** Registration rack. */
                rack: string;

                /** Registration wasCleanShutdown. */
                wasCleanShutdown: boolean;

                /** Registration metadataOffset. */
                metadataOffset: number;

                /** Registration previousBrokerEpoch. */
                previousBrokerEpoch: number;

                /** Registration recordedBrokerEpoch. */
                recordedBrokerEpoch: number;

                /** Registration supportedLevel. */
                supportedLevel: number;

                /** Registration hostId. */
                hostId: string;

                /** Registration replicaDefaults. */
                replicaDefaults?: (sordini.peer.v1.ReplicaDefaults.$Properties|null);

                /** Registration leadershipId. */
                leadershipId: number;

                /**
                 * Creates a new Registration instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Registration instance
                 */
                static create(properties: sordini.peer.v1.Registration.$Shape): sordini.peer.v1.Registration & sordini.peer.v1.Registration.$Shape;
                static create(properties?: sordini.peer.v1.Registration.$Properties): sordini.peer.v1.Registration;

                /**
                 * Encodes the specified Registration message. Does not implicitly {@link sordini.peer.v1.Registration.verify|verify} messages.
                 * @param message Registration message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.Registration.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Registration message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.Registration & sordini.peer.v1.Registration.$Shape} Registration
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.Registration & sordini.peer.v1.Registration.$Shape;
            }

            namespace Registration {

                /** Properties of a Registration. */
                interface $Properties {

                    /** Registration clusterId */
                    clusterId?: (string|null);

                    /** Registration brokerId */
                    brokerId?: (number|null);

                    /** Registration incarnationId */
                    incarnationId?: (string|null);

                    /** Registration directoryIds */
                    directoryIds?: (string[]|null);

                    /** Registration endpoints */
                    endpoints?: (sordini.peer.v1.Endpoint.$Properties[]|null);

                    /** Registration rack */
                    rack?: (string|null);

                    /** Registration wasCleanShutdown */
                    wasCleanShutdown?: (boolean|null);

                    /** Registration metadataOffset */
                    metadataOffset?: (number|null);

                    /** Registration previousBrokerEpoch */
                    previousBrokerEpoch?: (number|null);

                    /** Registration recordedBrokerEpoch */
                    recordedBrokerEpoch?: (number|null);

                    /** Registration supportedLevel */
                    supportedLevel?: (number|null);

                    /** Registration hostId */
                    hostId?: (string|null);

                    /** Registration replicaDefaults */
                    replicaDefaults?: (sordini.peer.v1.ReplicaDefaults.$Properties|null);

                    /** Registration leadershipId */
                    leadershipId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Registration. */
                type $Shape = sordini.peer.v1.Registration.$Properties;
            }

            /**
             * Properties of a ReplicaDefaults.
             * @deprecated Use sordini.peer.v1.ReplicaDefaults.$Properties instead.
             */
            interface IReplicaDefaults extends sordini.peer.v1.ReplicaDefaults.$Properties {
            }

            /** Represents a ReplicaDefaults. */
            class ReplicaDefaults {

                /**
                 * Constructs a new ReplicaDefaults.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReplicaDefaults.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicaDefaults minInsyncReplicas. */
                minInsyncReplicas: number;

                /** ReplicaDefaults isSynced. */
                isSynced: boolean;

                /**
                 * Creates a new ReplicaDefaults instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicaDefaults instance
                 */
                static create(properties: sordini.peer.v1.ReplicaDefaults.$Shape): sordini.peer.v1.ReplicaDefaults & sordini.peer.v1.ReplicaDefaults.$Shape;
                static create(properties?: sordini.peer.v1.ReplicaDefaults.$Properties): sordini.peer.v1.ReplicaDefaults;

                /**
                 * Encodes the specified ReplicaDefaults message. Does not implicitly {@link sordini.peer.v1.ReplicaDefaults.verify|verify} messages.
                 * @param message ReplicaDefaults message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReplicaDefaults.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicaDefaults message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReplicaDefaults & sordini.peer.v1.ReplicaDefaults.$Shape} ReplicaDefaults
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReplicaDefaults & sordini.peer.v1.ReplicaDefaults.$Shape;
            }

            namespace ReplicaDefaults {

                /** Properties of a ReplicaDefaults. */
                interface $Properties {

                    /** ReplicaDefaults minInsyncReplicas */
                    minInsyncReplicas?: (number|null);

                    /** ReplicaDefaults isSynced */
                    isSynced?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicaDefaults. */
                type $Shape = sordini.peer.v1.ReplicaDefaults.$Properties;
            }

            /**
             * Properties of an Endpoint.
             * @deprecated Use sordini.peer.v1.Endpoint.$Properties instead.
             */
            interface IEndpoint extends sordini.peer.v1.Endpoint.$Properties {
            }

            /** Represents an Endpoint. */
            class Endpoint {

                /**
                 * Constructs a new Endpoint.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.Endpoint.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Endpoint listener. */
                listener: string;

                /** Endpoint host. */
                host: string;

                /** Endpoint port. */
                port: number;

                /**
                 * Creates a new Endpoint instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Endpoint instance
                 */
                static create(properties: sordini.peer.v1.Endpoint.$Shape): sordini.peer.v1.Endpoint & sordini.peer.v1.Endpoint.$Shape;
                static create(properties?: sordini.peer.v1.Endpoint.$Properties): sordini.peer.v1.Endpoint;

                /**
                 * Encodes the specified Endpoint message. Does not implicitly {@link sordini.peer.v1.Endpoint.verify|verify} messages.
                 * @param message Endpoint message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.Endpoint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Endpoint message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.Endpoint & sordini.peer.v1.Endpoint.$Shape} Endpoint
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.Endpoint & sordini.peer.v1.Endpoint.$Shape;
            }

            namespace Endpoint {

                /** Properties of an Endpoint. */
                interface $Properties {

                    /** Endpoint listener */
                    listener?: (string|null);

                    /** Endpoint host */
                    host?: (string|null);

                    /** Endpoint port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Endpoint. */
                type $Shape = sordini.peer.v1.Endpoint.$Properties;
            }

            /**
             * Properties of a Heartbeat.
             * @deprecated Use sordini.peer.v1.Heartbeat.$Properties instead.
             */
            interface IHeartbeat extends sordini.peer.v1.Heartbeat.$Properties {
            }

            /** Represents a Heartbeat. */
            class Heartbeat {

                /**
                 * Constructs a new Heartbeat.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.Heartbeat.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Heartbeat metadataOffset. */
                metadataOffset: number;

                /** Heartbeat wantsUnfenced. */
                wantsUnfenced: boolean;

                /** Heartbeat wantsShutdown. */
                wantsShutdown: boolean;

                /** Heartbeat offlineDirectoryIds. */
                offlineDirectoryIds: string[];

                /** Heartbeat wallMs. */
                wallMs?: (number|null);

                /** Heartbeat progress. */
                progress?: (sordini.peer.v1.ProgressReport.$Properties|null);

                /**
                 * Creates a new Heartbeat instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Heartbeat instance
                 */
                static create(properties: sordini.peer.v1.Heartbeat.$Shape): sordini.peer.v1.Heartbeat & sordini.peer.v1.Heartbeat.$Shape;
                static create(properties?: sordini.peer.v1.Heartbeat.$Properties): sordini.peer.v1.Heartbeat;

                /**
                 * Encodes the specified Heartbeat message. Does not implicitly {@link sordini.peer.v1.Heartbeat.verify|verify} messages.
                 * @param message Heartbeat message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.Heartbeat.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Heartbeat message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.Heartbeat & sordini.peer.v1.Heartbeat.$Shape} Heartbeat
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.Heartbeat & sordini.peer.v1.Heartbeat.$Shape;
            }

            namespace Heartbeat {

                /** Properties of a Heartbeat. */
                interface $Properties {

                    /** Heartbeat metadataOffset */
                    metadataOffset?: (number|null);

                    /** Heartbeat wantsUnfenced */
                    wantsUnfenced?: (boolean|null);

                    /** Heartbeat wantsShutdown */
                    wantsShutdown?: (boolean|null);

                    /** Heartbeat offlineDirectoryIds */
                    offlineDirectoryIds?: (string[]|null);

                    /** Heartbeat wallMs */
                    wallMs?: (number|null);

                    /** Heartbeat progress */
                    progress?: (sordini.peer.v1.ProgressReport.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Heartbeat. */
                type $Shape = sordini.peer.v1.Heartbeat.$Properties;
            }

            /**
             * Properties of a ProgressReport.
             * @deprecated Use sordini.peer.v1.ProgressReport.$Properties instead.
             */
            interface IProgressReport extends sordini.peer.v1.ProgressReport.$Properties {
            }

            /** Represents a ProgressReport. */
            class ProgressReport {

                /**
                 * Constructs a new ProgressReport.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ProgressReport.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ProgressReport diskSustainedMs. */
                diskSustainedMs: number;

                /** ProgressReport diskPeakMs. */
                diskPeakMs: number;

                /** ProgressReport slowLinks. */
                slowLinks: sordini.peer.v1.LinkLatency.$Properties[];

                /** ProgressReport waitedFor. */
                waitedFor: number[];

                /**
                 * Creates a new ProgressReport instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ProgressReport instance
                 */
                static create(properties: sordini.peer.v1.ProgressReport.$Shape): sordini.peer.v1.ProgressReport & sordini.peer.v1.ProgressReport.$Shape;
                static create(properties?: sordini.peer.v1.ProgressReport.$Properties): sordini.peer.v1.ProgressReport;

                /**
                 * Encodes the specified ProgressReport message. Does not implicitly {@link sordini.peer.v1.ProgressReport.verify|verify} messages.
                 * @param message ProgressReport message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ProgressReport.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ProgressReport message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ProgressReport & sordini.peer.v1.ProgressReport.$Shape} ProgressReport
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ProgressReport & sordini.peer.v1.ProgressReport.$Shape;
            }

            namespace ProgressReport {

                /** Properties of a ProgressReport. */
                interface $Properties {

                    /** ProgressReport diskSustainedMs */
                    diskSustainedMs?: (number|null);

                    /** ProgressReport diskPeakMs */
                    diskPeakMs?: (number|null);

                    /** ProgressReport slowLinks */
                    slowLinks?: (sordini.peer.v1.LinkLatency.$Properties[]|null);

                    /** ProgressReport waitedFor */
                    waitedFor?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ProgressReport. */
                type $Shape = sordini.peer.v1.ProgressReport.$Properties;
            }

            /**
             * Properties of a LinkLatency.
             * @deprecated Use sordini.peer.v1.LinkLatency.$Properties instead.
             */
            interface ILinkLatency extends sordini.peer.v1.LinkLatency.$Properties {
            }

            /** Represents a LinkLatency. */
            class LinkLatency {

                /**
                 * Constructs a new LinkLatency.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LinkLatency.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LinkLatency brokerId. */
                brokerId: number;

                /** LinkLatency sustainedMs. */
                sustainedMs: number;

                /** LinkLatency peakMs. */
                peakMs: number;

                /**
                 * Creates a new LinkLatency instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LinkLatency instance
                 */
                static create(properties: sordini.peer.v1.LinkLatency.$Shape): sordini.peer.v1.LinkLatency & sordini.peer.v1.LinkLatency.$Shape;
                static create(properties?: sordini.peer.v1.LinkLatency.$Properties): sordini.peer.v1.LinkLatency;

                /**
                 * Encodes the specified LinkLatency message. Does not implicitly {@link sordini.peer.v1.LinkLatency.verify|verify} messages.
                 * @param message LinkLatency message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LinkLatency.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LinkLatency message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LinkLatency & sordini.peer.v1.LinkLatency.$Shape} LinkLatency
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LinkLatency & sordini.peer.v1.LinkLatency.$Shape;
            }

            namespace LinkLatency {

                /** Properties of a LinkLatency. */
                interface $Properties {

                    /** LinkLatency brokerId */
                    brokerId?: (number|null);

                    /** LinkLatency sustainedMs */
                    sustainedMs?: (number|null);

                    /** LinkLatency peakMs */
                    peakMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LinkLatency. */
                type $Shape = sordini.peer.v1.LinkLatency.$Properties;
            }

            /**
             * Properties of a SessionResponse.
             * @deprecated Use sordini.peer.v1.SessionResponse.$Properties instead.
             */
            interface ISessionResponse extends sordini.peer.v1.SessionResponse.$Properties {
            }

            /** Represents a SessionResponse. */
            class SessionResponse {

                /**
                 * Constructs a new SessionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.SessionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionResponse rejected. */
                rejected?: (sordini.peer.v1.SessionRejected.$Properties|null);

                /** SessionResponse accepted. */
                accepted?: (sordini.peer.v1.SessionAccepted.$Properties|null);

                /** SessionResponse snapshot. */
                snapshot?: (sordini.peer.v1.MetadataSnapshot.$Properties|null);

                /** SessionResponse entries. */
                entries?: (sordini.peer.v1.MetadataEntries.$Properties|null);

                /** SessionResponse heartbeatReply. */
                heartbeatReply?: (sordini.peer.v1.HeartbeatReply.$Properties|null);

                /** SessionResponse message. */
                message?: ("rejected"|"accepted"|"snapshot"|"entries"|"heartbeatReply");

                /**
                 * Creates a new SessionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionResponse instance
                 */
                static create(properties: sordini.peer.v1.SessionResponse.$Shape): sordini.peer.v1.SessionResponse & sordini.peer.v1.SessionResponse.$Shape;
                static create(properties?: sordini.peer.v1.SessionResponse.$Properties): sordini.peer.v1.SessionResponse;

                /**
                 * Encodes the specified SessionResponse message. Does not implicitly {@link sordini.peer.v1.SessionResponse.verify|verify} messages.
                 * @param message SessionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.SessionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.SessionResponse & sordini.peer.v1.SessionResponse.$Shape} SessionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.SessionResponse & sordini.peer.v1.SessionResponse.$Shape;
            }

            namespace SessionResponse {

                /** Properties of a SessionResponse. */
                interface $Properties {

                    /** SessionResponse rejected */
                    rejected?: (sordini.peer.v1.SessionRejected.$Properties|null);

                    /** SessionResponse accepted */
                    accepted?: (sordini.peer.v1.SessionAccepted.$Properties|null);

                    /** SessionResponse snapshot */
                    snapshot?: (sordini.peer.v1.MetadataSnapshot.$Properties|null);

                    /** SessionResponse entries */
                    entries?: (sordini.peer.v1.MetadataEntries.$Properties|null);

                    /** SessionResponse heartbeatReply */
                    heartbeatReply?: (sordini.peer.v1.HeartbeatReply.$Properties|null);

                    /** SessionResponse message */
                    message?: ("rejected"|"accepted"|"snapshot"|"entries"|"heartbeatReply");

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Narrowed shape of a SessionResponse. */
                type $Shape = {
                  rejected?: sordini.peer.v1.SessionRejected.$Shape|null;
                  accepted?: sordini.peer.v1.SessionAccepted.$Shape|null;
                  snapshot?: sordini.peer.v1.MetadataSnapshot.$Shape|null;
                  entries?: sordini.peer.v1.MetadataEntries.$Shape|null;
                  heartbeatReply?: sordini.peer.v1.HeartbeatReply.$Shape|null;
                  $unknowns?: Uint8Array[];
                } & (
                  ({ message?: undefined; rejected?: null; accepted?: null; snapshot?: null; entries?: null; heartbeatReply?: null }|{ message?: "rejected"; rejected: sordini.peer.v1.SessionRejected.$Shape; accepted?: null; snapshot?: null; entries?: null; heartbeatReply?: null }|{ message?: "accepted"; rejected?: null; accepted: sordini.peer.v1.SessionAccepted.$Shape; snapshot?: null; entries?: null; heartbeatReply?: null }|{ message?: "snapshot"; rejected?: null; accepted?: null; snapshot: sordini.peer.v1.MetadataSnapshot.$Shape; entries?: null; heartbeatReply?: null }|{ message?: "entries"; rejected?: null; accepted?: null; snapshot?: null; entries: sordini.peer.v1.MetadataEntries.$Shape; heartbeatReply?: null }|{ message?: "heartbeatReply"; rejected?: null; accepted?: null; snapshot?: null; entries?: null; heartbeatReply: sordini.peer.v1.HeartbeatReply.$Shape })
                );
            }

            /**
             * Properties of a SessionRejected.
             * @deprecated Use sordini.peer.v1.SessionRejected.$Properties instead.
             */
            interface ISessionRejected extends sordini.peer.v1.SessionRejected.$Properties {
            }

            /** Represents a SessionRejected. */
            class SessionRejected {

                /**
                 * Constructs a new SessionRejected.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.SessionRejected.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionRejected errorCode. */
                errorCode: number;

                /** SessionRejected errorMessage. */
                errorMessage: string;

                /** SessionRejected controllerId. */
                controllerId: number;

                /** SessionRejected controllerHost. */
                controllerHost: string;

                /** SessionRejected controllerPort. */
                controllerPort: number;

                /**
                 * Creates a new SessionRejected instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionRejected instance
                 */
                static create(properties: sordini.peer.v1.SessionRejected.$Shape): sordini.peer.v1.SessionRejected & sordini.peer.v1.SessionRejected.$Shape;
                static create(properties?: sordini.peer.v1.SessionRejected.$Properties): sordini.peer.v1.SessionRejected;

                /**
                 * Encodes the specified SessionRejected message. Does not implicitly {@link sordini.peer.v1.SessionRejected.verify|verify} messages.
                 * @param message SessionRejected message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.SessionRejected.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionRejected message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.SessionRejected & sordini.peer.v1.SessionRejected.$Shape} SessionRejected
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.SessionRejected & sordini.peer.v1.SessionRejected.$Shape;
            }

            namespace SessionRejected {

                /** Properties of a SessionRejected. */
                interface $Properties {

                    /** SessionRejected errorCode */
                    errorCode?: (number|null);

                    /** SessionRejected errorMessage */
                    errorMessage?: (string|null);

                    /** SessionRejected controllerId */
                    controllerId?: (number|null);

                    /** SessionRejected controllerHost */
                    controllerHost?: (string|null);

                    /** SessionRejected controllerPort */
                    controllerPort?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SessionRejected. */
                type $Shape = sordini.peer.v1.SessionRejected.$Properties;
            }

            /**
             * Properties of a SessionAccepted.
             * @deprecated Use sordini.peer.v1.SessionAccepted.$Properties instead.
             */
            interface ISessionAccepted extends sordini.peer.v1.SessionAccepted.$Properties {
            }

            /** Represents a SessionAccepted. */
            class SessionAccepted {

                /**
                 * Constructs a new SessionAccepted.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.SessionAccepted.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionAccepted brokerEpoch. */
                brokerEpoch: number;

                /** SessionAccepted sessionTimeoutMs. */
                sessionTimeoutMs: number;

                /** SessionAccepted heartbeatIntervalMs. */
                heartbeatIntervalMs: number;

                /**
                 * Creates a new SessionAccepted instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionAccepted instance
                 */
                static create(properties: sordini.peer.v1.SessionAccepted.$Shape): sordini.peer.v1.SessionAccepted & sordini.peer.v1.SessionAccepted.$Shape;
                static create(properties?: sordini.peer.v1.SessionAccepted.$Properties): sordini.peer.v1.SessionAccepted;

                /**
                 * Encodes the specified SessionAccepted message. Does not implicitly {@link sordini.peer.v1.SessionAccepted.verify|verify} messages.
                 * @param message SessionAccepted message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.SessionAccepted.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionAccepted message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.SessionAccepted & sordini.peer.v1.SessionAccepted.$Shape} SessionAccepted
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.SessionAccepted & sordini.peer.v1.SessionAccepted.$Shape;
            }

            namespace SessionAccepted {

                /** Properties of a SessionAccepted. */
                interface $Properties {

                    /** SessionAccepted brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** SessionAccepted sessionTimeoutMs */
                    sessionTimeoutMs?: (number|null);

                    /** SessionAccepted heartbeatIntervalMs */
                    heartbeatIntervalMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SessionAccepted. */
                type $Shape = sordini.peer.v1.SessionAccepted.$Properties;
            }

            /**
             * Properties of a MetadataSnapshot.
             * @deprecated Use sordini.peer.v1.MetadataSnapshot.$Properties instead.
             */
            interface IMetadataSnapshot extends sordini.peer.v1.MetadataSnapshot.$Properties {
            }

            /** Represents a MetadataSnapshot. */
            class MetadataSnapshot {

                /**
                 * Constructs a new MetadataSnapshot.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.MetadataSnapshot.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** MetadataSnapshot nextOffset. */
                nextOffset: number;

                /** MetadataSnapshot records. */
                records: Uint8Array;

                /** MetadataSnapshot more. */
                more: boolean;

                /** MetadataSnapshot leadershipId. */
                leadershipId: number;

                /**
                 * Creates a new MetadataSnapshot instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns MetadataSnapshot instance
                 */
                static create(properties: sordini.peer.v1.MetadataSnapshot.$Shape): sordini.peer.v1.MetadataSnapshot & sordini.peer.v1.MetadataSnapshot.$Shape;
                static create(properties?: sordini.peer.v1.MetadataSnapshot.$Properties): sordini.peer.v1.MetadataSnapshot;

                /**
                 * Encodes the specified MetadataSnapshot message. Does not implicitly {@link sordini.peer.v1.MetadataSnapshot.verify|verify} messages.
                 * @param message MetadataSnapshot message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.MetadataSnapshot.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a MetadataSnapshot message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.MetadataSnapshot & sordini.peer.v1.MetadataSnapshot.$Shape} MetadataSnapshot
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.MetadataSnapshot & sordini.peer.v1.MetadataSnapshot.$Shape;
            }

            namespace MetadataSnapshot {

                /** Properties of a MetadataSnapshot. */
                interface $Properties {

                    /** MetadataSnapshot nextOffset */
                    nextOffset?: (number|null);

                    /** MetadataSnapshot records */
                    records?: (Uint8Array|null);

                    /** MetadataSnapshot more */
                    more?: (boolean|null);

                    /** MetadataSnapshot leadershipId */
                    leadershipId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a MetadataSnapshot. */
                type $Shape = sordini.peer.v1.MetadataSnapshot.$Properties;
            }

            /**
             * Properties of a MetadataEntries.
             * @deprecated Use sordini.peer.v1.MetadataEntries.$Properties instead.
             */
            interface IMetadataEntries extends sordini.peer.v1.MetadataEntries.$Properties {
            }

            /** Represents a MetadataEntries. */
            class MetadataEntries {

                /**
                 * Constructs a new MetadataEntries.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.MetadataEntries.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** MetadataEntries entries. */
                entries: sordini.peer.v1.MetadataEntry.$Properties[];

                /** MetadataEntries highWatermark. */
                highWatermark: number;

                /**
                 * Creates a new MetadataEntries instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns MetadataEntries instance
                 */
                static create(properties: sordini.peer.v1.MetadataEntries.$Shape): sordini.peer.v1.MetadataEntries & sordini.peer.v1.MetadataEntries.$Shape;
                static create(properties?: sordini.peer.v1.MetadataEntries.$Properties): sordini.peer.v1.MetadataEntries;

                /**
                 * Encodes the specified MetadataEntries message. Does not implicitly {@link sordini.peer.v1.MetadataEntries.verify|verify} messages.
                 * @param message MetadataEntries message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.MetadataEntries.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a MetadataEntries message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.MetadataEntries & sordini.peer.v1.MetadataEntries.$Shape} MetadataEntries
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.MetadataEntries & sordini.peer.v1.MetadataEntries.$Shape;
            }

            namespace MetadataEntries {

                /** Properties of a MetadataEntries. */
                interface $Properties {

                    /** MetadataEntries entries */
                    entries?: (sordini.peer.v1.MetadataEntry.$Properties[]|null);

                    /** MetadataEntries highWatermark */
                    highWatermark?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a MetadataEntries. */
                type $Shape = sordini.peer.v1.MetadataEntries.$Properties;
            }

            /**
             * Properties of a MetadataEntry.
             * @deprecated Use sordini.peer.v1.MetadataEntry.$Properties instead.
             */
            interface IMetadataEntry extends sordini.peer.v1.MetadataEntry.$Properties {
            }

            /** Represents a MetadataEntry. */
            class MetadataEntry {

                /**
                 * Constructs a new MetadataEntry.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.MetadataEntry.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** MetadataEntry offset. */
                offset: number;

                /** MetadataEntry epoch. */
                epoch: number;

                /** MetadataEntry records. */
                records: Uint8Array;

                /** MetadataEntry leadershipId. */
                leadershipId: number;

                /**
                 * Creates a new MetadataEntry instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns MetadataEntry instance
                 */
                static create(properties: sordini.peer.v1.MetadataEntry.$Shape): sordini.peer.v1.MetadataEntry & sordini.peer.v1.MetadataEntry.$Shape;
                static create(properties?: sordini.peer.v1.MetadataEntry.$Properties): sordini.peer.v1.MetadataEntry;

                /**
                 * Encodes the specified MetadataEntry message. Does not implicitly {@link sordini.peer.v1.MetadataEntry.verify|verify} messages.
                 * @param message MetadataEntry message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.MetadataEntry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a MetadataEntry message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.MetadataEntry & sordini.peer.v1.MetadataEntry.$Shape} MetadataEntry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.MetadataEntry & sordini.peer.v1.MetadataEntry.$Shape;
            }

            namespace MetadataEntry {

                /** Properties of a MetadataEntry. */
                interface $Properties {

                    /** MetadataEntry offset */
                    offset?: (number|null);

                    /** MetadataEntry epoch */
                    epoch?: (number|null);

                    /** MetadataEntry records */
                    records?: (Uint8Array|null);

                    /** MetadataEntry leadershipId */
                    leadershipId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a MetadataEntry. */
                type $Shape = sordini.peer.v1.MetadataEntry.$Properties;
            }

            /**
             * Properties of a HeartbeatReply.
             * @deprecated Use sordini.peer.v1.HeartbeatReply.$Properties instead.
             */
            interface IHeartbeatReply extends sordini.peer.v1.HeartbeatReply.$Properties {
            }

            /** Represents a HeartbeatReply. */
            class HeartbeatReply {

                /**
                 * Constructs a new HeartbeatReply.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.HeartbeatReply.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** HeartbeatReply fenced. */
                fenced: boolean;

                /** HeartbeatReply mayShutDown. */
                mayShutDown: boolean;

                /** HeartbeatReply leadershipsLeft. */
                leadershipsLeft: number;

                /** HeartbeatReply voters. */
                voters: sordini.peer.v1.VoterAddress.$Properties[];

                /** HeartbeatReply time. */
                time?: (sordini.peer.v1.ClusterTime.$Properties|null);

                /**
                 * Creates a new HeartbeatReply instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns HeartbeatReply instance
                 */
                static create(properties: sordini.peer.v1.HeartbeatReply.$Shape): sordini.peer.v1.HeartbeatReply & sordini.peer.v1.HeartbeatReply.$Shape;
                static create(properties?: sordini.peer.v1.HeartbeatReply.$Properties): sordini.peer.v1.HeartbeatReply;

                /**
                 * Encodes the specified HeartbeatReply message. Does not implicitly {@link sordini.peer.v1.HeartbeatReply.verify|verify} messages.
                 * @param message HeartbeatReply message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.HeartbeatReply.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a HeartbeatReply message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.HeartbeatReply & sordini.peer.v1.HeartbeatReply.$Shape} HeartbeatReply
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.HeartbeatReply & sordini.peer.v1.HeartbeatReply.$Shape;
            }

            namespace HeartbeatReply {

                /** Properties of a HeartbeatReply. */
                interface $Properties {

                    /** HeartbeatReply fenced */
                    fenced?: (boolean|null);

                    /** HeartbeatReply mayShutDown */
                    mayShutDown?: (boolean|null);

                    /** HeartbeatReply leadershipsLeft */
                    leadershipsLeft?: (number|null);

                    /** HeartbeatReply voters */
                    voters?: (sordini.peer.v1.VoterAddress.$Properties[]|null);

                    /** HeartbeatReply time */
                    time?: (sordini.peer.v1.ClusterTime.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HeartbeatReply. */
                type $Shape = sordini.peer.v1.HeartbeatReply.$Properties;
            }

            /**
             * Properties of a ClusterTime.
             * @deprecated Use sordini.peer.v1.ClusterTime.$Properties instead.
             */
            interface IClusterTime extends sordini.peer.v1.ClusterTime.$Properties {
            }

            /** Represents a ClusterTime. */
            class ClusterTime {

                /**
                 * Constructs a new ClusterTime.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ClusterTime.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ClusterTime wallMs. */
                wallMs: number;

                /** ClusterTime agreement. */
                agreement: string;

                /** ClusterTime controllerId. */
                controllerId: number;

                /** ClusterTime controllerWallMs. */
                controllerWallMs: number;

                /**
                 * Creates a new ClusterTime instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ClusterTime instance
                 */
                static create(properties: sordini.peer.v1.ClusterTime.$Shape): sordini.peer.v1.ClusterTime & sordini.peer.v1.ClusterTime.$Shape;
                static create(properties?: sordini.peer.v1.ClusterTime.$Properties): sordini.peer.v1.ClusterTime;

                /**
                 * Encodes the specified ClusterTime message. Does not implicitly {@link sordini.peer.v1.ClusterTime.verify|verify} messages.
                 * @param message ClusterTime message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ClusterTime.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ClusterTime message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ClusterTime & sordini.peer.v1.ClusterTime.$Shape} ClusterTime
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ClusterTime & sordini.peer.v1.ClusterTime.$Shape;
            }

            namespace ClusterTime {

                /** Properties of a ClusterTime. */
                interface $Properties {

                    /** ClusterTime wallMs */
                    wallMs?: (number|null);

                    /** ClusterTime agreement */
                    agreement?: (string|null);

                    /** ClusterTime controllerId */
                    controllerId?: (number|null);

                    /** ClusterTime controllerWallMs */
                    controllerWallMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ClusterTime. */
                type $Shape = sordini.peer.v1.ClusterTime.$Properties;
            }

            /**
             * Properties of a VoterAddress.
             * @deprecated Use sordini.peer.v1.VoterAddress.$Properties instead.
             */
            interface IVoterAddress extends sordini.peer.v1.VoterAddress.$Properties {
            }

            /** Represents a VoterAddress. */
            class VoterAddress {

                /**
                 * Constructs a new VoterAddress.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.VoterAddress.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VoterAddress nodeId. */
                nodeId: number;

                /** VoterAddress host. */
                host: string;

                /** VoterAddress port. */
                port: number;

                /**
                 * Creates a new VoterAddress instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns VoterAddress instance
                 */
                static create(properties: sordini.peer.v1.VoterAddress.$Shape): sordini.peer.v1.VoterAddress & sordini.peer.v1.VoterAddress.$Shape;
                static create(properties?: sordini.peer.v1.VoterAddress.$Properties): sordini.peer.v1.VoterAddress;

                /**
                 * Encodes the specified VoterAddress message. Does not implicitly {@link sordini.peer.v1.VoterAddress.verify|verify} messages.
                 * @param message VoterAddress message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.VoterAddress.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VoterAddress message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.VoterAddress & sordini.peer.v1.VoterAddress.$Shape} VoterAddress
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.VoterAddress & sordini.peer.v1.VoterAddress.$Shape;
            }

            namespace VoterAddress {

                /** Properties of a VoterAddress. */
                interface $Properties {

                    /** VoterAddress nodeId */
                    nodeId?: (number|null);

                    /** VoterAddress host */
                    host?: (string|null);

                    /** VoterAddress port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VoterAddress. */
                type $Shape = sordini.peer.v1.VoterAddress.$Properties;
            }

            /**
             * Properties of an AlterPartitionRequest.
             * @deprecated Use sordini.peer.v1.AlterPartitionRequest.$Properties instead.
             */
            interface IAlterPartitionRequest extends sordini.peer.v1.AlterPartitionRequest.$Properties {
            }

            /** Represents an AlterPartitionRequest. */
            class AlterPartitionRequest {

                /**
                 * Constructs a new AlterPartitionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AlterPartitionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterPartitionRequest brokerId. */
                brokerId: number;

                /** AlterPartitionRequest brokerEpoch. */
                brokerEpoch: number;

                /** AlterPartitionRequest changes. */
                changes: sordini.peer.v1.IsrChange.$Properties[];

                /** AlterPartitionRequest incarnationId. */
                incarnationId: string;

                /**
                 * Creates a new AlterPartitionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterPartitionRequest instance
                 */
                static create(properties: sordini.peer.v1.AlterPartitionRequest.$Shape): sordini.peer.v1.AlterPartitionRequest & sordini.peer.v1.AlterPartitionRequest.$Shape;
                static create(properties?: sordini.peer.v1.AlterPartitionRequest.$Properties): sordini.peer.v1.AlterPartitionRequest;

                /**
                 * Encodes the specified AlterPartitionRequest message. Does not implicitly {@link sordini.peer.v1.AlterPartitionRequest.verify|verify} messages.
                 * @param message AlterPartitionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AlterPartitionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterPartitionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AlterPartitionRequest & sordini.peer.v1.AlterPartitionRequest.$Shape} AlterPartitionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AlterPartitionRequest & sordini.peer.v1.AlterPartitionRequest.$Shape;
            }

            namespace AlterPartitionRequest {

                /** Properties of an AlterPartitionRequest. */
                interface $Properties {

                    /** AlterPartitionRequest brokerId */
                    brokerId?: (number|null);

                    /** AlterPartitionRequest brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** AlterPartitionRequest changes */
                    changes?: (sordini.peer.v1.IsrChange.$Properties[]|null);

                    /** AlterPartitionRequest incarnationId */
                    incarnationId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterPartitionRequest. */
                type $Shape = sordini.peer.v1.AlterPartitionRequest.$Properties;
            }

            /**
             * Properties of an IsrChange.
             * @deprecated Use sordini.peer.v1.IsrChange.$Properties instead.
             */
            interface IIsrChange extends sordini.peer.v1.IsrChange.$Properties {
            }

            /** Represents an IsrChange. */
            class IsrChange {

                /**
                 * Constructs a new IsrChange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.IsrChange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** IsrChange topicId. */
                topicId: string;

                /** IsrChange partition. */
                partition: number;

                /** IsrChange leaderEpoch. */
                leaderEpoch: number;

                /** IsrChange partitionEpoch. */
                partitionEpoch: number;

                /** IsrChange isr. */
                isr: sordini.peer.v1.IsrMember.$Properties[];

                /** IsrChange isSalvaged. */
                isSalvaged: boolean;

                /**
                 * Creates a new IsrChange instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns IsrChange instance
                 */
                static create(properties: sordini.peer.v1.IsrChange.$Shape): sordini.peer.v1.IsrChange & sordini.peer.v1.IsrChange.$Shape;
                static create(properties?: sordini.peer.v1.IsrChange.$Properties): sordini.peer.v1.IsrChange;

                /**
                 * Encodes the specified IsrChange message. Does not implicitly {@link sordini.peer.v1.IsrChange.verify|verify} messages.
                 * @param message IsrChange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.IsrChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an IsrChange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.IsrChange & sordini.peer.v1.IsrChange.$Shape} IsrChange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.IsrChange & sordini.peer.v1.IsrChange.$Shape;
            }

            namespace IsrChange {

                /** Properties of an IsrChange. */
                interface $Properties {

                    /** IsrChange topicId */
                    topicId?: (string|null);

                    /** IsrChange partition */
                    partition?: (number|null);

                    /** IsrChange leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** IsrChange partitionEpoch */
                    partitionEpoch?: (number|null);

                    /** IsrChange isr */
                    isr?: (sordini.peer.v1.IsrMember.$Properties[]|null);

                    /** IsrChange isSalvaged */
                    isSalvaged?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an IsrChange. */
                type $Shape = sordini.peer.v1.IsrChange.$Properties;
            }

            /**
             * Properties of an IsrMember.
             * @deprecated Use sordini.peer.v1.IsrMember.$Properties instead.
             */
            interface IIsrMember extends sordini.peer.v1.IsrMember.$Properties {
            }

            /** Represents an IsrMember. */
            class IsrMember {

                /**
                 * Constructs a new IsrMember.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.IsrMember.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** IsrMember brokerId. */
                brokerId: number;

                /** IsrMember brokerEpoch. */
                brokerEpoch: number;

                /**
                 * Creates a new IsrMember instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns IsrMember instance
                 */
                static create(properties: sordini.peer.v1.IsrMember.$Shape): sordini.peer.v1.IsrMember & sordini.peer.v1.IsrMember.$Shape;
                static create(properties?: sordini.peer.v1.IsrMember.$Properties): sordini.peer.v1.IsrMember;

                /**
                 * Encodes the specified IsrMember message. Does not implicitly {@link sordini.peer.v1.IsrMember.verify|verify} messages.
                 * @param message IsrMember message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.IsrMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an IsrMember message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.IsrMember & sordini.peer.v1.IsrMember.$Shape} IsrMember
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.IsrMember & sordini.peer.v1.IsrMember.$Shape;
            }

            namespace IsrMember {

                /** Properties of an IsrMember. */
                interface $Properties {

                    /** IsrMember brokerId */
                    brokerId?: (number|null);

                    /** IsrMember brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an IsrMember. */
                type $Shape = sordini.peer.v1.IsrMember.$Properties;
            }

            /**
             * Properties of an AlterPartitionResponse.
             * @deprecated Use sordini.peer.v1.AlterPartitionResponse.$Properties instead.
             */
            interface IAlterPartitionResponse extends sordini.peer.v1.AlterPartitionResponse.$Properties {
            }

            /** Represents an AlterPartitionResponse. */
            class AlterPartitionResponse {

                /**
                 * Constructs a new AlterPartitionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AlterPartitionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterPartitionResponse errorCode. */
                errorCode: number;

                /** AlterPartitionResponse errorMessage. */
                errorMessage: string;

                /** AlterPartitionResponse controllerId. */
                controllerId: number;

                /** AlterPartitionResponse results. */
                results: sordini.peer.v1.IsrChangeResult.$Properties[];

                /**
                 * Creates a new AlterPartitionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterPartitionResponse instance
                 */
                static create(properties: sordini.peer.v1.AlterPartitionResponse.$Shape): sordini.peer.v1.AlterPartitionResponse & sordini.peer.v1.AlterPartitionResponse.$Shape;
                static create(properties?: sordini.peer.v1.AlterPartitionResponse.$Properties): sordini.peer.v1.AlterPartitionResponse;

                /**
                 * Encodes the specified AlterPartitionResponse message. Does not implicitly {@link sordini.peer.v1.AlterPartitionResponse.verify|verify} messages.
                 * @param message AlterPartitionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AlterPartitionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterPartitionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AlterPartitionResponse & sordini.peer.v1.AlterPartitionResponse.$Shape} AlterPartitionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AlterPartitionResponse & sordini.peer.v1.AlterPartitionResponse.$Shape;
            }

            namespace AlterPartitionResponse {

                /** Properties of an AlterPartitionResponse. */
                interface $Properties {

                    /** AlterPartitionResponse errorCode */
                    errorCode?: (number|null);

                    /** AlterPartitionResponse errorMessage */
                    errorMessage?: (string|null);

                    /** AlterPartitionResponse controllerId */
                    controllerId?: (number|null);

                    /** AlterPartitionResponse results */
                    results?: (sordini.peer.v1.IsrChangeResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterPartitionResponse. */
                type $Shape = sordini.peer.v1.AlterPartitionResponse.$Properties;
            }

            /**
             * Properties of an IsrChangeResult.
             * @deprecated Use sordini.peer.v1.IsrChangeResult.$Properties instead.
             */
            interface IIsrChangeResult extends sordini.peer.v1.IsrChangeResult.$Properties {
            }

            /** Represents an IsrChangeResult. */
            class IsrChangeResult {

                /**
                 * Constructs a new IsrChangeResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.IsrChangeResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** IsrChangeResult topicId. */
                topicId: string;

                /** IsrChangeResult partition. */
                partition: number;

                /** IsrChangeResult errorCode. */
                errorCode: number;

                /** IsrChangeResult errorMessage. */
                errorMessage: string;

                /** IsrChangeResult leaderId. */
                leaderId: number;

                /** IsrChangeResult leaderEpoch. */
                leaderEpoch: number;

                /** IsrChangeResult partitionEpoch. */
                partitionEpoch: number;

                /** IsrChangeResult isr. */
                isr: number[];

                /** IsrChangeResult replicas. */
                replicas: number[];

                /**
                 * Creates a new IsrChangeResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns IsrChangeResult instance
                 */
                static create(properties: sordini.peer.v1.IsrChangeResult.$Shape): sordini.peer.v1.IsrChangeResult & sordini.peer.v1.IsrChangeResult.$Shape;
                static create(properties?: sordini.peer.v1.IsrChangeResult.$Properties): sordini.peer.v1.IsrChangeResult;

                /**
                 * Encodes the specified IsrChangeResult message. Does not implicitly {@link sordini.peer.v1.IsrChangeResult.verify|verify} messages.
                 * @param message IsrChangeResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.IsrChangeResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an IsrChangeResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.IsrChangeResult & sordini.peer.v1.IsrChangeResult.$Shape} IsrChangeResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.IsrChangeResult & sordini.peer.v1.IsrChangeResult.$Shape;
            }

            namespace IsrChangeResult {

                /** Properties of an IsrChangeResult. */
                interface $Properties {

                    /** IsrChangeResult topicId */
                    topicId?: (string|null);

                    /** IsrChangeResult partition */
                    partition?: (number|null);

                    /** IsrChangeResult errorCode */
                    errorCode?: (number|null);

                    /** IsrChangeResult errorMessage */
                    errorMessage?: (string|null);

                    /** IsrChangeResult leaderId */
                    leaderId?: (number|null);

                    /** IsrChangeResult leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** IsrChangeResult partitionEpoch */
                    partitionEpoch?: (number|null);

                    /** IsrChangeResult isr */
                    isr?: (number[]|null);

                    /** IsrChangeResult replicas */
                    replicas?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an IsrChangeResult. */
                type $Shape = sordini.peer.v1.IsrChangeResult.$Properties;
            }

            /**
             * Properties of an AllocateProducerIdsRequest.
             * @deprecated Use sordini.peer.v1.AllocateProducerIdsRequest.$Properties instead.
             */
            interface IAllocateProducerIdsRequest extends sordini.peer.v1.AllocateProducerIdsRequest.$Properties {
            }

            /** Represents an AllocateProducerIdsRequest. */
            class AllocateProducerIdsRequest {

                /**
                 * Constructs a new AllocateProducerIdsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AllocateProducerIdsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AllocateProducerIdsRequest brokerId. */
                brokerId: number;

                /** AllocateProducerIdsRequest brokerEpoch. */
                brokerEpoch: number;

                /** AllocateProducerIdsRequest incarnationId. */
                incarnationId: string;

                /**
                 * Creates a new AllocateProducerIdsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AllocateProducerIdsRequest instance
                 */
                static create(properties: sordini.peer.v1.AllocateProducerIdsRequest.$Shape): sordini.peer.v1.AllocateProducerIdsRequest & sordini.peer.v1.AllocateProducerIdsRequest.$Shape;
                static create(properties?: sordini.peer.v1.AllocateProducerIdsRequest.$Properties): sordini.peer.v1.AllocateProducerIdsRequest;

                /**
                 * Encodes the specified AllocateProducerIdsRequest message. Does not implicitly {@link sordini.peer.v1.AllocateProducerIdsRequest.verify|verify} messages.
                 * @param message AllocateProducerIdsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AllocateProducerIdsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AllocateProducerIdsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AllocateProducerIdsRequest & sordini.peer.v1.AllocateProducerIdsRequest.$Shape} AllocateProducerIdsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AllocateProducerIdsRequest & sordini.peer.v1.AllocateProducerIdsRequest.$Shape;
            }

            namespace AllocateProducerIdsRequest {

                /** Properties of an AllocateProducerIdsRequest. */
                interface $Properties {

                    /** AllocateProducerIdsRequest brokerId */
                    brokerId?: (number|null);

                    /** AllocateProducerIdsRequest brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** AllocateProducerIdsRequest incarnationId */
                    incarnationId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AllocateProducerIdsRequest. */
                type $Shape = sordini.peer.v1.AllocateProducerIdsRequest.$Properties;
            }

            /**
             * Properties of an AllocateProducerIdsResponse.
             * @deprecated Use sordini.peer.v1.AllocateProducerIdsResponse.$Properties instead.
             */
            interface IAllocateProducerIdsResponse extends sordini.peer.v1.AllocateProducerIdsResponse.$Properties {
            }

            /** Represents an AllocateProducerIdsResponse. */
            class AllocateProducerIdsResponse {

                /**
                 * Constructs a new AllocateProducerIdsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AllocateProducerIdsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AllocateProducerIdsResponse errorCode. */
                errorCode: number;

                /** AllocateProducerIdsResponse errorMessage. */
                errorMessage: string;

                /** AllocateProducerIdsResponse controllerId. */
                controllerId: number;

                /** AllocateProducerIdsResponse firstProducerId. */
                firstProducerId: number;

                /** AllocateProducerIdsResponse count. */
                count: number;

                /**
                 * Creates a new AllocateProducerIdsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AllocateProducerIdsResponse instance
                 */
                static create(properties: sordini.peer.v1.AllocateProducerIdsResponse.$Shape): sordini.peer.v1.AllocateProducerIdsResponse & sordini.peer.v1.AllocateProducerIdsResponse.$Shape;
                static create(properties?: sordini.peer.v1.AllocateProducerIdsResponse.$Properties): sordini.peer.v1.AllocateProducerIdsResponse;

                /**
                 * Encodes the specified AllocateProducerIdsResponse message. Does not implicitly {@link sordini.peer.v1.AllocateProducerIdsResponse.verify|verify} messages.
                 * @param message AllocateProducerIdsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AllocateProducerIdsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AllocateProducerIdsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AllocateProducerIdsResponse & sordini.peer.v1.AllocateProducerIdsResponse.$Shape} AllocateProducerIdsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AllocateProducerIdsResponse & sordini.peer.v1.AllocateProducerIdsResponse.$Shape;
            }

            namespace AllocateProducerIdsResponse {

                /** Properties of an AllocateProducerIdsResponse. */
                interface $Properties {

                    /** AllocateProducerIdsResponse errorCode */
                    errorCode?: (number|null);

                    /** AllocateProducerIdsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** AllocateProducerIdsResponse controllerId */
                    controllerId?: (number|null);

                    /** AllocateProducerIdsResponse firstProducerId */
                    firstProducerId?: (number|null);

                    /** AllocateProducerIdsResponse count */
                    count?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AllocateProducerIdsResponse. */
                type $Shape = sordini.peer.v1.AllocateProducerIdsResponse.$Properties;
            }

            /**
             * Properties of a CommitPointersRequest.
             * @deprecated Use sordini.peer.v1.CommitPointersRequest.$Properties instead.
             */
            interface ICommitPointersRequest extends sordini.peer.v1.CommitPointersRequest.$Properties {
            }

            /** Represents a CommitPointersRequest. */
            class CommitPointersRequest {

                /**
                 * Constructs a new CommitPointersRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.CommitPointersRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CommitPointersRequest brokerId. */
                brokerId: number;

                /** CommitPointersRequest brokerEpoch. */
                brokerEpoch: number;

                /** CommitPointersRequest incarnationId. */
                incarnationId: string;

                /** CommitPointersRequest storeId. */
                storeId: string;

                /** CommitPointersRequest changes. */
                changes: sordini.peer.v1.PointerChange.$Properties[];

                /**
                 * Creates a new CommitPointersRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CommitPointersRequest instance
                 */
                static create(properties: sordini.peer.v1.CommitPointersRequest.$Shape): sordini.peer.v1.CommitPointersRequest & sordini.peer.v1.CommitPointersRequest.$Shape;
                static create(properties?: sordini.peer.v1.CommitPointersRequest.$Properties): sordini.peer.v1.CommitPointersRequest;

                /**
                 * Encodes the specified CommitPointersRequest message. Does not implicitly {@link sordini.peer.v1.CommitPointersRequest.verify|verify} messages.
                 * @param message CommitPointersRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.CommitPointersRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CommitPointersRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.CommitPointersRequest & sordini.peer.v1.CommitPointersRequest.$Shape} CommitPointersRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.CommitPointersRequest & sordini.peer.v1.CommitPointersRequest.$Shape;
            }

            namespace CommitPointersRequest {

                /** Properties of a CommitPointersRequest. */
                interface $Properties {

                    /** CommitPointersRequest brokerId */
                    brokerId?: (number|null);

                    /** CommitPointersRequest brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** CommitPointersRequest incarnationId */
                    incarnationId?: (string|null);

                    /** CommitPointersRequest storeId */
                    storeId?: (string|null);

                    /** CommitPointersRequest changes */
                    changes?: (sordini.peer.v1.PointerChange.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CommitPointersRequest. */
                type $Shape = sordini.peer.v1.CommitPointersRequest.$Properties;
            }

            /**
             * Properties of a PointerChange.
             * @deprecated Use sordini.peer.v1.PointerChange.$Properties instead.
             */
            interface IPointerChange extends sordini.peer.v1.PointerChange.$Properties {
            }

            /** Represents a PointerChange. */
            class PointerChange {

                /**
                 * Constructs a new PointerChange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.PointerChange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PointerChange topicId. */
                topicId: string;

                /** PointerChange partition. */
                partition: number;

                /** PointerChange leaderEpoch. */
                leaderEpoch: number;

                /** PointerChange revision. */
                revision: number;

                /** PointerChange manifest. */
                manifest: string;

                /** PointerChange sequence. */
                sequence: number;

                /** PointerChange logStart. */
                logStart: number;

                /** PointerChange end. */
                end: number;

                /** PointerChange lastEpoch. */
                lastEpoch: number;

                /** PointerChange bytes. */
                bytes: number;

                /** PointerChange isTiered. */
                isTiered: boolean;

                /**
                 * Creates a new PointerChange instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PointerChange instance
                 */
                static create(properties: sordini.peer.v1.PointerChange.$Shape): sordini.peer.v1.PointerChange & sordini.peer.v1.PointerChange.$Shape;
                static create(properties?: sordini.peer.v1.PointerChange.$Properties): sordini.peer.v1.PointerChange;

                /**
                 * Encodes the specified PointerChange message. Does not implicitly {@link sordini.peer.v1.PointerChange.verify|verify} messages.
                 * @param message PointerChange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.PointerChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PointerChange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.PointerChange & sordini.peer.v1.PointerChange.$Shape} PointerChange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.PointerChange & sordini.peer.v1.PointerChange.$Shape;
            }

            namespace PointerChange {

                /** Properties of a PointerChange. */
                interface $Properties {

                    /** PointerChange topicId */
                    topicId?: (string|null);

                    /** PointerChange partition */
                    partition?: (number|null);

                    /** PointerChange leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** PointerChange revision */
                    revision?: (number|null);

                    /** PointerChange manifest */
                    manifest?: (string|null);

                    /** PointerChange sequence */
                    sequence?: (number|null);

                    /** PointerChange logStart */
                    logStart?: (number|null);

                    /** PointerChange end */
                    end?: (number|null);

                    /** PointerChange lastEpoch */
                    lastEpoch?: (number|null);

                    /** PointerChange bytes */
                    bytes?: (number|null);

                    /** PointerChange isTiered */
                    isTiered?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PointerChange. */
                type $Shape = sordini.peer.v1.PointerChange.$Properties;
            }

            /**
             * Properties of a CommitPointersResponse.
             * @deprecated Use sordini.peer.v1.CommitPointersResponse.$Properties instead.
             */
            interface ICommitPointersResponse extends sordini.peer.v1.CommitPointersResponse.$Properties {
            }

            /** Represents a CommitPointersResponse. */
            class CommitPointersResponse {

                /**
                 * Constructs a new CommitPointersResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.CommitPointersResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new CommitPointersResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CommitPointersResponse instance
                 */
                static create(properties: sordini.peer.v1.CommitPointersResponse.$Shape): sordini.peer.v1.CommitPointersResponse & sordini.peer.v1.CommitPointersResponse.$Shape;
                static create(properties?: sordini.peer.v1.CommitPointersResponse.$Properties): sordini.peer.v1.CommitPointersResponse;

                /**
                 * Encodes the specified CommitPointersResponse message. Does not implicitly {@link sordini.peer.v1.CommitPointersResponse.verify|verify} messages.
                 * @param message CommitPointersResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.CommitPointersResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CommitPointersResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.CommitPointersResponse & sordini.peer.v1.CommitPointersResponse.$Shape} CommitPointersResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.CommitPointersResponse & sordini.peer.v1.CommitPointersResponse.$Shape;
            }

            namespace CommitPointersResponse {

                /** Properties of a CommitPointersResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CommitPointersResponse. */
                type $Shape = sordini.peer.v1.CommitPointersResponse.$Properties;
            }

            /**
             * Properties of an AdoptObjectStoreRequest.
             * @deprecated Use sordini.peer.v1.AdoptObjectStoreRequest.$Properties instead.
             */
            interface IAdoptObjectStoreRequest extends sordini.peer.v1.AdoptObjectStoreRequest.$Properties {
            }

            /** Represents an AdoptObjectStoreRequest. */
            class AdoptObjectStoreRequest {

                /**
                 * Constructs a new AdoptObjectStoreRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AdoptObjectStoreRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AdoptObjectStoreRequest brokerId. */
                brokerId: number;

                /** AdoptObjectStoreRequest brokerEpoch. */
                brokerEpoch: number;

                /** AdoptObjectStoreRequest incarnationId. */
                incarnationId: string;

                /** AdoptObjectStoreRequest storeId. */
                storeId: string;

                /** AdoptObjectStoreRequest previousStoreId. */
                previousStoreId: string;

                /**
                 * Creates a new AdoptObjectStoreRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AdoptObjectStoreRequest instance
                 */
                static create(properties: sordini.peer.v1.AdoptObjectStoreRequest.$Shape): sordini.peer.v1.AdoptObjectStoreRequest & sordini.peer.v1.AdoptObjectStoreRequest.$Shape;
                static create(properties?: sordini.peer.v1.AdoptObjectStoreRequest.$Properties): sordini.peer.v1.AdoptObjectStoreRequest;

                /**
                 * Encodes the specified AdoptObjectStoreRequest message. Does not implicitly {@link sordini.peer.v1.AdoptObjectStoreRequest.verify|verify} messages.
                 * @param message AdoptObjectStoreRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AdoptObjectStoreRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AdoptObjectStoreRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AdoptObjectStoreRequest & sordini.peer.v1.AdoptObjectStoreRequest.$Shape} AdoptObjectStoreRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AdoptObjectStoreRequest & sordini.peer.v1.AdoptObjectStoreRequest.$Shape;
            }

            namespace AdoptObjectStoreRequest {

                /** Properties of an AdoptObjectStoreRequest. */
                interface $Properties {

                    /** AdoptObjectStoreRequest brokerId */
                    brokerId?: (number|null);

                    /** AdoptObjectStoreRequest brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** AdoptObjectStoreRequest incarnationId */
                    incarnationId?: (string|null);

                    /** AdoptObjectStoreRequest storeId */
                    storeId?: (string|null);

                    /** AdoptObjectStoreRequest previousStoreId */
                    previousStoreId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AdoptObjectStoreRequest. */
                type $Shape = sordini.peer.v1.AdoptObjectStoreRequest.$Properties;
            }

            /**
             * Properties of an AdoptObjectStoreResponse.
             * @deprecated Use sordini.peer.v1.AdoptObjectStoreResponse.$Properties instead.
             */
            interface IAdoptObjectStoreResponse extends sordini.peer.v1.AdoptObjectStoreResponse.$Properties {
            }

            /** Represents an AdoptObjectStoreResponse. */
            class AdoptObjectStoreResponse {

                /**
                 * Constructs a new AdoptObjectStoreResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AdoptObjectStoreResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new AdoptObjectStoreResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AdoptObjectStoreResponse instance
                 */
                static create(properties: sordini.peer.v1.AdoptObjectStoreResponse.$Shape): sordini.peer.v1.AdoptObjectStoreResponse & sordini.peer.v1.AdoptObjectStoreResponse.$Shape;
                static create(properties?: sordini.peer.v1.AdoptObjectStoreResponse.$Properties): sordini.peer.v1.AdoptObjectStoreResponse;

                /**
                 * Encodes the specified AdoptObjectStoreResponse message. Does not implicitly {@link sordini.peer.v1.AdoptObjectStoreResponse.verify|verify} messages.
                 * @param message AdoptObjectStoreResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AdoptObjectStoreResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AdoptObjectStoreResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AdoptObjectStoreResponse & sordini.peer.v1.AdoptObjectStoreResponse.$Shape} AdoptObjectStoreResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AdoptObjectStoreResponse & sordini.peer.v1.AdoptObjectStoreResponse.$Shape;
            }

            namespace AdoptObjectStoreResponse {

                /** Properties of an AdoptObjectStoreResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AdoptObjectStoreResponse. */
                type $Shape = sordini.peer.v1.AdoptObjectStoreResponse.$Properties;
            }

            /**
             * Properties of a ReportDiskUsageRequest.
             * @deprecated Use sordini.peer.v1.ReportDiskUsageRequest.$Properties instead.
             */
            interface IReportDiskUsageRequest extends sordini.peer.v1.ReportDiskUsageRequest.$Properties {
            }

            /** Represents a ReportDiskUsageRequest. */
            class ReportDiskUsageRequest {

                /**
                 * Constructs a new ReportDiskUsageRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportDiskUsageRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportDiskUsageRequest brokerId. */
                brokerId: number;

                /** ReportDiskUsageRequest brokerEpoch. */
                brokerEpoch: number;

                /** ReportDiskUsageRequest capacityBytes. */
                capacityBytes: number;

                /** ReportDiskUsageRequest freeBytes. */
                freeBytes: number;

                /** ReportDiskUsageRequest logs. */
                logs: sordini.peer.v1.LogSize.$Properties[];

                /**
                 * Creates a new ReportDiskUsageRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportDiskUsageRequest instance
                 */
                static create(properties: sordini.peer.v1.ReportDiskUsageRequest.$Shape): sordini.peer.v1.ReportDiskUsageRequest & sordini.peer.v1.ReportDiskUsageRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReportDiskUsageRequest.$Properties): sordini.peer.v1.ReportDiskUsageRequest;

                /**
                 * Encodes the specified ReportDiskUsageRequest message. Does not implicitly {@link sordini.peer.v1.ReportDiskUsageRequest.verify|verify} messages.
                 * @param message ReportDiskUsageRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportDiskUsageRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportDiskUsageRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportDiskUsageRequest & sordini.peer.v1.ReportDiskUsageRequest.$Shape} ReportDiskUsageRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportDiskUsageRequest & sordini.peer.v1.ReportDiskUsageRequest.$Shape;
            }

            namespace ReportDiskUsageRequest {

                /** Properties of a ReportDiskUsageRequest. */
                interface $Properties {

                    /** ReportDiskUsageRequest brokerId */
                    brokerId?: (number|null);

                    /** ReportDiskUsageRequest brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** ReportDiskUsageRequest capacityBytes */
                    capacityBytes?: (number|null);

                    /** ReportDiskUsageRequest freeBytes */
                    freeBytes?: (number|null);

                    /** ReportDiskUsageRequest logs */
                    logs?: (sordini.peer.v1.LogSize.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportDiskUsageRequest. */
                type $Shape = sordini.peer.v1.ReportDiskUsageRequest.$Properties;
            }

            /**
             * Properties of a LogSize.
             * @deprecated Use sordini.peer.v1.LogSize.$Properties instead.
             */
            interface ILogSize extends sordini.peer.v1.LogSize.$Properties {
            }

            /** Represents a LogSize. */
            class LogSize {

                /**
                 * Constructs a new LogSize.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LogSize.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogSize topicId. */
                topicId: string;

                /** LogSize partition. */
                partition: number;

                /** LogSize sizeBytes. */
                sizeBytes: number;

                /**
                 * Creates a new LogSize instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogSize instance
                 */
                static create(properties: sordini.peer.v1.LogSize.$Shape): sordini.peer.v1.LogSize & sordini.peer.v1.LogSize.$Shape;
                static create(properties?: sordini.peer.v1.LogSize.$Properties): sordini.peer.v1.LogSize;

                /**
                 * Encodes the specified LogSize message. Does not implicitly {@link sordini.peer.v1.LogSize.verify|verify} messages.
                 * @param message LogSize message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LogSize.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogSize message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LogSize & sordini.peer.v1.LogSize.$Shape} LogSize
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LogSize & sordini.peer.v1.LogSize.$Shape;
            }

            namespace LogSize {

                /** Properties of a LogSize. */
                interface $Properties {

                    /** LogSize topicId */
                    topicId?: (string|null);

                    /** LogSize partition */
                    partition?: (number|null);

                    /** LogSize sizeBytes */
                    sizeBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogSize. */
                type $Shape = sordini.peer.v1.LogSize.$Properties;
            }

            /**
             * Properties of a ReportDiskUsageResponse.
             * @deprecated Use sordini.peer.v1.ReportDiskUsageResponse.$Properties instead.
             */
            interface IReportDiskUsageResponse extends sordini.peer.v1.ReportDiskUsageResponse.$Properties {
            }

            /** Represents a ReportDiskUsageResponse. */
            class ReportDiskUsageResponse {

                /**
                 * Constructs a new ReportDiskUsageResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportDiskUsageResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new ReportDiskUsageResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportDiskUsageResponse instance
                 */
                static create(properties: sordini.peer.v1.ReportDiskUsageResponse.$Shape): sordini.peer.v1.ReportDiskUsageResponse & sordini.peer.v1.ReportDiskUsageResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReportDiskUsageResponse.$Properties): sordini.peer.v1.ReportDiskUsageResponse;

                /**
                 * Encodes the specified ReportDiskUsageResponse message. Does not implicitly {@link sordini.peer.v1.ReportDiskUsageResponse.verify|verify} messages.
                 * @param message ReportDiskUsageResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportDiskUsageResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportDiskUsageResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportDiskUsageResponse & sordini.peer.v1.ReportDiskUsageResponse.$Shape} ReportDiskUsageResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportDiskUsageResponse & sordini.peer.v1.ReportDiskUsageResponse.$Shape;
            }

            namespace ReportDiskUsageResponse {

                /** Properties of a ReportDiskUsageResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportDiskUsageResponse. */
                type $Shape = sordini.peer.v1.ReportDiskUsageResponse.$Properties;
            }

            /**
             * Properties of a ReportLogsRequest.
             * @deprecated Use sordini.peer.v1.ReportLogsRequest.$Properties instead.
             */
            interface IReportLogsRequest extends sordini.peer.v1.ReportLogsRequest.$Properties {
            }

            /** Represents a ReportLogsRequest. */
            class ReportLogsRequest {

                /**
                 * Constructs a new ReportLogsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportLogsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportLogsRequest brokerId. */
                brokerId: number;

                /** ReportLogsRequest brokerEpoch. */
                brokerEpoch: number;

                /** ReportLogsRequest incarnationId. */
                incarnationId: string;

                /** ReportLogsRequest partitions. */
                partitions: sordini.peer.v1.ReportedPartition.$Properties[];

                /**
                 * Creates a new ReportLogsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportLogsRequest instance
                 */
                static create(properties: sordini.peer.v1.ReportLogsRequest.$Shape): sordini.peer.v1.ReportLogsRequest & sordini.peer.v1.ReportLogsRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReportLogsRequest.$Properties): sordini.peer.v1.ReportLogsRequest;

                /**
                 * Encodes the specified ReportLogsRequest message. Does not implicitly {@link sordini.peer.v1.ReportLogsRequest.verify|verify} messages.
                 * @param message ReportLogsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportLogsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportLogsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportLogsRequest & sordini.peer.v1.ReportLogsRequest.$Shape} ReportLogsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportLogsRequest & sordini.peer.v1.ReportLogsRequest.$Shape;
            }

            namespace ReportLogsRequest {

                /** Properties of a ReportLogsRequest. */
                interface $Properties {

                    /** ReportLogsRequest brokerId */
                    brokerId?: (number|null);

                    /** ReportLogsRequest brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** ReportLogsRequest incarnationId */
                    incarnationId?: (string|null);

                    /** ReportLogsRequest partitions */
                    partitions?: (sordini.peer.v1.ReportedPartition.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportLogsRequest. */
                type $Shape = sordini.peer.v1.ReportLogsRequest.$Properties;
            }

            /**
             * Properties of a ReportedPartition.
             * @deprecated Use sordini.peer.v1.ReportedPartition.$Properties instead.
             */
            interface IReportedPartition extends sordini.peer.v1.ReportedPartition.$Properties {
            }

            /** Represents a ReportedPartition. */
            class ReportedPartition {

                /**
                 * Constructs a new ReportedPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedPartition topicId. */
                topicId: string;

                /** ReportedPartition partition. */
                partition: number;

                /** ReportedPartition leaderEpoch. */
                leaderEpoch: number;

                /** ReportedPartition log. */
                log?: (sordini.peer.v1.LogSummary.$Properties|null);

                /**
                 * Creates a new ReportedPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedPartition instance
                 */
                static create(properties: sordini.peer.v1.ReportedPartition.$Shape): sordini.peer.v1.ReportedPartition & sordini.peer.v1.ReportedPartition.$Shape;
                static create(properties?: sordini.peer.v1.ReportedPartition.$Properties): sordini.peer.v1.ReportedPartition;

                /**
                 * Encodes the specified ReportedPartition message. Does not implicitly {@link sordini.peer.v1.ReportedPartition.verify|verify} messages.
                 * @param message ReportedPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedPartition & sordini.peer.v1.ReportedPartition.$Shape} ReportedPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedPartition & sordini.peer.v1.ReportedPartition.$Shape;
            }

            namespace ReportedPartition {

                /** Properties of a ReportedPartition. */
                interface $Properties {

                    /** ReportedPartition topicId */
                    topicId?: (string|null);

                    /** ReportedPartition partition */
                    partition?: (number|null);

                    /** ReportedPartition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ReportedPartition log */
                    log?: (sordini.peer.v1.LogSummary.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedPartition. */
                type $Shape = sordini.peer.v1.ReportedPartition.$Properties;
            }

            /**
             * Properties of a LogSummary.
             * @deprecated Use sordini.peer.v1.LogSummary.$Properties instead.
             */
            interface ILogSummary extends sordini.peer.v1.LogSummary.$Properties {
            }

            /** Represents a LogSummary. */
            class LogSummary {

                /**
                 * Constructs a new LogSummary.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LogSummary.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogSummary logStart. */
                logStart: number;

                /** LogSummary logEnd. */
                logEnd: number;

                /** LogSummary epochs. */
                epochs: sordini.peer.v1.LeaderEpochStart.$Properties[];

                /**
                 * Creates a new LogSummary instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogSummary instance
                 */
                static create(properties: sordini.peer.v1.LogSummary.$Shape): sordini.peer.v1.LogSummary & sordini.peer.v1.LogSummary.$Shape;
                static create(properties?: sordini.peer.v1.LogSummary.$Properties): sordini.peer.v1.LogSummary;

                /**
                 * Encodes the specified LogSummary message. Does not implicitly {@link sordini.peer.v1.LogSummary.verify|verify} messages.
                 * @param message LogSummary message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LogSummary.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogSummary message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LogSummary & sordini.peer.v1.LogSummary.$Shape} LogSummary
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LogSummary & sordini.peer.v1.LogSummary.$Shape;
            }

            namespace LogSummary {

                /** Properties of a LogSummary. */
                interface $Properties {

                    /** LogSummary logStart */
                    logStart?: (number|null);

                    /** LogSummary logEnd */
                    logEnd?: (number|null);

                    /** LogSummary epochs */
                    epochs?: (sordini.peer.v1.LeaderEpochStart.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogSummary. */
                type $Shape = sordini.peer.v1.LogSummary.$Properties;
            }

            /**
             * Properties of a LeaderEpochStart.
             * @deprecated Use sordini.peer.v1.LeaderEpochStart.$Properties instead.
             */
            interface ILeaderEpochStart extends sordini.peer.v1.LeaderEpochStart.$Properties {
            }

            /** Represents a LeaderEpochStart. */
            class LeaderEpochStart {

                /**
                 * Constructs a new LeaderEpochStart.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LeaderEpochStart.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LeaderEpochStart epoch. */
                epoch: number;

                /** LeaderEpochStart start. */
                start: number;

                /**
                 * Creates a new LeaderEpochStart instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LeaderEpochStart instance
                 */
                static create(properties: sordini.peer.v1.LeaderEpochStart.$Shape): sordini.peer.v1.LeaderEpochStart & sordini.peer.v1.LeaderEpochStart.$Shape;
                static create(properties?: sordini.peer.v1.LeaderEpochStart.$Properties): sordini.peer.v1.LeaderEpochStart;

                /**
                 * Encodes the specified LeaderEpochStart message. Does not implicitly {@link sordini.peer.v1.LeaderEpochStart.verify|verify} messages.
                 * @param message LeaderEpochStart message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LeaderEpochStart.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LeaderEpochStart message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LeaderEpochStart & sordini.peer.v1.LeaderEpochStart.$Shape} LeaderEpochStart
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LeaderEpochStart & sordini.peer.v1.LeaderEpochStart.$Shape;
            }

            namespace LeaderEpochStart {

                /** Properties of a LeaderEpochStart. */
                interface $Properties {

                    /** LeaderEpochStart epoch */
                    epoch?: (number|null);

                    /** LeaderEpochStart start */
                    start?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LeaderEpochStart. */
                type $Shape = sordini.peer.v1.LeaderEpochStart.$Properties;
            }

            /**
             * Properties of a ReportLogsResponse.
             * @deprecated Use sordini.peer.v1.ReportLogsResponse.$Properties instead.
             */
            interface IReportLogsResponse extends sordini.peer.v1.ReportLogsResponse.$Properties {
            }

            /** Represents a ReportLogsResponse. */
            class ReportLogsResponse {

                /**
                 * Constructs a new ReportLogsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportLogsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new ReportLogsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportLogsResponse instance
                 */
                static create(properties: sordini.peer.v1.ReportLogsResponse.$Shape): sordini.peer.v1.ReportLogsResponse & sordini.peer.v1.ReportLogsResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReportLogsResponse.$Properties): sordini.peer.v1.ReportLogsResponse;

                /**
                 * Encodes the specified ReportLogsResponse message. Does not implicitly {@link sordini.peer.v1.ReportLogsResponse.verify|verify} messages.
                 * @param message ReportLogsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportLogsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportLogsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportLogsResponse & sordini.peer.v1.ReportLogsResponse.$Shape} ReportLogsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportLogsResponse & sordini.peer.v1.ReportLogsResponse.$Shape;
            }

            namespace ReportLogsResponse {

                /** Properties of a ReportLogsResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportLogsResponse. */
                type $Shape = sordini.peer.v1.ReportLogsResponse.$Properties;
            }

            /**
             * Properties of a ForwardRequest.
             * @deprecated Use sordini.peer.v1.ForwardRequest.$Properties instead.
             */
            interface IForwardRequest extends sordini.peer.v1.ForwardRequest.$Properties {
            }

            /** Represents a ForwardRequest. */
            class ForwardRequest {

                /**
                 * Constructs a new ForwardRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ForwardRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ForwardRequest clusterId. */
                clusterId: string;

                /** ForwardRequest caller. */
                caller?: (sordini.peer.v1.ForwardedCaller.$Properties|null);

                /** ForwardRequest command. */
                command: Uint8Array;

                /** ForwardRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new ForwardRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ForwardRequest instance
                 */
                static create(properties: sordini.peer.v1.ForwardRequest.$Shape): sordini.peer.v1.ForwardRequest & sordini.peer.v1.ForwardRequest.$Shape;
                static create(properties?: sordini.peer.v1.ForwardRequest.$Properties): sordini.peer.v1.ForwardRequest;

                /**
                 * Encodes the specified ForwardRequest message. Does not implicitly {@link sordini.peer.v1.ForwardRequest.verify|verify} messages.
                 * @param message ForwardRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ForwardRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ForwardRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ForwardRequest & sordini.peer.v1.ForwardRequest.$Shape} ForwardRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ForwardRequest & sordini.peer.v1.ForwardRequest.$Shape;
            }

            namespace ForwardRequest {

                /** Properties of a ForwardRequest. */
                interface $Properties {

                    /** ForwardRequest clusterId */
                    clusterId?: (string|null);

                    /** ForwardRequest caller */
                    caller?: (sordini.peer.v1.ForwardedCaller.$Properties|null);

                    /** ForwardRequest command */
                    command?: (Uint8Array|null);

                    /** ForwardRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ForwardRequest. */
                type $Shape = sordini.peer.v1.ForwardRequest.$Properties;
            }

            /**
             * Properties of a ForwardedCaller.
             * @deprecated Use sordini.peer.v1.ForwardedCaller.$Properties instead.
             */
            interface IForwardedCaller extends sordini.peer.v1.ForwardedCaller.$Properties {
            }

            /** Represents a ForwardedCaller. */
            class ForwardedCaller {

                /**
                 * Constructs a new ForwardedCaller.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ForwardedCaller.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ForwardedCaller principal. */
                principal: string;

                /** ForwardedCaller clientId. */
                clientId: string;

                /** ForwardedCaller address. */
                address: string;

                /** ForwardedCaller listener. */
                listener: string;

                /**
                 * Creates a new ForwardedCaller instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ForwardedCaller instance
                 */
                static create(properties: sordini.peer.v1.ForwardedCaller.$Shape): sordini.peer.v1.ForwardedCaller & sordini.peer.v1.ForwardedCaller.$Shape;
                static create(properties?: sordini.peer.v1.ForwardedCaller.$Properties): sordini.peer.v1.ForwardedCaller;

                /**
                 * Encodes the specified ForwardedCaller message. Does not implicitly {@link sordini.peer.v1.ForwardedCaller.verify|verify} messages.
                 * @param message ForwardedCaller message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ForwardedCaller.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ForwardedCaller message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ForwardedCaller & sordini.peer.v1.ForwardedCaller.$Shape} ForwardedCaller
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ForwardedCaller & sordini.peer.v1.ForwardedCaller.$Shape;
            }

            namespace ForwardedCaller {

                /** Properties of a ForwardedCaller. */
                interface $Properties {

                    /** ForwardedCaller principal */
                    principal?: (string|null);

                    /** ForwardedCaller clientId */
                    clientId?: (string|null);

                    /** ForwardedCaller address */
                    address?: (string|null);

                    /** ForwardedCaller listener */
                    listener?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ForwardedCaller. */
                type $Shape = sordini.peer.v1.ForwardedCaller.$Properties;
            }

            /**
             * Properties of a ForwardResponse.
             * @deprecated Use sordini.peer.v1.ForwardResponse.$Properties instead.
             */
            interface IForwardResponse extends sordini.peer.v1.ForwardResponse.$Properties {
            }

            /** Represents a ForwardResponse. */
            class ForwardResponse {

                /**
                 * Constructs a new ForwardResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ForwardResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ForwardResponse reply. */
                reply: Uint8Array;

                /**
                 * Creates a new ForwardResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ForwardResponse instance
                 */
                static create(properties: sordini.peer.v1.ForwardResponse.$Shape): sordini.peer.v1.ForwardResponse & sordini.peer.v1.ForwardResponse.$Shape;
                static create(properties?: sordini.peer.v1.ForwardResponse.$Properties): sordini.peer.v1.ForwardResponse;

                /**
                 * Encodes the specified ForwardResponse message. Does not implicitly {@link sordini.peer.v1.ForwardResponse.verify|verify} messages.
                 * @param message ForwardResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ForwardResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ForwardResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ForwardResponse & sordini.peer.v1.ForwardResponse.$Shape} ForwardResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ForwardResponse & sordini.peer.v1.ForwardResponse.$Shape;
            }

            namespace ForwardResponse {

                /** Properties of a ForwardResponse. */
                interface $Properties {

                    /** ForwardResponse reply */
                    reply?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ForwardResponse. */
                type $Shape = sordini.peer.v1.ForwardResponse.$Properties;
            }

            /**
             * Properties of a DeliverRequest.
             * @deprecated Use sordini.peer.v1.DeliverRequest.$Properties instead.
             */
            interface IDeliverRequest extends sordini.peer.v1.DeliverRequest.$Properties {
            }

            /** Represents a DeliverRequest. */
            class DeliverRequest {

                /**
                 * Constructs a new DeliverRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.DeliverRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeliverRequest hello. */
                hello?: (sordini.peer.v1.RaftHello.$Properties|null);

                /** DeliverRequest message. */
                message: Uint8Array;

                /** DeliverRequest wallMs. */
                wallMs?: (number|null);

                /**
                 * Creates a new DeliverRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeliverRequest instance
                 */
                static create(properties: sordini.peer.v1.DeliverRequest.$Shape): sordini.peer.v1.DeliverRequest & sordini.peer.v1.DeliverRequest.$Shape;
                static create(properties?: sordini.peer.v1.DeliverRequest.$Properties): sordini.peer.v1.DeliverRequest;

                /**
                 * Encodes the specified DeliverRequest message. Does not implicitly {@link sordini.peer.v1.DeliverRequest.verify|verify} messages.
                 * @param message DeliverRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.DeliverRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeliverRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.DeliverRequest & sordini.peer.v1.DeliverRequest.$Shape} DeliverRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.DeliverRequest & sordini.peer.v1.DeliverRequest.$Shape;
            }

            namespace DeliverRequest {

                /** Properties of a DeliverRequest. */
                interface $Properties {

                    /** DeliverRequest hello */
                    hello?: (sordini.peer.v1.RaftHello.$Properties|null);

                    /** DeliverRequest message */
                    message?: (Uint8Array|null);

                    /** DeliverRequest wallMs */
                    wallMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeliverRequest. */
                type $Shape = sordini.peer.v1.DeliverRequest.$Properties;
            }

            /**
             * Properties of a RaftHello.
             * @deprecated Use sordini.peer.v1.RaftHello.$Properties instead.
             */
            interface IRaftHello extends sordini.peer.v1.RaftHello.$Properties {
            }

            /** Represents a RaftHello. */
            class RaftHello {

                /**
                 * Constructs a new RaftHello.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.RaftHello.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RaftHello clusterId. */
                clusterId: string;

                /** RaftHello fromNodeId. */
                fromNodeId: number;

                /** RaftHello fromDirectoryId. */
                fromDirectoryId: string;

                /** RaftHello toNodeId. */
                toNodeId: number;

                /** RaftHello supportedLevel. */
                supportedLevel: number;

                /** RaftHello fromHost. */
                fromHost: string;

                /** RaftHello fromPort. */
                fromPort: number;

                /** RaftHello readsLeadershipIds. */
                readsLeadershipIds: boolean;

                /**
                 * Creates a new RaftHello instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RaftHello instance
                 */
                static create(properties: sordini.peer.v1.RaftHello.$Shape): sordini.peer.v1.RaftHello & sordini.peer.v1.RaftHello.$Shape;
                static create(properties?: sordini.peer.v1.RaftHello.$Properties): sordini.peer.v1.RaftHello;

                /**
                 * Encodes the specified RaftHello message. Does not implicitly {@link sordini.peer.v1.RaftHello.verify|verify} messages.
                 * @param message RaftHello message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.RaftHello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RaftHello message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.RaftHello & sordini.peer.v1.RaftHello.$Shape} RaftHello
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.RaftHello & sordini.peer.v1.RaftHello.$Shape;
            }

            namespace RaftHello {

                /** Properties of a RaftHello. */
                interface $Properties {

                    /** RaftHello clusterId */
                    clusterId?: (string|null);

                    /** RaftHello fromNodeId */
                    fromNodeId?: (number|null);

                    /** RaftHello fromDirectoryId */
                    fromDirectoryId?: (string|null);

                    /** RaftHello toNodeId */
                    toNodeId?: (number|null);

                    /** RaftHello supportedLevel */
                    supportedLevel?: (number|null);

                    /** RaftHello fromHost */
                    fromHost?: (string|null);

                    /** RaftHello fromPort */
                    fromPort?: (number|null);

                    /** RaftHello readsLeadershipIds */
                    readsLeadershipIds?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RaftHello. */
                type $Shape = sordini.peer.v1.RaftHello.$Properties;
            }

            /**
             * Properties of a DeliverResponse.
             * @deprecated Use sordini.peer.v1.DeliverResponse.$Properties instead.
             */
            interface IDeliverResponse extends sordini.peer.v1.DeliverResponse.$Properties {
            }

            /** Represents a DeliverResponse. */
            class DeliverResponse {

                /**
                 * Constructs a new DeliverResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.DeliverResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeliverResponse errorCode. */
                errorCode: number;

                /** DeliverResponse errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new DeliverResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeliverResponse instance
                 */
                static create(properties: sordini.peer.v1.DeliverResponse.$Shape): sordini.peer.v1.DeliverResponse & sordini.peer.v1.DeliverResponse.$Shape;
                static create(properties?: sordini.peer.v1.DeliverResponse.$Properties): sordini.peer.v1.DeliverResponse;

                /**
                 * Encodes the specified DeliverResponse message. Does not implicitly {@link sordini.peer.v1.DeliverResponse.verify|verify} messages.
                 * @param message DeliverResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.DeliverResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeliverResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.DeliverResponse & sordini.peer.v1.DeliverResponse.$Shape} DeliverResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.DeliverResponse & sordini.peer.v1.DeliverResponse.$Shape;
            }

            namespace DeliverResponse {

                /** Properties of a DeliverResponse. */
                interface $Properties {

                    /** DeliverResponse errorCode */
                    errorCode?: (number|null);

                    /** DeliverResponse errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeliverResponse. */
                type $Shape = sordini.peer.v1.DeliverResponse.$Properties;
            }

            /**
             * Properties of an ExchangeRequest.
             * @deprecated Use sordini.peer.v1.ExchangeRequest.$Properties instead.
             */
            interface IExchangeRequest extends sordini.peer.v1.ExchangeRequest.$Properties {
            }

            /** Represents an ExchangeRequest. */
            class ExchangeRequest {

                /**
                 * Constructs a new ExchangeRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ExchangeRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExchangeRequest hello. */
                hello?: (sordini.peer.v1.ExchangeHello.$Properties|null);

                /** ExchangeRequest calls. */
                calls: sordini.peer.v1.TransactionCall.$Properties[];

                /**
                 * Creates a new ExchangeRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ExchangeRequest instance
                 */
                static create(properties: sordini.peer.v1.ExchangeRequest.$Shape): sordini.peer.v1.ExchangeRequest & sordini.peer.v1.ExchangeRequest.$Shape;
                static create(properties?: sordini.peer.v1.ExchangeRequest.$Properties): sordini.peer.v1.ExchangeRequest;

                /**
                 * Encodes the specified ExchangeRequest message. Does not implicitly {@link sordini.peer.v1.ExchangeRequest.verify|verify} messages.
                 * @param message ExchangeRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ExchangeRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExchangeRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ExchangeRequest & sordini.peer.v1.ExchangeRequest.$Shape} ExchangeRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ExchangeRequest & sordini.peer.v1.ExchangeRequest.$Shape;
            }

            namespace ExchangeRequest {

                /** Properties of an ExchangeRequest. */
                interface $Properties {

                    /** ExchangeRequest hello */
                    hello?: (sordini.peer.v1.ExchangeHello.$Properties|null);

                    /** ExchangeRequest calls */
                    calls?: (sordini.peer.v1.TransactionCall.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ExchangeRequest. */
                type $Shape = sordini.peer.v1.ExchangeRequest.$Properties;
            }

            /**
             * Properties of an ExchangeHello.
             * @deprecated Use sordini.peer.v1.ExchangeHello.$Properties instead.
             */
            interface IExchangeHello extends sordini.peer.v1.ExchangeHello.$Properties {
            }

            /** Represents an ExchangeHello. */
            class ExchangeHello {

                /**
                 * Constructs a new ExchangeHello.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ExchangeHello.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExchangeHello clusterId. */
                clusterId: string;

                /** ExchangeHello brokerId. */
                brokerId: number;

                /** ExchangeHello brokerEpoch. */
                brokerEpoch: number;

                /** ExchangeHello toBrokerId. */
                toBrokerId: number;

                /** ExchangeHello directoryIds. */
                directoryIds: string[];

                /** ExchangeHello streamId. */
                streamId: number;

                /**
                 * Creates a new ExchangeHello instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ExchangeHello instance
                 */
                static create(properties: sordini.peer.v1.ExchangeHello.$Shape): sordini.peer.v1.ExchangeHello & sordini.peer.v1.ExchangeHello.$Shape;
                static create(properties?: sordini.peer.v1.ExchangeHello.$Properties): sordini.peer.v1.ExchangeHello;

                /**
                 * Encodes the specified ExchangeHello message. Does not implicitly {@link sordini.peer.v1.ExchangeHello.verify|verify} messages.
                 * @param message ExchangeHello message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ExchangeHello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExchangeHello message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ExchangeHello & sordini.peer.v1.ExchangeHello.$Shape} ExchangeHello
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ExchangeHello & sordini.peer.v1.ExchangeHello.$Shape;
            }

            namespace ExchangeHello {

                /** Properties of an ExchangeHello. */
                interface $Properties {

                    /** ExchangeHello clusterId */
                    clusterId?: (string|null);

                    /** ExchangeHello brokerId */
                    brokerId?: (number|null);

                    /** ExchangeHello brokerEpoch */
                    brokerEpoch?: (number|null);

                    /** ExchangeHello toBrokerId */
                    toBrokerId?: (number|null);

                    /** ExchangeHello directoryIds */
                    directoryIds?: (string[]|null);

                    /** ExchangeHello streamId */
                    streamId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ExchangeHello. */
                type $Shape = sordini.peer.v1.ExchangeHello.$Properties;
            }

            /**
             * Properties of a TransactionCall.
             * @deprecated Use sordini.peer.v1.TransactionCall.$Properties instead.
             */
            interface ITransactionCall extends sordini.peer.v1.TransactionCall.$Properties {
            }

            /** Represents a TransactionCall. */
            class TransactionCall {

                /**
                 * Constructs a new TransactionCall.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.TransactionCall.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TransactionCall callId. */
                callId: number;

                /** TransactionCall timeoutMs. */
                timeoutMs: number;

                /** TransactionCall topicId. */
                topicId: string;

                /** TransactionCall partition. */
                partition: number;

                /** TransactionCall producerId. */
                producerId: number;

                /** TransactionCall producerEpoch. */
                producerEpoch: number;

                /** TransactionCall transactionVersion. */
                transactionVersion: number;

                /** TransactionCall verify. */
                verify?: (sordini.peer.v1.VerifyPartition.$Properties|null);

                /** TransactionCall marker. */
                marker?: (sordini.peer.v1.WriteMarker.$Properties|null);

                /** TransactionCall loadShareState. */
                loadShareState?: (sordini.peer.v1.LoadShareState.$Properties|null);

                /** TransactionCall writeShareState. */
                writeShareState?: (sordini.peer.v1.WriteShareState.$Properties|null);

                /** TransactionCall append. */
                append?: (sordini.peer.v1.AppendBatch.$Properties|null);

                /** TransactionCall readOffsets. */
                readOffsets?: (sordini.peer.v1.ReadLogOffsets.$Properties|null);

                /** TransactionCall backupJson. */
                backupJson: string;

                /**
                 * Creates a new TransactionCall instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TransactionCall instance
                 */
                static create(properties: sordini.peer.v1.TransactionCall.$Shape): sordini.peer.v1.TransactionCall & sordini.peer.v1.TransactionCall.$Shape;
                static create(properties?: sordini.peer.v1.TransactionCall.$Properties): sordini.peer.v1.TransactionCall;

                /**
                 * Encodes the specified TransactionCall message. Does not implicitly {@link sordini.peer.v1.TransactionCall.verify|verify} messages.
                 * @param message TransactionCall message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.TransactionCall.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TransactionCall message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.TransactionCall & sordini.peer.v1.TransactionCall.$Shape} TransactionCall
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.TransactionCall & sordini.peer.v1.TransactionCall.$Shape;
            }

            namespace TransactionCall {

                /** Properties of a TransactionCall. */
                interface $Properties {

                    /** TransactionCall callId */
                    callId?: (number|null);

                    /** TransactionCall timeoutMs */
                    timeoutMs?: (number|null);

                    /** TransactionCall topicId */
                    topicId?: (string|null);

                    /** TransactionCall partition */
                    partition?: (number|null);

                    /** TransactionCall producerId */
                    producerId?: (number|null);

                    /** TransactionCall producerEpoch */
                    producerEpoch?: (number|null);

                    /** TransactionCall transactionVersion */
                    transactionVersion?: (number|null);

                    /** TransactionCall verify */
                    verify?: (sordini.peer.v1.VerifyPartition.$Properties|null);

                    /** TransactionCall marker */
                    marker?: (sordini.peer.v1.WriteMarker.$Properties|null);

                    /** TransactionCall loadShareState */
                    loadShareState?: (sordini.peer.v1.LoadShareState.$Properties|null);

                    /** TransactionCall writeShareState */
                    writeShareState?: (sordini.peer.v1.WriteShareState.$Properties|null);

                    /** TransactionCall append */
                    append?: (sordini.peer.v1.AppendBatch.$Properties|null);

                    /** TransactionCall readOffsets */
                    readOffsets?: (sordini.peer.v1.ReadLogOffsets.$Properties|null);

                    /** TransactionCall backupJson */
                    backupJson?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TransactionCall. */
                type $Shape = sordini.peer.v1.TransactionCall.$Properties;
            }

            /**
             * Properties of a LoadShareState.
             * @deprecated Use sordini.peer.v1.LoadShareState.$Properties instead.
             */
            interface ILoadShareState extends sordini.peer.v1.LoadShareState.$Properties {
            }

            /** Represents a LoadShareState. */
            class LoadShareState {

                /**
                 * Constructs a new LoadShareState.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LoadShareState.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LoadShareState groupId. */
                groupId: string;

                /** LoadShareState leaderEpoch. */
                leaderEpoch: number;

                /** LoadShareState initialOffset. */
                initialOffset: number;

                /**
                 * Creates a new LoadShareState instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LoadShareState instance
                 */
                static create(properties: sordini.peer.v1.LoadShareState.$Shape): sordini.peer.v1.LoadShareState & sordini.peer.v1.LoadShareState.$Shape;
                static create(properties?: sordini.peer.v1.LoadShareState.$Properties): sordini.peer.v1.LoadShareState;

                /**
                 * Encodes the specified LoadShareState message. Does not implicitly {@link sordini.peer.v1.LoadShareState.verify|verify} messages.
                 * @param message LoadShareState message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LoadShareState.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LoadShareState message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LoadShareState & sordini.peer.v1.LoadShareState.$Shape} LoadShareState
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LoadShareState & sordini.peer.v1.LoadShareState.$Shape;
            }

            namespace LoadShareState {

                /** Properties of a LoadShareState. */
                interface $Properties {

                    /** LoadShareState groupId */
                    groupId?: (string|null);

                    /** LoadShareState leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** LoadShareState initialOffset */
                    initialOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LoadShareState. */
                type $Shape = sordini.peer.v1.LoadShareState.$Properties;
            }

            /**
             * Properties of a WriteShareState.
             * @deprecated Use sordini.peer.v1.WriteShareState.$Properties instead.
             */
            interface IWriteShareState extends sordini.peer.v1.WriteShareState.$Properties {
            }

            /** Represents a WriteShareState. */
            class WriteShareState {

                /**
                 * Constructs a new WriteShareState.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.WriteShareState.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** WriteShareState groupId. */
                groupId: string;

                /** WriteShareState sequence. */
                sequence: number;

                /** WriteShareState state. */
                state?: (sordini.peer.v1.ShareState.$Properties|null);

                /** WriteShareState leaderEpoch. */
                leaderEpoch: number;

                /**
                 * Creates a new WriteShareState instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns WriteShareState instance
                 */
                static create(properties: sordini.peer.v1.WriteShareState.$Shape): sordini.peer.v1.WriteShareState & sordini.peer.v1.WriteShareState.$Shape;
                static create(properties?: sordini.peer.v1.WriteShareState.$Properties): sordini.peer.v1.WriteShareState;

                /**
                 * Encodes the specified WriteShareState message. Does not implicitly {@link sordini.peer.v1.WriteShareState.verify|verify} messages.
                 * @param message WriteShareState message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.WriteShareState.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WriteShareState message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.WriteShareState & sordini.peer.v1.WriteShareState.$Shape} WriteShareState
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.WriteShareState & sordini.peer.v1.WriteShareState.$Shape;
            }

            namespace WriteShareState {

                /** Properties of a WriteShareState. */
                interface $Properties {

                    /** WriteShareState groupId */
                    groupId?: (string|null);

                    /** WriteShareState sequence */
                    sequence?: (number|null);

                    /** WriteShareState state */
                    state?: (sordini.peer.v1.ShareState.$Properties|null);

                    /** WriteShareState leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WriteShareState. */
                type $Shape = sordini.peer.v1.WriteShareState.$Properties;
            }

            /**
             * Properties of a ShareState.
             * @deprecated Use sordini.peer.v1.ShareState.$Properties instead.
             */
            interface IShareState extends sordini.peer.v1.ShareState.$Properties {
            }

            /** Represents a ShareState. */
            class ShareState {

                /**
                 * Constructs a new ShareState.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ShareState.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ShareState stateEpoch. */
                stateEpoch: number;

                /** ShareState start. */
                start: number;

                /** ShareState next. */
                next: number;

                /** ShareState lastEpoch. */
                lastEpoch: number;

                /** ShareState ready. */
                ready: number;

                /** ShareState active. */
                active: number;

                /** ShareState retrying. */
                retrying: number;

                /** ShareState deadLettering. */
                deadLettering: number;

                /** ShareState dead. */
                dead: number;

                /** ShareState expired. */
                expired: number;

                /** ShareState pages. */
                pages: sordini.peer.v1.SharePage.$Properties[];

                /**
                 * Creates a new ShareState instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ShareState instance
                 */
                static create(properties: sordini.peer.v1.ShareState.$Shape): sordini.peer.v1.ShareState & sordini.peer.v1.ShareState.$Shape;
                static create(properties?: sordini.peer.v1.ShareState.$Properties): sordini.peer.v1.ShareState;

                /**
                 * Encodes the specified ShareState message. Does not implicitly {@link sordini.peer.v1.ShareState.verify|verify} messages.
                 * @param message ShareState message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ShareState.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ShareState message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ShareState & sordini.peer.v1.ShareState.$Shape} ShareState
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ShareState & sordini.peer.v1.ShareState.$Shape;
            }

            namespace ShareState {

                /** Properties of a ShareState. */
                interface $Properties {

                    /** ShareState stateEpoch */
                    stateEpoch?: (number|null);

                    /** ShareState start */
                    start?: (number|null);

                    /** ShareState next */
                    next?: (number|null);

                    /** ShareState lastEpoch */
                    lastEpoch?: (number|null);

                    /** ShareState ready */
                    ready?: (number|null);

                    /** ShareState active */
                    active?: (number|null);

                    /** ShareState retrying */
                    retrying?: (number|null);

                    /** ShareState deadLettering */
                    deadLettering?: (number|null);

                    /** ShareState dead */
                    dead?: (number|null);

                    /** ShareState expired */
                    expired?: (number|null);

                    /** ShareState pages */
                    pages?: (sordini.peer.v1.SharePage.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ShareState. */
                type $Shape = sordini.peer.v1.ShareState.$Properties;
            }

            /**
             * Properties of a SharePage.
             * @deprecated Use sordini.peer.v1.SharePage.$Properties instead.
             */
            interface ISharePage extends sordini.peer.v1.SharePage.$Properties {
            }

            /** Represents a SharePage. */
            class SharePage {

                /**
                 * Constructs a new SharePage.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.SharePage.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SharePage index. */
                index: number;

                /** SharePage content. */
                content: Uint8Array;

                /**
                 * Creates a new SharePage instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SharePage instance
                 */
                static create(properties: sordini.peer.v1.SharePage.$Shape): sordini.peer.v1.SharePage & sordini.peer.v1.SharePage.$Shape;
                static create(properties?: sordini.peer.v1.SharePage.$Properties): sordini.peer.v1.SharePage;

                /**
                 * Encodes the specified SharePage message. Does not implicitly {@link sordini.peer.v1.SharePage.verify|verify} messages.
                 * @param message SharePage message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.SharePage.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SharePage message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.SharePage & sordini.peer.v1.SharePage.$Shape} SharePage
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.SharePage & sordini.peer.v1.SharePage.$Shape;
            }

            namespace SharePage {

                /** Properties of a SharePage. */
                interface $Properties {

                    /** SharePage index */
                    index?: (number|null);

                    /** SharePage content */
                    content?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SharePage. */
                type $Shape = sordini.peer.v1.SharePage.$Properties;
            }

            /**
             * Properties of an AppendBatch.
             * @deprecated Use sordini.peer.v1.AppendBatch.$Properties instead.
             */
            interface IAppendBatch extends sordini.peer.v1.AppendBatch.$Properties {
            }

            /** Represents an AppendBatch. */
            class AppendBatch {

                /**
                 * Constructs a new AppendBatch.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.AppendBatch.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AppendBatch batch. */
                batch: Uint8Array;

                /**
                 * Creates a new AppendBatch instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AppendBatch instance
                 */
                static create(properties: sordini.peer.v1.AppendBatch.$Shape): sordini.peer.v1.AppendBatch & sordini.peer.v1.AppendBatch.$Shape;
                static create(properties?: sordini.peer.v1.AppendBatch.$Properties): sordini.peer.v1.AppendBatch;

                /**
                 * Encodes the specified AppendBatch message. Does not implicitly {@link sordini.peer.v1.AppendBatch.verify|verify} messages.
                 * @param message AppendBatch message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.AppendBatch.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AppendBatch message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.AppendBatch & sordini.peer.v1.AppendBatch.$Shape} AppendBatch
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.AppendBatch & sordini.peer.v1.AppendBatch.$Shape;
            }

            namespace AppendBatch {

                /** Properties of an AppendBatch. */
                interface $Properties {

                    /** AppendBatch batch */
                    batch?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AppendBatch. */
                type $Shape = sordini.peer.v1.AppendBatch.$Properties;
            }

            /**
             * Properties of a ReadLogOffsets.
             * @deprecated Use sordini.peer.v1.ReadLogOffsets.$Properties instead.
             */
            interface IReadLogOffsets extends sordini.peer.v1.ReadLogOffsets.$Properties {
            }

            /** Represents a ReadLogOffsets. */
            class ReadLogOffsets {

                /**
                 * Constructs a new ReadLogOffsets.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReadLogOffsets.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new ReadLogOffsets instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadLogOffsets instance
                 */
                static create(properties: sordini.peer.v1.ReadLogOffsets.$Shape): sordini.peer.v1.ReadLogOffsets & sordini.peer.v1.ReadLogOffsets.$Shape;
                static create(properties?: sordini.peer.v1.ReadLogOffsets.$Properties): sordini.peer.v1.ReadLogOffsets;

                /**
                 * Encodes the specified ReadLogOffsets message. Does not implicitly {@link sordini.peer.v1.ReadLogOffsets.verify|verify} messages.
                 * @param message ReadLogOffsets message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReadLogOffsets.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadLogOffsets message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReadLogOffsets & sordini.peer.v1.ReadLogOffsets.$Shape} ReadLogOffsets
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReadLogOffsets & sordini.peer.v1.ReadLogOffsets.$Shape;
            }

            namespace ReadLogOffsets {

                /** Properties of a ReadLogOffsets. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadLogOffsets. */
                type $Shape = sordini.peer.v1.ReadLogOffsets.$Properties;
            }

            /**
             * Properties of a LogOffsets.
             * @deprecated Use sordini.peer.v1.LogOffsets.$Properties instead.
             */
            interface ILogOffsets extends sordini.peer.v1.LogOffsets.$Properties {
            }

            /** Represents a LogOffsets. */
            class LogOffsets {

                /**
                 * Constructs a new LogOffsets.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.LogOffsets.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogOffsets logStart. */
                logStart: number;

                /** LogOffsets highWatermark. */
                highWatermark: number;

                /**
                 * Creates a new LogOffsets instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogOffsets instance
                 */
                static create(properties: sordini.peer.v1.LogOffsets.$Shape): sordini.peer.v1.LogOffsets & sordini.peer.v1.LogOffsets.$Shape;
                static create(properties?: sordini.peer.v1.LogOffsets.$Properties): sordini.peer.v1.LogOffsets;

                /**
                 * Encodes the specified LogOffsets message. Does not implicitly {@link sordini.peer.v1.LogOffsets.verify|verify} messages.
                 * @param message LogOffsets message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.LogOffsets.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogOffsets message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.LogOffsets & sordini.peer.v1.LogOffsets.$Shape} LogOffsets
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.LogOffsets & sordini.peer.v1.LogOffsets.$Shape;
            }

            namespace LogOffsets {

                /** Properties of a LogOffsets. */
                interface $Properties {

                    /** LogOffsets logStart */
                    logStart?: (number|null);

                    /** LogOffsets highWatermark */
                    highWatermark?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogOffsets. */
                type $Shape = sordini.peer.v1.LogOffsets.$Properties;
            }

            /**
             * Properties of a VerifyPartition.
             * @deprecated Use sordini.peer.v1.VerifyPartition.$Properties instead.
             */
            interface IVerifyPartition extends sordini.peer.v1.VerifyPartition.$Properties {
            }

            /** Represents a VerifyPartition. */
            class VerifyPartition {

                /**
                 * Constructs a new VerifyPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.VerifyPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VerifyPartition transactionalId. */
                transactionalId: string;

                /**
                 * Creates a new VerifyPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns VerifyPartition instance
                 */
                static create(properties: sordini.peer.v1.VerifyPartition.$Shape): sordini.peer.v1.VerifyPartition & sordini.peer.v1.VerifyPartition.$Shape;
                static create(properties?: sordini.peer.v1.VerifyPartition.$Properties): sordini.peer.v1.VerifyPartition;

                /**
                 * Encodes the specified VerifyPartition message. Does not implicitly {@link sordini.peer.v1.VerifyPartition.verify|verify} messages.
                 * @param message VerifyPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.VerifyPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VerifyPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.VerifyPartition & sordini.peer.v1.VerifyPartition.$Shape} VerifyPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.VerifyPartition & sordini.peer.v1.VerifyPartition.$Shape;
            }

            namespace VerifyPartition {

                /** Properties of a VerifyPartition. */
                interface $Properties {

                    /** VerifyPartition transactionalId */
                    transactionalId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VerifyPartition. */
                type $Shape = sordini.peer.v1.VerifyPartition.$Properties;
            }

            /**
             * Properties of a WriteMarker.
             * @deprecated Use sordini.peer.v1.WriteMarker.$Properties instead.
             */
            interface IWriteMarker extends sordini.peer.v1.WriteMarker.$Properties {
            }

            /** Represents a WriteMarker. */
            class WriteMarker {

                /**
                 * Constructs a new WriteMarker.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.WriteMarker.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** WriteMarker isCommit. */
                isCommit: boolean;

                /** WriteMarker coordinatorEpoch. */
                coordinatorEpoch: number;

                /** WriteMarker leaderEpoch. */
                leaderEpoch: number;

                /**
                 * Creates a new WriteMarker instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns WriteMarker instance
                 */
                static create(properties: sordini.peer.v1.WriteMarker.$Shape): sordini.peer.v1.WriteMarker & sordini.peer.v1.WriteMarker.$Shape;
                static create(properties?: sordini.peer.v1.WriteMarker.$Properties): sordini.peer.v1.WriteMarker;

                /**
                 * Encodes the specified WriteMarker message. Does not implicitly {@link sordini.peer.v1.WriteMarker.verify|verify} messages.
                 * @param message WriteMarker message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.WriteMarker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a WriteMarker message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.WriteMarker & sordini.peer.v1.WriteMarker.$Shape} WriteMarker
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.WriteMarker & sordini.peer.v1.WriteMarker.$Shape;
            }

            namespace WriteMarker {

                /** Properties of a WriteMarker. */
                interface $Properties {

                    /** WriteMarker isCommit */
                    isCommit?: (boolean|null);

                    /** WriteMarker coordinatorEpoch */
                    coordinatorEpoch?: (number|null);

                    /** WriteMarker leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a WriteMarker. */
                type $Shape = sordini.peer.v1.WriteMarker.$Properties;
            }

            /**
             * Properties of an ExchangeResponse.
             * @deprecated Use sordini.peer.v1.ExchangeResponse.$Properties instead.
             */
            interface IExchangeResponse extends sordini.peer.v1.ExchangeResponse.$Properties {
            }

            /** Represents an ExchangeResponse. */
            class ExchangeResponse {

                /**
                 * Constructs a new ExchangeResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ExchangeResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExchangeResponse results. */
                results: sordini.peer.v1.TransactionCallResult.$Properties[];

                /**
                 * Creates a new ExchangeResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ExchangeResponse instance
                 */
                static create(properties: sordini.peer.v1.ExchangeResponse.$Shape): sordini.peer.v1.ExchangeResponse & sordini.peer.v1.ExchangeResponse.$Shape;
                static create(properties?: sordini.peer.v1.ExchangeResponse.$Properties): sordini.peer.v1.ExchangeResponse;

                /**
                 * Encodes the specified ExchangeResponse message. Does not implicitly {@link sordini.peer.v1.ExchangeResponse.verify|verify} messages.
                 * @param message ExchangeResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ExchangeResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExchangeResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ExchangeResponse & sordini.peer.v1.ExchangeResponse.$Shape} ExchangeResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ExchangeResponse & sordini.peer.v1.ExchangeResponse.$Shape;
            }

            namespace ExchangeResponse {

                /** Properties of an ExchangeResponse. */
                interface $Properties {

                    /** ExchangeResponse results */
                    results?: (sordini.peer.v1.TransactionCallResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ExchangeResponse. */
                type $Shape = sordini.peer.v1.ExchangeResponse.$Properties;
            }

            /**
             * Properties of a TransactionCallResult.
             * @deprecated Use sordini.peer.v1.TransactionCallResult.$Properties instead.
             */
            interface ITransactionCallResult extends sordini.peer.v1.TransactionCallResult.$Properties {
            }

            /** Represents a TransactionCallResult. */
            class TransactionCallResult {

                /**
                 * Constructs a new TransactionCallResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.TransactionCallResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TransactionCallResult callId. */
                callId: number;

                /** TransactionCallResult errorCode. */
                errorCode: number;

                /** TransactionCallResult errorMessage. */
                errorMessage: string;

                /** TransactionCallResult state. */
                state?: (sordini.peer.v1.ShareState.$Properties|null);

                /** TransactionCallResult offsets. */
                offsets?: (sordini.peer.v1.LogOffsets.$Properties|null);

                /** TransactionCallResult backupJson. */
                backupJson: string;

                /**
                 * Creates a new TransactionCallResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TransactionCallResult instance
                 */
                static create(properties: sordini.peer.v1.TransactionCallResult.$Shape): sordini.peer.v1.TransactionCallResult & sordini.peer.v1.TransactionCallResult.$Shape;
                static create(properties?: sordini.peer.v1.TransactionCallResult.$Properties): sordini.peer.v1.TransactionCallResult;

                /**
                 * Encodes the specified TransactionCallResult message. Does not implicitly {@link sordini.peer.v1.TransactionCallResult.verify|verify} messages.
                 * @param message TransactionCallResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.TransactionCallResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TransactionCallResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.TransactionCallResult & sordini.peer.v1.TransactionCallResult.$Shape} TransactionCallResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.TransactionCallResult & sordini.peer.v1.TransactionCallResult.$Shape;
            }

            namespace TransactionCallResult {

                /** Properties of a TransactionCallResult. */
                interface $Properties {

                    /** TransactionCallResult callId */
                    callId?: (number|null);

                    /** TransactionCallResult errorCode */
                    errorCode?: (number|null);

                    /** TransactionCallResult errorMessage */
                    errorMessage?: (string|null);

                    /** TransactionCallResult state */
                    state?: (sordini.peer.v1.ShareState.$Properties|null);

                    /** TransactionCallResult offsets */
                    offsets?: (sordini.peer.v1.LogOffsets.$Properties|null);

                    /** TransactionCallResult backupJson */
                    backupJson?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TransactionCallResult. */
                type $Shape = sordini.peer.v1.TransactionCallResult.$Properties;
            }

            /**
             * Properties of a ReportGroupsRequest.
             * @deprecated Use sordini.peer.v1.ReportGroupsRequest.$Properties instead.
             */
            interface IReportGroupsRequest extends sordini.peer.v1.ReportGroupsRequest.$Properties {
            }

            /** Represents a ReportGroupsRequest. */
            class ReportGroupsRequest {

                /**
                 * Constructs a new ReportGroupsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportGroupsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportGroupsRequest clusterId. */
                clusterId: string;

                /** ReportGroupsRequest brokerId. */
                brokerId: number;

                /**
                 * Creates a new ReportGroupsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportGroupsRequest instance
                 */
                static create(properties: sordini.peer.v1.ReportGroupsRequest.$Shape): sordini.peer.v1.ReportGroupsRequest & sordini.peer.v1.ReportGroupsRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReportGroupsRequest.$Properties): sordini.peer.v1.ReportGroupsRequest;

                /**
                 * Encodes the specified ReportGroupsRequest message. Does not implicitly {@link sordini.peer.v1.ReportGroupsRequest.verify|verify} messages.
                 * @param message ReportGroupsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportGroupsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportGroupsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportGroupsRequest & sordini.peer.v1.ReportGroupsRequest.$Shape} ReportGroupsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportGroupsRequest & sordini.peer.v1.ReportGroupsRequest.$Shape;
            }

            namespace ReportGroupsRequest {

                /** Properties of a ReportGroupsRequest. */
                interface $Properties {

                    /** ReportGroupsRequest clusterId */
                    clusterId?: (string|null);

                    /** ReportGroupsRequest brokerId */
                    brokerId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportGroupsRequest. */
                type $Shape = sordini.peer.v1.ReportGroupsRequest.$Properties;
            }

            /**
             * Properties of a ReportGroupsResponse.
             * @deprecated Use sordini.peer.v1.ReportGroupsResponse.$Properties instead.
             */
            interface IReportGroupsResponse extends sordini.peer.v1.ReportGroupsResponse.$Properties {
            }

            /** Represents a ReportGroupsResponse. */
            class ReportGroupsResponse {

                /**
                 * Constructs a new ReportGroupsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportGroupsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportGroupsResponse groups. */
                groups: sordini.peer.v1.ReportedGroup.$Properties[];

                /** ReportGroupsResponse omittedCount. */
                omittedCount: number;

                /** ReportGroupsResponse queues. */
                queues: sordini.peer.v1.ReportedQueue.$Properties[];

                /**
                 * Creates a new ReportGroupsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportGroupsResponse instance
                 */
                static create(properties: sordini.peer.v1.ReportGroupsResponse.$Shape): sordini.peer.v1.ReportGroupsResponse & sordini.peer.v1.ReportGroupsResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReportGroupsResponse.$Properties): sordini.peer.v1.ReportGroupsResponse;

                /**
                 * Encodes the specified ReportGroupsResponse message. Does not implicitly {@link sordini.peer.v1.ReportGroupsResponse.verify|verify} messages.
                 * @param message ReportGroupsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportGroupsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportGroupsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportGroupsResponse & sordini.peer.v1.ReportGroupsResponse.$Shape} ReportGroupsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportGroupsResponse & sordini.peer.v1.ReportGroupsResponse.$Shape;
            }

            namespace ReportGroupsResponse {

                /** Properties of a ReportGroupsResponse. */
                interface $Properties {

                    /** ReportGroupsResponse groups */
                    groups?: (sordini.peer.v1.ReportedGroup.$Properties[]|null);

                    /** ReportGroupsResponse omittedCount */
                    omittedCount?: (number|null);

                    /** ReportGroupsResponse queues */
                    queues?: (sordini.peer.v1.ReportedQueue.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportGroupsResponse. */
                type $Shape = sordini.peer.v1.ReportGroupsResponse.$Properties;
            }

            /**
             * Properties of a ReportedGroup.
             * @deprecated Use sordini.peer.v1.ReportedGroup.$Properties instead.
             */
            interface IReportedGroup extends sordini.peer.v1.ReportedGroup.$Properties {
            }

            /** Represents a ReportedGroup. */
            class ReportedGroup {

                /**
                 * Constructs a new ReportedGroup.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedGroup.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedGroup groupId. */
                groupId: string;

                /** ReportedGroup memberCount. */
                memberCount: number;

                /** ReportedGroup lastCommitAgeMs. */
                lastCommitAgeMs: number;

                /** ReportedGroup topics. */
                topics: sordini.peer.v1.ReportedOffsets.$Properties[];

                /**
                 * Creates a new ReportedGroup instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedGroup instance
                 */
                static create(properties: sordini.peer.v1.ReportedGroup.$Shape): sordini.peer.v1.ReportedGroup & sordini.peer.v1.ReportedGroup.$Shape;
                static create(properties?: sordini.peer.v1.ReportedGroup.$Properties): sordini.peer.v1.ReportedGroup;

                /**
                 * Encodes the specified ReportedGroup message. Does not implicitly {@link sordini.peer.v1.ReportedGroup.verify|verify} messages.
                 * @param message ReportedGroup message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedGroup.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedGroup message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedGroup & sordini.peer.v1.ReportedGroup.$Shape} ReportedGroup
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedGroup & sordini.peer.v1.ReportedGroup.$Shape;
            }

            namespace ReportedGroup {

                /** Properties of a ReportedGroup. */
                interface $Properties {

                    /** ReportedGroup groupId */
                    groupId?: (string|null);

                    /** ReportedGroup memberCount */
                    memberCount?: (number|null);

                    /** ReportedGroup lastCommitAgeMs */
                    lastCommitAgeMs?: (number|null);

                    /** ReportedGroup topics */
                    topics?: (sordini.peer.v1.ReportedOffsets.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedGroup. */
                type $Shape = sordini.peer.v1.ReportedGroup.$Properties;
            }

            /**
             * Properties of a ReportedOffsets.
             * @deprecated Use sordini.peer.v1.ReportedOffsets.$Properties instead.
             */
            interface IReportedOffsets extends sordini.peer.v1.ReportedOffsets.$Properties {
            }

            /** Represents a ReportedOffsets. */
            class ReportedOffsets {

                /**
                 * Constructs a new ReportedOffsets.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedOffsets.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedOffsets topicId. */
                topicId: string;

                /** ReportedOffsets offsets. */
                offsets: number[];

                /**
                 * Creates a new ReportedOffsets instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedOffsets instance
                 */
                static create(properties: sordini.peer.v1.ReportedOffsets.$Shape): sordini.peer.v1.ReportedOffsets & sordini.peer.v1.ReportedOffsets.$Shape;
                static create(properties?: sordini.peer.v1.ReportedOffsets.$Properties): sordini.peer.v1.ReportedOffsets;

                /**
                 * Encodes the specified ReportedOffsets message. Does not implicitly {@link sordini.peer.v1.ReportedOffsets.verify|verify} messages.
                 * @param message ReportedOffsets message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedOffsets.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedOffsets message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedOffsets & sordini.peer.v1.ReportedOffsets.$Shape} ReportedOffsets
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedOffsets & sordini.peer.v1.ReportedOffsets.$Shape;
            }

            namespace ReportedOffsets {

                /** Properties of a ReportedOffsets. */
                interface $Properties {

                    /** ReportedOffsets topicId */
                    topicId?: (string|null);

                    /** ReportedOffsets offsets */
                    offsets?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedOffsets. */
                type $Shape = sordini.peer.v1.ReportedOffsets.$Properties;
            }

            /**
             * Properties of a ReportedQueue.
             * @deprecated Use sordini.peer.v1.ReportedQueue.$Properties instead.
             */
            interface IReportedQueue extends sordini.peer.v1.ReportedQueue.$Properties {
            }

            /** Represents a ReportedQueue. */
            class ReportedQueue {

                /**
                 * Constructs a new ReportedQueue.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedQueue.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedQueue groupId. */
                groupId: string;

                /** ReportedQueue memberCount. */
                memberCount: number;

                /** ReportedQueue topics. */
                topics: sordini.peer.v1.ReportedQueueTopic.$Properties[];

                /**
                 * Creates a new ReportedQueue instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedQueue instance
                 */
                static create(properties: sordini.peer.v1.ReportedQueue.$Shape): sordini.peer.v1.ReportedQueue & sordini.peer.v1.ReportedQueue.$Shape;
                static create(properties?: sordini.peer.v1.ReportedQueue.$Properties): sordini.peer.v1.ReportedQueue;

                /**
                 * Encodes the specified ReportedQueue message. Does not implicitly {@link sordini.peer.v1.ReportedQueue.verify|verify} messages.
                 * @param message ReportedQueue message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedQueue.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedQueue message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedQueue & sordini.peer.v1.ReportedQueue.$Shape} ReportedQueue
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedQueue & sordini.peer.v1.ReportedQueue.$Shape;
            }

            namespace ReportedQueue {

                /** Properties of a ReportedQueue. */
                interface $Properties {

                    /** ReportedQueue groupId */
                    groupId?: (string|null);

                    /** ReportedQueue memberCount */
                    memberCount?: (number|null);

                    /** ReportedQueue topics */
                    topics?: (sordini.peer.v1.ReportedQueueTopic.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedQueue. */
                type $Shape = sordini.peer.v1.ReportedQueue.$Properties;
            }

            /**
             * Properties of a ReportedQueueTopic.
             * @deprecated Use sordini.peer.v1.ReportedQueueTopic.$Properties instead.
             */
            interface IReportedQueueTopic extends sordini.peer.v1.ReportedQueueTopic.$Properties {
            }

            /** Represents a ReportedQueueTopic. */
            class ReportedQueueTopic {

                /**
                 * Constructs a new ReportedQueueTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedQueueTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedQueueTopic topicId. */
                topicId: string;

                /** ReportedQueueTopic partitions. */
                partitions: sordini.peer.v1.ReportedQueuePartition.$Properties[];

                /**
                 * Creates a new ReportedQueueTopic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedQueueTopic instance
                 */
                static create(properties: sordini.peer.v1.ReportedQueueTopic.$Shape): sordini.peer.v1.ReportedQueueTopic & sordini.peer.v1.ReportedQueueTopic.$Shape;
                static create(properties?: sordini.peer.v1.ReportedQueueTopic.$Properties): sordini.peer.v1.ReportedQueueTopic;

                /**
                 * Encodes the specified ReportedQueueTopic message. Does not implicitly {@link sordini.peer.v1.ReportedQueueTopic.verify|verify} messages.
                 * @param message ReportedQueueTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedQueueTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedQueueTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedQueueTopic & sordini.peer.v1.ReportedQueueTopic.$Shape} ReportedQueueTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedQueueTopic & sordini.peer.v1.ReportedQueueTopic.$Shape;
            }

            namespace ReportedQueueTopic {

                /** Properties of a ReportedQueueTopic. */
                interface $Properties {

                    /** ReportedQueueTopic topicId */
                    topicId?: (string|null);

                    /** ReportedQueueTopic partitions */
                    partitions?: (sordini.peer.v1.ReportedQueuePartition.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedQueueTopic. */
                type $Shape = sordini.peer.v1.ReportedQueueTopic.$Properties;
            }

            /**
             * Properties of a ReportedQueuePartition.
             * @deprecated Use sordini.peer.v1.ReportedQueuePartition.$Properties instead.
             */
            interface IReportedQueuePartition extends sordini.peer.v1.ReportedQueuePartition.$Properties {
            }

            /** Represents a ReportedQueuePartition. */
            class ReportedQueuePartition {

                /**
                 * Constructs a new ReportedQueuePartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedQueuePartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedQueuePartition start. */
                start: number;

                /** ReportedQueuePartition next. */
                next: number;

                /** ReportedQueuePartition ready. */
                ready: number;

                /** ReportedQueuePartition active. */
                active: number;

                /** ReportedQueuePartition retrying. */
                retrying: number;

                /** ReportedQueuePartition deadLettering. */
                deadLettering: number;

                /** ReportedQueuePartition dead. */
                dead: number;

                /** ReportedQueuePartition expired. */
                expired: number;

                /**
                 * Creates a new ReportedQueuePartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedQueuePartition instance
                 */
                static create(properties: sordini.peer.v1.ReportedQueuePartition.$Shape): sordini.peer.v1.ReportedQueuePartition & sordini.peer.v1.ReportedQueuePartition.$Shape;
                static create(properties?: sordini.peer.v1.ReportedQueuePartition.$Properties): sordini.peer.v1.ReportedQueuePartition;

                /**
                 * Encodes the specified ReportedQueuePartition message. Does not implicitly {@link sordini.peer.v1.ReportedQueuePartition.verify|verify} messages.
                 * @param message ReportedQueuePartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedQueuePartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedQueuePartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedQueuePartition & sordini.peer.v1.ReportedQueuePartition.$Shape} ReportedQueuePartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedQueuePartition & sordini.peer.v1.ReportedQueuePartition.$Shape;
            }

            namespace ReportedQueuePartition {

                /** Properties of a ReportedQueuePartition. */
                interface $Properties {

                    /** ReportedQueuePartition start */
                    start?: (number|null);

                    /** ReportedQueuePartition next */
                    next?: (number|null);

                    /** ReportedQueuePartition ready */
                    ready?: (number|null);

                    /** ReportedQueuePartition active */
                    active?: (number|null);

                    /** ReportedQueuePartition retrying */
                    retrying?: (number|null);

                    /** ReportedQueuePartition deadLettering */
                    deadLettering?: (number|null);

                    /** ReportedQueuePartition dead */
                    dead?: (number|null);

                    /** ReportedQueuePartition expired */
                    expired?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedQueuePartition. */
                type $Shape = sordini.peer.v1.ReportedQueuePartition.$Properties;
            }

            /**
             * Properties of a ReportBacklogsRequest.
             * @deprecated Use sordini.peer.v1.ReportBacklogsRequest.$Properties instead.
             */
            interface IReportBacklogsRequest extends sordini.peer.v1.ReportBacklogsRequest.$Properties {
            }

            /** Represents a ReportBacklogsRequest. */
            class ReportBacklogsRequest {

                /**
                 * Constructs a new ReportBacklogsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportBacklogsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportBacklogsRequest clusterId. */
                clusterId: string;

                /** ReportBacklogsRequest brokerId. */
                brokerId: number;

                /** ReportBacklogsRequest queries. */
                queries: sordini.peer.v1.BacklogQuery.$Properties[];

                /** ReportBacklogsRequest searchMs. */
                searchMs: number;

                /**
                 * Creates a new ReportBacklogsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportBacklogsRequest instance
                 */
                static create(properties: sordini.peer.v1.ReportBacklogsRequest.$Shape): sordini.peer.v1.ReportBacklogsRequest & sordini.peer.v1.ReportBacklogsRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReportBacklogsRequest.$Properties): sordini.peer.v1.ReportBacklogsRequest;

                /**
                 * Encodes the specified ReportBacklogsRequest message. Does not implicitly {@link sordini.peer.v1.ReportBacklogsRequest.verify|verify} messages.
                 * @param message ReportBacklogsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportBacklogsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportBacklogsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportBacklogsRequest & sordini.peer.v1.ReportBacklogsRequest.$Shape} ReportBacklogsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportBacklogsRequest & sordini.peer.v1.ReportBacklogsRequest.$Shape;
            }

            namespace ReportBacklogsRequest {

                /** Properties of a ReportBacklogsRequest. */
                interface $Properties {

                    /** ReportBacklogsRequest clusterId */
                    clusterId?: (string|null);

                    /** ReportBacklogsRequest brokerId */
                    brokerId?: (number|null);

                    /** ReportBacklogsRequest queries */
                    queries?: (sordini.peer.v1.BacklogQuery.$Properties[]|null);

                    /** ReportBacklogsRequest searchMs */
                    searchMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportBacklogsRequest. */
                type $Shape = sordini.peer.v1.ReportBacklogsRequest.$Properties;
            }

            /**
             * Properties of a BacklogQuery.
             * @deprecated Use sordini.peer.v1.BacklogQuery.$Properties instead.
             */
            interface IBacklogQuery extends sordini.peer.v1.BacklogQuery.$Properties {
            }

            /** Represents a BacklogQuery. */
            class BacklogQuery {

                /**
                 * Constructs a new BacklogQuery.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.BacklogQuery.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** BacklogQuery topicId. */
                topicId: string;

                /** BacklogQuery partition. */
                partition: number;

                /** BacklogQuery offset. */
                offset: number;

                /**
                 * Creates a new BacklogQuery instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns BacklogQuery instance
                 */
                static create(properties: sordini.peer.v1.BacklogQuery.$Shape): sordini.peer.v1.BacklogQuery & sordini.peer.v1.BacklogQuery.$Shape;
                static create(properties?: sordini.peer.v1.BacklogQuery.$Properties): sordini.peer.v1.BacklogQuery;

                /**
                 * Encodes the specified BacklogQuery message. Does not implicitly {@link sordini.peer.v1.BacklogQuery.verify|verify} messages.
                 * @param message BacklogQuery message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.BacklogQuery.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a BacklogQuery message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.BacklogQuery & sordini.peer.v1.BacklogQuery.$Shape} BacklogQuery
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.BacklogQuery & sordini.peer.v1.BacklogQuery.$Shape;
            }

            namespace BacklogQuery {

                /** Properties of a BacklogQuery. */
                interface $Properties {

                    /** BacklogQuery topicId */
                    topicId?: (string|null);

                    /** BacklogQuery partition */
                    partition?: (number|null);

                    /** BacklogQuery offset */
                    offset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a BacklogQuery. */
                type $Shape = sordini.peer.v1.BacklogQuery.$Properties;
            }

            /**
             * Properties of a ReportBacklogsResponse.
             * @deprecated Use sordini.peer.v1.ReportBacklogsResponse.$Properties instead.
             */
            interface IReportBacklogsResponse extends sordini.peer.v1.ReportBacklogsResponse.$Properties {
            }

            /** Represents a ReportBacklogsResponse. */
            class ReportBacklogsResponse {

                /**
                 * Constructs a new ReportBacklogsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportBacklogsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportBacklogsResponse backlogs. */
                backlogs: sordini.peer.v1.ReportedBacklog.$Properties[];

                /**
                 * Creates a new ReportBacklogsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportBacklogsResponse instance
                 */
                static create(properties: sordini.peer.v1.ReportBacklogsResponse.$Shape): sordini.peer.v1.ReportBacklogsResponse & sordini.peer.v1.ReportBacklogsResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReportBacklogsResponse.$Properties): sordini.peer.v1.ReportBacklogsResponse;

                /**
                 * Encodes the specified ReportBacklogsResponse message. Does not implicitly {@link sordini.peer.v1.ReportBacklogsResponse.verify|verify} messages.
                 * @param message ReportBacklogsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportBacklogsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportBacklogsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportBacklogsResponse & sordini.peer.v1.ReportBacklogsResponse.$Shape} ReportBacklogsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportBacklogsResponse & sordini.peer.v1.ReportBacklogsResponse.$Shape;
            }

            namespace ReportBacklogsResponse {

                /** Properties of a ReportBacklogsResponse. */
                interface $Properties {

                    /** ReportBacklogsResponse backlogs */
                    backlogs?: (sordini.peer.v1.ReportedBacklog.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportBacklogsResponse. */
                type $Shape = sordini.peer.v1.ReportBacklogsResponse.$Properties;
            }

            /**
             * Properties of a ReportedBacklog.
             * @deprecated Use sordini.peer.v1.ReportedBacklog.$Properties instead.
             */
            interface IReportedBacklog extends sordini.peer.v1.ReportedBacklog.$Properties {
            }

            /** Represents a ReportedBacklog. */
            class ReportedBacklog {

                /**
                 * Constructs a new ReportedBacklog.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReportedBacklog.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReportedBacklog isKnown. */
                isKnown: boolean;

                /** ReportedBacklog logStart. */
                logStart: number;

                /** ReportedBacklog highWatermark. */
                highWatermark: number;

                /** ReportedBacklog ageMs. */
                ageMs: number;

                /**
                 * Creates a new ReportedBacklog instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReportedBacklog instance
                 */
                static create(properties: sordini.peer.v1.ReportedBacklog.$Shape): sordini.peer.v1.ReportedBacklog & sordini.peer.v1.ReportedBacklog.$Shape;
                static create(properties?: sordini.peer.v1.ReportedBacklog.$Properties): sordini.peer.v1.ReportedBacklog;

                /**
                 * Encodes the specified ReportedBacklog message. Does not implicitly {@link sordini.peer.v1.ReportedBacklog.verify|verify} messages.
                 * @param message ReportedBacklog message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReportedBacklog.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReportedBacklog message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReportedBacklog & sordini.peer.v1.ReportedBacklog.$Shape} ReportedBacklog
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReportedBacklog & sordini.peer.v1.ReportedBacklog.$Shape;
            }

            namespace ReportedBacklog {

                /** Properties of a ReportedBacklog. */
                interface $Properties {

                    /** ReportedBacklog isKnown */
                    isKnown?: (boolean|null);

                    /** ReportedBacklog logStart */
                    logStart?: (number|null);

                    /** ReportedBacklog highWatermark */
                    highWatermark?: (number|null);

                    /** ReportedBacklog ageMs */
                    ageMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReportedBacklog. */
                type $Shape = sordini.peer.v1.ReportedBacklog.$Properties;
            }

            /**
             * Properties of a ReadRangeRequest.
             * @deprecated Use sordini.peer.v1.ReadRangeRequest.$Properties instead.
             */
            interface IReadRangeRequest extends sordini.peer.v1.ReadRangeRequest.$Properties {
            }

            /** Represents a ReadRangeRequest. */
            class ReadRangeRequest {

                /**
                 * Constructs a new ReadRangeRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReadRangeRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadRangeRequest brokerId. */
                brokerId: number;

                /** ReadRangeRequest topicId. */
                topicId: string;

                /** ReadRangeRequest partition. */
                partition: number;

                /** ReadRangeRequest from. */
                from: number;

                /** ReadRangeRequest to. */
                to: number;

                /** ReadRangeRequest epoch. */
                epoch: number;

                /** ReadRangeRequest cleanedEndMin. */
                cleanedEndMin: number;

                /**
                 * Creates a new ReadRangeRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadRangeRequest instance
                 */
                static create(properties: sordini.peer.v1.ReadRangeRequest.$Shape): sordini.peer.v1.ReadRangeRequest & sordini.peer.v1.ReadRangeRequest.$Shape;
                static create(properties?: sordini.peer.v1.ReadRangeRequest.$Properties): sordini.peer.v1.ReadRangeRequest;

                /**
                 * Encodes the specified ReadRangeRequest message. Does not implicitly {@link sordini.peer.v1.ReadRangeRequest.verify|verify} messages.
                 * @param message ReadRangeRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReadRangeRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadRangeRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReadRangeRequest & sordini.peer.v1.ReadRangeRequest.$Shape} ReadRangeRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReadRangeRequest & sordini.peer.v1.ReadRangeRequest.$Shape;
            }

            namespace ReadRangeRequest {

                /** Properties of a ReadRangeRequest. */
                interface $Properties {

                    /** ReadRangeRequest brokerId */
                    brokerId?: (number|null);

                    /** ReadRangeRequest topicId */
                    topicId?: (string|null);

                    /** ReadRangeRequest partition */
                    partition?: (number|null);

                    /** ReadRangeRequest from */
                    from?: (number|null);

                    /** ReadRangeRequest to */
                    to?: (number|null);

                    /** ReadRangeRequest epoch */
                    epoch?: (number|null);

                    /** ReadRangeRequest cleanedEndMin */
                    cleanedEndMin?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadRangeRequest. */
                type $Shape = sordini.peer.v1.ReadRangeRequest.$Properties;
            }

            /**
             * Properties of a ReadRangeResponse.
             * @deprecated Use sordini.peer.v1.ReadRangeResponse.$Properties instead.
             */
            interface IReadRangeResponse extends sordini.peer.v1.ReadRangeResponse.$Properties {
            }

            /** Represents a ReadRangeResponse. */
            class ReadRangeResponse {

                /**
                 * Constructs a new ReadRangeResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.ReadRangeResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadRangeResponse batches. */
                batches: Uint8Array;

                /** ReadRangeResponse cleanedEnd. */
                cleanedEnd: number;

                /** ReadRangeResponse logStart. */
                logStart: number;

                /**
                 * Creates a new ReadRangeResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadRangeResponse instance
                 */
                static create(properties: sordini.peer.v1.ReadRangeResponse.$Shape): sordini.peer.v1.ReadRangeResponse & sordini.peer.v1.ReadRangeResponse.$Shape;
                static create(properties?: sordini.peer.v1.ReadRangeResponse.$Properties): sordini.peer.v1.ReadRangeResponse;

                /**
                 * Encodes the specified ReadRangeResponse message. Does not implicitly {@link sordini.peer.v1.ReadRangeResponse.verify|verify} messages.
                 * @param message ReadRangeResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.ReadRangeResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadRangeResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.ReadRangeResponse & sordini.peer.v1.ReadRangeResponse.$Shape} ReadRangeResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.ReadRangeResponse & sordini.peer.v1.ReadRangeResponse.$Shape;
            }

            namespace ReadRangeResponse {

                /** Properties of a ReadRangeResponse. */
                interface $Properties {

                    /** ReadRangeResponse batches */
                    batches?: (Uint8Array|null);

                    /** ReadRangeResponse cleanedEnd */
                    cleanedEnd?: (number|null);

                    /** ReadRangeResponse logStart */
                    logStart?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadRangeResponse. */
                type $Shape = sordini.peer.v1.ReadRangeResponse.$Properties;
            }

            /**
             * Properties of a VerifyReplicaRequest.
             * @deprecated Use sordini.peer.v1.VerifyReplicaRequest.$Properties instead.
             */
            interface IVerifyReplicaRequest extends sordini.peer.v1.VerifyReplicaRequest.$Properties {
            }

            /** Represents a VerifyReplicaRequest. */
            class VerifyReplicaRequest {

                /**
                 * Constructs a new VerifyReplicaRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.VerifyReplicaRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VerifyReplicaRequest brokerId. */
                brokerId: number;

                /** VerifyReplicaRequest topicId. */
                topicId: string;

                /** VerifyReplicaRequest partition. */
                partition: number;

                /** VerifyReplicaRequest leaderEpoch. */
                leaderEpoch: number;

                /** VerifyReplicaRequest ageMsMax. */
                ageMsMax: number;

                /**
                 * Creates a new VerifyReplicaRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns VerifyReplicaRequest instance
                 */
                static create(properties: sordini.peer.v1.VerifyReplicaRequest.$Shape): sordini.peer.v1.VerifyReplicaRequest & sordini.peer.v1.VerifyReplicaRequest.$Shape;
                static create(properties?: sordini.peer.v1.VerifyReplicaRequest.$Properties): sordini.peer.v1.VerifyReplicaRequest;

                /**
                 * Encodes the specified VerifyReplicaRequest message. Does not implicitly {@link sordini.peer.v1.VerifyReplicaRequest.verify|verify} messages.
                 * @param message VerifyReplicaRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.VerifyReplicaRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VerifyReplicaRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.VerifyReplicaRequest & sordini.peer.v1.VerifyReplicaRequest.$Shape} VerifyReplicaRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.VerifyReplicaRequest & sordini.peer.v1.VerifyReplicaRequest.$Shape;
            }

            namespace VerifyReplicaRequest {

                /** Properties of a VerifyReplicaRequest. */
                interface $Properties {

                    /** VerifyReplicaRequest brokerId */
                    brokerId?: (number|null);

                    /** VerifyReplicaRequest topicId */
                    topicId?: (string|null);

                    /** VerifyReplicaRequest partition */
                    partition?: (number|null);

                    /** VerifyReplicaRequest leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** VerifyReplicaRequest ageMsMax */
                    ageMsMax?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VerifyReplicaRequest. */
                type $Shape = sordini.peer.v1.VerifyReplicaRequest.$Properties;
            }

            /**
             * Properties of a VerifyReplicaResponse.
             * @deprecated Use sordini.peer.v1.VerifyReplicaResponse.$Properties instead.
             */
            interface IVerifyReplicaResponse extends sordini.peer.v1.VerifyReplicaResponse.$Properties {
            }

            /** Represents a VerifyReplicaResponse. */
            class VerifyReplicaResponse {

                /**
                 * Constructs a new VerifyReplicaResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.VerifyReplicaResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** VerifyReplicaResponse isIntact. */
                isIntact: boolean;

                /**
                 * Creates a new VerifyReplicaResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns VerifyReplicaResponse instance
                 */
                static create(properties: sordini.peer.v1.VerifyReplicaResponse.$Shape): sordini.peer.v1.VerifyReplicaResponse & sordini.peer.v1.VerifyReplicaResponse.$Shape;
                static create(properties?: sordini.peer.v1.VerifyReplicaResponse.$Properties): sordini.peer.v1.VerifyReplicaResponse;

                /**
                 * Encodes the specified VerifyReplicaResponse message. Does not implicitly {@link sordini.peer.v1.VerifyReplicaResponse.verify|verify} messages.
                 * @param message VerifyReplicaResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.VerifyReplicaResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a VerifyReplicaResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.VerifyReplicaResponse & sordini.peer.v1.VerifyReplicaResponse.$Shape} VerifyReplicaResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.VerifyReplicaResponse & sordini.peer.v1.VerifyReplicaResponse.$Shape;
            }

            namespace VerifyReplicaResponse {

                /** Properties of a VerifyReplicaResponse. */
                interface $Properties {

                    /** VerifyReplicaResponse isIntact */
                    isIntact?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a VerifyReplicaResponse. */
                type $Shape = sordini.peer.v1.VerifyReplicaResponse.$Properties;
            }

            /**
             * Properties of a RelayRequest.
             * @deprecated Use sordini.peer.v1.RelayRequest.$Properties instead.
             */
            interface IRelayRequest extends sordini.peer.v1.RelayRequest.$Properties {
            }

            /** Represents a RelayRequest. */
            class RelayRequest {

                /**
                 * Constructs a new RelayRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.RelayRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RelayRequest data. */
                data: Uint8Array;

                /**
                 * Creates a new RelayRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RelayRequest instance
                 */
                static create(properties: sordini.peer.v1.RelayRequest.$Shape): sordini.peer.v1.RelayRequest & sordini.peer.v1.RelayRequest.$Shape;
                static create(properties?: sordini.peer.v1.RelayRequest.$Properties): sordini.peer.v1.RelayRequest;

                /**
                 * Encodes the specified RelayRequest message. Does not implicitly {@link sordini.peer.v1.RelayRequest.verify|verify} messages.
                 * @param message RelayRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.RelayRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RelayRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.RelayRequest & sordini.peer.v1.RelayRequest.$Shape} RelayRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.RelayRequest & sordini.peer.v1.RelayRequest.$Shape;
            }

            namespace RelayRequest {

                /** Properties of a RelayRequest. */
                interface $Properties {

                    /** RelayRequest data */
                    data?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RelayRequest. */
                type $Shape = sordini.peer.v1.RelayRequest.$Properties;
            }

            /**
             * Properties of a RelayResponse.
             * @deprecated Use sordini.peer.v1.RelayResponse.$Properties instead.
             */
            interface IRelayResponse extends sordini.peer.v1.RelayResponse.$Properties {
            }

            /** Represents a RelayResponse. */
            class RelayResponse {

                /**
                 * Constructs a new RelayResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.peer.v1.RelayResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RelayResponse data. */
                data: Uint8Array;

                /**
                 * Creates a new RelayResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RelayResponse instance
                 */
                static create(properties: sordini.peer.v1.RelayResponse.$Shape): sordini.peer.v1.RelayResponse & sordini.peer.v1.RelayResponse.$Shape;
                static create(properties?: sordini.peer.v1.RelayResponse.$Properties): sordini.peer.v1.RelayResponse;

                /**
                 * Encodes the specified RelayResponse message. Does not implicitly {@link sordini.peer.v1.RelayResponse.verify|verify} messages.
                 * @param message RelayResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.peer.v1.RelayResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RelayResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.peer.v1.RelayResponse & sordini.peer.v1.RelayResponse.$Shape} RelayResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.peer.v1.RelayResponse & sordini.peer.v1.RelayResponse.$Shape;
            }

            namespace RelayResponse {

                /** Properties of a RelayResponse. */
                interface $Properties {

                    /** RelayResponse data */
                    data?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RelayResponse. */
                type $Shape = sordini.peer.v1.RelayResponse.$Properties;
            }
        }
    }

    /** Namespace node. */
    namespace node {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of an IdentifyRequest.
             * @deprecated Use sordini.node.v1.IdentifyRequest.$Properties instead.
             */
            interface IIdentifyRequest extends sordini.node.v1.IdentifyRequest.$Properties {
            }

            /** Represents an IdentifyRequest. */
            class IdentifyRequest {

                /**
                 * Constructs a new IdentifyRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.node.v1.IdentifyRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new IdentifyRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns IdentifyRequest instance
                 */
                static create(properties: sordini.node.v1.IdentifyRequest.$Shape): sordini.node.v1.IdentifyRequest & sordini.node.v1.IdentifyRequest.$Shape;
                static create(properties?: sordini.node.v1.IdentifyRequest.$Properties): sordini.node.v1.IdentifyRequest;

                /**
                 * Encodes the specified IdentifyRequest message. Does not implicitly {@link sordini.node.v1.IdentifyRequest.verify|verify} messages.
                 * @param message IdentifyRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.node.v1.IdentifyRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an IdentifyRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.node.v1.IdentifyRequest & sordini.node.v1.IdentifyRequest.$Shape} IdentifyRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.node.v1.IdentifyRequest & sordini.node.v1.IdentifyRequest.$Shape;
            }

            namespace IdentifyRequest {

                /** Properties of an IdentifyRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an IdentifyRequest. */
                type $Shape = sordini.node.v1.IdentifyRequest.$Properties;
            }

            /**
             * Properties of an IdentifyResponse.
             * @deprecated Use sordini.node.v1.IdentifyResponse.$Properties instead.
             */
            interface IIdentifyResponse extends sordini.node.v1.IdentifyResponse.$Properties {
            }

            /** Represents an IdentifyResponse. */
            class IdentifyResponse {

                /**
                 * Constructs a new IdentifyResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.node.v1.IdentifyResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** IdentifyResponse nodeId. */
                nodeId: number;

                /** IdentifyResponse clusterId. */
                clusterId: string;

                /** IdentifyResponse role. */
                role: string;

                /** IdentifyResponse offlineLogDirs. */
                offlineLogDirs: string[];

                /**
                 * Creates a new IdentifyResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns IdentifyResponse instance
                 */
                static create(properties: sordini.node.v1.IdentifyResponse.$Shape): sordini.node.v1.IdentifyResponse & sordini.node.v1.IdentifyResponse.$Shape;
                static create(properties?: sordini.node.v1.IdentifyResponse.$Properties): sordini.node.v1.IdentifyResponse;

                /**
                 * Encodes the specified IdentifyResponse message. Does not implicitly {@link sordini.node.v1.IdentifyResponse.verify|verify} messages.
                 * @param message IdentifyResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.node.v1.IdentifyResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an IdentifyResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.node.v1.IdentifyResponse & sordini.node.v1.IdentifyResponse.$Shape} IdentifyResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.node.v1.IdentifyResponse & sordini.node.v1.IdentifyResponse.$Shape;
            }

            namespace IdentifyResponse {

                /** Properties of an IdentifyResponse. */
                interface $Properties {

                    /** IdentifyResponse nodeId */
                    nodeId?: (number|null);

                    /** IdentifyResponse clusterId */
                    clusterId?: (string|null);

                    /** IdentifyResponse role */
                    role?: (string|null);

                    /** IdentifyResponse offlineLogDirs */
                    offlineLogDirs?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an IdentifyResponse. */
                type $Shape = sordini.node.v1.IdentifyResponse.$Properties;
            }
        }
    }

    /** Namespace security. */
    namespace security {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of an AuthenticateRequest.
             * @deprecated Use sordini.security.v1.AuthenticateRequest.$Properties instead.
             */
            interface IAuthenticateRequest extends sordini.security.v1.AuthenticateRequest.$Properties {
            }

            /** Represents an AuthenticateRequest. */
            class AuthenticateRequest {

                /**
                 * Constructs a new AuthenticateRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.AuthenticateRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AuthenticateRequest mechanism. */
                mechanism: string;

                /** AuthenticateRequest message. */
                message: Uint8Array;

                /**
                 * Creates a new AuthenticateRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AuthenticateRequest instance
                 */
                static create(properties: sordini.security.v1.AuthenticateRequest.$Shape): sordini.security.v1.AuthenticateRequest & sordini.security.v1.AuthenticateRequest.$Shape;
                static create(properties?: sordini.security.v1.AuthenticateRequest.$Properties): sordini.security.v1.AuthenticateRequest;

                /**
                 * Encodes the specified AuthenticateRequest message. Does not implicitly {@link sordini.security.v1.AuthenticateRequest.verify|verify} messages.
                 * @param message AuthenticateRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.AuthenticateRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AuthenticateRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.AuthenticateRequest & sordini.security.v1.AuthenticateRequest.$Shape} AuthenticateRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.AuthenticateRequest & sordini.security.v1.AuthenticateRequest.$Shape;
            }

            namespace AuthenticateRequest {

                /** Properties of an AuthenticateRequest. */
                interface $Properties {

                    /** AuthenticateRequest mechanism */
                    mechanism?: (string|null);

                    /** AuthenticateRequest message */
                    message?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AuthenticateRequest. */
                type $Shape = sordini.security.v1.AuthenticateRequest.$Properties;
            }

            /**
             * Properties of an AuthenticateResponse.
             * @deprecated Use sordini.security.v1.AuthenticateResponse.$Properties instead.
             */
            interface IAuthenticateResponse extends sordini.security.v1.AuthenticateResponse.$Properties {
            }

            /** Represents an AuthenticateResponse. */
            class AuthenticateResponse {

                /**
                 * Constructs a new AuthenticateResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.AuthenticateResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AuthenticateResponse message. */
                message: Uint8Array;

                /** AuthenticateResponse isComplete. */
                isComplete: boolean;

                /** AuthenticateResponse lifetimeMs. */
                lifetimeMs: number;

                /**
                 * Creates a new AuthenticateResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AuthenticateResponse instance
                 */
                static create(properties: sordini.security.v1.AuthenticateResponse.$Shape): sordini.security.v1.AuthenticateResponse & sordini.security.v1.AuthenticateResponse.$Shape;
                static create(properties?: sordini.security.v1.AuthenticateResponse.$Properties): sordini.security.v1.AuthenticateResponse;

                /**
                 * Encodes the specified AuthenticateResponse message. Does not implicitly {@link sordini.security.v1.AuthenticateResponse.verify|verify} messages.
                 * @param message AuthenticateResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.AuthenticateResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AuthenticateResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.AuthenticateResponse & sordini.security.v1.AuthenticateResponse.$Shape} AuthenticateResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.AuthenticateResponse & sordini.security.v1.AuthenticateResponse.$Shape;
            }

            namespace AuthenticateResponse {

                /** Properties of an AuthenticateResponse. */
                interface $Properties {

                    /** AuthenticateResponse message */
                    message?: (Uint8Array|null);

                    /** AuthenticateResponse isComplete */
                    isComplete?: (boolean|null);

                    /** AuthenticateResponse lifetimeMs */
                    lifetimeMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AuthenticateResponse. */
                type $Shape = sordini.security.v1.AuthenticateResponse.$Properties;
            }
        }
    }
}

/** Namespace grpc. */
export namespace grpc {

    /** Namespace health. */
    namespace health {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a HealthCheckRequest.
             * @deprecated Use grpc.health.v1.HealthCheckRequest.$Properties instead.
             */
            interface IHealthCheckRequest extends grpc.health.v1.HealthCheckRequest.$Properties {
            }

            /** Represents a HealthCheckRequest. */
            class HealthCheckRequest {

                /**
                 * Constructs a new HealthCheckRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: grpc.health.v1.HealthCheckRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** HealthCheckRequest service. */
                service: string;

                /**
                 * Creates a new HealthCheckRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns HealthCheckRequest instance
                 */
                static create(properties: grpc.health.v1.HealthCheckRequest.$Shape): grpc.health.v1.HealthCheckRequest & grpc.health.v1.HealthCheckRequest.$Shape;
                static create(properties?: grpc.health.v1.HealthCheckRequest.$Properties): grpc.health.v1.HealthCheckRequest;

                /**
                 * Encodes the specified HealthCheckRequest message. Does not implicitly {@link grpc.health.v1.HealthCheckRequest.verify|verify} messages.
                 * @param message HealthCheckRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: grpc.health.v1.HealthCheckRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a HealthCheckRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {grpc.health.v1.HealthCheckRequest & grpc.health.v1.HealthCheckRequest.$Shape} HealthCheckRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): grpc.health.v1.HealthCheckRequest & grpc.health.v1.HealthCheckRequest.$Shape;
            }

            namespace HealthCheckRequest {

                /** Properties of a HealthCheckRequest. */
                interface $Properties {

                    /** HealthCheckRequest service */
                    service?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HealthCheckRequest. */
                type $Shape = grpc.health.v1.HealthCheckRequest.$Properties;
            }

            /**
             * Properties of a HealthCheckResponse.
             * @deprecated Use grpc.health.v1.HealthCheckResponse.$Properties instead.
             */
            interface IHealthCheckResponse extends grpc.health.v1.HealthCheckResponse.$Properties {
            }

            /** Represents a HealthCheckResponse. */
            class HealthCheckResponse {

                /**
                 * Constructs a new HealthCheckResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: grpc.health.v1.HealthCheckResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** HealthCheckResponse status. */
                status: grpc.health.v1.HealthCheckResponse.ServingStatus;

                /**
                 * Creates a new HealthCheckResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns HealthCheckResponse instance
                 */
                static create(properties: grpc.health.v1.HealthCheckResponse.$Shape): grpc.health.v1.HealthCheckResponse & grpc.health.v1.HealthCheckResponse.$Shape;
                static create(properties?: grpc.health.v1.HealthCheckResponse.$Properties): grpc.health.v1.HealthCheckResponse;

                /**
                 * Encodes the specified HealthCheckResponse message. Does not implicitly {@link grpc.health.v1.HealthCheckResponse.verify|verify} messages.
                 * @param message HealthCheckResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: grpc.health.v1.HealthCheckResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a HealthCheckResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {grpc.health.v1.HealthCheckResponse & grpc.health.v1.HealthCheckResponse.$Shape} HealthCheckResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): grpc.health.v1.HealthCheckResponse & grpc.health.v1.HealthCheckResponse.$Shape;
            }

            namespace HealthCheckResponse {

                /** Properties of a HealthCheckResponse. */
                interface $Properties {

                    /** HealthCheckResponse status */
                    status?: (grpc.health.v1.HealthCheckResponse.ServingStatus|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HealthCheckResponse. */
                type $Shape = grpc.health.v1.HealthCheckResponse.$Properties;

                /** ServingStatus enum. */
                enum ServingStatus {

                    /** UNKNOWN value */
                    UNKNOWN = 0,

                    /** SERVING value */
                    SERVING = 1,

                    /** NOT_SERVING value */
                    NOT_SERVING = 2,

                    /** SERVICE_UNKNOWN value */
                    SERVICE_UNKNOWN = 3
                }
            }
        }
    }
}
