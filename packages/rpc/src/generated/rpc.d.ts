// Generated from proto/ by `npm run gen`; not edited by hand.
import * as $protobuf from "protobufjs/minimal.js";
import Long = require("long");

/** Namespace sordini. */
export namespace sordini {

    /** Namespace client. */
    namespace client {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a CurrentLeader.
             * @deprecated Use sordini.client.v1.CurrentLeader.$Properties instead.
             */
            interface ICurrentLeader extends sordini.client.v1.CurrentLeader.$Properties {
            }

            /** Represents a CurrentLeader. */
            class CurrentLeader {

                /**
                 * Constructs a new CurrentLeader.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.CurrentLeader.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CurrentLeader leaderId. */
                leaderId: number;

                /** CurrentLeader leaderEpoch. */
                leaderEpoch: number;

                /** CurrentLeader host. */
                host: string;

                /** CurrentLeader port. */
                port: number;

                /**
                 * Creates a new CurrentLeader instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CurrentLeader instance
                 */
                static create(properties: sordini.client.v1.CurrentLeader.$Shape): sordini.client.v1.CurrentLeader & sordini.client.v1.CurrentLeader.$Shape;
                static create(properties?: sordini.client.v1.CurrentLeader.$Properties): sordini.client.v1.CurrentLeader;

                /**
                 * Encodes the specified CurrentLeader message. Does not implicitly {@link sordini.client.v1.CurrentLeader.verify|verify} messages.
                 * @param message CurrentLeader message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.CurrentLeader.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CurrentLeader message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.CurrentLeader & sordini.client.v1.CurrentLeader.$Shape} CurrentLeader
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.CurrentLeader & sordini.client.v1.CurrentLeader.$Shape;
            }

            namespace CurrentLeader {

                /** Properties of a CurrentLeader. */
                interface $Properties {

                    /** CurrentLeader leaderId */
                    leaderId?: (number|null);

                    /** CurrentLeader leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** CurrentLeader host */
                    host?: (string|null);

                    /** CurrentLeader port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CurrentLeader. */
                type $Shape = sordini.client.v1.CurrentLeader.$Properties;
            }

            /**
             * Properties of a ProduceRequest.
             * @deprecated Use sordini.client.v1.ProduceRequest.$Properties instead.
             */
            interface IProduceRequest extends sordini.client.v1.ProduceRequest.$Properties {
            }

            /** Represents a ProduceRequest. */
            class ProduceRequest {

                /**
                 * Constructs a new ProduceRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ProduceRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ProduceRequest requestId. */
                requestId: number;

                /** ProduceRequest acks. */
                acks: number;

                /** ProduceRequest timeoutMs. */
                timeoutMs: number;

                /** ProduceRequest partitions. */
                partitions: sordini.client.v1.ProducePartition.$Properties[];

                /** ProduceRequest transactionalId. */
                transactionalId: string;

                /**
                 * Creates a new ProduceRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ProduceRequest instance
                 */
                static create(properties: sordini.client.v1.ProduceRequest.$Shape): sordini.client.v1.ProduceRequest & sordini.client.v1.ProduceRequest.$Shape;
                static create(properties?: sordini.client.v1.ProduceRequest.$Properties): sordini.client.v1.ProduceRequest;

                /**
                 * Encodes the specified ProduceRequest message. Does not implicitly {@link sordini.client.v1.ProduceRequest.verify|verify} messages.
                 * @param message ProduceRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ProduceRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ProduceRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ProduceRequest & sordini.client.v1.ProduceRequest.$Shape} ProduceRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ProduceRequest & sordini.client.v1.ProduceRequest.$Shape;
            }

            namespace ProduceRequest {

                /** Properties of a ProduceRequest. */
                interface $Properties {

                    /** ProduceRequest requestId */
                    requestId?: (number|null);

                    /** ProduceRequest acks */
                    acks?: (number|null);

                    /** ProduceRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** ProduceRequest partitions */
                    partitions?: (sordini.client.v1.ProducePartition.$Properties[]|null);

                    /** ProduceRequest transactionalId */
                    transactionalId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ProduceRequest. */
                type $Shape = sordini.client.v1.ProduceRequest.$Properties;
            }

            /**
             * Properties of a ProducePartition.
             * @deprecated Use sordini.client.v1.ProducePartition.$Properties instead.
             */
            interface IProducePartition extends sordini.client.v1.ProducePartition.$Properties {
            }

            /** Represents a ProducePartition. */
            class ProducePartition {

                /**
                 * Constructs a new ProducePartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ProducePartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ProducePartition topicId. */
                topicId: string;

                /** ProducePartition partition. */
                partition: number;

                /** ProducePartition leaderEpoch. */
                leaderEpoch: number;

                /** ProducePartition batches. */
                batches: Uint8Array;

                /**
                 * Creates a new ProducePartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ProducePartition instance
                 */
                static create(properties: sordini.client.v1.ProducePartition.$Shape): sordini.client.v1.ProducePartition & sordini.client.v1.ProducePartition.$Shape;
                static create(properties?: sordini.client.v1.ProducePartition.$Properties): sordini.client.v1.ProducePartition;

                /**
                 * Encodes the specified ProducePartition message. Does not implicitly {@link sordini.client.v1.ProducePartition.verify|verify} messages.
                 * @param message ProducePartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ProducePartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ProducePartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ProducePartition & sordini.client.v1.ProducePartition.$Shape} ProducePartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ProducePartition & sordini.client.v1.ProducePartition.$Shape;
            }

            namespace ProducePartition {

                /** Properties of a ProducePartition. */
                interface $Properties {

                    /** ProducePartition topicId */
                    topicId?: (string|null);

                    /** ProducePartition partition */
                    partition?: (number|null);

                    /** ProducePartition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ProducePartition batches */
                    batches?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ProducePartition. */
                type $Shape = sordini.client.v1.ProducePartition.$Properties;
            }

            /**
             * Properties of a ProduceResponse.
             * @deprecated Use sordini.client.v1.ProduceResponse.$Properties instead.
             */
            interface IProduceResponse extends sordini.client.v1.ProduceResponse.$Properties {
            }

            /** Represents a ProduceResponse. */
            class ProduceResponse {

                /**
                 * Constructs a new ProduceResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ProduceResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ProduceResponse creditBytes. */
                creditBytes: number;

                /** ProduceResponse results. */
                results: sordini.client.v1.ProduceResult.$Properties[];

                /** ProduceResponse revokedBytes. */
                revokedBytes: number;

                /** ProduceResponse throttleTimeMs. */
                throttleTimeMs: number;

                /**
                 * Creates a new ProduceResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ProduceResponse instance
                 */
                static create(properties: sordini.client.v1.ProduceResponse.$Shape): sordini.client.v1.ProduceResponse & sordini.client.v1.ProduceResponse.$Shape;
                static create(properties?: sordini.client.v1.ProduceResponse.$Properties): sordini.client.v1.ProduceResponse;

                /**
                 * Encodes the specified ProduceResponse message. Does not implicitly {@link sordini.client.v1.ProduceResponse.verify|verify} messages.
                 * @param message ProduceResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ProduceResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ProduceResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ProduceResponse & sordini.client.v1.ProduceResponse.$Shape} ProduceResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ProduceResponse & sordini.client.v1.ProduceResponse.$Shape;
            }

            namespace ProduceResponse {

                /** Properties of a ProduceResponse. */
                interface $Properties {

                    /** ProduceResponse creditBytes */
                    creditBytes?: (number|null);

                    /** ProduceResponse results */
                    results?: (sordini.client.v1.ProduceResult.$Properties[]|null);

                    /** ProduceResponse revokedBytes */
                    revokedBytes?: (number|null);

                    /** ProduceResponse throttleTimeMs */
                    throttleTimeMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ProduceResponse. */
                type $Shape = sordini.client.v1.ProduceResponse.$Properties;
            }

            /**
             * Properties of a ProduceResult.
             * @deprecated Use sordini.client.v1.ProduceResult.$Properties instead.
             */
            interface IProduceResult extends sordini.client.v1.ProduceResult.$Properties {
            }

            /** Represents a ProduceResult. */
            class ProduceResult {

                /**
                 * Constructs a new ProduceResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ProduceResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ProduceResult requestId. */
                requestId: number;

                /** ProduceResult topicId. */
                topicId: string;

                /** ProduceResult partition. */
                partition: number;

                /** ProduceResult errorCode. */
                errorCode: number;

                /** ProduceResult errorMessage. */
                errorMessage: string;

                /** ProduceResult baseOffset. */
                baseOffset: number;

                /** ProduceResult logStartOffset. */
                logStartOffset: number;

                /** ProduceResult currentLeader. */
                currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                /** ProduceResult recordErrors. */
                recordErrors: sordini.client.v1.RecordError.$Properties[];

                /**
                 * Creates a new ProduceResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ProduceResult instance
                 */
                static create(properties: sordini.client.v1.ProduceResult.$Shape): sordini.client.v1.ProduceResult & sordini.client.v1.ProduceResult.$Shape;
                static create(properties?: sordini.client.v1.ProduceResult.$Properties): sordini.client.v1.ProduceResult;

                /**
                 * Encodes the specified ProduceResult message. Does not implicitly {@link sordini.client.v1.ProduceResult.verify|verify} messages.
                 * @param message ProduceResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ProduceResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ProduceResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ProduceResult & sordini.client.v1.ProduceResult.$Shape} ProduceResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ProduceResult & sordini.client.v1.ProduceResult.$Shape;
            }

            namespace ProduceResult {

                /** Properties of a ProduceResult. */
                interface $Properties {

                    /** ProduceResult requestId */
                    requestId?: (number|null);

                    /** ProduceResult topicId */
                    topicId?: (string|null);

                    /** ProduceResult partition */
                    partition?: (number|null);

                    /** ProduceResult errorCode */
                    errorCode?: (number|null);

                    /** ProduceResult errorMessage */
                    errorMessage?: (string|null);

                    /** ProduceResult baseOffset */
                    baseOffset?: (number|null);

                    /** ProduceResult logStartOffset */
                    logStartOffset?: (number|null);

                    /** ProduceResult currentLeader */
                    currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                    /** ProduceResult recordErrors */
                    recordErrors?: (sordini.client.v1.RecordError.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ProduceResult. */
                type $Shape = sordini.client.v1.ProduceResult.$Properties;
            }

            /**
             * Properties of a RecordError.
             * @deprecated Use sordini.client.v1.RecordError.$Properties instead.
             */
            interface IRecordError extends sordini.client.v1.RecordError.$Properties {
            }

            /** Represents a RecordError. */
            class RecordError {

                /**
                 * Constructs a new RecordError.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.RecordError.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RecordError index. */
                index: number;

                /** RecordError message. */
                message: string;

                /**
                 * Creates a new RecordError instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RecordError instance
                 */
                static create(properties: sordini.client.v1.RecordError.$Shape): sordini.client.v1.RecordError & sordini.client.v1.RecordError.$Shape;
                static create(properties?: sordini.client.v1.RecordError.$Properties): sordini.client.v1.RecordError;

                /**
                 * Encodes the specified RecordError message. Does not implicitly {@link sordini.client.v1.RecordError.verify|verify} messages.
                 * @param message RecordError message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.RecordError.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RecordError message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.RecordError & sordini.client.v1.RecordError.$Shape} RecordError
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.RecordError & sordini.client.v1.RecordError.$Shape;
            }

            namespace RecordError {

                /** Properties of a RecordError. */
                interface $Properties {

                    /** RecordError index */
                    index?: (number|null);

                    /** RecordError message */
                    message?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RecordError. */
                type $Shape = sordini.client.v1.RecordError.$Properties;
            }

            /**
             * Properties of an InitProducerRequest.
             * @deprecated Use sordini.client.v1.InitProducerRequest.$Properties instead.
             */
            interface IInitProducerRequest extends sordini.client.v1.InitProducerRequest.$Properties {
            }

            /** Represents an InitProducerRequest. */
            class InitProducerRequest {

                /**
                 * Constructs a new InitProducerRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.InitProducerRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InitProducerRequest known. */
                known?: (sordini.client.v1.ProducerIdentity.$Properties|null);

                /**
                 * Creates a new InitProducerRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InitProducerRequest instance
                 */
                static create(properties: sordini.client.v1.InitProducerRequest.$Shape): sordini.client.v1.InitProducerRequest & sordini.client.v1.InitProducerRequest.$Shape;
                static create(properties?: sordini.client.v1.InitProducerRequest.$Properties): sordini.client.v1.InitProducerRequest;

                /**
                 * Encodes the specified InitProducerRequest message. Does not implicitly {@link sordini.client.v1.InitProducerRequest.verify|verify} messages.
                 * @param message InitProducerRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.InitProducerRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InitProducerRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.InitProducerRequest & sordini.client.v1.InitProducerRequest.$Shape} InitProducerRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.InitProducerRequest & sordini.client.v1.InitProducerRequest.$Shape;
            }

            namespace InitProducerRequest {

                /** Properties of an InitProducerRequest. */
                interface $Properties {

                    /** InitProducerRequest known */
                    known?: (sordini.client.v1.ProducerIdentity.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InitProducerRequest. */
                type $Shape = sordini.client.v1.InitProducerRequest.$Properties;
            }

            /**
             * Properties of a ProducerIdentity.
             * @deprecated Use sordini.client.v1.ProducerIdentity.$Properties instead.
             */
            interface IProducerIdentity extends sordini.client.v1.ProducerIdentity.$Properties {
            }

            /** Represents a ProducerIdentity. */
            class ProducerIdentity {

                /**
                 * Constructs a new ProducerIdentity.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ProducerIdentity.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ProducerIdentity producerId. */
                producerId: number;

                /** ProducerIdentity producerEpoch. */
                producerEpoch: number;

                /**
                 * Creates a new ProducerIdentity instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ProducerIdentity instance
                 */
                static create(properties: sordini.client.v1.ProducerIdentity.$Shape): sordini.client.v1.ProducerIdentity & sordini.client.v1.ProducerIdentity.$Shape;
                static create(properties?: sordini.client.v1.ProducerIdentity.$Properties): sordini.client.v1.ProducerIdentity;

                /**
                 * Encodes the specified ProducerIdentity message. Does not implicitly {@link sordini.client.v1.ProducerIdentity.verify|verify} messages.
                 * @param message ProducerIdentity message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ProducerIdentity.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ProducerIdentity message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ProducerIdentity & sordini.client.v1.ProducerIdentity.$Shape} ProducerIdentity
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ProducerIdentity & sordini.client.v1.ProducerIdentity.$Shape;
            }

            namespace ProducerIdentity {

                /** Properties of a ProducerIdentity. */
                interface $Properties {

                    /** ProducerIdentity producerId */
                    producerId?: (number|null);

                    /** ProducerIdentity producerEpoch */
                    producerEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ProducerIdentity. */
                type $Shape = sordini.client.v1.ProducerIdentity.$Properties;
            }

            /**
             * Properties of an InitProducerResponse.
             * @deprecated Use sordini.client.v1.InitProducerResponse.$Properties instead.
             */
            interface IInitProducerResponse extends sordini.client.v1.InitProducerResponse.$Properties {
            }

            /** Represents an InitProducerResponse. */
            class InitProducerResponse {

                /**
                 * Constructs a new InitProducerResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.InitProducerResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InitProducerResponse errorCode. */
                errorCode: number;

                /** InitProducerResponse errorMessage. */
                errorMessage: string;

                /** InitProducerResponse producer. */
                producer?: (sordini.client.v1.ProducerIdentity.$Properties|null);

                /**
                 * Creates a new InitProducerResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InitProducerResponse instance
                 */
                static create(properties: sordini.client.v1.InitProducerResponse.$Shape): sordini.client.v1.InitProducerResponse & sordini.client.v1.InitProducerResponse.$Shape;
                static create(properties?: sordini.client.v1.InitProducerResponse.$Properties): sordini.client.v1.InitProducerResponse;

                /**
                 * Encodes the specified InitProducerResponse message. Does not implicitly {@link sordini.client.v1.InitProducerResponse.verify|verify} messages.
                 * @param message InitProducerResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.InitProducerResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InitProducerResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.InitProducerResponse & sordini.client.v1.InitProducerResponse.$Shape} InitProducerResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.InitProducerResponse & sordini.client.v1.InitProducerResponse.$Shape;
            }

            namespace InitProducerResponse {

                /** Properties of an InitProducerResponse. */
                interface $Properties {

                    /** InitProducerResponse errorCode */
                    errorCode?: (number|null);

                    /** InitProducerResponse errorMessage */
                    errorMessage?: (string|null);

                    /** InitProducerResponse producer */
                    producer?: (sordini.client.v1.ProducerIdentity.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InitProducerResponse. */
                type $Shape = sordini.client.v1.InitProducerResponse.$Properties;
            }

            /**
             * Properties of a ConsumeRequest.
             * @deprecated Use sordini.client.v1.ConsumeRequest.$Properties instead.
             */
            interface IConsumeRequest extends sordini.client.v1.ConsumeRequest.$Properties {
            }

            /** Represents a ConsumeRequest. */
            class ConsumeRequest {

                /**
                 * Constructs a new ConsumeRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ConsumeRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConsumeRequest assign. */
                assign: sordini.client.v1.ConsumePartition.$Properties[];

                /** ConsumeRequest unassign. */
                unassign: sordini.client.v1.UnassignPartition.$Properties[];

                /** ConsumeRequest creditBytes. */
                creditBytes: number;

                /** ConsumeRequest minBytes. */
                minBytes: number;

                /** ConsumeRequest maxWaitMs. */
                maxWaitMs: number;

                /** ConsumeRequest maxBytes. */
                maxBytes: number;

                /** ConsumeRequest readCommitted. */
                readCommitted: boolean;

                /**
                 * Creates a new ConsumeRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConsumeRequest instance
                 */
                static create(properties: sordini.client.v1.ConsumeRequest.$Shape): sordini.client.v1.ConsumeRequest & sordini.client.v1.ConsumeRequest.$Shape;
                static create(properties?: sordini.client.v1.ConsumeRequest.$Properties): sordini.client.v1.ConsumeRequest;

                /**
                 * Encodes the specified ConsumeRequest message. Does not implicitly {@link sordini.client.v1.ConsumeRequest.verify|verify} messages.
                 * @param message ConsumeRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ConsumeRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConsumeRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ConsumeRequest & sordini.client.v1.ConsumeRequest.$Shape} ConsumeRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ConsumeRequest & sordini.client.v1.ConsumeRequest.$Shape;
            }

            namespace ConsumeRequest {

                /** Properties of a ConsumeRequest. */
                interface $Properties {

                    /** ConsumeRequest assign */
                    assign?: (sordini.client.v1.ConsumePartition.$Properties[]|null);

                    /** ConsumeRequest unassign */
                    unassign?: (sordini.client.v1.UnassignPartition.$Properties[]|null);

                    /** ConsumeRequest creditBytes */
                    creditBytes?: (number|null);

                    /** ConsumeRequest minBytes */
                    minBytes?: (number|null);

                    /** ConsumeRequest maxWaitMs */
                    maxWaitMs?: (number|null);

                    /** ConsumeRequest maxBytes */
                    maxBytes?: (number|null);

                    /** ConsumeRequest readCommitted */
                    readCommitted?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConsumeRequest. */
                type $Shape = sordini.client.v1.ConsumeRequest.$Properties;
            }

            /**
             * Properties of a ConsumePartition.
             * @deprecated Use sordini.client.v1.ConsumePartition.$Properties instead.
             */
            interface IConsumePartition extends sordini.client.v1.ConsumePartition.$Properties {
            }

            /** Represents a ConsumePartition. */
            class ConsumePartition {

                /**
                 * Constructs a new ConsumePartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ConsumePartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConsumePartition topicId. */
                topicId: string;

                /** ConsumePartition partition. */
                partition: number;

                /** ConsumePartition leaderEpoch. */
                leaderEpoch: number;

                /** ConsumePartition offset. */
                offset: number;

                /** ConsumePartition assignmentId. */
                assignmentId: number;

                /** ConsumePartition onceBytes. */
                onceBytes: number;

                /**
                 * Creates a new ConsumePartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConsumePartition instance
                 */
                static create(properties: sordini.client.v1.ConsumePartition.$Shape): sordini.client.v1.ConsumePartition & sordini.client.v1.ConsumePartition.$Shape;
                static create(properties?: sordini.client.v1.ConsumePartition.$Properties): sordini.client.v1.ConsumePartition;

                /**
                 * Encodes the specified ConsumePartition message. Does not implicitly {@link sordini.client.v1.ConsumePartition.verify|verify} messages.
                 * @param message ConsumePartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ConsumePartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConsumePartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ConsumePartition & sordini.client.v1.ConsumePartition.$Shape} ConsumePartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ConsumePartition & sordini.client.v1.ConsumePartition.$Shape;
            }

            namespace ConsumePartition {

                /** Properties of a ConsumePartition. */
                interface $Properties {

                    /** ConsumePartition topicId */
                    topicId?: (string|null);

                    /** ConsumePartition partition */
                    partition?: (number|null);

                    /** ConsumePartition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ConsumePartition offset */
                    offset?: (number|null);

                    /** ConsumePartition assignmentId */
                    assignmentId?: (number|null);

                    /** ConsumePartition onceBytes */
                    onceBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConsumePartition. */
                type $Shape = sordini.client.v1.ConsumePartition.$Properties;
            }

            /**
             * Properties of an UnassignPartition.
             * @deprecated Use sordini.client.v1.UnassignPartition.$Properties instead.
             */
            interface IUnassignPartition extends sordini.client.v1.UnassignPartition.$Properties {
            }

            /** Represents an UnassignPartition. */
            class UnassignPartition {

                /**
                 * Constructs a new UnassignPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.UnassignPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** UnassignPartition topicId. */
                topicId: string;

                /** UnassignPartition partition. */
                partition: number;

                /**
                 * Creates a new UnassignPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns UnassignPartition instance
                 */
                static create(properties: sordini.client.v1.UnassignPartition.$Shape): sordini.client.v1.UnassignPartition & sordini.client.v1.UnassignPartition.$Shape;
                static create(properties?: sordini.client.v1.UnassignPartition.$Properties): sordini.client.v1.UnassignPartition;

                /**
                 * Encodes the specified UnassignPartition message. Does not implicitly {@link sordini.client.v1.UnassignPartition.verify|verify} messages.
                 * @param message UnassignPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.UnassignPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UnassignPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.UnassignPartition & sordini.client.v1.UnassignPartition.$Shape} UnassignPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.UnassignPartition & sordini.client.v1.UnassignPartition.$Shape;
            }

            namespace UnassignPartition {

                /** Properties of an UnassignPartition. */
                interface $Properties {

                    /** UnassignPartition topicId */
                    topicId?: (string|null);

                    /** UnassignPartition partition */
                    partition?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UnassignPartition. */
                type $Shape = sordini.client.v1.UnassignPartition.$Properties;
            }

            /**
             * Properties of a ConsumeResponse.
             * @deprecated Use sordini.client.v1.ConsumeResponse.$Properties instead.
             */
            interface IConsumeResponse extends sordini.client.v1.ConsumeResponse.$Properties {
            }

            /** Represents a ConsumeResponse. */
            class ConsumeResponse {

                /**
                 * Constructs a new ConsumeResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ConsumeResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConsumeResponse partitions. */
                partitions: sordini.client.v1.ConsumedPartition.$Properties[];

                /**
                 * Creates a new ConsumeResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConsumeResponse instance
                 */
                static create(properties: sordini.client.v1.ConsumeResponse.$Shape): sordini.client.v1.ConsumeResponse & sordini.client.v1.ConsumeResponse.$Shape;
                static create(properties?: sordini.client.v1.ConsumeResponse.$Properties): sordini.client.v1.ConsumeResponse;

                /**
                 * Encodes the specified ConsumeResponse message. Does not implicitly {@link sordini.client.v1.ConsumeResponse.verify|verify} messages.
                 * @param message ConsumeResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ConsumeResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConsumeResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ConsumeResponse & sordini.client.v1.ConsumeResponse.$Shape} ConsumeResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ConsumeResponse & sordini.client.v1.ConsumeResponse.$Shape;
            }

            namespace ConsumeResponse {

                /** Properties of a ConsumeResponse. */
                interface $Properties {

                    /** ConsumeResponse partitions */
                    partitions?: (sordini.client.v1.ConsumedPartition.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConsumeResponse. */
                type $Shape = sordini.client.v1.ConsumeResponse.$Properties;
            }

            /**
             * Properties of a ConsumedPartition.
             * @deprecated Use sordini.client.v1.ConsumedPartition.$Properties instead.
             */
            interface IConsumedPartition extends sordini.client.v1.ConsumedPartition.$Properties {
            }

            /** Represents a ConsumedPartition. */
            class ConsumedPartition {

                /**
                 * Constructs a new ConsumedPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ConsumedPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConsumedPartition topicId. */
                topicId: string;

                /** ConsumedPartition partition. */
                partition: number;

                /** ConsumedPartition assignmentId. */
                assignmentId: number;

                /** ConsumedPartition errorCode. */
                errorCode: number;

                /** ConsumedPartition errorMessage. */
                errorMessage: string;

                /** ConsumedPartition highWatermark. */
                highWatermark: number;

                /** ConsumedPartition logStartOffset. */
                logStartOffset: number;

                /** ConsumedPartition currentLeader. */
                currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                /** ConsumedPartition lastStableOffset. */
                lastStableOffset: number;

                /** ConsumedPartition aborted. */
                aborted: sordini.client.v1.AbortedTransaction.$Properties[];

                /** ConsumedPartition batches. */
                batches: Uint8Array;

                /**
                 * Creates a new ConsumedPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConsumedPartition instance
                 */
                static create(properties: sordini.client.v1.ConsumedPartition.$Shape): sordini.client.v1.ConsumedPartition & sordini.client.v1.ConsumedPartition.$Shape;
                static create(properties?: sordini.client.v1.ConsumedPartition.$Properties): sordini.client.v1.ConsumedPartition;

                /**
                 * Encodes the specified ConsumedPartition message. Does not implicitly {@link sordini.client.v1.ConsumedPartition.verify|verify} messages.
                 * @param message ConsumedPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ConsumedPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConsumedPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ConsumedPartition & sordini.client.v1.ConsumedPartition.$Shape} ConsumedPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ConsumedPartition & sordini.client.v1.ConsumedPartition.$Shape;
            }

            namespace ConsumedPartition {

                /** Properties of a ConsumedPartition. */
                interface $Properties {

                    /** ConsumedPartition topicId */
                    topicId?: (string|null);

                    /** ConsumedPartition partition */
                    partition?: (number|null);

                    /** ConsumedPartition assignmentId */
                    assignmentId?: (number|null);

                    /** ConsumedPartition errorCode */
                    errorCode?: (number|null);

                    /** ConsumedPartition errorMessage */
                    errorMessage?: (string|null);

                    /** ConsumedPartition highWatermark */
                    highWatermark?: (number|null);

                    /** ConsumedPartition logStartOffset */
                    logStartOffset?: (number|null);

                    /** ConsumedPartition currentLeader */
                    currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                    /** ConsumedPartition lastStableOffset */
                    lastStableOffset?: (number|null);

                    /** ConsumedPartition aborted */
                    aborted?: (sordini.client.v1.AbortedTransaction.$Properties[]|null);

                    /** ConsumedPartition batches */
                    batches?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConsumedPartition. */
                type $Shape = sordini.client.v1.ConsumedPartition.$Properties;
            }

            /**
             * Properties of an AbortedTransaction.
             * @deprecated Use sordini.client.v1.AbortedTransaction.$Properties instead.
             */
            interface IAbortedTransaction extends sordini.client.v1.AbortedTransaction.$Properties {
            }

            /** Represents an AbortedTransaction. */
            class AbortedTransaction {

                /**
                 * Constructs a new AbortedTransaction.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.AbortedTransaction.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AbortedTransaction producerId. */
                producerId: number;

                /** AbortedTransaction firstOffset. */
                firstOffset: number;

                /**
                 * Creates a new AbortedTransaction instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AbortedTransaction instance
                 */
                static create(properties: sordini.client.v1.AbortedTransaction.$Shape): sordini.client.v1.AbortedTransaction & sordini.client.v1.AbortedTransaction.$Shape;
                static create(properties?: sordini.client.v1.AbortedTransaction.$Properties): sordini.client.v1.AbortedTransaction;

                /**
                 * Encodes the specified AbortedTransaction message. Does not implicitly {@link sordini.client.v1.AbortedTransaction.verify|verify} messages.
                 * @param message AbortedTransaction message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.AbortedTransaction.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AbortedTransaction message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.AbortedTransaction & sordini.client.v1.AbortedTransaction.$Shape} AbortedTransaction
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.AbortedTransaction & sordini.client.v1.AbortedTransaction.$Shape;
            }

            namespace AbortedTransaction {

                /** Properties of an AbortedTransaction. */
                interface $Properties {

                    /** AbortedTransaction producerId */
                    producerId?: (number|null);

                    /** AbortedTransaction firstOffset */
                    firstOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AbortedTransaction. */
                type $Shape = sordini.client.v1.AbortedTransaction.$Properties;
            }

            /**
             * Properties of a GetMetadataRequest.
             * @deprecated Use sordini.client.v1.GetMetadataRequest.$Properties instead.
             */
            interface IGetMetadataRequest extends sordini.client.v1.GetMetadataRequest.$Properties {
            }

            /** Represents a GetMetadataRequest. */
            class GetMetadataRequest {

                /**
                 * Constructs a new GetMetadataRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.GetMetadataRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GetMetadataRequest topics. */
                topics: string[];

                /** GetMetadataRequest allTopics. */
                allTopics: boolean;

                /** GetMetadataRequest autoCreate. */
                autoCreate: boolean;

                /**
                 * Creates a new GetMetadataRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns GetMetadataRequest instance
                 */
                static create(properties: sordini.client.v1.GetMetadataRequest.$Shape): sordini.client.v1.GetMetadataRequest & sordini.client.v1.GetMetadataRequest.$Shape;
                static create(properties?: sordini.client.v1.GetMetadataRequest.$Properties): sordini.client.v1.GetMetadataRequest;

                /**
                 * Encodes the specified GetMetadataRequest message. Does not implicitly {@link sordini.client.v1.GetMetadataRequest.verify|verify} messages.
                 * @param message GetMetadataRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.GetMetadataRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GetMetadataRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.GetMetadataRequest & sordini.client.v1.GetMetadataRequest.$Shape} GetMetadataRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.GetMetadataRequest & sordini.client.v1.GetMetadataRequest.$Shape;
            }

            namespace GetMetadataRequest {

                /** Properties of a GetMetadataRequest. */
                interface $Properties {

                    /** GetMetadataRequest topics */
                    topics?: (string[]|null);

                    /** GetMetadataRequest allTopics */
                    allTopics?: (boolean|null);

                    /** GetMetadataRequest autoCreate */
                    autoCreate?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GetMetadataRequest. */
                type $Shape = sordini.client.v1.GetMetadataRequest.$Properties;
            }

            /**
             * Properties of a GetMetadataResponse.
             * @deprecated Use sordini.client.v1.GetMetadataResponse.$Properties instead.
             */
            interface IGetMetadataResponse extends sordini.client.v1.GetMetadataResponse.$Properties {
            }

            /** Represents a GetMetadataResponse. */
            class GetMetadataResponse {

                /**
                 * Constructs a new GetMetadataResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.GetMetadataResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GetMetadataResponse clusterId. */
                clusterId: string;

                /** GetMetadataResponse controllerId. */
                controllerId: number;

                /** GetMetadataResponse brokers. */
                brokers: sordini.client.v1.Broker.$Properties[];

                /** GetMetadataResponse topics. */
                topics: sordini.client.v1.Topic.$Properties[];

                /** GetMetadataResponse metadataOffset. */
                metadataOffset: number;

                /**
                 * Creates a new GetMetadataResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns GetMetadataResponse instance
                 */
                static create(properties: sordini.client.v1.GetMetadataResponse.$Shape): sordini.client.v1.GetMetadataResponse & sordini.client.v1.GetMetadataResponse.$Shape;
                static create(properties?: sordini.client.v1.GetMetadataResponse.$Properties): sordini.client.v1.GetMetadataResponse;

                /**
                 * Encodes the specified GetMetadataResponse message. Does not implicitly {@link sordini.client.v1.GetMetadataResponse.verify|verify} messages.
                 * @param message GetMetadataResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.GetMetadataResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GetMetadataResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.GetMetadataResponse & sordini.client.v1.GetMetadataResponse.$Shape} GetMetadataResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.GetMetadataResponse & sordini.client.v1.GetMetadataResponse.$Shape;
            }

            namespace GetMetadataResponse {

                /** Properties of a GetMetadataResponse. */
                interface $Properties {

                    /** GetMetadataResponse clusterId */
                    clusterId?: (string|null);

                    /** GetMetadataResponse controllerId */
                    controllerId?: (number|null);

                    /** GetMetadataResponse brokers */
                    brokers?: (sordini.client.v1.Broker.$Properties[]|null);

                    /** GetMetadataResponse topics */
                    topics?: (sordini.client.v1.Topic.$Properties[]|null);

                    /** GetMetadataResponse metadataOffset */
                    metadataOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GetMetadataResponse. */
                type $Shape = sordini.client.v1.GetMetadataResponse.$Properties;
            }

            /**
             * Properties of a Broker.
             * @deprecated Use sordini.client.v1.Broker.$Properties instead.
             */
            interface IBroker extends sordini.client.v1.Broker.$Properties {
            }

            /** Represents a Broker. */
            class Broker {

                /**
                 * Constructs a new Broker.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.Broker.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Broker nodeId. */
                nodeId: number;

                /** Broker host. */
                host: string;

                /** Broker port. */
                port: number;

                /** Broker rack. */
                rack: string;

                /** Broker fenced. */
                fenced: boolean;

                /**
                 * Creates a new Broker instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Broker instance
                 */
                static create(properties: sordini.client.v1.Broker.$Shape): sordini.client.v1.Broker & sordini.client.v1.Broker.$Shape;
                static create(properties?: sordini.client.v1.Broker.$Properties): sordini.client.v1.Broker;

                /**
                 * Encodes the specified Broker message. Does not implicitly {@link sordini.client.v1.Broker.verify|verify} messages.
                 * @param message Broker message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.Broker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Broker message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.Broker & sordini.client.v1.Broker.$Shape} Broker
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.Broker & sordini.client.v1.Broker.$Shape;
            }

            namespace Broker {

                /** Properties of a Broker. */
                interface $Properties {

                    /** Broker nodeId */
                    nodeId?: (number|null);

                    /** Broker host */
                    host?: (string|null);

                    /** Broker port */
                    port?: (number|null);

                    /** Broker rack */
                    rack?: (string|null);

                    /** Broker fenced */
                    fenced?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Broker. */
                type $Shape = sordini.client.v1.Broker.$Properties;
            }

            /**
             * Properties of a Topic.
             * @deprecated Use sordini.client.v1.Topic.$Properties instead.
             */
            interface ITopic extends sordini.client.v1.Topic.$Properties {
            }

            /** Represents a Topic. */
            class Topic {

                /**
                 * Constructs a new Topic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.Topic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Topic errorCode. */
                errorCode: number;

                /** Topic errorMessage. */
                errorMessage: string;

                /** Topic name. */
                name: string;

                /** Topic topicId. */
                topicId: string;

                /** Topic partitions. */
                partitions: sordini.client.v1.Partition.$Properties[];

                /**
                 * Creates a new Topic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Topic instance
                 */
                static create(properties: sordini.client.v1.Topic.$Shape): sordini.client.v1.Topic & sordini.client.v1.Topic.$Shape;
                static create(properties?: sordini.client.v1.Topic.$Properties): sordini.client.v1.Topic;

                /**
                 * Encodes the specified Topic message. Does not implicitly {@link sordini.client.v1.Topic.verify|verify} messages.
                 * @param message Topic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.Topic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Topic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.Topic & sordini.client.v1.Topic.$Shape} Topic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.Topic & sordini.client.v1.Topic.$Shape;
            }

            namespace Topic {

                /** Properties of a Topic. */
                interface $Properties {

                    /** Topic errorCode */
                    errorCode?: (number|null);

                    /** Topic errorMessage */
                    errorMessage?: (string|null);

                    /** Topic name */
                    name?: (string|null);

                    /** Topic topicId */
                    topicId?: (string|null);

                    /** Topic partitions */
                    partitions?: (sordini.client.v1.Partition.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Topic. */
                type $Shape = sordini.client.v1.Topic.$Properties;
            }

            /**
             * Properties of a Partition.
             * @deprecated Use sordini.client.v1.Partition.$Properties instead.
             */
            interface IPartition extends sordini.client.v1.Partition.$Properties {
            }

            /** Represents a Partition. */
            class Partition {

                /**
                 * Constructs a new Partition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.Partition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Partition partition. */
                partition: number;

                /** Partition leaderId. */
                leaderId: number;

                /** Partition leaderEpoch. */
                leaderEpoch: number;

                /** Partition replicas. */
                replicas: number[];

                /** Partition isr. */
                isr: number[];

                /** Partition adding. */
                adding: number[];

                /** Partition removing. */
                removing: number[];

                /**
                 * Creates a new Partition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Partition instance
                 */
                static create(properties: sordini.client.v1.Partition.$Shape): sordini.client.v1.Partition & sordini.client.v1.Partition.$Shape;
                static create(properties?: sordini.client.v1.Partition.$Properties): sordini.client.v1.Partition;

                /**
                 * Encodes the specified Partition message. Does not implicitly {@link sordini.client.v1.Partition.verify|verify} messages.
                 * @param message Partition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.Partition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Partition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.Partition & sordini.client.v1.Partition.$Shape} Partition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.Partition & sordini.client.v1.Partition.$Shape;
            }

            namespace Partition {

                /** Properties of a Partition. */
                interface $Properties {

                    /** Partition partition */
                    partition?: (number|null);

                    /** Partition leaderId */
                    leaderId?: (number|null);

                    /** Partition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** Partition replicas */
                    replicas?: (number[]|null);

                    /** Partition isr */
                    isr?: (number[]|null);

                    /** Partition adding */
                    adding?: (number[]|null);

                    /** Partition removing */
                    removing?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Partition. */
                type $Shape = sordini.client.v1.Partition.$Properties;
            }

            /**
             * Properties of a ListOffsetsRequest.
             * @deprecated Use sordini.client.v1.ListOffsetsRequest.$Properties instead.
             */
            interface IListOffsetsRequest extends sordini.client.v1.ListOffsetsRequest.$Properties {
            }

            /** Represents a ListOffsetsRequest. */
            class ListOffsetsRequest {

                /**
                 * Constructs a new ListOffsetsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ListOffsetsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListOffsetsRequest partitions. */
                partitions: sordini.client.v1.ListOffsetsPartition.$Properties[];

                /** ListOffsetsRequest readCommitted. */
                readCommitted: boolean;

                /**
                 * Creates a new ListOffsetsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListOffsetsRequest instance
                 */
                static create(properties: sordini.client.v1.ListOffsetsRequest.$Shape): sordini.client.v1.ListOffsetsRequest & sordini.client.v1.ListOffsetsRequest.$Shape;
                static create(properties?: sordini.client.v1.ListOffsetsRequest.$Properties): sordini.client.v1.ListOffsetsRequest;

                /**
                 * Encodes the specified ListOffsetsRequest message. Does not implicitly {@link sordini.client.v1.ListOffsetsRequest.verify|verify} messages.
                 * @param message ListOffsetsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ListOffsetsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListOffsetsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ListOffsetsRequest & sordini.client.v1.ListOffsetsRequest.$Shape} ListOffsetsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ListOffsetsRequest & sordini.client.v1.ListOffsetsRequest.$Shape;
            }

            namespace ListOffsetsRequest {

                /** Properties of a ListOffsetsRequest. */
                interface $Properties {

                    /** ListOffsetsRequest partitions */
                    partitions?: (sordini.client.v1.ListOffsetsPartition.$Properties[]|null);

                    /** ListOffsetsRequest readCommitted */
                    readCommitted?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListOffsetsRequest. */
                type $Shape = sordini.client.v1.ListOffsetsRequest.$Properties;
            }

            /**
             * Properties of a ListOffsetsPartition.
             * @deprecated Use sordini.client.v1.ListOffsetsPartition.$Properties instead.
             */
            interface IListOffsetsPartition extends sordini.client.v1.ListOffsetsPartition.$Properties {
            }

            /** Represents a ListOffsetsPartition. */
            class ListOffsetsPartition {

                /**
                 * Constructs a new ListOffsetsPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ListOffsetsPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListOffsetsPartition topicId. */
                topicId: string;

                /** ListOffsetsPartition partition. */
                partition: number;

                /** ListOffsetsPartition leaderEpoch. */
                leaderEpoch: number;

                /** ListOffsetsPartition timestampMs. */
                timestampMs: number;

                /**
                 * Creates a new ListOffsetsPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListOffsetsPartition instance
                 */
                static create(properties: sordini.client.v1.ListOffsetsPartition.$Shape): sordini.client.v1.ListOffsetsPartition & sordini.client.v1.ListOffsetsPartition.$Shape;
                static create(properties?: sordini.client.v1.ListOffsetsPartition.$Properties): sordini.client.v1.ListOffsetsPartition;

                /**
                 * Encodes the specified ListOffsetsPartition message. Does not implicitly {@link sordini.client.v1.ListOffsetsPartition.verify|verify} messages.
                 * @param message ListOffsetsPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ListOffsetsPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListOffsetsPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ListOffsetsPartition & sordini.client.v1.ListOffsetsPartition.$Shape} ListOffsetsPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ListOffsetsPartition & sordini.client.v1.ListOffsetsPartition.$Shape;
            }

            namespace ListOffsetsPartition {

                /** Properties of a ListOffsetsPartition. */
                interface $Properties {

                    /** ListOffsetsPartition topicId */
                    topicId?: (string|null);

                    /** ListOffsetsPartition partition */
                    partition?: (number|null);

                    /** ListOffsetsPartition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ListOffsetsPartition timestampMs */
                    timestampMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListOffsetsPartition. */
                type $Shape = sordini.client.v1.ListOffsetsPartition.$Properties;
            }

            /**
             * Properties of a ListOffsetsResponse.
             * @deprecated Use sordini.client.v1.ListOffsetsResponse.$Properties instead.
             */
            interface IListOffsetsResponse extends sordini.client.v1.ListOffsetsResponse.$Properties {
            }

            /** Represents a ListOffsetsResponse. */
            class ListOffsetsResponse {

                /**
                 * Constructs a new ListOffsetsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ListOffsetsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListOffsetsResponse offsets. */
                offsets: sordini.client.v1.ListedOffset.$Properties[];

                /**
                 * Creates a new ListOffsetsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListOffsetsResponse instance
                 */
                static create(properties: sordini.client.v1.ListOffsetsResponse.$Shape): sordini.client.v1.ListOffsetsResponse & sordini.client.v1.ListOffsetsResponse.$Shape;
                static create(properties?: sordini.client.v1.ListOffsetsResponse.$Properties): sordini.client.v1.ListOffsetsResponse;

                /**
                 * Encodes the specified ListOffsetsResponse message. Does not implicitly {@link sordini.client.v1.ListOffsetsResponse.verify|verify} messages.
                 * @param message ListOffsetsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ListOffsetsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListOffsetsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ListOffsetsResponse & sordini.client.v1.ListOffsetsResponse.$Shape} ListOffsetsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ListOffsetsResponse & sordini.client.v1.ListOffsetsResponse.$Shape;
            }

            namespace ListOffsetsResponse {

                /** Properties of a ListOffsetsResponse. */
                interface $Properties {

                    /** ListOffsetsResponse offsets */
                    offsets?: (sordini.client.v1.ListedOffset.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListOffsetsResponse. */
                type $Shape = sordini.client.v1.ListOffsetsResponse.$Properties;
            }

            /**
             * Properties of a ListedOffset.
             * @deprecated Use sordini.client.v1.ListedOffset.$Properties instead.
             */
            interface IListedOffset extends sordini.client.v1.ListedOffset.$Properties {
            }

            /** Represents a ListedOffset. */
            class ListedOffset {

                /**
                 * Constructs a new ListedOffset.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.ListedOffset.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListedOffset topicId. */
                topicId: string;

                /** ListedOffset partition. */
                partition: number;

                /** ListedOffset errorCode. */
                errorCode: number;

                /** ListedOffset errorMessage. */
                errorMessage: string;

                /** ListedOffset offset. */
                offset: number;

                /** ListedOffset timestampMs. */
                timestampMs: number;

                /** ListedOffset leaderEpoch. */
                leaderEpoch: number;

                /** ListedOffset currentLeader. */
                currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                /**
                 * Creates a new ListedOffset instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListedOffset instance
                 */
                static create(properties: sordini.client.v1.ListedOffset.$Shape): sordini.client.v1.ListedOffset & sordini.client.v1.ListedOffset.$Shape;
                static create(properties?: sordini.client.v1.ListedOffset.$Properties): sordini.client.v1.ListedOffset;

                /**
                 * Encodes the specified ListedOffset message. Does not implicitly {@link sordini.client.v1.ListedOffset.verify|verify} messages.
                 * @param message ListedOffset message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.ListedOffset.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListedOffset message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.ListedOffset & sordini.client.v1.ListedOffset.$Shape} ListedOffset
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.ListedOffset & sordini.client.v1.ListedOffset.$Shape;
            }

            namespace ListedOffset {

                /** Properties of a ListedOffset. */
                interface $Properties {

                    /** ListedOffset topicId */
                    topicId?: (string|null);

                    /** ListedOffset partition */
                    partition?: (number|null);

                    /** ListedOffset errorCode */
                    errorCode?: (number|null);

                    /** ListedOffset errorMessage */
                    errorMessage?: (string|null);

                    /** ListedOffset offset */
                    offset?: (number|null);

                    /** ListedOffset timestampMs */
                    timestampMs?: (number|null);

                    /** ListedOffset leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ListedOffset currentLeader */
                    currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListedOffset. */
                type $Shape = sordini.client.v1.ListedOffset.$Properties;
            }

            /**
             * Properties of a DeleteRecordsRequest.
             * @deprecated Use sordini.client.v1.DeleteRecordsRequest.$Properties instead.
             */
            interface IDeleteRecordsRequest extends sordini.client.v1.DeleteRecordsRequest.$Properties {
            }

            /** Represents a DeleteRecordsRequest. */
            class DeleteRecordsRequest {

                /**
                 * Constructs a new DeleteRecordsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.DeleteRecordsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteRecordsRequest partitions. */
                partitions: sordini.client.v1.DeleteRecordsPartition.$Properties[];

                /** DeleteRecordsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new DeleteRecordsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteRecordsRequest instance
                 */
                static create(properties: sordini.client.v1.DeleteRecordsRequest.$Shape): sordini.client.v1.DeleteRecordsRequest & sordini.client.v1.DeleteRecordsRequest.$Shape;
                static create(properties?: sordini.client.v1.DeleteRecordsRequest.$Properties): sordini.client.v1.DeleteRecordsRequest;

                /**
                 * Encodes the specified DeleteRecordsRequest message. Does not implicitly {@link sordini.client.v1.DeleteRecordsRequest.verify|verify} messages.
                 * @param message DeleteRecordsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.DeleteRecordsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteRecordsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.DeleteRecordsRequest & sordini.client.v1.DeleteRecordsRequest.$Shape} DeleteRecordsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.DeleteRecordsRequest & sordini.client.v1.DeleteRecordsRequest.$Shape;
            }

            namespace DeleteRecordsRequest {

                /** Properties of a DeleteRecordsRequest. */
                interface $Properties {

                    /** DeleteRecordsRequest partitions */
                    partitions?: (sordini.client.v1.DeleteRecordsPartition.$Properties[]|null);

                    /** DeleteRecordsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteRecordsRequest. */
                type $Shape = sordini.client.v1.DeleteRecordsRequest.$Properties;
            }

            /**
             * Properties of a DeleteRecordsPartition.
             * @deprecated Use sordini.client.v1.DeleteRecordsPartition.$Properties instead.
             */
            interface IDeleteRecordsPartition extends sordini.client.v1.DeleteRecordsPartition.$Properties {
            }

            /** Represents a DeleteRecordsPartition. */
            class DeleteRecordsPartition {

                /**
                 * Constructs a new DeleteRecordsPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.DeleteRecordsPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteRecordsPartition topicId. */
                topicId: string;

                /** DeleteRecordsPartition partition. */
                partition: number;

                /** DeleteRecordsPartition leaderEpoch. */
                leaderEpoch: number;

                /** DeleteRecordsPartition beforeOffset. */
                beforeOffset: number;

                /**
                 * Creates a new DeleteRecordsPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteRecordsPartition instance
                 */
                static create(properties: sordini.client.v1.DeleteRecordsPartition.$Shape): sordini.client.v1.DeleteRecordsPartition & sordini.client.v1.DeleteRecordsPartition.$Shape;
                static create(properties?: sordini.client.v1.DeleteRecordsPartition.$Properties): sordini.client.v1.DeleteRecordsPartition;

                /**
                 * Encodes the specified DeleteRecordsPartition message. Does not implicitly {@link sordini.client.v1.DeleteRecordsPartition.verify|verify} messages.
                 * @param message DeleteRecordsPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.DeleteRecordsPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteRecordsPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.DeleteRecordsPartition & sordini.client.v1.DeleteRecordsPartition.$Shape} DeleteRecordsPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.DeleteRecordsPartition & sordini.client.v1.DeleteRecordsPartition.$Shape;
            }

            namespace DeleteRecordsPartition {

                /** Properties of a DeleteRecordsPartition. */
                interface $Properties {

                    /** DeleteRecordsPartition topicId */
                    topicId?: (string|null);

                    /** DeleteRecordsPartition partition */
                    partition?: (number|null);

                    /** DeleteRecordsPartition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** DeleteRecordsPartition beforeOffset */
                    beforeOffset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteRecordsPartition. */
                type $Shape = sordini.client.v1.DeleteRecordsPartition.$Properties;
            }

            /**
             * Properties of a DeleteRecordsResponse.
             * @deprecated Use sordini.client.v1.DeleteRecordsResponse.$Properties instead.
             */
            interface IDeleteRecordsResponse extends sordini.client.v1.DeleteRecordsResponse.$Properties {
            }

            /** Represents a DeleteRecordsResponse. */
            class DeleteRecordsResponse {

                /**
                 * Constructs a new DeleteRecordsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.DeleteRecordsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteRecordsResponse partitions. */
                partitions: sordini.client.v1.DeletedRecords.$Properties[];

                /**
                 * Creates a new DeleteRecordsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteRecordsResponse instance
                 */
                static create(properties: sordini.client.v1.DeleteRecordsResponse.$Shape): sordini.client.v1.DeleteRecordsResponse & sordini.client.v1.DeleteRecordsResponse.$Shape;
                static create(properties?: sordini.client.v1.DeleteRecordsResponse.$Properties): sordini.client.v1.DeleteRecordsResponse;

                /**
                 * Encodes the specified DeleteRecordsResponse message. Does not implicitly {@link sordini.client.v1.DeleteRecordsResponse.verify|verify} messages.
                 * @param message DeleteRecordsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.DeleteRecordsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteRecordsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.DeleteRecordsResponse & sordini.client.v1.DeleteRecordsResponse.$Shape} DeleteRecordsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.DeleteRecordsResponse & sordini.client.v1.DeleteRecordsResponse.$Shape;
            }

            namespace DeleteRecordsResponse {

                /** Properties of a DeleteRecordsResponse. */
                interface $Properties {

                    /** DeleteRecordsResponse partitions */
                    partitions?: (sordini.client.v1.DeletedRecords.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteRecordsResponse. */
                type $Shape = sordini.client.v1.DeleteRecordsResponse.$Properties;
            }

            /**
             * Properties of a DeletedRecords.
             * @deprecated Use sordini.client.v1.DeletedRecords.$Properties instead.
             */
            interface IDeletedRecords extends sordini.client.v1.DeletedRecords.$Properties {
            }

            /** Represents a DeletedRecords. */
            class DeletedRecords {

                /**
                 * Constructs a new DeletedRecords.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.client.v1.DeletedRecords.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeletedRecords topicId. */
                topicId: string;

                /** DeletedRecords partition. */
                partition: number;

                /** DeletedRecords errorCode. */
                errorCode: number;

                /** DeletedRecords errorMessage. */
                errorMessage: string;

                /** DeletedRecords lowWatermark. */
                lowWatermark: number;

                /** DeletedRecords currentLeader. */
                currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                /**
                 * Creates a new DeletedRecords instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeletedRecords instance
                 */
                static create(properties: sordini.client.v1.DeletedRecords.$Shape): sordini.client.v1.DeletedRecords & sordini.client.v1.DeletedRecords.$Shape;
                static create(properties?: sordini.client.v1.DeletedRecords.$Properties): sordini.client.v1.DeletedRecords;

                /**
                 * Encodes the specified DeletedRecords message. Does not implicitly {@link sordini.client.v1.DeletedRecords.verify|verify} messages.
                 * @param message DeletedRecords message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.client.v1.DeletedRecords.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeletedRecords message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.client.v1.DeletedRecords & sordini.client.v1.DeletedRecords.$Shape} DeletedRecords
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.client.v1.DeletedRecords & sordini.client.v1.DeletedRecords.$Shape;
            }

            namespace DeletedRecords {

                /** Properties of a DeletedRecords. */
                interface $Properties {

                    /** DeletedRecords topicId */
                    topicId?: (string|null);

                    /** DeletedRecords partition */
                    partition?: (number|null);

                    /** DeletedRecords errorCode */
                    errorCode?: (number|null);

                    /** DeletedRecords errorMessage */
                    errorMessage?: (string|null);

                    /** DeletedRecords lowWatermark */
                    lowWatermark?: (number|null);

                    /** DeletedRecords currentLeader */
                    currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeletedRecords. */
                type $Shape = sordini.client.v1.DeletedRecords.$Properties;
            }
        }
    }

    /** Namespace group. */
    namespace group {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a FindCoordinatorRequest.
             * @deprecated Use sordini.group.v1.FindCoordinatorRequest.$Properties instead.
             */
            interface IFindCoordinatorRequest extends sordini.group.v1.FindCoordinatorRequest.$Properties {
            }

            /** Represents a FindCoordinatorRequest. */
            class FindCoordinatorRequest {

                /**
                 * Constructs a new FindCoordinatorRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.FindCoordinatorRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FindCoordinatorRequest groupId. */
                groupId: string;

                /**
                 * Creates a new FindCoordinatorRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FindCoordinatorRequest instance
                 */
                static create(properties: sordini.group.v1.FindCoordinatorRequest.$Shape): sordini.group.v1.FindCoordinatorRequest & sordini.group.v1.FindCoordinatorRequest.$Shape;
                static create(properties?: sordini.group.v1.FindCoordinatorRequest.$Properties): sordini.group.v1.FindCoordinatorRequest;

                /**
                 * Encodes the specified FindCoordinatorRequest message. Does not implicitly {@link sordini.group.v1.FindCoordinatorRequest.verify|verify} messages.
                 * @param message FindCoordinatorRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.FindCoordinatorRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FindCoordinatorRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.FindCoordinatorRequest & sordini.group.v1.FindCoordinatorRequest.$Shape} FindCoordinatorRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.FindCoordinatorRequest & sordini.group.v1.FindCoordinatorRequest.$Shape;
            }

            namespace FindCoordinatorRequest {

                /** Properties of a FindCoordinatorRequest. */
                interface $Properties {

                    /** FindCoordinatorRequest groupId */
                    groupId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FindCoordinatorRequest. */
                type $Shape = sordini.group.v1.FindCoordinatorRequest.$Properties;
            }

            /**
             * Properties of a FindCoordinatorResponse.
             * @deprecated Use sordini.group.v1.FindCoordinatorResponse.$Properties instead.
             */
            interface IFindCoordinatorResponse extends sordini.group.v1.FindCoordinatorResponse.$Properties {
            }

            /** Represents a FindCoordinatorResponse. */
            class FindCoordinatorResponse {

                /**
                 * Constructs a new FindCoordinatorResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.FindCoordinatorResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FindCoordinatorResponse errorCode. */
                errorCode: number;

                /** FindCoordinatorResponse errorMessage. */
                errorMessage: string;

                /** FindCoordinatorResponse nodeId. */
                nodeId: number;

                /** FindCoordinatorResponse host. */
                host: string;

                /** FindCoordinatorResponse port. */
                port: number;

                /**
                 * Creates a new FindCoordinatorResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FindCoordinatorResponse instance
                 */
                static create(properties: sordini.group.v1.FindCoordinatorResponse.$Shape): sordini.group.v1.FindCoordinatorResponse & sordini.group.v1.FindCoordinatorResponse.$Shape;
                static create(properties?: sordini.group.v1.FindCoordinatorResponse.$Properties): sordini.group.v1.FindCoordinatorResponse;

                /**
                 * Encodes the specified FindCoordinatorResponse message. Does not implicitly {@link sordini.group.v1.FindCoordinatorResponse.verify|verify} messages.
                 * @param message FindCoordinatorResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.FindCoordinatorResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FindCoordinatorResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.FindCoordinatorResponse & sordini.group.v1.FindCoordinatorResponse.$Shape} FindCoordinatorResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.FindCoordinatorResponse & sordini.group.v1.FindCoordinatorResponse.$Shape;
            }

            namespace FindCoordinatorResponse {

                /** Properties of a FindCoordinatorResponse. */
                interface $Properties {

                    /** FindCoordinatorResponse errorCode */
                    errorCode?: (number|null);

                    /** FindCoordinatorResponse errorMessage */
                    errorMessage?: (string|null);

                    /** FindCoordinatorResponse nodeId */
                    nodeId?: (number|null);

                    /** FindCoordinatorResponse host */
                    host?: (string|null);

                    /** FindCoordinatorResponse port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FindCoordinatorResponse. */
                type $Shape = sordini.group.v1.FindCoordinatorResponse.$Properties;
            }

            /**
             * Properties of a SessionRequest.
             * @deprecated Use sordini.group.v1.SessionRequest.$Properties instead.
             */
            interface ISessionRequest extends sordini.group.v1.SessionRequest.$Properties {
            }

            /** Represents a SessionRequest. */
            class SessionRequest {

                /**
                 * Constructs a new SessionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.SessionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionRequest hello. */
                hello?: (sordini.group.v1.Hello.$Properties|null);

                /** SessionRequest heartbeat. */
                heartbeat?: (sordini.group.v1.Heartbeat.$Properties|null);

                /** SessionRequest commit. */
                commit?: (sordini.group.v1.Commit.$Properties|null);

                /**
                 * Creates a new SessionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionRequest instance
                 */
                static create(properties: sordini.group.v1.SessionRequest.$Shape): sordini.group.v1.SessionRequest & sordini.group.v1.SessionRequest.$Shape;
                static create(properties?: sordini.group.v1.SessionRequest.$Properties): sordini.group.v1.SessionRequest;

                /**
                 * Encodes the specified SessionRequest message. Does not implicitly {@link sordini.group.v1.SessionRequest.verify|verify} messages.
                 * @param message SessionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.SessionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.SessionRequest & sordini.group.v1.SessionRequest.$Shape} SessionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.SessionRequest & sordini.group.v1.SessionRequest.$Shape;
            }

            namespace SessionRequest {

                /** Properties of a SessionRequest. */
                interface $Properties {

                    /** SessionRequest hello */
                    hello?: (sordini.group.v1.Hello.$Properties|null);

                    /** SessionRequest heartbeat */
                    heartbeat?: (sordini.group.v1.Heartbeat.$Properties|null);

                    /** SessionRequest commit */
                    commit?: (sordini.group.v1.Commit.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SessionRequest. */
                type $Shape = sordini.group.v1.SessionRequest.$Properties;
            }

            /**
             * Properties of a Hello.
             * @deprecated Use sordini.group.v1.Hello.$Properties instead.
             */
            interface IHello extends sordini.group.v1.Hello.$Properties {
            }

            /** Represents a Hello. */
            class Hello {

                /**
                 * Constructs a new Hello.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.Hello.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Hello groupId. */
                groupId: string;

                /** Hello memberId. */
                memberId: string;

                /** Hello instanceId. */
                instanceId: string;

                /**
                 * Creates a new Hello instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Hello instance
                 */
                static create(properties: sordini.group.v1.Hello.$Shape): sordini.group.v1.Hello & sordini.group.v1.Hello.$Shape;
                static create(properties?: sordini.group.v1.Hello.$Properties): sordini.group.v1.Hello;

                /**
                 * Encodes the specified Hello message. Does not implicitly {@link sordini.group.v1.Hello.verify|verify} messages.
                 * @param message Hello message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.Hello.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Hello message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.Hello & sordini.group.v1.Hello.$Shape} Hello
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.Hello & sordini.group.v1.Hello.$Shape;
            }

            namespace Hello {

                /** Properties of a Hello. */
                interface $Properties {

                    /** Hello groupId */
                    groupId?: (string|null);

                    /** Hello memberId */
                    memberId?: (string|null);

                    /** Hello instanceId */
                    instanceId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Hello. */
                type $Shape = sordini.group.v1.Hello.$Properties;
            }

            /**
             * Properties of a Heartbeat.
             * @deprecated Use sordini.group.v1.Heartbeat.$Properties instead.
             */
            interface IHeartbeat extends sordini.group.v1.Heartbeat.$Properties {
            }

            /** Represents a Heartbeat. */
            class Heartbeat {

                /**
                 * Constructs a new Heartbeat.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.Heartbeat.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Heartbeat memberEpoch. */
                memberEpoch: number;

                /** Heartbeat topics. */
                topics: string[];

                /** Heartbeat topicPattern. */
                topicPattern: string;

                /** Heartbeat assignor. */
                assignor: string;

                /** Heartbeat rebalanceTimeoutMs. */
                rebalanceTimeoutMs: number;

                /** Heartbeat owned. */
                owned: sordini.group.v1.TopicPartitions.$Properties[];

                /** Heartbeat preferred. */
                preferred: sordini.group.v1.PreferredPartitions.$Properties[];

                /**
                 * Creates a new Heartbeat instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Heartbeat instance
                 */
                static create(properties: sordini.group.v1.Heartbeat.$Shape): sordini.group.v1.Heartbeat & sordini.group.v1.Heartbeat.$Shape;
                static create(properties?: sordini.group.v1.Heartbeat.$Properties): sordini.group.v1.Heartbeat;

                /**
                 * Encodes the specified Heartbeat message. Does not implicitly {@link sordini.group.v1.Heartbeat.verify|verify} messages.
                 * @param message Heartbeat message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.Heartbeat.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Heartbeat message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.Heartbeat & sordini.group.v1.Heartbeat.$Shape} Heartbeat
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.Heartbeat & sordini.group.v1.Heartbeat.$Shape;
            }

            namespace Heartbeat {

                /** Properties of a Heartbeat. */
                interface $Properties {

                    /** Heartbeat memberEpoch */
                    memberEpoch?: (number|null);

                    /** Heartbeat topics */
                    topics?: (string[]|null);

                    /** Heartbeat topicPattern */
                    topicPattern?: (string|null);

                    /** Heartbeat assignor */
                    assignor?: (string|null);

                    /** Heartbeat rebalanceTimeoutMs */
                    rebalanceTimeoutMs?: (number|null);

                    /** Heartbeat owned */
                    owned?: (sordini.group.v1.TopicPartitions.$Properties[]|null);

                    /** Heartbeat preferred */
                    preferred?: (sordini.group.v1.PreferredPartitions.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Heartbeat. */
                type $Shape = sordini.group.v1.Heartbeat.$Properties;
            }

            /**
             * Properties of a PreferredPartitions.
             * @deprecated Use sordini.group.v1.PreferredPartitions.$Properties instead.
             */
            interface IPreferredPartitions extends sordini.group.v1.PreferredPartitions.$Properties {
            }

            /** Represents a PreferredPartitions. */
            class PreferredPartitions {

                /**
                 * Constructs a new PreferredPartitions.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.PreferredPartitions.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PreferredPartitions topic. */
                topic: string;

                /** PreferredPartitions partitions. */
                partitions: number[];

                /**
                 * Creates a new PreferredPartitions instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PreferredPartitions instance
                 */
                static create(properties: sordini.group.v1.PreferredPartitions.$Shape): sordini.group.v1.PreferredPartitions & sordini.group.v1.PreferredPartitions.$Shape;
                static create(properties?: sordini.group.v1.PreferredPartitions.$Properties): sordini.group.v1.PreferredPartitions;

                /**
                 * Encodes the specified PreferredPartitions message. Does not implicitly {@link sordini.group.v1.PreferredPartitions.verify|verify} messages.
                 * @param message PreferredPartitions message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.PreferredPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PreferredPartitions message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.PreferredPartitions & sordini.group.v1.PreferredPartitions.$Shape} PreferredPartitions
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.PreferredPartitions & sordini.group.v1.PreferredPartitions.$Shape;
            }

            namespace PreferredPartitions {

                /** Properties of a PreferredPartitions. */
                interface $Properties {

                    /** PreferredPartitions topic */
                    topic?: (string|null);

                    /** PreferredPartitions partitions */
                    partitions?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PreferredPartitions. */
                type $Shape = sordini.group.v1.PreferredPartitions.$Properties;
            }

            /**
             * Properties of a TopicPartitions.
             * @deprecated Use sordini.group.v1.TopicPartitions.$Properties instead.
             */
            interface ITopicPartitions extends sordini.group.v1.TopicPartitions.$Properties {
            }

            /** Represents a TopicPartitions. */
            class TopicPartitions {

                /**
                 * Constructs a new TopicPartitions.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.TopicPartitions.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TopicPartitions topicId. */
                topicId: string;

                /** TopicPartitions topic. */
                topic: string;

                /** TopicPartitions partitions. */
                partitions: number[];

                /**
                 * Creates a new TopicPartitions instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TopicPartitions instance
                 */
                static create(properties: sordini.group.v1.TopicPartitions.$Shape): sordini.group.v1.TopicPartitions & sordini.group.v1.TopicPartitions.$Shape;
                static create(properties?: sordini.group.v1.TopicPartitions.$Properties): sordini.group.v1.TopicPartitions;

                /**
                 * Encodes the specified TopicPartitions message. Does not implicitly {@link sordini.group.v1.TopicPartitions.verify|verify} messages.
                 * @param message TopicPartitions message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.TopicPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TopicPartitions message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.TopicPartitions & sordini.group.v1.TopicPartitions.$Shape} TopicPartitions
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.TopicPartitions & sordini.group.v1.TopicPartitions.$Shape;
            }

            namespace TopicPartitions {

                /** Properties of a TopicPartitions. */
                interface $Properties {

                    /** TopicPartitions topicId */
                    topicId?: (string|null);

                    /** TopicPartitions topic */
                    topic?: (string|null);

                    /** TopicPartitions partitions */
                    partitions?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TopicPartitions. */
                type $Shape = sordini.group.v1.TopicPartitions.$Properties;
            }

            /**
             * Properties of a Commit.
             * @deprecated Use sordini.group.v1.Commit.$Properties instead.
             */
            interface ICommit extends sordini.group.v1.Commit.$Properties {
            }

            /** Represents a Commit. */
            class Commit {

                /**
                 * Constructs a new Commit.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.Commit.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Commit memberEpoch. */
                memberEpoch: number;

                /** Commit offsets. */
                offsets: sordini.group.v1.PartitionOffset.$Properties[];

                /**
                 * Creates a new Commit instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Commit instance
                 */
                static create(properties: sordini.group.v1.Commit.$Shape): sordini.group.v1.Commit & sordini.group.v1.Commit.$Shape;
                static create(properties?: sordini.group.v1.Commit.$Properties): sordini.group.v1.Commit;

                /**
                 * Encodes the specified Commit message. Does not implicitly {@link sordini.group.v1.Commit.verify|verify} messages.
                 * @param message Commit message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.Commit.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Commit message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.Commit & sordini.group.v1.Commit.$Shape} Commit
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.Commit & sordini.group.v1.Commit.$Shape;
            }

            namespace Commit {

                /** Properties of a Commit. */
                interface $Properties {

                    /** Commit memberEpoch */
                    memberEpoch?: (number|null);

                    /** Commit offsets */
                    offsets?: (sordini.group.v1.PartitionOffset.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Commit. */
                type $Shape = sordini.group.v1.Commit.$Properties;
            }

            /**
             * Properties of a PartitionOffset.
             * @deprecated Use sordini.group.v1.PartitionOffset.$Properties instead.
             */
            interface IPartitionOffset extends sordini.group.v1.PartitionOffset.$Properties {
            }

            /** Represents a PartitionOffset. */
            class PartitionOffset {

                /**
                 * Constructs a new PartitionOffset.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.PartitionOffset.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PartitionOffset topicId. */
                topicId: string;

                /** PartitionOffset topic. */
                topic: string;

                /** PartitionOffset partition. */
                partition: number;

                /** PartitionOffset offset. */
                offset: number;

                /** PartitionOffset metadata. */
                metadata: string;

                /** PartitionOffset leaderEpoch. */
                leaderEpoch: number;

                /** PartitionOffset committedAtMs. */
                committedAtMs: number;

                /**
                 * Creates a new PartitionOffset instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PartitionOffset instance
                 */
                static create(properties: sordini.group.v1.PartitionOffset.$Shape): sordini.group.v1.PartitionOffset & sordini.group.v1.PartitionOffset.$Shape;
                static create(properties?: sordini.group.v1.PartitionOffset.$Properties): sordini.group.v1.PartitionOffset;

                /**
                 * Encodes the specified PartitionOffset message. Does not implicitly {@link sordini.group.v1.PartitionOffset.verify|verify} messages.
                 * @param message PartitionOffset message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.PartitionOffset.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PartitionOffset message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.PartitionOffset & sordini.group.v1.PartitionOffset.$Shape} PartitionOffset
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.PartitionOffset & sordini.group.v1.PartitionOffset.$Shape;
            }

            namespace PartitionOffset {

                /** Properties of a PartitionOffset. */
                interface $Properties {

                    /** PartitionOffset topicId */
                    topicId?: (string|null);

                    /** PartitionOffset topic */
                    topic?: (string|null);

                    /** PartitionOffset partition */
                    partition?: (number|null);

                    /** PartitionOffset offset */
                    offset?: (number|null);

                    /** PartitionOffset metadata */
                    metadata?: (string|null);

                    /** PartitionOffset leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** PartitionOffset committedAtMs */
                    committedAtMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PartitionOffset. */
                type $Shape = sordini.group.v1.PartitionOffset.$Properties;
            }

            /**
             * Properties of a SessionResponse.
             * @deprecated Use sordini.group.v1.SessionResponse.$Properties instead.
             */
            interface ISessionResponse extends sordini.group.v1.SessionResponse.$Properties {
            }

            /** Represents a SessionResponse. */
            class SessionResponse {

                /**
                 * Constructs a new SessionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.SessionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionResponse assignmentChanged. */
                assignmentChanged: boolean;

                /** SessionResponse errorCode. */
                errorCode: number;

                /** SessionResponse errorMessage. */
                errorMessage: string;

                /** SessionResponse welcome. */
                welcome?: (sordini.group.v1.Welcome.$Properties|null);

                /** SessionResponse assignment. */
                assignment?: (sordini.group.v1.Assignment.$Properties|null);

                /**
                 * Creates a new SessionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionResponse instance
                 */
                static create(properties: sordini.group.v1.SessionResponse.$Shape): sordini.group.v1.SessionResponse & sordini.group.v1.SessionResponse.$Shape;
                static create(properties?: sordini.group.v1.SessionResponse.$Properties): sordini.group.v1.SessionResponse;

                /**
                 * Encodes the specified SessionResponse message. Does not implicitly {@link sordini.group.v1.SessionResponse.verify|verify} messages.
                 * @param message SessionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.SessionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.SessionResponse & sordini.group.v1.SessionResponse.$Shape} SessionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.SessionResponse & sordini.group.v1.SessionResponse.$Shape;
            }

            namespace SessionResponse {

                /** Properties of a SessionResponse. */
                interface $Properties {

                    /** SessionResponse assignmentChanged */
                    assignmentChanged?: (boolean|null);

                    /** SessionResponse errorCode */
                    errorCode?: (number|null);

                    /** SessionResponse errorMessage */
                    errorMessage?: (string|null);

                    /** SessionResponse welcome */
                    welcome?: (sordini.group.v1.Welcome.$Properties|null);

                    /** SessionResponse assignment */
                    assignment?: (sordini.group.v1.Assignment.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SessionResponse. */
                type $Shape = sordini.group.v1.SessionResponse.$Properties;
            }

            /**
             * Properties of a Welcome.
             * @deprecated Use sordini.group.v1.Welcome.$Properties instead.
             */
            interface IWelcome extends sordini.group.v1.Welcome.$Properties {
            }

            /** Represents a Welcome. */
            class Welcome {

                /**
                 * Constructs a new Welcome.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.Welcome.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Welcome memberId. */
                memberId: string;

                /** Welcome sessionTimeoutMs. */
                sessionTimeoutMs: number;

                /** Welcome graceMs. */
                graceMs: number;

                /**
                 * Creates a new Welcome instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Welcome instance
                 */
                static create(properties: sordini.group.v1.Welcome.$Shape): sordini.group.v1.Welcome & sordini.group.v1.Welcome.$Shape;
                static create(properties?: sordini.group.v1.Welcome.$Properties): sordini.group.v1.Welcome;

                /**
                 * Encodes the specified Welcome message. Does not implicitly {@link sordini.group.v1.Welcome.verify|verify} messages.
                 * @param message Welcome message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.Welcome.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Welcome message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.Welcome & sordini.group.v1.Welcome.$Shape} Welcome
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.Welcome & sordini.group.v1.Welcome.$Shape;
            }

            namespace Welcome {

                /** Properties of a Welcome. */
                interface $Properties {

                    /** Welcome memberId */
                    memberId?: (string|null);

                    /** Welcome sessionTimeoutMs */
                    sessionTimeoutMs?: (number|null);

                    /** Welcome graceMs */
                    graceMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Welcome. */
                type $Shape = sordini.group.v1.Welcome.$Properties;
            }

            /**
             * Properties of an Assignment.
             * @deprecated Use sordini.group.v1.Assignment.$Properties instead.
             */
            interface IAssignment extends sordini.group.v1.Assignment.$Properties {
            }

            /** Represents an Assignment. */
            class Assignment {

                /**
                 * Constructs a new Assignment.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.Assignment.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Assignment memberEpoch. */
                memberEpoch: number;

                /** Assignment heartbeatIntervalMs. */
                heartbeatIntervalMs: number;

                /** Assignment topics. */
                topics: sordini.group.v1.TopicPartitions.$Properties[];

                /** Assignment isSettled. */
                isSettled: boolean;

                /**
                 * Creates a new Assignment instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Assignment instance
                 */
                static create(properties: sordini.group.v1.Assignment.$Shape): sordini.group.v1.Assignment & sordini.group.v1.Assignment.$Shape;
                static create(properties?: sordini.group.v1.Assignment.$Properties): sordini.group.v1.Assignment;

                /**
                 * Encodes the specified Assignment message. Does not implicitly {@link sordini.group.v1.Assignment.verify|verify} messages.
                 * @param message Assignment message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.Assignment.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Assignment message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.Assignment & sordini.group.v1.Assignment.$Shape} Assignment
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.Assignment & sordini.group.v1.Assignment.$Shape;
            }

            namespace Assignment {

                /** Properties of an Assignment. */
                interface $Properties {

                    /** Assignment memberEpoch */
                    memberEpoch?: (number|null);

                    /** Assignment heartbeatIntervalMs */
                    heartbeatIntervalMs?: (number|null);

                    /** Assignment topics */
                    topics?: (sordini.group.v1.TopicPartitions.$Properties[]|null);

                    /** Assignment isSettled */
                    isSettled?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Assignment. */
                type $Shape = sordini.group.v1.Assignment.$Properties;
            }

            /**
             * Properties of a FetchOffsetsRequest.
             * @deprecated Use sordini.group.v1.FetchOffsetsRequest.$Properties instead.
             */
            interface IFetchOffsetsRequest extends sordini.group.v1.FetchOffsetsRequest.$Properties {
            }

            /** Represents a FetchOffsetsRequest. */
            class FetchOffsetsRequest {

                /**
                 * Constructs a new FetchOffsetsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.FetchOffsetsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FetchOffsetsRequest groupId. */
                groupId: string;

                /** FetchOffsetsRequest partitions. */
                partitions: sordini.group.v1.Partition.$Properties[];

                /** FetchOffsetsRequest requireStable. */
                requireStable: boolean;

                /**
                 * Creates a new FetchOffsetsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FetchOffsetsRequest instance
                 */
                static create(properties: sordini.group.v1.FetchOffsetsRequest.$Shape): sordini.group.v1.FetchOffsetsRequest & sordini.group.v1.FetchOffsetsRequest.$Shape;
                static create(properties?: sordini.group.v1.FetchOffsetsRequest.$Properties): sordini.group.v1.FetchOffsetsRequest;

                /**
                 * Encodes the specified FetchOffsetsRequest message. Does not implicitly {@link sordini.group.v1.FetchOffsetsRequest.verify|verify} messages.
                 * @param message FetchOffsetsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.FetchOffsetsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FetchOffsetsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.FetchOffsetsRequest & sordini.group.v1.FetchOffsetsRequest.$Shape} FetchOffsetsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.FetchOffsetsRequest & sordini.group.v1.FetchOffsetsRequest.$Shape;
            }

            namespace FetchOffsetsRequest {

                /** Properties of a FetchOffsetsRequest. */
                interface $Properties {

                    /** FetchOffsetsRequest groupId */
                    groupId?: (string|null);

                    /** FetchOffsetsRequest partitions */
                    partitions?: (sordini.group.v1.Partition.$Properties[]|null);

                    /** FetchOffsetsRequest requireStable */
                    requireStable?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FetchOffsetsRequest. */
                type $Shape = sordini.group.v1.FetchOffsetsRequest.$Properties;
            }

            /**
             * Properties of a Partition.
             * @deprecated Use sordini.group.v1.Partition.$Properties instead.
             */
            interface IPartition extends sordini.group.v1.Partition.$Properties {
            }

            /** Represents a Partition. */
            class Partition {

                /**
                 * Constructs a new Partition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.Partition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Partition topic. */
                topic: string;

                /** Partition partition. */
                partition: number;

                /**
                 * Creates a new Partition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Partition instance
                 */
                static create(properties: sordini.group.v1.Partition.$Shape): sordini.group.v1.Partition & sordini.group.v1.Partition.$Shape;
                static create(properties?: sordini.group.v1.Partition.$Properties): sordini.group.v1.Partition;

                /**
                 * Encodes the specified Partition message. Does not implicitly {@link sordini.group.v1.Partition.verify|verify} messages.
                 * @param message Partition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.Partition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Partition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.Partition & sordini.group.v1.Partition.$Shape} Partition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.Partition & sordini.group.v1.Partition.$Shape;
            }

            namespace Partition {

                /** Properties of a Partition. */
                interface $Properties {

                    /** Partition topic */
                    topic?: (string|null);

                    /** Partition partition */
                    partition?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Partition. */
                type $Shape = sordini.group.v1.Partition.$Properties;
            }

            /**
             * Properties of a FetchOffsetsResponse.
             * @deprecated Use sordini.group.v1.FetchOffsetsResponse.$Properties instead.
             */
            interface IFetchOffsetsResponse extends sordini.group.v1.FetchOffsetsResponse.$Properties {
            }

            /** Represents a FetchOffsetsResponse. */
            class FetchOffsetsResponse {

                /**
                 * Constructs a new FetchOffsetsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.group.v1.FetchOffsetsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FetchOffsetsResponse errorCode. */
                errorCode: number;

                /** FetchOffsetsResponse errorMessage. */
                errorMessage: string;

                /** FetchOffsetsResponse offsets. */
                offsets: sordini.group.v1.PartitionOffset.$Properties[];

                /**
                 * Creates a new FetchOffsetsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FetchOffsetsResponse instance
                 */
                static create(properties: sordini.group.v1.FetchOffsetsResponse.$Shape): sordini.group.v1.FetchOffsetsResponse & sordini.group.v1.FetchOffsetsResponse.$Shape;
                static create(properties?: sordini.group.v1.FetchOffsetsResponse.$Properties): sordini.group.v1.FetchOffsetsResponse;

                /**
                 * Encodes the specified FetchOffsetsResponse message. Does not implicitly {@link sordini.group.v1.FetchOffsetsResponse.verify|verify} messages.
                 * @param message FetchOffsetsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.group.v1.FetchOffsetsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FetchOffsetsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.group.v1.FetchOffsetsResponse & sordini.group.v1.FetchOffsetsResponse.$Shape} FetchOffsetsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.group.v1.FetchOffsetsResponse & sordini.group.v1.FetchOffsetsResponse.$Shape;
            }

            namespace FetchOffsetsResponse {

                /** Properties of a FetchOffsetsResponse. */
                interface $Properties {

                    /** FetchOffsetsResponse errorCode */
                    errorCode?: (number|null);

                    /** FetchOffsetsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** FetchOffsetsResponse offsets */
                    offsets?: (sordini.group.v1.PartitionOffset.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FetchOffsetsResponse. */
                type $Shape = sordini.group.v1.FetchOffsetsResponse.$Properties;
            }
        }
    }

    /** Namespace transaction. */
    namespace transaction {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a Producer.
             * @deprecated Use sordini.transaction.v1.Producer.$Properties instead.
             */
            interface IProducer extends sordini.transaction.v1.Producer.$Properties {
            }

            /** Represents a Producer. */
            class Producer {

                /**
                 * Constructs a new Producer.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.Producer.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Producer producerId. */
                producerId: number;

                /** Producer producerEpoch. */
                producerEpoch: number;

                /**
                 * Creates a new Producer instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Producer instance
                 */
                static create(properties: sordini.transaction.v1.Producer.$Shape): sordini.transaction.v1.Producer & sordini.transaction.v1.Producer.$Shape;
                static create(properties?: sordini.transaction.v1.Producer.$Properties): sordini.transaction.v1.Producer;

                /**
                 * Encodes the specified Producer message. Does not implicitly {@link sordini.transaction.v1.Producer.verify|verify} messages.
                 * @param message Producer message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.Producer.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Producer message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.Producer & sordini.transaction.v1.Producer.$Shape} Producer
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.Producer & sordini.transaction.v1.Producer.$Shape;
            }

            namespace Producer {

                /** Properties of a Producer. */
                interface $Properties {

                    /** Producer producerId */
                    producerId?: (number|null);

                    /** Producer producerEpoch */
                    producerEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Producer. */
                type $Shape = sordini.transaction.v1.Producer.$Properties;
            }

            /**
             * Properties of a FindCoordinatorRequest.
             * @deprecated Use sordini.transaction.v1.FindCoordinatorRequest.$Properties instead.
             */
            interface IFindCoordinatorRequest extends sordini.transaction.v1.FindCoordinatorRequest.$Properties {
            }

            /** Represents a FindCoordinatorRequest. */
            class FindCoordinatorRequest {

                /**
                 * Constructs a new FindCoordinatorRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.FindCoordinatorRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FindCoordinatorRequest transactionalId. */
                transactionalId: string;

                /**
                 * Creates a new FindCoordinatorRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FindCoordinatorRequest instance
                 */
                static create(properties: sordini.transaction.v1.FindCoordinatorRequest.$Shape): sordini.transaction.v1.FindCoordinatorRequest & sordini.transaction.v1.FindCoordinatorRequest.$Shape;
                static create(properties?: sordini.transaction.v1.FindCoordinatorRequest.$Properties): sordini.transaction.v1.FindCoordinatorRequest;

                /**
                 * Encodes the specified FindCoordinatorRequest message. Does not implicitly {@link sordini.transaction.v1.FindCoordinatorRequest.verify|verify} messages.
                 * @param message FindCoordinatorRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.FindCoordinatorRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FindCoordinatorRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.FindCoordinatorRequest & sordini.transaction.v1.FindCoordinatorRequest.$Shape} FindCoordinatorRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.FindCoordinatorRequest & sordini.transaction.v1.FindCoordinatorRequest.$Shape;
            }

            namespace FindCoordinatorRequest {

                /** Properties of a FindCoordinatorRequest. */
                interface $Properties {

                    /** FindCoordinatorRequest transactionalId */
                    transactionalId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FindCoordinatorRequest. */
                type $Shape = sordini.transaction.v1.FindCoordinatorRequest.$Properties;
            }

            /**
             * Properties of a FindCoordinatorResponse.
             * @deprecated Use sordini.transaction.v1.FindCoordinatorResponse.$Properties instead.
             */
            interface IFindCoordinatorResponse extends sordini.transaction.v1.FindCoordinatorResponse.$Properties {
            }

            /** Represents a FindCoordinatorResponse. */
            class FindCoordinatorResponse {

                /**
                 * Constructs a new FindCoordinatorResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.FindCoordinatorResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FindCoordinatorResponse errorCode. */
                errorCode: number;

                /** FindCoordinatorResponse errorMessage. */
                errorMessage: string;

                /** FindCoordinatorResponse nodeId. */
                nodeId: number;

                /** FindCoordinatorResponse host. */
                host: string;

                /** FindCoordinatorResponse port. */
                port: number;

                /**
                 * Creates a new FindCoordinatorResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FindCoordinatorResponse instance
                 */
                static create(properties: sordini.transaction.v1.FindCoordinatorResponse.$Shape): sordini.transaction.v1.FindCoordinatorResponse & sordini.transaction.v1.FindCoordinatorResponse.$Shape;
                static create(properties?: sordini.transaction.v1.FindCoordinatorResponse.$Properties): sordini.transaction.v1.FindCoordinatorResponse;

                /**
                 * Encodes the specified FindCoordinatorResponse message. Does not implicitly {@link sordini.transaction.v1.FindCoordinatorResponse.verify|verify} messages.
                 * @param message FindCoordinatorResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.FindCoordinatorResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FindCoordinatorResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.FindCoordinatorResponse & sordini.transaction.v1.FindCoordinatorResponse.$Shape} FindCoordinatorResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.FindCoordinatorResponse & sordini.transaction.v1.FindCoordinatorResponse.$Shape;
            }

            namespace FindCoordinatorResponse {

                /** Properties of a FindCoordinatorResponse. */
                interface $Properties {

                    /** FindCoordinatorResponse errorCode */
                    errorCode?: (number|null);

                    /** FindCoordinatorResponse errorMessage */
                    errorMessage?: (string|null);

                    /** FindCoordinatorResponse nodeId */
                    nodeId?: (number|null);

                    /** FindCoordinatorResponse host */
                    host?: (string|null);

                    /** FindCoordinatorResponse port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FindCoordinatorResponse. */
                type $Shape = sordini.transaction.v1.FindCoordinatorResponse.$Properties;
            }

            /**
             * Properties of an InitTransactionsRequest.
             * @deprecated Use sordini.transaction.v1.InitTransactionsRequest.$Properties instead.
             */
            interface IInitTransactionsRequest extends sordini.transaction.v1.InitTransactionsRequest.$Properties {
            }

            /** Represents an InitTransactionsRequest. */
            class InitTransactionsRequest {

                /**
                 * Constructs a new InitTransactionsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.InitTransactionsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InitTransactionsRequest transactionalId. */
                transactionalId: string;

                /** InitTransactionsRequest transactionTimeoutMs. */
                transactionTimeoutMs: number;

                /** InitTransactionsRequest known. */
                known?: (sordini.transaction.v1.Producer.$Properties|null);

                /**
                 * Creates a new InitTransactionsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InitTransactionsRequest instance
                 */
                static create(properties: sordini.transaction.v1.InitTransactionsRequest.$Shape): sordini.transaction.v1.InitTransactionsRequest & sordini.transaction.v1.InitTransactionsRequest.$Shape;
                static create(properties?: sordini.transaction.v1.InitTransactionsRequest.$Properties): sordini.transaction.v1.InitTransactionsRequest;

                /**
                 * Encodes the specified InitTransactionsRequest message. Does not implicitly {@link sordini.transaction.v1.InitTransactionsRequest.verify|verify} messages.
                 * @param message InitTransactionsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.InitTransactionsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InitTransactionsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.InitTransactionsRequest & sordini.transaction.v1.InitTransactionsRequest.$Shape} InitTransactionsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.InitTransactionsRequest & sordini.transaction.v1.InitTransactionsRequest.$Shape;
            }

            namespace InitTransactionsRequest {

                /** Properties of an InitTransactionsRequest. */
                interface $Properties {

                    /** InitTransactionsRequest transactionalId */
                    transactionalId?: (string|null);

                    /** InitTransactionsRequest transactionTimeoutMs */
                    transactionTimeoutMs?: (number|null);

                    /** InitTransactionsRequest known */
                    known?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InitTransactionsRequest. */
                type $Shape = sordini.transaction.v1.InitTransactionsRequest.$Properties;
            }

            /**
             * Properties of an InitTransactionsResponse.
             * @deprecated Use sordini.transaction.v1.InitTransactionsResponse.$Properties instead.
             */
            interface IInitTransactionsResponse extends sordini.transaction.v1.InitTransactionsResponse.$Properties {
            }

            /** Represents an InitTransactionsResponse. */
            class InitTransactionsResponse {

                /**
                 * Constructs a new InitTransactionsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.InitTransactionsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InitTransactionsResponse errorCode. */
                errorCode: number;

                /** InitTransactionsResponse errorMessage. */
                errorMessage: string;

                /** InitTransactionsResponse producer. */
                producer?: (sordini.transaction.v1.Producer.$Properties|null);

                /**
                 * Creates a new InitTransactionsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InitTransactionsResponse instance
                 */
                static create(properties: sordini.transaction.v1.InitTransactionsResponse.$Shape): sordini.transaction.v1.InitTransactionsResponse & sordini.transaction.v1.InitTransactionsResponse.$Shape;
                static create(properties?: sordini.transaction.v1.InitTransactionsResponse.$Properties): sordini.transaction.v1.InitTransactionsResponse;

                /**
                 * Encodes the specified InitTransactionsResponse message. Does not implicitly {@link sordini.transaction.v1.InitTransactionsResponse.verify|verify} messages.
                 * @param message InitTransactionsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.InitTransactionsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InitTransactionsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.InitTransactionsResponse & sordini.transaction.v1.InitTransactionsResponse.$Shape} InitTransactionsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.InitTransactionsResponse & sordini.transaction.v1.InitTransactionsResponse.$Shape;
            }

            namespace InitTransactionsResponse {

                /** Properties of an InitTransactionsResponse. */
                interface $Properties {

                    /** InitTransactionsResponse errorCode */
                    errorCode?: (number|null);

                    /** InitTransactionsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** InitTransactionsResponse producer */
                    producer?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InitTransactionsResponse. */
                type $Shape = sordini.transaction.v1.InitTransactionsResponse.$Properties;
            }

            /**
             * Properties of a SessionRequest.
             * @deprecated Use sordini.transaction.v1.SessionRequest.$Properties instead.
             */
            interface ISessionRequest extends sordini.transaction.v1.SessionRequest.$Properties {
            }

            /** Represents a SessionRequest. */
            class SessionRequest {

                /**
                 * Constructs a new SessionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.SessionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionRequest transactionalId. */
                transactionalId: string;

                /** SessionRequest producer. */
                producer?: (sordini.transaction.v1.Producer.$Properties|null);

                /**
                 * Creates a new SessionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionRequest instance
                 */
                static create(properties: sordini.transaction.v1.SessionRequest.$Shape): sordini.transaction.v1.SessionRequest & sordini.transaction.v1.SessionRequest.$Shape;
                static create(properties?: sordini.transaction.v1.SessionRequest.$Properties): sordini.transaction.v1.SessionRequest;

                /**
                 * Encodes the specified SessionRequest message. Does not implicitly {@link sordini.transaction.v1.SessionRequest.verify|verify} messages.
                 * @param message SessionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.SessionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.SessionRequest & sordini.transaction.v1.SessionRequest.$Shape} SessionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.SessionRequest & sordini.transaction.v1.SessionRequest.$Shape;
            }

            namespace SessionRequest {

                /** Properties of a SessionRequest. */
                interface $Properties {

                    /** SessionRequest transactionalId */
                    transactionalId?: (string|null);

                    /** SessionRequest producer */
                    producer?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SessionRequest. */
                type $Shape = sordini.transaction.v1.SessionRequest.$Properties;
            }

            /**
             * Properties of a SessionResponse.
             * @deprecated Use sordini.transaction.v1.SessionResponse.$Properties instead.
             */
            interface ISessionResponse extends sordini.transaction.v1.SessionResponse.$Properties {
            }

            /** Represents a SessionResponse. */
            class SessionResponse {

                /**
                 * Constructs a new SessionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.SessionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SessionResponse graceMs. */
                graceMs: number;

                /**
                 * Creates a new SessionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SessionResponse instance
                 */
                static create(properties: sordini.transaction.v1.SessionResponse.$Shape): sordini.transaction.v1.SessionResponse & sordini.transaction.v1.SessionResponse.$Shape;
                static create(properties?: sordini.transaction.v1.SessionResponse.$Properties): sordini.transaction.v1.SessionResponse;

                /**
                 * Encodes the specified SessionResponse message. Does not implicitly {@link sordini.transaction.v1.SessionResponse.verify|verify} messages.
                 * @param message SessionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.SessionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SessionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.SessionResponse & sordini.transaction.v1.SessionResponse.$Shape} SessionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.SessionResponse & sordini.transaction.v1.SessionResponse.$Shape;
            }

            namespace SessionResponse {

                /** Properties of a SessionResponse. */
                interface $Properties {

                    /** SessionResponse graceMs */
                    graceMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SessionResponse. */
                type $Shape = sordini.transaction.v1.SessionResponse.$Properties;
            }

            /**
             * Properties of a CommitOffsetsRequest.
             * @deprecated Use sordini.transaction.v1.CommitOffsetsRequest.$Properties instead.
             */
            interface ICommitOffsetsRequest extends sordini.transaction.v1.CommitOffsetsRequest.$Properties {
            }

            /** Represents a CommitOffsetsRequest. */
            class CommitOffsetsRequest {

                /**
                 * Constructs a new CommitOffsetsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.CommitOffsetsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CommitOffsetsRequest transactionalId. */
                transactionalId: string;

                /** CommitOffsetsRequest producer. */
                producer?: (sordini.transaction.v1.Producer.$Properties|null);

                /** CommitOffsetsRequest groupId. */
                groupId: string;

                /** CommitOffsetsRequest memberId. */
                memberId: string;

                /** CommitOffsetsRequest memberEpoch. */
                memberEpoch: number;

                /** CommitOffsetsRequest offsets. */
                offsets: sordini.transaction.v1.PartitionOffset.$Properties[];

                /**
                 * Creates a new CommitOffsetsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CommitOffsetsRequest instance
                 */
                static create(properties: sordini.transaction.v1.CommitOffsetsRequest.$Shape): sordini.transaction.v1.CommitOffsetsRequest & sordini.transaction.v1.CommitOffsetsRequest.$Shape;
                static create(properties?: sordini.transaction.v1.CommitOffsetsRequest.$Properties): sordini.transaction.v1.CommitOffsetsRequest;

                /**
                 * Encodes the specified CommitOffsetsRequest message. Does not implicitly {@link sordini.transaction.v1.CommitOffsetsRequest.verify|verify} messages.
                 * @param message CommitOffsetsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.CommitOffsetsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CommitOffsetsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.CommitOffsetsRequest & sordini.transaction.v1.CommitOffsetsRequest.$Shape} CommitOffsetsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.CommitOffsetsRequest & sordini.transaction.v1.CommitOffsetsRequest.$Shape;
            }

            namespace CommitOffsetsRequest {

                /** Properties of a CommitOffsetsRequest. */
                interface $Properties {

                    /** CommitOffsetsRequest transactionalId */
                    transactionalId?: (string|null);

                    /** CommitOffsetsRequest producer */
                    producer?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** CommitOffsetsRequest groupId */
                    groupId?: (string|null);

                    /** CommitOffsetsRequest memberId */
                    memberId?: (string|null);

                    /** CommitOffsetsRequest memberEpoch */
                    memberEpoch?: (number|null);

                    /** CommitOffsetsRequest offsets */
                    offsets?: (sordini.transaction.v1.PartitionOffset.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CommitOffsetsRequest. */
                type $Shape = sordini.transaction.v1.CommitOffsetsRequest.$Properties;
            }

            /**
             * Properties of a PartitionOffset.
             * @deprecated Use sordini.transaction.v1.PartitionOffset.$Properties instead.
             */
            interface IPartitionOffset extends sordini.transaction.v1.PartitionOffset.$Properties {
            }

            /** Represents a PartitionOffset. */
            class PartitionOffset {

                /**
                 * Constructs a new PartitionOffset.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.PartitionOffset.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PartitionOffset topicId. */
                topicId: string;

                /** PartitionOffset partition. */
                partition: number;

                /** PartitionOffset offset. */
                offset: number;

                /** PartitionOffset metadata. */
                metadata: string;

                /** PartitionOffset leaderEpoch. */
                leaderEpoch: number;

                /**
                 * Creates a new PartitionOffset instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PartitionOffset instance
                 */
                static create(properties: sordini.transaction.v1.PartitionOffset.$Shape): sordini.transaction.v1.PartitionOffset & sordini.transaction.v1.PartitionOffset.$Shape;
                static create(properties?: sordini.transaction.v1.PartitionOffset.$Properties): sordini.transaction.v1.PartitionOffset;

                /**
                 * Encodes the specified PartitionOffset message. Does not implicitly {@link sordini.transaction.v1.PartitionOffset.verify|verify} messages.
                 * @param message PartitionOffset message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.PartitionOffset.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PartitionOffset message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.PartitionOffset & sordini.transaction.v1.PartitionOffset.$Shape} PartitionOffset
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.PartitionOffset & sordini.transaction.v1.PartitionOffset.$Shape;
            }

            namespace PartitionOffset {

                /** Properties of a PartitionOffset. */
                interface $Properties {

                    /** PartitionOffset topicId */
                    topicId?: (string|null);

                    /** PartitionOffset partition */
                    partition?: (number|null);

                    /** PartitionOffset offset */
                    offset?: (number|null);

                    /** PartitionOffset metadata */
                    metadata?: (string|null);

                    /** PartitionOffset leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PartitionOffset. */
                type $Shape = sordini.transaction.v1.PartitionOffset.$Properties;
            }

            /**
             * Properties of a CommitOffsetsResponse.
             * @deprecated Use sordini.transaction.v1.CommitOffsetsResponse.$Properties instead.
             */
            interface ICommitOffsetsResponse extends sordini.transaction.v1.CommitOffsetsResponse.$Properties {
            }

            /** Represents a CommitOffsetsResponse. */
            class CommitOffsetsResponse {

                /**
                 * Constructs a new CommitOffsetsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.CommitOffsetsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CommitOffsetsResponse errorCode. */
                errorCode: number;

                /** CommitOffsetsResponse errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new CommitOffsetsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CommitOffsetsResponse instance
                 */
                static create(properties: sordini.transaction.v1.CommitOffsetsResponse.$Shape): sordini.transaction.v1.CommitOffsetsResponse & sordini.transaction.v1.CommitOffsetsResponse.$Shape;
                static create(properties?: sordini.transaction.v1.CommitOffsetsResponse.$Properties): sordini.transaction.v1.CommitOffsetsResponse;

                /**
                 * Encodes the specified CommitOffsetsResponse message. Does not implicitly {@link sordini.transaction.v1.CommitOffsetsResponse.verify|verify} messages.
                 * @param message CommitOffsetsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.CommitOffsetsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CommitOffsetsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.CommitOffsetsResponse & sordini.transaction.v1.CommitOffsetsResponse.$Shape} CommitOffsetsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.CommitOffsetsResponse & sordini.transaction.v1.CommitOffsetsResponse.$Shape;
            }

            namespace CommitOffsetsResponse {

                /** Properties of a CommitOffsetsResponse. */
                interface $Properties {

                    /** CommitOffsetsResponse errorCode */
                    errorCode?: (number|null);

                    /** CommitOffsetsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CommitOffsetsResponse. */
                type $Shape = sordini.transaction.v1.CommitOffsetsResponse.$Properties;
            }

            /**
             * Properties of an EndTransactionRequest.
             * @deprecated Use sordini.transaction.v1.EndTransactionRequest.$Properties instead.
             */
            interface IEndTransactionRequest extends sordini.transaction.v1.EndTransactionRequest.$Properties {
            }

            /** Represents an EndTransactionRequest. */
            class EndTransactionRequest {

                /**
                 * Constructs a new EndTransactionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.EndTransactionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EndTransactionRequest transactionalId. */
                transactionalId: string;

                /** EndTransactionRequest producer. */
                producer?: (sordini.transaction.v1.Producer.$Properties|null);

                /** EndTransactionRequest commit. */
                commit: boolean;

                /**
                 * Creates a new EndTransactionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns EndTransactionRequest instance
                 */
                static create(properties: sordini.transaction.v1.EndTransactionRequest.$Shape): sordini.transaction.v1.EndTransactionRequest & sordini.transaction.v1.EndTransactionRequest.$Shape;
                static create(properties?: sordini.transaction.v1.EndTransactionRequest.$Properties): sordini.transaction.v1.EndTransactionRequest;

                /**
                 * Encodes the specified EndTransactionRequest message. Does not implicitly {@link sordini.transaction.v1.EndTransactionRequest.verify|verify} messages.
                 * @param message EndTransactionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.EndTransactionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EndTransactionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.EndTransactionRequest & sordini.transaction.v1.EndTransactionRequest.$Shape} EndTransactionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.EndTransactionRequest & sordini.transaction.v1.EndTransactionRequest.$Shape;
            }

            namespace EndTransactionRequest {

                /** Properties of an EndTransactionRequest. */
                interface $Properties {

                    /** EndTransactionRequest transactionalId */
                    transactionalId?: (string|null);

                    /** EndTransactionRequest producer */
                    producer?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** EndTransactionRequest commit */
                    commit?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EndTransactionRequest. */
                type $Shape = sordini.transaction.v1.EndTransactionRequest.$Properties;
            }

            /**
             * Properties of an EndTransactionResponse.
             * @deprecated Use sordini.transaction.v1.EndTransactionResponse.$Properties instead.
             */
            interface IEndTransactionResponse extends sordini.transaction.v1.EndTransactionResponse.$Properties {
            }

            /** Represents an EndTransactionResponse. */
            class EndTransactionResponse {

                /**
                 * Constructs a new EndTransactionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.EndTransactionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EndTransactionResponse errorCode. */
                errorCode: number;

                /** EndTransactionResponse errorMessage. */
                errorMessage: string;

                /** EndTransactionResponse producer. */
                producer?: (sordini.transaction.v1.Producer.$Properties|null);

                /**
                 * Creates a new EndTransactionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns EndTransactionResponse instance
                 */
                static create(properties: sordini.transaction.v1.EndTransactionResponse.$Shape): sordini.transaction.v1.EndTransactionResponse & sordini.transaction.v1.EndTransactionResponse.$Shape;
                static create(properties?: sordini.transaction.v1.EndTransactionResponse.$Properties): sordini.transaction.v1.EndTransactionResponse;

                /**
                 * Encodes the specified EndTransactionResponse message. Does not implicitly {@link sordini.transaction.v1.EndTransactionResponse.verify|verify} messages.
                 * @param message EndTransactionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.EndTransactionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EndTransactionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.EndTransactionResponse & sordini.transaction.v1.EndTransactionResponse.$Shape} EndTransactionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.EndTransactionResponse & sordini.transaction.v1.EndTransactionResponse.$Shape;
            }

            namespace EndTransactionResponse {

                /** Properties of an EndTransactionResponse. */
                interface $Properties {

                    /** EndTransactionResponse errorCode */
                    errorCode?: (number|null);

                    /** EndTransactionResponse errorMessage */
                    errorMessage?: (string|null);

                    /** EndTransactionResponse producer */
                    producer?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EndTransactionResponse. */
                type $Shape = sordini.transaction.v1.EndTransactionResponse.$Properties;
            }

            /**
             * Properties of a Transaction.
             * @deprecated Use sordini.transaction.v1.Transaction.$Properties instead.
             */
            interface ITransaction extends sordini.transaction.v1.Transaction.$Properties {
            }

            /** Represents a Transaction. */
            class Transaction {

                /**
                 * Constructs a new Transaction.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.Transaction.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Transaction transactionalId. */
                transactionalId: string;

                /** Transaction state. */
                state: string;

                /** Transaction producer. */
                producer?: (sordini.transaction.v1.Producer.$Properties|null);

                /** Transaction transactionTimeoutMs. */
                transactionTimeoutMs: number;

                /** Transaction startedAtMs. */
                startedAtMs: number;

                /** Transaction partitions. */
                partitions: sordini.transaction.v1.TopicPartition.$Properties[];

                /**
                 * Creates a new Transaction instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Transaction instance
                 */
                static create(properties: sordini.transaction.v1.Transaction.$Shape): sordini.transaction.v1.Transaction & sordini.transaction.v1.Transaction.$Shape;
                static create(properties?: sordini.transaction.v1.Transaction.$Properties): sordini.transaction.v1.Transaction;

                /**
                 * Encodes the specified Transaction message. Does not implicitly {@link sordini.transaction.v1.Transaction.verify|verify} messages.
                 * @param message Transaction message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.Transaction.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Transaction message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.Transaction & sordini.transaction.v1.Transaction.$Shape} Transaction
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.Transaction & sordini.transaction.v1.Transaction.$Shape;
            }

            namespace Transaction {

                /** Properties of a Transaction. */
                interface $Properties {

                    /** Transaction transactionalId */
                    transactionalId?: (string|null);

                    /** Transaction state */
                    state?: (string|null);

                    /** Transaction producer */
                    producer?: (sordini.transaction.v1.Producer.$Properties|null);

                    /** Transaction transactionTimeoutMs */
                    transactionTimeoutMs?: (number|null);

                    /** Transaction startedAtMs */
                    startedAtMs?: (number|null);

                    /** Transaction partitions */
                    partitions?: (sordini.transaction.v1.TopicPartition.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Transaction. */
                type $Shape = sordini.transaction.v1.Transaction.$Properties;
            }

            /**
             * Properties of a TopicPartition.
             * @deprecated Use sordini.transaction.v1.TopicPartition.$Properties instead.
             */
            interface ITopicPartition extends sordini.transaction.v1.TopicPartition.$Properties {
            }

            /** Represents a TopicPartition. */
            class TopicPartition {

                /**
                 * Constructs a new TopicPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.TopicPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TopicPartition topic. */
                topic: string;

                /** TopicPartition partition. */
                partition: number;

                /**
                 * Creates a new TopicPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TopicPartition instance
                 */
                static create(properties: sordini.transaction.v1.TopicPartition.$Shape): sordini.transaction.v1.TopicPartition & sordini.transaction.v1.TopicPartition.$Shape;
                static create(properties?: sordini.transaction.v1.TopicPartition.$Properties): sordini.transaction.v1.TopicPartition;

                /**
                 * Encodes the specified TopicPartition message. Does not implicitly {@link sordini.transaction.v1.TopicPartition.verify|verify} messages.
                 * @param message TopicPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.TopicPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TopicPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.TopicPartition & sordini.transaction.v1.TopicPartition.$Shape} TopicPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.TopicPartition & sordini.transaction.v1.TopicPartition.$Shape;
            }

            namespace TopicPartition {

                /** Properties of a TopicPartition. */
                interface $Properties {

                    /** TopicPartition topic */
                    topic?: (string|null);

                    /** TopicPartition partition */
                    partition?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TopicPartition. */
                type $Shape = sordini.transaction.v1.TopicPartition.$Properties;
            }

            /**
             * Properties of a ListTransactionsRequest.
             * @deprecated Use sordini.transaction.v1.ListTransactionsRequest.$Properties instead.
             */
            interface IListTransactionsRequest extends sordini.transaction.v1.ListTransactionsRequest.$Properties {
            }

            /** Represents a ListTransactionsRequest. */
            class ListTransactionsRequest {

                /**
                 * Constructs a new ListTransactionsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.ListTransactionsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListTransactionsRequest partitions. */
                partitions: number[];

                /** ListTransactionsRequest states. */
                states: string[];

                /**
                 * Creates a new ListTransactionsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListTransactionsRequest instance
                 */
                static create(properties: sordini.transaction.v1.ListTransactionsRequest.$Shape): sordini.transaction.v1.ListTransactionsRequest & sordini.transaction.v1.ListTransactionsRequest.$Shape;
                static create(properties?: sordini.transaction.v1.ListTransactionsRequest.$Properties): sordini.transaction.v1.ListTransactionsRequest;

                /**
                 * Encodes the specified ListTransactionsRequest message. Does not implicitly {@link sordini.transaction.v1.ListTransactionsRequest.verify|verify} messages.
                 * @param message ListTransactionsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.ListTransactionsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListTransactionsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.ListTransactionsRequest & sordini.transaction.v1.ListTransactionsRequest.$Shape} ListTransactionsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.ListTransactionsRequest & sordini.transaction.v1.ListTransactionsRequest.$Shape;
            }

            namespace ListTransactionsRequest {

                /** Properties of a ListTransactionsRequest. */
                interface $Properties {

                    /** ListTransactionsRequest partitions */
                    partitions?: (number[]|null);

                    /** ListTransactionsRequest states */
                    states?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListTransactionsRequest. */
                type $Shape = sordini.transaction.v1.ListTransactionsRequest.$Properties;
            }

            /**
             * Properties of a ListTransactionsResponse.
             * @deprecated Use sordini.transaction.v1.ListTransactionsResponse.$Properties instead.
             */
            interface IListTransactionsResponse extends sordini.transaction.v1.ListTransactionsResponse.$Properties {
            }

            /** Represents a ListTransactionsResponse. */
            class ListTransactionsResponse {

                /**
                 * Constructs a new ListTransactionsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.ListTransactionsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListTransactionsResponse errorCode. */
                errorCode: number;

                /** ListTransactionsResponse errorMessage. */
                errorMessage: string;

                /** ListTransactionsResponse transactions. */
                transactions: sordini.transaction.v1.Transaction.$Properties[];

                /**
                 * Creates a new ListTransactionsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListTransactionsResponse instance
                 */
                static create(properties: sordini.transaction.v1.ListTransactionsResponse.$Shape): sordini.transaction.v1.ListTransactionsResponse & sordini.transaction.v1.ListTransactionsResponse.$Shape;
                static create(properties?: sordini.transaction.v1.ListTransactionsResponse.$Properties): sordini.transaction.v1.ListTransactionsResponse;

                /**
                 * Encodes the specified ListTransactionsResponse message. Does not implicitly {@link sordini.transaction.v1.ListTransactionsResponse.verify|verify} messages.
                 * @param message ListTransactionsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.ListTransactionsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListTransactionsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.ListTransactionsResponse & sordini.transaction.v1.ListTransactionsResponse.$Shape} ListTransactionsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.ListTransactionsResponse & sordini.transaction.v1.ListTransactionsResponse.$Shape;
            }

            namespace ListTransactionsResponse {

                /** Properties of a ListTransactionsResponse. */
                interface $Properties {

                    /** ListTransactionsResponse errorCode */
                    errorCode?: (number|null);

                    /** ListTransactionsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** ListTransactionsResponse transactions */
                    transactions?: (sordini.transaction.v1.Transaction.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListTransactionsResponse. */
                type $Shape = sordini.transaction.v1.ListTransactionsResponse.$Properties;
            }

            /**
             * Properties of a DescribeTransactionRequest.
             * @deprecated Use sordini.transaction.v1.DescribeTransactionRequest.$Properties instead.
             */
            interface IDescribeTransactionRequest extends sordini.transaction.v1.DescribeTransactionRequest.$Properties {
            }

            /** Represents a DescribeTransactionRequest. */
            class DescribeTransactionRequest {

                /**
                 * Constructs a new DescribeTransactionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.DescribeTransactionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeTransactionRequest transactionalId. */
                transactionalId: string;

                /**
                 * Creates a new DescribeTransactionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeTransactionRequest instance
                 */
                static create(properties: sordini.transaction.v1.DescribeTransactionRequest.$Shape): sordini.transaction.v1.DescribeTransactionRequest & sordini.transaction.v1.DescribeTransactionRequest.$Shape;
                static create(properties?: sordini.transaction.v1.DescribeTransactionRequest.$Properties): sordini.transaction.v1.DescribeTransactionRequest;

                /**
                 * Encodes the specified DescribeTransactionRequest message. Does not implicitly {@link sordini.transaction.v1.DescribeTransactionRequest.verify|verify} messages.
                 * @param message DescribeTransactionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.DescribeTransactionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeTransactionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.DescribeTransactionRequest & sordini.transaction.v1.DescribeTransactionRequest.$Shape} DescribeTransactionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.DescribeTransactionRequest & sordini.transaction.v1.DescribeTransactionRequest.$Shape;
            }

            namespace DescribeTransactionRequest {

                /** Properties of a DescribeTransactionRequest. */
                interface $Properties {

                    /** DescribeTransactionRequest transactionalId */
                    transactionalId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeTransactionRequest. */
                type $Shape = sordini.transaction.v1.DescribeTransactionRequest.$Properties;
            }

            /**
             * Properties of a DescribeTransactionResponse.
             * @deprecated Use sordini.transaction.v1.DescribeTransactionResponse.$Properties instead.
             */
            interface IDescribeTransactionResponse extends sordini.transaction.v1.DescribeTransactionResponse.$Properties {
            }

            /** Represents a DescribeTransactionResponse. */
            class DescribeTransactionResponse {

                /**
                 * Constructs a new DescribeTransactionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.DescribeTransactionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeTransactionResponse errorCode. */
                errorCode: number;

                /** DescribeTransactionResponse errorMessage. */
                errorMessage: string;

                /** DescribeTransactionResponse transaction. */
                transaction?: (sordini.transaction.v1.Transaction.$Properties|null);

                /**
                 * Creates a new DescribeTransactionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeTransactionResponse instance
                 */
                static create(properties: sordini.transaction.v1.DescribeTransactionResponse.$Shape): sordini.transaction.v1.DescribeTransactionResponse & sordini.transaction.v1.DescribeTransactionResponse.$Shape;
                static create(properties?: sordini.transaction.v1.DescribeTransactionResponse.$Properties): sordini.transaction.v1.DescribeTransactionResponse;

                /**
                 * Encodes the specified DescribeTransactionResponse message. Does not implicitly {@link sordini.transaction.v1.DescribeTransactionResponse.verify|verify} messages.
                 * @param message DescribeTransactionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.DescribeTransactionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeTransactionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.DescribeTransactionResponse & sordini.transaction.v1.DescribeTransactionResponse.$Shape} DescribeTransactionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.DescribeTransactionResponse & sordini.transaction.v1.DescribeTransactionResponse.$Shape;
            }

            namespace DescribeTransactionResponse {

                /** Properties of a DescribeTransactionResponse. */
                interface $Properties {

                    /** DescribeTransactionResponse errorCode */
                    errorCode?: (number|null);

                    /** DescribeTransactionResponse errorMessage */
                    errorMessage?: (string|null);

                    /** DescribeTransactionResponse transaction */
                    transaction?: (sordini.transaction.v1.Transaction.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeTransactionResponse. */
                type $Shape = sordini.transaction.v1.DescribeTransactionResponse.$Properties;
            }

            /**
             * Properties of an AbortTransactionRequest.
             * @deprecated Use sordini.transaction.v1.AbortTransactionRequest.$Properties instead.
             */
            interface IAbortTransactionRequest extends sordini.transaction.v1.AbortTransactionRequest.$Properties {
            }

            /** Represents an AbortTransactionRequest. */
            class AbortTransactionRequest {

                /**
                 * Constructs a new AbortTransactionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.AbortTransactionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AbortTransactionRequest transactionalId. */
                transactionalId: string;

                /**
                 * Creates a new AbortTransactionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AbortTransactionRequest instance
                 */
                static create(properties: sordini.transaction.v1.AbortTransactionRequest.$Shape): sordini.transaction.v1.AbortTransactionRequest & sordini.transaction.v1.AbortTransactionRequest.$Shape;
                static create(properties?: sordini.transaction.v1.AbortTransactionRequest.$Properties): sordini.transaction.v1.AbortTransactionRequest;

                /**
                 * Encodes the specified AbortTransactionRequest message. Does not implicitly {@link sordini.transaction.v1.AbortTransactionRequest.verify|verify} messages.
                 * @param message AbortTransactionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.AbortTransactionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AbortTransactionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.AbortTransactionRequest & sordini.transaction.v1.AbortTransactionRequest.$Shape} AbortTransactionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.AbortTransactionRequest & sordini.transaction.v1.AbortTransactionRequest.$Shape;
            }

            namespace AbortTransactionRequest {

                /** Properties of an AbortTransactionRequest. */
                interface $Properties {

                    /** AbortTransactionRequest transactionalId */
                    transactionalId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AbortTransactionRequest. */
                type $Shape = sordini.transaction.v1.AbortTransactionRequest.$Properties;
            }

            /**
             * Properties of an AbortTransactionResponse.
             * @deprecated Use sordini.transaction.v1.AbortTransactionResponse.$Properties instead.
             */
            interface IAbortTransactionResponse extends sordini.transaction.v1.AbortTransactionResponse.$Properties {
            }

            /** Represents an AbortTransactionResponse. */
            class AbortTransactionResponse {

                /**
                 * Constructs a new AbortTransactionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.transaction.v1.AbortTransactionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AbortTransactionResponse errorCode. */
                errorCode: number;

                /** AbortTransactionResponse errorMessage. */
                errorMessage: string;

                /** AbortTransactionResponse wasOpen. */
                wasOpen: boolean;

                /**
                 * Creates a new AbortTransactionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AbortTransactionResponse instance
                 */
                static create(properties: sordini.transaction.v1.AbortTransactionResponse.$Shape): sordini.transaction.v1.AbortTransactionResponse & sordini.transaction.v1.AbortTransactionResponse.$Shape;
                static create(properties?: sordini.transaction.v1.AbortTransactionResponse.$Properties): sordini.transaction.v1.AbortTransactionResponse;

                /**
                 * Encodes the specified AbortTransactionResponse message. Does not implicitly {@link sordini.transaction.v1.AbortTransactionResponse.verify|verify} messages.
                 * @param message AbortTransactionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.transaction.v1.AbortTransactionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AbortTransactionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.transaction.v1.AbortTransactionResponse & sordini.transaction.v1.AbortTransactionResponse.$Shape} AbortTransactionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.transaction.v1.AbortTransactionResponse & sordini.transaction.v1.AbortTransactionResponse.$Shape;
            }

            namespace AbortTransactionResponse {

                /** Properties of an AbortTransactionResponse. */
                interface $Properties {

                    /** AbortTransactionResponse errorCode */
                    errorCode?: (number|null);

                    /** AbortTransactionResponse errorMessage */
                    errorMessage?: (string|null);

                    /** AbortTransactionResponse wasOpen */
                    wasOpen?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AbortTransactionResponse. */
                type $Shape = sordini.transaction.v1.AbortTransactionResponse.$Properties;
            }
        }
    }

    /** Namespace admin. */
    namespace admin {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a CreateTopicsRequest.
             * @deprecated Use sordini.admin.v1.CreateTopicsRequest.$Properties instead.
             */
            interface ICreateTopicsRequest extends sordini.admin.v1.CreateTopicsRequest.$Properties {
            }

            /** Represents a CreateTopicsRequest. */
            class CreateTopicsRequest {

                /**
                 * Constructs a new CreateTopicsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.CreateTopicsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreateTopicsRequest topics. */
                topics: sordini.admin.v1.NewTopic.$Properties[];

                /** CreateTopicsRequest validateOnly. */
                validateOnly: boolean;

                /** CreateTopicsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new CreateTopicsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreateTopicsRequest instance
                 */
                static create(properties: sordini.admin.v1.CreateTopicsRequest.$Shape): sordini.admin.v1.CreateTopicsRequest & sordini.admin.v1.CreateTopicsRequest.$Shape;
                static create(properties?: sordini.admin.v1.CreateTopicsRequest.$Properties): sordini.admin.v1.CreateTopicsRequest;

                /**
                 * Encodes the specified CreateTopicsRequest message. Does not implicitly {@link sordini.admin.v1.CreateTopicsRequest.verify|verify} messages.
                 * @param message CreateTopicsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.CreateTopicsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreateTopicsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.CreateTopicsRequest & sordini.admin.v1.CreateTopicsRequest.$Shape} CreateTopicsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.CreateTopicsRequest & sordini.admin.v1.CreateTopicsRequest.$Shape;
            }

            namespace CreateTopicsRequest {

                /** Properties of a CreateTopicsRequest. */
                interface $Properties {

                    /** CreateTopicsRequest topics */
                    topics?: (sordini.admin.v1.NewTopic.$Properties[]|null);

                    /** CreateTopicsRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** CreateTopicsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreateTopicsRequest. */
                type $Shape = sordini.admin.v1.CreateTopicsRequest.$Properties;
            }

            /**
             * Properties of a NewTopic.
             * @deprecated Use sordini.admin.v1.NewTopic.$Properties instead.
             */
            interface INewTopic extends sordini.admin.v1.NewTopic.$Properties {
            }

            /** Represents a NewTopic. */
            class NewTopic {

                /**
                 * Constructs a new NewTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.NewTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NewTopic name. */
                name: string;

                /** NewTopic partitions. */
                partitions: number;

                /** NewTopic replicationFactor. */
                replicationFactor: number;

                /** NewTopic assignments. */
                assignments: sordini.admin.v1.ReplicaAssignment.$Properties[];

                /** NewTopic configs. */
                configs: { [k: string]: string };

                /**
                 * Creates a new NewTopic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns NewTopic instance
                 */
                static create(properties: sordini.admin.v1.NewTopic.$Shape): sordini.admin.v1.NewTopic & sordini.admin.v1.NewTopic.$Shape;
                static create(properties?: sordini.admin.v1.NewTopic.$Properties): sordini.admin.v1.NewTopic;

                /**
                 * Encodes the specified NewTopic message. Does not implicitly {@link sordini.admin.v1.NewTopic.verify|verify} messages.
                 * @param message NewTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.NewTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NewTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.NewTopic & sordini.admin.v1.NewTopic.$Shape} NewTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.NewTopic & sordini.admin.v1.NewTopic.$Shape;
            }

            namespace NewTopic {

                /** Properties of a NewTopic. */
                interface $Properties {

                    /** NewTopic name */
                    name?: (string|null);

                    /** NewTopic partitions */
                    partitions?: (number|null);

                    /** NewTopic replicationFactor */
                    replicationFactor?: (number|null);

                    /** NewTopic assignments */
                    assignments?: (sordini.admin.v1.ReplicaAssignment.$Properties[]|null);

                    /** NewTopic configs */
                    configs?: ({ [k: string]: string }|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NewTopic. */
                type $Shape = sordini.admin.v1.NewTopic.$Properties;
            }

            /**
             * Properties of a ReplicaAssignment.
             * @deprecated Use sordini.admin.v1.ReplicaAssignment.$Properties instead.
             */
            interface IReplicaAssignment extends sordini.admin.v1.ReplicaAssignment.$Properties {
            }

            /** Represents a ReplicaAssignment. */
            class ReplicaAssignment {

                /**
                 * Constructs a new ReplicaAssignment.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ReplicaAssignment.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicaAssignment partition. */
                partition: number;

                /** ReplicaAssignment replicas. */
                replicas: number[];

                /**
                 * Creates a new ReplicaAssignment instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicaAssignment instance
                 */
                static create(properties: sordini.admin.v1.ReplicaAssignment.$Shape): sordini.admin.v1.ReplicaAssignment & sordini.admin.v1.ReplicaAssignment.$Shape;
                static create(properties?: sordini.admin.v1.ReplicaAssignment.$Properties): sordini.admin.v1.ReplicaAssignment;

                /**
                 * Encodes the specified ReplicaAssignment message. Does not implicitly {@link sordini.admin.v1.ReplicaAssignment.verify|verify} messages.
                 * @param message ReplicaAssignment message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ReplicaAssignment.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicaAssignment message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ReplicaAssignment & sordini.admin.v1.ReplicaAssignment.$Shape} ReplicaAssignment
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ReplicaAssignment & sordini.admin.v1.ReplicaAssignment.$Shape;
            }

            namespace ReplicaAssignment {

                /** Properties of a ReplicaAssignment. */
                interface $Properties {

                    /** ReplicaAssignment partition */
                    partition?: (number|null);

                    /** ReplicaAssignment replicas */
                    replicas?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicaAssignment. */
                type $Shape = sordini.admin.v1.ReplicaAssignment.$Properties;
            }

            /**
             * Properties of a CreateTopicsResponse.
             * @deprecated Use sordini.admin.v1.CreateTopicsResponse.$Properties instead.
             */
            interface ICreateTopicsResponse extends sordini.admin.v1.CreateTopicsResponse.$Properties {
            }

            /** Represents a CreateTopicsResponse. */
            class CreateTopicsResponse {

                /**
                 * Constructs a new CreateTopicsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.CreateTopicsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreateTopicsResponse topics. */
                topics: sordini.admin.v1.CreatedTopic.$Properties[];

                /**
                 * Creates a new CreateTopicsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreateTopicsResponse instance
                 */
                static create(properties: sordini.admin.v1.CreateTopicsResponse.$Shape): sordini.admin.v1.CreateTopicsResponse & sordini.admin.v1.CreateTopicsResponse.$Shape;
                static create(properties?: sordini.admin.v1.CreateTopicsResponse.$Properties): sordini.admin.v1.CreateTopicsResponse;

                /**
                 * Encodes the specified CreateTopicsResponse message. Does not implicitly {@link sordini.admin.v1.CreateTopicsResponse.verify|verify} messages.
                 * @param message CreateTopicsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.CreateTopicsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreateTopicsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.CreateTopicsResponse & sordini.admin.v1.CreateTopicsResponse.$Shape} CreateTopicsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.CreateTopicsResponse & sordini.admin.v1.CreateTopicsResponse.$Shape;
            }

            namespace CreateTopicsResponse {

                /** Properties of a CreateTopicsResponse. */
                interface $Properties {

                    /** CreateTopicsResponse topics */
                    topics?: (sordini.admin.v1.CreatedTopic.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreateTopicsResponse. */
                type $Shape = sordini.admin.v1.CreateTopicsResponse.$Properties;
            }

            /**
             * Properties of a CreatedTopic.
             * @deprecated Use sordini.admin.v1.CreatedTopic.$Properties instead.
             */
            interface ICreatedTopic extends sordini.admin.v1.CreatedTopic.$Properties {
            }

            /** Represents a CreatedTopic. */
            class CreatedTopic {

                /**
                 * Constructs a new CreatedTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.CreatedTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreatedTopic name. */
                name: string;

                /** CreatedTopic topicId. */
                topicId: string;

                /** CreatedTopic errorCode. */
                errorCode: number;

                /** CreatedTopic errorMessage. */
                errorMessage: string;

                /** CreatedTopic partitions. */
                partitions: number;

                /** CreatedTopic replicationFactor. */
                replicationFactor: number;

                /**
                 * Creates a new CreatedTopic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreatedTopic instance
                 */
                static create(properties: sordini.admin.v1.CreatedTopic.$Shape): sordini.admin.v1.CreatedTopic & sordini.admin.v1.CreatedTopic.$Shape;
                static create(properties?: sordini.admin.v1.CreatedTopic.$Properties): sordini.admin.v1.CreatedTopic;

                /**
                 * Encodes the specified CreatedTopic message. Does not implicitly {@link sordini.admin.v1.CreatedTopic.verify|verify} messages.
                 * @param message CreatedTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.CreatedTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreatedTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.CreatedTopic & sordini.admin.v1.CreatedTopic.$Shape} CreatedTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.CreatedTopic & sordini.admin.v1.CreatedTopic.$Shape;
            }

            namespace CreatedTopic {

                /** Properties of a CreatedTopic. */
                interface $Properties {

                    /** CreatedTopic name */
                    name?: (string|null);

                    /** CreatedTopic topicId */
                    topicId?: (string|null);

                    /** CreatedTopic errorCode */
                    errorCode?: (number|null);

                    /** CreatedTopic errorMessage */
                    errorMessage?: (string|null);

                    /** CreatedTopic partitions */
                    partitions?: (number|null);

                    /** CreatedTopic replicationFactor */
                    replicationFactor?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreatedTopic. */
                type $Shape = sordini.admin.v1.CreatedTopic.$Properties;
            }

            /**
             * Properties of a DeleteTopicsRequest.
             * @deprecated Use sordini.admin.v1.DeleteTopicsRequest.$Properties instead.
             */
            interface IDeleteTopicsRequest extends sordini.admin.v1.DeleteTopicsRequest.$Properties {
            }

            /** Represents a DeleteTopicsRequest. */
            class DeleteTopicsRequest {

                /**
                 * Constructs a new DeleteTopicsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeleteTopicsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteTopicsRequest names. */
                names: string[];

                /** DeleteTopicsRequest topicIds. */
                topicIds: string[];

                /** DeleteTopicsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new DeleteTopicsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteTopicsRequest instance
                 */
                static create(properties: sordini.admin.v1.DeleteTopicsRequest.$Shape): sordini.admin.v1.DeleteTopicsRequest & sordini.admin.v1.DeleteTopicsRequest.$Shape;
                static create(properties?: sordini.admin.v1.DeleteTopicsRequest.$Properties): sordini.admin.v1.DeleteTopicsRequest;

                /**
                 * Encodes the specified DeleteTopicsRequest message. Does not implicitly {@link sordini.admin.v1.DeleteTopicsRequest.verify|verify} messages.
                 * @param message DeleteTopicsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeleteTopicsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteTopicsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeleteTopicsRequest & sordini.admin.v1.DeleteTopicsRequest.$Shape} DeleteTopicsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeleteTopicsRequest & sordini.admin.v1.DeleteTopicsRequest.$Shape;
            }

            namespace DeleteTopicsRequest {

                /** Properties of a DeleteTopicsRequest. */
                interface $Properties {

                    /** DeleteTopicsRequest names */
                    names?: (string[]|null);

                    /** DeleteTopicsRequest topicIds */
                    topicIds?: (string[]|null);

                    /** DeleteTopicsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteTopicsRequest. */
                type $Shape = sordini.admin.v1.DeleteTopicsRequest.$Properties;
            }

            /**
             * Properties of a DeleteTopicsResponse.
             * @deprecated Use sordini.admin.v1.DeleteTopicsResponse.$Properties instead.
             */
            interface IDeleteTopicsResponse extends sordini.admin.v1.DeleteTopicsResponse.$Properties {
            }

            /** Represents a DeleteTopicsResponse. */
            class DeleteTopicsResponse {

                /**
                 * Constructs a new DeleteTopicsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeleteTopicsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteTopicsResponse topics. */
                topics: sordini.admin.v1.DeletedTopic.$Properties[];

                /**
                 * Creates a new DeleteTopicsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteTopicsResponse instance
                 */
                static create(properties: sordini.admin.v1.DeleteTopicsResponse.$Shape): sordini.admin.v1.DeleteTopicsResponse & sordini.admin.v1.DeleteTopicsResponse.$Shape;
                static create(properties?: sordini.admin.v1.DeleteTopicsResponse.$Properties): sordini.admin.v1.DeleteTopicsResponse;

                /**
                 * Encodes the specified DeleteTopicsResponse message. Does not implicitly {@link sordini.admin.v1.DeleteTopicsResponse.verify|verify} messages.
                 * @param message DeleteTopicsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeleteTopicsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteTopicsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeleteTopicsResponse & sordini.admin.v1.DeleteTopicsResponse.$Shape} DeleteTopicsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeleteTopicsResponse & sordini.admin.v1.DeleteTopicsResponse.$Shape;
            }

            namespace DeleteTopicsResponse {

                /** Properties of a DeleteTopicsResponse. */
                interface $Properties {

                    /** DeleteTopicsResponse topics */
                    topics?: (sordini.admin.v1.DeletedTopic.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteTopicsResponse. */
                type $Shape = sordini.admin.v1.DeleteTopicsResponse.$Properties;
            }

            /**
             * Properties of a DeletedTopic.
             * @deprecated Use sordini.admin.v1.DeletedTopic.$Properties instead.
             */
            interface IDeletedTopic extends sordini.admin.v1.DeletedTopic.$Properties {
            }

            /** Represents a DeletedTopic. */
            class DeletedTopic {

                /**
                 * Constructs a new DeletedTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeletedTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeletedTopic name. */
                name: string;

                /** DeletedTopic topicId. */
                topicId: string;

                /** DeletedTopic errorCode. */
                errorCode: number;

                /** DeletedTopic errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new DeletedTopic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeletedTopic instance
                 */
                static create(properties: sordini.admin.v1.DeletedTopic.$Shape): sordini.admin.v1.DeletedTopic & sordini.admin.v1.DeletedTopic.$Shape;
                static create(properties?: sordini.admin.v1.DeletedTopic.$Properties): sordini.admin.v1.DeletedTopic;

                /**
                 * Encodes the specified DeletedTopic message. Does not implicitly {@link sordini.admin.v1.DeletedTopic.verify|verify} messages.
                 * @param message DeletedTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeletedTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeletedTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeletedTopic & sordini.admin.v1.DeletedTopic.$Shape} DeletedTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeletedTopic & sordini.admin.v1.DeletedTopic.$Shape;
            }

            namespace DeletedTopic {

                /** Properties of a DeletedTopic. */
                interface $Properties {

                    /** DeletedTopic name */
                    name?: (string|null);

                    /** DeletedTopic topicId */
                    topicId?: (string|null);

                    /** DeletedTopic errorCode */
                    errorCode?: (number|null);

                    /** DeletedTopic errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeletedTopic. */
                type $Shape = sordini.admin.v1.DeletedTopic.$Properties;
            }

            /**
             * Properties of a CreatePartitionsRequest.
             * @deprecated Use sordini.admin.v1.CreatePartitionsRequest.$Properties instead.
             */
            interface ICreatePartitionsRequest extends sordini.admin.v1.CreatePartitionsRequest.$Properties {
            }

            /** Represents a CreatePartitionsRequest. */
            class CreatePartitionsRequest {

                /**
                 * Constructs a new CreatePartitionsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.CreatePartitionsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreatePartitionsRequest topics. */
                topics: sordini.admin.v1.NewPartitions.$Properties[];

                /** CreatePartitionsRequest validateOnly. */
                validateOnly: boolean;

                /** CreatePartitionsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new CreatePartitionsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreatePartitionsRequest instance
                 */
                static create(properties: sordini.admin.v1.CreatePartitionsRequest.$Shape): sordini.admin.v1.CreatePartitionsRequest & sordini.admin.v1.CreatePartitionsRequest.$Shape;
                static create(properties?: sordini.admin.v1.CreatePartitionsRequest.$Properties): sordini.admin.v1.CreatePartitionsRequest;

                /**
                 * Encodes the specified CreatePartitionsRequest message. Does not implicitly {@link sordini.admin.v1.CreatePartitionsRequest.verify|verify} messages.
                 * @param message CreatePartitionsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.CreatePartitionsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreatePartitionsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.CreatePartitionsRequest & sordini.admin.v1.CreatePartitionsRequest.$Shape} CreatePartitionsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.CreatePartitionsRequest & sordini.admin.v1.CreatePartitionsRequest.$Shape;
            }

            namespace CreatePartitionsRequest {

                /** Properties of a CreatePartitionsRequest. */
                interface $Properties {

                    /** CreatePartitionsRequest topics */
                    topics?: (sordini.admin.v1.NewPartitions.$Properties[]|null);

                    /** CreatePartitionsRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** CreatePartitionsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreatePartitionsRequest. */
                type $Shape = sordini.admin.v1.CreatePartitionsRequest.$Properties;
            }

            /**
             * Properties of a NewPartitions.
             * @deprecated Use sordini.admin.v1.NewPartitions.$Properties instead.
             */
            interface INewPartitions extends sordini.admin.v1.NewPartitions.$Properties {
            }

            /** Represents a NewPartitions. */
            class NewPartitions {

                /**
                 * Constructs a new NewPartitions.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.NewPartitions.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NewPartitions name. */
                name: string;

                /** NewPartitions count. */
                count: number;

                /** NewPartitions assignments. */
                assignments: sordini.admin.v1.ReplicaAssignment.$Properties[];

                /**
                 * Creates a new NewPartitions instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns NewPartitions instance
                 */
                static create(properties: sordini.admin.v1.NewPartitions.$Shape): sordini.admin.v1.NewPartitions & sordini.admin.v1.NewPartitions.$Shape;
                static create(properties?: sordini.admin.v1.NewPartitions.$Properties): sordini.admin.v1.NewPartitions;

                /**
                 * Encodes the specified NewPartitions message. Does not implicitly {@link sordini.admin.v1.NewPartitions.verify|verify} messages.
                 * @param message NewPartitions message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.NewPartitions.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NewPartitions message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.NewPartitions & sordini.admin.v1.NewPartitions.$Shape} NewPartitions
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.NewPartitions & sordini.admin.v1.NewPartitions.$Shape;
            }

            namespace NewPartitions {

                /** Properties of a NewPartitions. */
                interface $Properties {

                    /** NewPartitions name */
                    name?: (string|null);

                    /** NewPartitions count */
                    count?: (number|null);

                    /** NewPartitions assignments */
                    assignments?: (sordini.admin.v1.ReplicaAssignment.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NewPartitions. */
                type $Shape = sordini.admin.v1.NewPartitions.$Properties;
            }

            /**
             * Properties of a CreatePartitionsResponse.
             * @deprecated Use sordini.admin.v1.CreatePartitionsResponse.$Properties instead.
             */
            interface ICreatePartitionsResponse extends sordini.admin.v1.CreatePartitionsResponse.$Properties {
            }

            /** Represents a CreatePartitionsResponse. */
            class CreatePartitionsResponse {

                /**
                 * Constructs a new CreatePartitionsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.CreatePartitionsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreatePartitionsResponse topics. */
                topics: sordini.admin.v1.TopicResult.$Properties[];

                /**
                 * Creates a new CreatePartitionsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreatePartitionsResponse instance
                 */
                static create(properties: sordini.admin.v1.CreatePartitionsResponse.$Shape): sordini.admin.v1.CreatePartitionsResponse & sordini.admin.v1.CreatePartitionsResponse.$Shape;
                static create(properties?: sordini.admin.v1.CreatePartitionsResponse.$Properties): sordini.admin.v1.CreatePartitionsResponse;

                /**
                 * Encodes the specified CreatePartitionsResponse message. Does not implicitly {@link sordini.admin.v1.CreatePartitionsResponse.verify|verify} messages.
                 * @param message CreatePartitionsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.CreatePartitionsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreatePartitionsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.CreatePartitionsResponse & sordini.admin.v1.CreatePartitionsResponse.$Shape} CreatePartitionsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.CreatePartitionsResponse & sordini.admin.v1.CreatePartitionsResponse.$Shape;
            }

            namespace CreatePartitionsResponse {

                /** Properties of a CreatePartitionsResponse. */
                interface $Properties {

                    /** CreatePartitionsResponse topics */
                    topics?: (sordini.admin.v1.TopicResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreatePartitionsResponse. */
                type $Shape = sordini.admin.v1.CreatePartitionsResponse.$Properties;
            }

            /**
             * Properties of a TopicResult.
             * @deprecated Use sordini.admin.v1.TopicResult.$Properties instead.
             */
            interface ITopicResult extends sordini.admin.v1.TopicResult.$Properties {
            }

            /** Represents a TopicResult. */
            class TopicResult {

                /**
                 * Constructs a new TopicResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.TopicResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TopicResult name. */
                name: string;

                /** TopicResult errorCode. */
                errorCode: number;

                /** TopicResult errorMessage. */
                errorMessage: string;

                /** TopicResult partitions. */
                partitions: number;

                /**
                 * Creates a new TopicResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TopicResult instance
                 */
                static create(properties: sordini.admin.v1.TopicResult.$Shape): sordini.admin.v1.TopicResult & sordini.admin.v1.TopicResult.$Shape;
                static create(properties?: sordini.admin.v1.TopicResult.$Properties): sordini.admin.v1.TopicResult;

                /**
                 * Encodes the specified TopicResult message. Does not implicitly {@link sordini.admin.v1.TopicResult.verify|verify} messages.
                 * @param message TopicResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.TopicResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TopicResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.TopicResult & sordini.admin.v1.TopicResult.$Shape} TopicResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.TopicResult & sordini.admin.v1.TopicResult.$Shape;
            }

            namespace TopicResult {

                /** Properties of a TopicResult. */
                interface $Properties {

                    /** TopicResult name */
                    name?: (string|null);

                    /** TopicResult errorCode */
                    errorCode?: (number|null);

                    /** TopicResult errorMessage */
                    errorMessage?: (string|null);

                    /** TopicResult partitions */
                    partitions?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TopicResult. */
                type $Shape = sordini.admin.v1.TopicResult.$Properties;
            }

            /**
             * Properties of a ConfigResource.
             * @deprecated Use sordini.admin.v1.ConfigResource.$Properties instead.
             */
            interface IConfigResource extends sordini.admin.v1.ConfigResource.$Properties {
            }

            /** Represents a ConfigResource. */
            class ConfigResource {

                /**
                 * Constructs a new ConfigResource.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ConfigResource.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConfigResource type. */
                type: string;

                /** ConfigResource name. */
                name: string;

                /**
                 * Creates a new ConfigResource instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConfigResource instance
                 */
                static create(properties: sordini.admin.v1.ConfigResource.$Shape): sordini.admin.v1.ConfigResource & sordini.admin.v1.ConfigResource.$Shape;
                static create(properties?: sordini.admin.v1.ConfigResource.$Properties): sordini.admin.v1.ConfigResource;

                /**
                 * Encodes the specified ConfigResource message. Does not implicitly {@link sordini.admin.v1.ConfigResource.verify|verify} messages.
                 * @param message ConfigResource message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ConfigResource.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConfigResource message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ConfigResource & sordini.admin.v1.ConfigResource.$Shape} ConfigResource
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ConfigResource & sordini.admin.v1.ConfigResource.$Shape;
            }

            namespace ConfigResource {

                /** Properties of a ConfigResource. */
                interface $Properties {

                    /** ConfigResource type */
                    type?: (string|null);

                    /** ConfigResource name */
                    name?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConfigResource. */
                type $Shape = sordini.admin.v1.ConfigResource.$Properties;
            }

            /**
             * Properties of an AlterConfigsRequest.
             * @deprecated Use sordini.admin.v1.AlterConfigsRequest.$Properties instead.
             */
            interface IAlterConfigsRequest extends sordini.admin.v1.AlterConfigsRequest.$Properties {
            }

            /** Represents an AlterConfigsRequest. */
            class AlterConfigsRequest {

                /**
                 * Constructs a new AlterConfigsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AlterConfigsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterConfigsRequest changes. */
                changes: sordini.admin.v1.ConfigChange.$Properties[];

                /** AlterConfigsRequest validateOnly. */
                validateOnly: boolean;

                /** AlterConfigsRequest timeoutMs. */
                timeoutMs: number;

                /** AlterConfigsRequest replaced. */
                replaced: sordini.admin.v1.ConfigResource.$Properties[];

                /**
                 * Creates a new AlterConfigsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterConfigsRequest instance
                 */
                static create(properties: sordini.admin.v1.AlterConfigsRequest.$Shape): sordini.admin.v1.AlterConfigsRequest & sordini.admin.v1.AlterConfigsRequest.$Shape;
                static create(properties?: sordini.admin.v1.AlterConfigsRequest.$Properties): sordini.admin.v1.AlterConfigsRequest;

                /**
                 * Encodes the specified AlterConfigsRequest message. Does not implicitly {@link sordini.admin.v1.AlterConfigsRequest.verify|verify} messages.
                 * @param message AlterConfigsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AlterConfigsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterConfigsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AlterConfigsRequest & sordini.admin.v1.AlterConfigsRequest.$Shape} AlterConfigsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AlterConfigsRequest & sordini.admin.v1.AlterConfigsRequest.$Shape;
            }

            namespace AlterConfigsRequest {

                /** Properties of an AlterConfigsRequest. */
                interface $Properties {

                    /** AlterConfigsRequest changes */
                    changes?: (sordini.admin.v1.ConfigChange.$Properties[]|null);

                    /** AlterConfigsRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** AlterConfigsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** AlterConfigsRequest replaced */
                    replaced?: (sordini.admin.v1.ConfigResource.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterConfigsRequest. */
                type $Shape = sordini.admin.v1.AlterConfigsRequest.$Properties;
            }

            /**
             * Properties of a ConfigChange.
             * @deprecated Use sordini.admin.v1.ConfigChange.$Properties instead.
             */
            interface IConfigChange extends sordini.admin.v1.ConfigChange.$Properties {
            }

            /** Represents a ConfigChange. */
            class ConfigChange {

                /**
                 * Constructs a new ConfigChange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ConfigChange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConfigChange resource. */
                resource?: (sordini.admin.v1.ConfigResource.$Properties|null);

                /** ConfigChange key. */
                key: string;

                /** ConfigChange value. */
                value: string;

                /** ConfigChange reset. */
                reset: boolean;

                /** ConfigChange append. */
                append?: (string|null);

                /** ConfigChange subtract. */
                subtract?: (string|null);

                /**
                 * Creates a new ConfigChange instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConfigChange instance
                 */
                static create(properties: sordini.admin.v1.ConfigChange.$Shape): sordini.admin.v1.ConfigChange & sordini.admin.v1.ConfigChange.$Shape;
                static create(properties?: sordini.admin.v1.ConfigChange.$Properties): sordini.admin.v1.ConfigChange;

                /**
                 * Encodes the specified ConfigChange message. Does not implicitly {@link sordini.admin.v1.ConfigChange.verify|verify} messages.
                 * @param message ConfigChange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ConfigChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConfigChange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ConfigChange & sordini.admin.v1.ConfigChange.$Shape} ConfigChange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ConfigChange & sordini.admin.v1.ConfigChange.$Shape;
            }

            namespace ConfigChange {

                /** Properties of a ConfigChange. */
                interface $Properties {

                    /** ConfigChange resource */
                    resource?: (sordini.admin.v1.ConfigResource.$Properties|null);

                    /** ConfigChange key */
                    key?: (string|null);

                    /** ConfigChange value */
                    value?: (string|null);

                    /** ConfigChange reset */
                    reset?: (boolean|null);

                    /** ConfigChange append */
                    append?: (string|null);

                    /** ConfigChange subtract */
                    subtract?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConfigChange. */
                type $Shape = sordini.admin.v1.ConfigChange.$Properties;
            }

            /**
             * Properties of an AlterConfigsResponse.
             * @deprecated Use sordini.admin.v1.AlterConfigsResponse.$Properties instead.
             */
            interface IAlterConfigsResponse extends sordini.admin.v1.AlterConfigsResponse.$Properties {
            }

            /** Represents an AlterConfigsResponse. */
            class AlterConfigsResponse {

                /**
                 * Constructs a new AlterConfigsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AlterConfigsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterConfigsResponse results. */
                results: sordini.admin.v1.ConfigResult.$Properties[];

                /**
                 * Creates a new AlterConfigsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterConfigsResponse instance
                 */
                static create(properties: sordini.admin.v1.AlterConfigsResponse.$Shape): sordini.admin.v1.AlterConfigsResponse & sordini.admin.v1.AlterConfigsResponse.$Shape;
                static create(properties?: sordini.admin.v1.AlterConfigsResponse.$Properties): sordini.admin.v1.AlterConfigsResponse;

                /**
                 * Encodes the specified AlterConfigsResponse message. Does not implicitly {@link sordini.admin.v1.AlterConfigsResponse.verify|verify} messages.
                 * @param message AlterConfigsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AlterConfigsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterConfigsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AlterConfigsResponse & sordini.admin.v1.AlterConfigsResponse.$Shape} AlterConfigsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AlterConfigsResponse & sordini.admin.v1.AlterConfigsResponse.$Shape;
            }

            namespace AlterConfigsResponse {

                /** Properties of an AlterConfigsResponse. */
                interface $Properties {

                    /** AlterConfigsResponse results */
                    results?: (sordini.admin.v1.ConfigResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterConfigsResponse. */
                type $Shape = sordini.admin.v1.AlterConfigsResponse.$Properties;
            }

            /**
             * Properties of a ConfigResult.
             * @deprecated Use sordini.admin.v1.ConfigResult.$Properties instead.
             */
            interface IConfigResult extends sordini.admin.v1.ConfigResult.$Properties {
            }

            /** Represents a ConfigResult. */
            class ConfigResult {

                /**
                 * Constructs a new ConfigResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ConfigResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConfigResult resource. */
                resource?: (sordini.admin.v1.ConfigResource.$Properties|null);

                /** ConfigResult errorCode. */
                errorCode: number;

                /** ConfigResult errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new ConfigResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConfigResult instance
                 */
                static create(properties: sordini.admin.v1.ConfigResult.$Shape): sordini.admin.v1.ConfigResult & sordini.admin.v1.ConfigResult.$Shape;
                static create(properties?: sordini.admin.v1.ConfigResult.$Properties): sordini.admin.v1.ConfigResult;

                /**
                 * Encodes the specified ConfigResult message. Does not implicitly {@link sordini.admin.v1.ConfigResult.verify|verify} messages.
                 * @param message ConfigResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ConfigResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConfigResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ConfigResult & sordini.admin.v1.ConfigResult.$Shape} ConfigResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ConfigResult & sordini.admin.v1.ConfigResult.$Shape;
            }

            namespace ConfigResult {

                /** Properties of a ConfigResult. */
                interface $Properties {

                    /** ConfigResult resource */
                    resource?: (sordini.admin.v1.ConfigResource.$Properties|null);

                    /** ConfigResult errorCode */
                    errorCode?: (number|null);

                    /** ConfigResult errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConfigResult. */
                type $Shape = sordini.admin.v1.ConfigResult.$Properties;
            }

            /**
             * Properties of a DescribeConfigsRequest.
             * @deprecated Use sordini.admin.v1.DescribeConfigsRequest.$Properties instead.
             */
            interface IDescribeConfigsRequest extends sordini.admin.v1.DescribeConfigsRequest.$Properties {
            }

            /** Represents a DescribeConfigsRequest. */
            class DescribeConfigsRequest {

                /**
                 * Constructs a new DescribeConfigsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeConfigsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeConfigsRequest resources. */
                resources: sordini.admin.v1.ConfigResource.$Properties[];

                /**
                 * Creates a new DescribeConfigsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeConfigsRequest instance
                 */
                static create(properties: sordini.admin.v1.DescribeConfigsRequest.$Shape): sordini.admin.v1.DescribeConfigsRequest & sordini.admin.v1.DescribeConfigsRequest.$Shape;
                static create(properties?: sordini.admin.v1.DescribeConfigsRequest.$Properties): sordini.admin.v1.DescribeConfigsRequest;

                /**
                 * Encodes the specified DescribeConfigsRequest message. Does not implicitly {@link sordini.admin.v1.DescribeConfigsRequest.verify|verify} messages.
                 * @param message DescribeConfigsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeConfigsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeConfigsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeConfigsRequest & sordini.admin.v1.DescribeConfigsRequest.$Shape} DescribeConfigsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeConfigsRequest & sordini.admin.v1.DescribeConfigsRequest.$Shape;
            }

            namespace DescribeConfigsRequest {

                /** Properties of a DescribeConfigsRequest. */
                interface $Properties {

                    /** DescribeConfigsRequest resources */
                    resources?: (sordini.admin.v1.ConfigResource.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeConfigsRequest. */
                type $Shape = sordini.admin.v1.DescribeConfigsRequest.$Properties;
            }

            /**
             * Properties of a DescribeConfigsResponse.
             * @deprecated Use sordini.admin.v1.DescribeConfigsResponse.$Properties instead.
             */
            interface IDescribeConfigsResponse extends sordini.admin.v1.DescribeConfigsResponse.$Properties {
            }

            /** Represents a DescribeConfigsResponse. */
            class DescribeConfigsResponse {

                /**
                 * Constructs a new DescribeConfigsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeConfigsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeConfigsResponse resources. */
                resources: sordini.admin.v1.DescribedConfigs.$Properties[];

                /**
                 * Creates a new DescribeConfigsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeConfigsResponse instance
                 */
                static create(properties: sordini.admin.v1.DescribeConfigsResponse.$Shape): sordini.admin.v1.DescribeConfigsResponse & sordini.admin.v1.DescribeConfigsResponse.$Shape;
                static create(properties?: sordini.admin.v1.DescribeConfigsResponse.$Properties): sordini.admin.v1.DescribeConfigsResponse;

                /**
                 * Encodes the specified DescribeConfigsResponse message. Does not implicitly {@link sordini.admin.v1.DescribeConfigsResponse.verify|verify} messages.
                 * @param message DescribeConfigsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeConfigsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeConfigsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeConfigsResponse & sordini.admin.v1.DescribeConfigsResponse.$Shape} DescribeConfigsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeConfigsResponse & sordini.admin.v1.DescribeConfigsResponse.$Shape;
            }

            namespace DescribeConfigsResponse {

                /** Properties of a DescribeConfigsResponse. */
                interface $Properties {

                    /** DescribeConfigsResponse resources */
                    resources?: (sordini.admin.v1.DescribedConfigs.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeConfigsResponse. */
                type $Shape = sordini.admin.v1.DescribeConfigsResponse.$Properties;
            }

            /**
             * Properties of a DescribedConfigs.
             * @deprecated Use sordini.admin.v1.DescribedConfigs.$Properties instead.
             */
            interface IDescribedConfigs extends sordini.admin.v1.DescribedConfigs.$Properties {
            }

            /** Represents a DescribedConfigs. */
            class DescribedConfigs {

                /**
                 * Constructs a new DescribedConfigs.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribedConfigs.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribedConfigs resource. */
                resource?: (sordini.admin.v1.ConfigResource.$Properties|null);

                /** DescribedConfigs errorCode. */
                errorCode: number;

                /** DescribedConfigs errorMessage. */
                errorMessage: string;

                /** DescribedConfigs entries. */
                entries: sordini.admin.v1.ConfigEntry.$Properties[];

                /**
                 * Creates a new DescribedConfigs instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribedConfigs instance
                 */
                static create(properties: sordini.admin.v1.DescribedConfigs.$Shape): sordini.admin.v1.DescribedConfigs & sordini.admin.v1.DescribedConfigs.$Shape;
                static create(properties?: sordini.admin.v1.DescribedConfigs.$Properties): sordini.admin.v1.DescribedConfigs;

                /**
                 * Encodes the specified DescribedConfigs message. Does not implicitly {@link sordini.admin.v1.DescribedConfigs.verify|verify} messages.
                 * @param message DescribedConfigs message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribedConfigs.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribedConfigs message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribedConfigs & sordini.admin.v1.DescribedConfigs.$Shape} DescribedConfigs
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribedConfigs & sordini.admin.v1.DescribedConfigs.$Shape;
            }

            namespace DescribedConfigs {

                /** Properties of a DescribedConfigs. */
                interface $Properties {

                    /** DescribedConfigs resource */
                    resource?: (sordini.admin.v1.ConfigResource.$Properties|null);

                    /** DescribedConfigs errorCode */
                    errorCode?: (number|null);

                    /** DescribedConfigs errorMessage */
                    errorMessage?: (string|null);

                    /** DescribedConfigs entries */
                    entries?: (sordini.admin.v1.ConfigEntry.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribedConfigs. */
                type $Shape = sordini.admin.v1.DescribedConfigs.$Properties;
            }

            /**
             * Properties of a ConfigEntry.
             * @deprecated Use sordini.admin.v1.ConfigEntry.$Properties instead.
             */
            interface IConfigEntry extends sordini.admin.v1.ConfigEntry.$Properties {
            }

            /** Represents a ConfigEntry. */
            class ConfigEntry {

                /**
                 * Constructs a new ConfigEntry.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ConfigEntry.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConfigEntry key. */
                key: string;

                /** ConfigEntry value. */
                value?: (string|null);

                /** ConfigEntry source. */
                source: string;

                /** ConfigEntry documentation. */
                documentation: string;

                /** ConfigEntry type. */
                type: string;

                /** ConfigEntry readOnly. */
                readOnly: boolean;

                /** ConfigEntry synonyms. */
                synonyms: sordini.admin.v1.ConfigSynonym.$Properties[];

                /** ConfigEntry overriddenValue. */
                overriddenValue?: (string|null);

                /**
                 * Creates a new ConfigEntry instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConfigEntry instance
                 */
                static create(properties: sordini.admin.v1.ConfigEntry.$Shape): sordini.admin.v1.ConfigEntry & sordini.admin.v1.ConfigEntry.$Shape;
                static create(properties?: sordini.admin.v1.ConfigEntry.$Properties): sordini.admin.v1.ConfigEntry;

                /**
                 * Encodes the specified ConfigEntry message. Does not implicitly {@link sordini.admin.v1.ConfigEntry.verify|verify} messages.
                 * @param message ConfigEntry message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ConfigEntry.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConfigEntry message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ConfigEntry & sordini.admin.v1.ConfigEntry.$Shape} ConfigEntry
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ConfigEntry & sordini.admin.v1.ConfigEntry.$Shape;
            }

            namespace ConfigEntry {

                /** Properties of a ConfigEntry. */
                interface $Properties {

                    /** ConfigEntry key */
                    key?: (string|null);

                    /** ConfigEntry value */
                    value?: (string|null);

                    /** ConfigEntry source */
                    source?: (string|null);

                    /** ConfigEntry documentation */
                    documentation?: (string|null);

                    /** ConfigEntry type */
                    type?: (string|null);

                    /** ConfigEntry readOnly */
                    readOnly?: (boolean|null);

                    /** ConfigEntry synonyms */
                    synonyms?: (sordini.admin.v1.ConfigSynonym.$Properties[]|null);

                    /** ConfigEntry overriddenValue */
                    overriddenValue?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConfigEntry. */
                type $Shape = sordini.admin.v1.ConfigEntry.$Properties;
            }

            /**
             * Properties of a ConfigSynonym.
             * @deprecated Use sordini.admin.v1.ConfigSynonym.$Properties instead.
             */
            interface IConfigSynonym extends sordini.admin.v1.ConfigSynonym.$Properties {
            }

            /** Represents a ConfigSynonym. */
            class ConfigSynonym {

                /**
                 * Constructs a new ConfigSynonym.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ConfigSynonym.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConfigSynonym key. */
                key: string;

                /** ConfigSynonym value. */
                value: string;

                /** ConfigSynonym source. */
                source: string;

                /**
                 * Creates a new ConfigSynonym instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConfigSynonym instance
                 */
                static create(properties: sordini.admin.v1.ConfigSynonym.$Shape): sordini.admin.v1.ConfigSynonym & sordini.admin.v1.ConfigSynonym.$Shape;
                static create(properties?: sordini.admin.v1.ConfigSynonym.$Properties): sordini.admin.v1.ConfigSynonym;

                /**
                 * Encodes the specified ConfigSynonym message. Does not implicitly {@link sordini.admin.v1.ConfigSynonym.verify|verify} messages.
                 * @param message ConfigSynonym message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ConfigSynonym.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConfigSynonym message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ConfigSynonym & sordini.admin.v1.ConfigSynonym.$Shape} ConfigSynonym
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ConfigSynonym & sordini.admin.v1.ConfigSynonym.$Shape;
            }

            namespace ConfigSynonym {

                /** Properties of a ConfigSynonym. */
                interface $Properties {

                    /** ConfigSynonym key */
                    key?: (string|null);

                    /** ConfigSynonym value */
                    value?: (string|null);

                    /** ConfigSynonym source */
                    source?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConfigSynonym. */
                type $Shape = sordini.admin.v1.ConfigSynonym.$Properties;
            }

            /**
             * Properties of an ElectLeadersRequest.
             * @deprecated Use sordini.admin.v1.ElectLeadersRequest.$Properties instead.
             */
            interface IElectLeadersRequest extends sordini.admin.v1.ElectLeadersRequest.$Properties {
            }

            /** Represents an ElectLeadersRequest. */
            class ElectLeadersRequest {

                /**
                 * Constructs a new ElectLeadersRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ElectLeadersRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ElectLeadersRequest partitions. */
                partitions: sordini.admin.v1.TopicPartition.$Properties[];

                /** ElectLeadersRequest timeoutMs. */
                timeoutMs: number;

                /** ElectLeadersRequest allPartitions. */
                allPartitions: boolean;

                /** ElectLeadersRequest unclean. */
                unclean: boolean;

                /**
                 * Creates a new ElectLeadersRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ElectLeadersRequest instance
                 */
                static create(properties: sordini.admin.v1.ElectLeadersRequest.$Shape): sordini.admin.v1.ElectLeadersRequest & sordini.admin.v1.ElectLeadersRequest.$Shape;
                static create(properties?: sordini.admin.v1.ElectLeadersRequest.$Properties): sordini.admin.v1.ElectLeadersRequest;

                /**
                 * Encodes the specified ElectLeadersRequest message. Does not implicitly {@link sordini.admin.v1.ElectLeadersRequest.verify|verify} messages.
                 * @param message ElectLeadersRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ElectLeadersRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ElectLeadersRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ElectLeadersRequest & sordini.admin.v1.ElectLeadersRequest.$Shape} ElectLeadersRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ElectLeadersRequest & sordini.admin.v1.ElectLeadersRequest.$Shape;
            }

            namespace ElectLeadersRequest {

                /** Properties of an ElectLeadersRequest. */
                interface $Properties {

                    /** ElectLeadersRequest partitions */
                    partitions?: (sordini.admin.v1.TopicPartition.$Properties[]|null);

                    /** ElectLeadersRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** ElectLeadersRequest allPartitions */
                    allPartitions?: (boolean|null);

                    /** ElectLeadersRequest unclean */
                    unclean?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ElectLeadersRequest. */
                type $Shape = sordini.admin.v1.ElectLeadersRequest.$Properties;
            }

            /**
             * Properties of a TopicPartition.
             * @deprecated Use sordini.admin.v1.TopicPartition.$Properties instead.
             */
            interface ITopicPartition extends sordini.admin.v1.TopicPartition.$Properties {
            }

            /** Represents a TopicPartition. */
            class TopicPartition {

                /**
                 * Constructs a new TopicPartition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.TopicPartition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TopicPartition topic. */
                topic: string;

                /** TopicPartition partition. */
                partition: number;

                /**
                 * Creates a new TopicPartition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TopicPartition instance
                 */
                static create(properties: sordini.admin.v1.TopicPartition.$Shape): sordini.admin.v1.TopicPartition & sordini.admin.v1.TopicPartition.$Shape;
                static create(properties?: sordini.admin.v1.TopicPartition.$Properties): sordini.admin.v1.TopicPartition;

                /**
                 * Encodes the specified TopicPartition message. Does not implicitly {@link sordini.admin.v1.TopicPartition.verify|verify} messages.
                 * @param message TopicPartition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.TopicPartition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TopicPartition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.TopicPartition & sordini.admin.v1.TopicPartition.$Shape} TopicPartition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.TopicPartition & sordini.admin.v1.TopicPartition.$Shape;
            }

            namespace TopicPartition {

                /** Properties of a TopicPartition. */
                interface $Properties {

                    /** TopicPartition topic */
                    topic?: (string|null);

                    /** TopicPartition partition */
                    partition?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TopicPartition. */
                type $Shape = sordini.admin.v1.TopicPartition.$Properties;
            }

            /**
             * Properties of an ElectLeadersResponse.
             * @deprecated Use sordini.admin.v1.ElectLeadersResponse.$Properties instead.
             */
            interface IElectLeadersResponse extends sordini.admin.v1.ElectLeadersResponse.$Properties {
            }

            /** Represents an ElectLeadersResponse. */
            class ElectLeadersResponse {

                /**
                 * Constructs a new ElectLeadersResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ElectLeadersResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ElectLeadersResponse results. */
                results: sordini.admin.v1.ElectionResult.$Properties[];

                /**
                 * Creates a new ElectLeadersResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ElectLeadersResponse instance
                 */
                static create(properties: sordini.admin.v1.ElectLeadersResponse.$Shape): sordini.admin.v1.ElectLeadersResponse & sordini.admin.v1.ElectLeadersResponse.$Shape;
                static create(properties?: sordini.admin.v1.ElectLeadersResponse.$Properties): sordini.admin.v1.ElectLeadersResponse;

                /**
                 * Encodes the specified ElectLeadersResponse message. Does not implicitly {@link sordini.admin.v1.ElectLeadersResponse.verify|verify} messages.
                 * @param message ElectLeadersResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ElectLeadersResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ElectLeadersResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ElectLeadersResponse & sordini.admin.v1.ElectLeadersResponse.$Shape} ElectLeadersResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ElectLeadersResponse & sordini.admin.v1.ElectLeadersResponse.$Shape;
            }

            namespace ElectLeadersResponse {

                /** Properties of an ElectLeadersResponse. */
                interface $Properties {

                    /** ElectLeadersResponse results */
                    results?: (sordini.admin.v1.ElectionResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ElectLeadersResponse. */
                type $Shape = sordini.admin.v1.ElectLeadersResponse.$Properties;
            }

            /**
             * Properties of an ElectionResult.
             * @deprecated Use sordini.admin.v1.ElectionResult.$Properties instead.
             */
            interface IElectionResult extends sordini.admin.v1.ElectionResult.$Properties {
            }

            /** Represents an ElectionResult. */
            class ElectionResult {

                /**
                 * Constructs a new ElectionResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ElectionResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ElectionResult topic. */
                topic: string;

                /** ElectionResult partition. */
                partition: number;

                /** ElectionResult errorCode. */
                errorCode: number;

                /** ElectionResult errorMessage. */
                errorMessage: string;

                /** ElectionResult leaderId. */
                leaderId: number;

                /**
                 * Creates a new ElectionResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ElectionResult instance
                 */
                static create(properties: sordini.admin.v1.ElectionResult.$Shape): sordini.admin.v1.ElectionResult & sordini.admin.v1.ElectionResult.$Shape;
                static create(properties?: sordini.admin.v1.ElectionResult.$Properties): sordini.admin.v1.ElectionResult;

                /**
                 * Encodes the specified ElectionResult message. Does not implicitly {@link sordini.admin.v1.ElectionResult.verify|verify} messages.
                 * @param message ElectionResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ElectionResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ElectionResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ElectionResult & sordini.admin.v1.ElectionResult.$Shape} ElectionResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ElectionResult & sordini.admin.v1.ElectionResult.$Shape;
            }

            namespace ElectionResult {

                /** Properties of an ElectionResult. */
                interface $Properties {

                    /** ElectionResult topic */
                    topic?: (string|null);

                    /** ElectionResult partition */
                    partition?: (number|null);

                    /** ElectionResult errorCode */
                    errorCode?: (number|null);

                    /** ElectionResult errorMessage */
                    errorMessage?: (string|null);

                    /** ElectionResult leaderId */
                    leaderId?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ElectionResult. */
                type $Shape = sordini.admin.v1.ElectionResult.$Properties;
            }

            /**
             * Properties of an UnregisterBrokerRequest.
             * @deprecated Use sordini.admin.v1.UnregisterBrokerRequest.$Properties instead.
             */
            interface IUnregisterBrokerRequest extends sordini.admin.v1.UnregisterBrokerRequest.$Properties {
            }

            /** Represents an UnregisterBrokerRequest. */
            class UnregisterBrokerRequest {

                /**
                 * Constructs a new UnregisterBrokerRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.UnregisterBrokerRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** UnregisterBrokerRequest brokerId. */
                brokerId: number;

                /** UnregisterBrokerRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new UnregisterBrokerRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns UnregisterBrokerRequest instance
                 */
                static create(properties: sordini.admin.v1.UnregisterBrokerRequest.$Shape): sordini.admin.v1.UnregisterBrokerRequest & sordini.admin.v1.UnregisterBrokerRequest.$Shape;
                static create(properties?: sordini.admin.v1.UnregisterBrokerRequest.$Properties): sordini.admin.v1.UnregisterBrokerRequest;

                /**
                 * Encodes the specified UnregisterBrokerRequest message. Does not implicitly {@link sordini.admin.v1.UnregisterBrokerRequest.verify|verify} messages.
                 * @param message UnregisterBrokerRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.UnregisterBrokerRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UnregisterBrokerRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.UnregisterBrokerRequest & sordini.admin.v1.UnregisterBrokerRequest.$Shape} UnregisterBrokerRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.UnregisterBrokerRequest & sordini.admin.v1.UnregisterBrokerRequest.$Shape;
            }

            namespace UnregisterBrokerRequest {

                /** Properties of an UnregisterBrokerRequest. */
                interface $Properties {

                    /** UnregisterBrokerRequest brokerId */
                    brokerId?: (number|null);

                    /** UnregisterBrokerRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UnregisterBrokerRequest. */
                type $Shape = sordini.admin.v1.UnregisterBrokerRequest.$Properties;
            }

            /**
             * Properties of an UnregisterBrokerResponse.
             * @deprecated Use sordini.admin.v1.UnregisterBrokerResponse.$Properties instead.
             */
            interface IUnregisterBrokerResponse extends sordini.admin.v1.UnregisterBrokerResponse.$Properties {
            }

            /** Represents an UnregisterBrokerResponse. */
            class UnregisterBrokerResponse {

                /**
                 * Constructs a new UnregisterBrokerResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.UnregisterBrokerResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new UnregisterBrokerResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns UnregisterBrokerResponse instance
                 */
                static create(properties: sordini.admin.v1.UnregisterBrokerResponse.$Shape): sordini.admin.v1.UnregisterBrokerResponse & sordini.admin.v1.UnregisterBrokerResponse.$Shape;
                static create(properties?: sordini.admin.v1.UnregisterBrokerResponse.$Properties): sordini.admin.v1.UnregisterBrokerResponse;

                /**
                 * Encodes the specified UnregisterBrokerResponse message. Does not implicitly {@link sordini.admin.v1.UnregisterBrokerResponse.verify|verify} messages.
                 * @param message UnregisterBrokerResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.UnregisterBrokerResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an UnregisterBrokerResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.UnregisterBrokerResponse & sordini.admin.v1.UnregisterBrokerResponse.$Shape} UnregisterBrokerResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.UnregisterBrokerResponse & sordini.admin.v1.UnregisterBrokerResponse.$Shape;
            }

            namespace UnregisterBrokerResponse {

                /** Properties of an UnregisterBrokerResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an UnregisterBrokerResponse. */
                type $Shape = sordini.admin.v1.UnregisterBrokerResponse.$Properties;
            }

            /**
             * Properties of a FinalizeMetadataVersionRequest.
             * @deprecated Use sordini.admin.v1.FinalizeMetadataVersionRequest.$Properties instead.
             */
            interface IFinalizeMetadataVersionRequest extends sordini.admin.v1.FinalizeMetadataVersionRequest.$Properties {
            }

            /** Represents a FinalizeMetadataVersionRequest. */
            class FinalizeMetadataVersionRequest {

                /**
                 * Constructs a new FinalizeMetadataVersionRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.FinalizeMetadataVersionRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FinalizeMetadataVersionRequest level. */
                level: number;

                /** FinalizeMetadataVersionRequest timeoutMs. */
                timeoutMs: number;

                /** FinalizeMetadataVersionRequest validateOnly. */
                validateOnly: boolean;

                /**
                 * Creates a new FinalizeMetadataVersionRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FinalizeMetadataVersionRequest instance
                 */
                static create(properties: sordini.admin.v1.FinalizeMetadataVersionRequest.$Shape): sordini.admin.v1.FinalizeMetadataVersionRequest & sordini.admin.v1.FinalizeMetadataVersionRequest.$Shape;
                static create(properties?: sordini.admin.v1.FinalizeMetadataVersionRequest.$Properties): sordini.admin.v1.FinalizeMetadataVersionRequest;

                /**
                 * Encodes the specified FinalizeMetadataVersionRequest message. Does not implicitly {@link sordini.admin.v1.FinalizeMetadataVersionRequest.verify|verify} messages.
                 * @param message FinalizeMetadataVersionRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.FinalizeMetadataVersionRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FinalizeMetadataVersionRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.FinalizeMetadataVersionRequest & sordini.admin.v1.FinalizeMetadataVersionRequest.$Shape} FinalizeMetadataVersionRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.FinalizeMetadataVersionRequest & sordini.admin.v1.FinalizeMetadataVersionRequest.$Shape;
            }

            namespace FinalizeMetadataVersionRequest {

                /** Properties of a FinalizeMetadataVersionRequest. */
                interface $Properties {

                    /** FinalizeMetadataVersionRequest level */
                    level?: (number|null);

                    /** FinalizeMetadataVersionRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** FinalizeMetadataVersionRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FinalizeMetadataVersionRequest. */
                type $Shape = sordini.admin.v1.FinalizeMetadataVersionRequest.$Properties;
            }

            /**
             * Properties of a FinalizeMetadataVersionResponse.
             * @deprecated Use sordini.admin.v1.FinalizeMetadataVersionResponse.$Properties instead.
             */
            interface IFinalizeMetadataVersionResponse extends sordini.admin.v1.FinalizeMetadataVersionResponse.$Properties {
            }

            /** Represents a FinalizeMetadataVersionResponse. */
            class FinalizeMetadataVersionResponse {

                /**
                 * Constructs a new FinalizeMetadataVersionResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.FinalizeMetadataVersionResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FinalizeMetadataVersionResponse level. */
                level: number;

                /**
                 * Creates a new FinalizeMetadataVersionResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FinalizeMetadataVersionResponse instance
                 */
                static create(properties: sordini.admin.v1.FinalizeMetadataVersionResponse.$Shape): sordini.admin.v1.FinalizeMetadataVersionResponse & sordini.admin.v1.FinalizeMetadataVersionResponse.$Shape;
                static create(properties?: sordini.admin.v1.FinalizeMetadataVersionResponse.$Properties): sordini.admin.v1.FinalizeMetadataVersionResponse;

                /**
                 * Encodes the specified FinalizeMetadataVersionResponse message. Does not implicitly {@link sordini.admin.v1.FinalizeMetadataVersionResponse.verify|verify} messages.
                 * @param message FinalizeMetadataVersionResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.FinalizeMetadataVersionResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FinalizeMetadataVersionResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.FinalizeMetadataVersionResponse & sordini.admin.v1.FinalizeMetadataVersionResponse.$Shape} FinalizeMetadataVersionResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.FinalizeMetadataVersionResponse & sordini.admin.v1.FinalizeMetadataVersionResponse.$Shape;
            }

            namespace FinalizeMetadataVersionResponse {

                /** Properties of a FinalizeMetadataVersionResponse. */
                interface $Properties {

                    /** FinalizeMetadataVersionResponse level */
                    level?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FinalizeMetadataVersionResponse. */
                type $Shape = sordini.admin.v1.FinalizeMetadataVersionResponse.$Properties;
            }

            /**
             * Properties of a DescribeClusterRequest.
             * @deprecated Use sordini.admin.v1.DescribeClusterRequest.$Properties instead.
             */
            interface IDescribeClusterRequest extends sordini.admin.v1.DescribeClusterRequest.$Properties {
            }

            /** Represents a DescribeClusterRequest. */
            class DescribeClusterRequest {

                /**
                 * Constructs a new DescribeClusterRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeClusterRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new DescribeClusterRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeClusterRequest instance
                 */
                static create(properties: sordini.admin.v1.DescribeClusterRequest.$Shape): sordini.admin.v1.DescribeClusterRequest & sordini.admin.v1.DescribeClusterRequest.$Shape;
                static create(properties?: sordini.admin.v1.DescribeClusterRequest.$Properties): sordini.admin.v1.DescribeClusterRequest;

                /**
                 * Encodes the specified DescribeClusterRequest message. Does not implicitly {@link sordini.admin.v1.DescribeClusterRequest.verify|verify} messages.
                 * @param message DescribeClusterRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeClusterRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeClusterRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeClusterRequest & sordini.admin.v1.DescribeClusterRequest.$Shape} DescribeClusterRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeClusterRequest & sordini.admin.v1.DescribeClusterRequest.$Shape;
            }

            namespace DescribeClusterRequest {

                /** Properties of a DescribeClusterRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeClusterRequest. */
                type $Shape = sordini.admin.v1.DescribeClusterRequest.$Properties;
            }

            /**
             * Properties of a DescribeClusterResponse.
             * @deprecated Use sordini.admin.v1.DescribeClusterResponse.$Properties instead.
             */
            interface IDescribeClusterResponse extends sordini.admin.v1.DescribeClusterResponse.$Properties {
            }

            /** Represents a DescribeClusterResponse. */
            class DescribeClusterResponse {

                /**
                 * Constructs a new DescribeClusterResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeClusterResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeClusterResponse clusterId. */
                clusterId: string;

                /** DescribeClusterResponse controllerId. */
                controllerId: number;

                /** DescribeClusterResponse brokers. */
                brokers: sordini.admin.v1.ClusterBroker.$Properties[];

                /** DescribeClusterResponse metadataVersion. */
                metadataVersion: number;

                /** DescribeClusterResponse offlinePartitions. */
                offlinePartitions?: (number|null);

                /**
                 * Creates a new DescribeClusterResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeClusterResponse instance
                 */
                static create(properties: sordini.admin.v1.DescribeClusterResponse.$Shape): sordini.admin.v1.DescribeClusterResponse & sordini.admin.v1.DescribeClusterResponse.$Shape;
                static create(properties?: sordini.admin.v1.DescribeClusterResponse.$Properties): sordini.admin.v1.DescribeClusterResponse;

                /**
                 * Encodes the specified DescribeClusterResponse message. Does not implicitly {@link sordini.admin.v1.DescribeClusterResponse.verify|verify} messages.
                 * @param message DescribeClusterResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeClusterResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeClusterResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeClusterResponse & sordini.admin.v1.DescribeClusterResponse.$Shape} DescribeClusterResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeClusterResponse & sordini.admin.v1.DescribeClusterResponse.$Shape;
            }

            namespace DescribeClusterResponse {

                /** Properties of a DescribeClusterResponse. */
                interface $Properties {

                    /** DescribeClusterResponse clusterId */
                    clusterId?: (string|null);

                    /** DescribeClusterResponse controllerId */
                    controllerId?: (number|null);

                    /** DescribeClusterResponse brokers */
                    brokers?: (sordini.admin.v1.ClusterBroker.$Properties[]|null);

                    /** DescribeClusterResponse metadataVersion */
                    metadataVersion?: (number|null);

                    /** DescribeClusterResponse offlinePartitions */
                    offlinePartitions?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeClusterResponse. */
                type $Shape = sordini.admin.v1.DescribeClusterResponse.$Properties;
            }

            /**
             * Properties of a ClusterBroker.
             * @deprecated Use sordini.admin.v1.ClusterBroker.$Properties instead.
             */
            interface IClusterBroker extends sordini.admin.v1.ClusterBroker.$Properties {
            }

            /** Represents a ClusterBroker. */
            class ClusterBroker {

                /**
                 * Constructs a new ClusterBroker.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ClusterBroker.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ClusterBroker nodeId. */
                nodeId: number;

                /** ClusterBroker host. */
                host: string;

                /** ClusterBroker port. */
                port: number;

                /** ClusterBroker rack. */
                rack: string;

                /** ClusterBroker fenced. */
                fenced: boolean;

                /** ClusterBroker partitions. */
                partitions: number;

                /** ClusterBroker leaders. */
                leaders: number;

                /** ClusterBroker mode. */
                mode: string;

                /** ClusterBroker hostId. */
                hostId: string;

                /**
                 * Creates a new ClusterBroker instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ClusterBroker instance
                 */
                static create(properties: sordini.admin.v1.ClusterBroker.$Shape): sordini.admin.v1.ClusterBroker & sordini.admin.v1.ClusterBroker.$Shape;
                static create(properties?: sordini.admin.v1.ClusterBroker.$Properties): sordini.admin.v1.ClusterBroker;

                /**
                 * Encodes the specified ClusterBroker message. Does not implicitly {@link sordini.admin.v1.ClusterBroker.verify|verify} messages.
                 * @param message ClusterBroker message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ClusterBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ClusterBroker message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ClusterBroker & sordini.admin.v1.ClusterBroker.$Shape} ClusterBroker
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ClusterBroker & sordini.admin.v1.ClusterBroker.$Shape;
            }

            namespace ClusterBroker {

                /** Properties of a ClusterBroker. */
                interface $Properties {

                    /** ClusterBroker nodeId */
                    nodeId?: (number|null);

                    /** ClusterBroker host */
                    host?: (string|null);

                    /** ClusterBroker port */
                    port?: (number|null);

                    /** ClusterBroker rack */
                    rack?: (string|null);

                    /** ClusterBroker fenced */
                    fenced?: (boolean|null);

                    /** ClusterBroker partitions */
                    partitions?: (number|null);

                    /** ClusterBroker leaders */
                    leaders?: (number|null);

                    /** ClusterBroker mode */
                    mode?: (string|null);

                    /** ClusterBroker hostId */
                    hostId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ClusterBroker. */
                type $Shape = sordini.admin.v1.ClusterBroker.$Properties;
            }

            /**
             * Properties of a DescribeQuorumRequest.
             * @deprecated Use sordini.admin.v1.DescribeQuorumRequest.$Properties instead.
             */
            interface IDescribeQuorumRequest extends sordini.admin.v1.DescribeQuorumRequest.$Properties {
            }

            /** Represents a DescribeQuorumRequest. */
            class DescribeQuorumRequest {

                /**
                 * Constructs a new DescribeQuorumRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeQuorumRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new DescribeQuorumRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeQuorumRequest instance
                 */
                static create(properties: sordini.admin.v1.DescribeQuorumRequest.$Shape): sordini.admin.v1.DescribeQuorumRequest & sordini.admin.v1.DescribeQuorumRequest.$Shape;
                static create(properties?: sordini.admin.v1.DescribeQuorumRequest.$Properties): sordini.admin.v1.DescribeQuorumRequest;

                /**
                 * Encodes the specified DescribeQuorumRequest message. Does not implicitly {@link sordini.admin.v1.DescribeQuorumRequest.verify|verify} messages.
                 * @param message DescribeQuorumRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeQuorumRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeQuorumRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeQuorumRequest & sordini.admin.v1.DescribeQuorumRequest.$Shape} DescribeQuorumRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeQuorumRequest & sordini.admin.v1.DescribeQuorumRequest.$Shape;
            }

            namespace DescribeQuorumRequest {

                /** Properties of a DescribeQuorumRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeQuorumRequest. */
                type $Shape = sordini.admin.v1.DescribeQuorumRequest.$Properties;
            }

            /**
             * Properties of a DescribeQuorumResponse.
             * @deprecated Use sordini.admin.v1.DescribeQuorumResponse.$Properties instead.
             */
            interface IDescribeQuorumResponse extends sordini.admin.v1.DescribeQuorumResponse.$Properties {
            }

            /** Represents a DescribeQuorumResponse. */
            class DescribeQuorumResponse {

                /**
                 * Constructs a new DescribeQuorumResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeQuorumResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeQuorumResponse errorCode. */
                errorCode: number;

                /** DescribeQuorumResponse errorMessage. */
                errorMessage: string;

                /** DescribeQuorumResponse leaderId. */
                leaderId: number;

                /** DescribeQuorumResponse leaderEpoch. */
                leaderEpoch: number;

                /** DescribeQuorumResponse highWatermark. */
                highWatermark: number;

                /** DescribeQuorumResponse voters. */
                voters: sordini.admin.v1.QuorumReplica.$Properties[];

                /** DescribeQuorumResponse observers. */
                observers: sordini.admin.v1.QuorumReplica.$Properties[];

                /** DescribeQuorumResponse configuredVoterCount. */
                configuredVoterCount: number;

                /**
                 * Creates a new DescribeQuorumResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeQuorumResponse instance
                 */
                static create(properties: sordini.admin.v1.DescribeQuorumResponse.$Shape): sordini.admin.v1.DescribeQuorumResponse & sordini.admin.v1.DescribeQuorumResponse.$Shape;
                static create(properties?: sordini.admin.v1.DescribeQuorumResponse.$Properties): sordini.admin.v1.DescribeQuorumResponse;

                /**
                 * Encodes the specified DescribeQuorumResponse message. Does not implicitly {@link sordini.admin.v1.DescribeQuorumResponse.verify|verify} messages.
                 * @param message DescribeQuorumResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeQuorumResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeQuorumResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeQuorumResponse & sordini.admin.v1.DescribeQuorumResponse.$Shape} DescribeQuorumResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeQuorumResponse & sordini.admin.v1.DescribeQuorumResponse.$Shape;
            }

            namespace DescribeQuorumResponse {

                /** Properties of a DescribeQuorumResponse. */
                interface $Properties {

                    /** DescribeQuorumResponse errorCode */
                    errorCode?: (number|null);

                    /** DescribeQuorumResponse errorMessage */
                    errorMessage?: (string|null);

                    /** DescribeQuorumResponse leaderId */
                    leaderId?: (number|null);

                    /** DescribeQuorumResponse leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** DescribeQuorumResponse highWatermark */
                    highWatermark?: (number|null);

                    /** DescribeQuorumResponse voters */
                    voters?: (sordini.admin.v1.QuorumReplica.$Properties[]|null);

                    /** DescribeQuorumResponse observers */
                    observers?: (sordini.admin.v1.QuorumReplica.$Properties[]|null);

                    /** DescribeQuorumResponse configuredVoterCount */
                    configuredVoterCount?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeQuorumResponse. */
                type $Shape = sordini.admin.v1.DescribeQuorumResponse.$Properties;
            }

            /**
             * Properties of a QuorumReplica.
             * @deprecated Use sordini.admin.v1.QuorumReplica.$Properties instead.
             */
            interface IQuorumReplica extends sordini.admin.v1.QuorumReplica.$Properties {
            }

            /** Represents a QuorumReplica. */
            class QuorumReplica {

                /**
                 * Constructs a new QuorumReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.QuorumReplica.$Properties);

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
                endpoint?: (sordini.admin.v1.ControllerEndpoint.$Properties|null);

                /**
                 * Creates a new QuorumReplica instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuorumReplica instance
                 */
                static create(properties: sordini.admin.v1.QuorumReplica.$Shape): sordini.admin.v1.QuorumReplica & sordini.admin.v1.QuorumReplica.$Shape;
                static create(properties?: sordini.admin.v1.QuorumReplica.$Properties): sordini.admin.v1.QuorumReplica;

                /**
                 * Encodes the specified QuorumReplica message. Does not implicitly {@link sordini.admin.v1.QuorumReplica.verify|verify} messages.
                 * @param message QuorumReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.QuorumReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuorumReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.QuorumReplica & sordini.admin.v1.QuorumReplica.$Shape} QuorumReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.QuorumReplica & sordini.admin.v1.QuorumReplica.$Shape;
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
                    endpoint?: (sordini.admin.v1.ControllerEndpoint.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuorumReplica. */
                type $Shape = sordini.admin.v1.QuorumReplica.$Properties;
            }

            /**
             * Properties of a ControllerEndpoint.
             * @deprecated Use sordini.admin.v1.ControllerEndpoint.$Properties instead.
             */
            interface IControllerEndpoint extends sordini.admin.v1.ControllerEndpoint.$Properties {
            }

            /** Represents a ControllerEndpoint. */
            class ControllerEndpoint {

                /**
                 * Constructs a new ControllerEndpoint.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ControllerEndpoint.$Properties);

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
                static create(properties: sordini.admin.v1.ControllerEndpoint.$Shape): sordini.admin.v1.ControllerEndpoint & sordini.admin.v1.ControllerEndpoint.$Shape;
                static create(properties?: sordini.admin.v1.ControllerEndpoint.$Properties): sordini.admin.v1.ControllerEndpoint;

                /**
                 * Encodes the specified ControllerEndpoint message. Does not implicitly {@link sordini.admin.v1.ControllerEndpoint.verify|verify} messages.
                 * @param message ControllerEndpoint message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ControllerEndpoint.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ControllerEndpoint message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ControllerEndpoint & sordini.admin.v1.ControllerEndpoint.$Shape} ControllerEndpoint
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ControllerEndpoint & sordini.admin.v1.ControllerEndpoint.$Shape;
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
                type $Shape = sordini.admin.v1.ControllerEndpoint.$Properties;
            }

            /**
             * Properties of an AddQuorumVoterRequest.
             * @deprecated Use sordini.admin.v1.AddQuorumVoterRequest.$Properties instead.
             */
            interface IAddQuorumVoterRequest extends sordini.admin.v1.AddQuorumVoterRequest.$Properties {
            }

            /** Represents an AddQuorumVoterRequest. */
            class AddQuorumVoterRequest {

                /**
                 * Constructs a new AddQuorumVoterRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AddQuorumVoterRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AddQuorumVoterRequest voter. */
                voter?: (sordini.admin.v1.QuorumVoter.$Properties|null);

                /** AddQuorumVoterRequest timeoutMs. */
                timeoutMs: number;

                /** AddQuorumVoterRequest expectedEndpoints. */
                expectedEndpoints: sordini.admin.v1.ControllerEndpoint.$Properties[];

                /**
                 * Creates a new AddQuorumVoterRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AddQuorumVoterRequest instance
                 */
                static create(properties: sordini.admin.v1.AddQuorumVoterRequest.$Shape): sordini.admin.v1.AddQuorumVoterRequest & sordini.admin.v1.AddQuorumVoterRequest.$Shape;
                static create(properties?: sordini.admin.v1.AddQuorumVoterRequest.$Properties): sordini.admin.v1.AddQuorumVoterRequest;

                /**
                 * Encodes the specified AddQuorumVoterRequest message. Does not implicitly {@link sordini.admin.v1.AddQuorumVoterRequest.verify|verify} messages.
                 * @param message AddQuorumVoterRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AddQuorumVoterRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AddQuorumVoterRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AddQuorumVoterRequest & sordini.admin.v1.AddQuorumVoterRequest.$Shape} AddQuorumVoterRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AddQuorumVoterRequest & sordini.admin.v1.AddQuorumVoterRequest.$Shape;
            }

            namespace AddQuorumVoterRequest {

                /** Properties of an AddQuorumVoterRequest. */
                interface $Properties {

                    /** AddQuorumVoterRequest voter */
                    voter?: (sordini.admin.v1.QuorumVoter.$Properties|null);

                    /** AddQuorumVoterRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** AddQuorumVoterRequest expectedEndpoints */
                    expectedEndpoints?: (sordini.admin.v1.ControllerEndpoint.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AddQuorumVoterRequest. */
                type $Shape = sordini.admin.v1.AddQuorumVoterRequest.$Properties;
            }

            /**
             * Properties of an AddQuorumVoterResponse.
             * @deprecated Use sordini.admin.v1.AddQuorumVoterResponse.$Properties instead.
             */
            interface IAddQuorumVoterResponse extends sordini.admin.v1.AddQuorumVoterResponse.$Properties {
            }

            /** Represents an AddQuorumVoterResponse. */
            class AddQuorumVoterResponse {

                /**
                 * Constructs a new AddQuorumVoterResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AddQuorumVoterResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AddQuorumVoterResponse voters. */
                voters: sordini.admin.v1.QuorumVoter.$Properties[];

                /**
                 * Creates a new AddQuorumVoterResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AddQuorumVoterResponse instance
                 */
                static create(properties: sordini.admin.v1.AddQuorumVoterResponse.$Shape): sordini.admin.v1.AddQuorumVoterResponse & sordini.admin.v1.AddQuorumVoterResponse.$Shape;
                static create(properties?: sordini.admin.v1.AddQuorumVoterResponse.$Properties): sordini.admin.v1.AddQuorumVoterResponse;

                /**
                 * Encodes the specified AddQuorumVoterResponse message. Does not implicitly {@link sordini.admin.v1.AddQuorumVoterResponse.verify|verify} messages.
                 * @param message AddQuorumVoterResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AddQuorumVoterResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AddQuorumVoterResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AddQuorumVoterResponse & sordini.admin.v1.AddQuorumVoterResponse.$Shape} AddQuorumVoterResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AddQuorumVoterResponse & sordini.admin.v1.AddQuorumVoterResponse.$Shape;
            }

            namespace AddQuorumVoterResponse {

                /** Properties of an AddQuorumVoterResponse. */
                interface $Properties {

                    /** AddQuorumVoterResponse voters */
                    voters?: (sordini.admin.v1.QuorumVoter.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AddQuorumVoterResponse. */
                type $Shape = sordini.admin.v1.AddQuorumVoterResponse.$Properties;
            }

            /**
             * Properties of a RemoveQuorumVoterRequest.
             * @deprecated Use sordini.admin.v1.RemoveQuorumVoterRequest.$Properties instead.
             */
            interface IRemoveQuorumVoterRequest extends sordini.admin.v1.RemoveQuorumVoterRequest.$Properties {
            }

            /** Represents a RemoveQuorumVoterRequest. */
            class RemoveQuorumVoterRequest {

                /**
                 * Constructs a new RemoveQuorumVoterRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.RemoveQuorumVoterRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RemoveQuorumVoterRequest voter. */
                voter?: (sordini.admin.v1.QuorumVoter.$Properties|null);

                /** RemoveQuorumVoterRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new RemoveQuorumVoterRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RemoveQuorumVoterRequest instance
                 */
                static create(properties: sordini.admin.v1.RemoveQuorumVoterRequest.$Shape): sordini.admin.v1.RemoveQuorumVoterRequest & sordini.admin.v1.RemoveQuorumVoterRequest.$Shape;
                static create(properties?: sordini.admin.v1.RemoveQuorumVoterRequest.$Properties): sordini.admin.v1.RemoveQuorumVoterRequest;

                /**
                 * Encodes the specified RemoveQuorumVoterRequest message. Does not implicitly {@link sordini.admin.v1.RemoveQuorumVoterRequest.verify|verify} messages.
                 * @param message RemoveQuorumVoterRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.RemoveQuorumVoterRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RemoveQuorumVoterRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.RemoveQuorumVoterRequest & sordini.admin.v1.RemoveQuorumVoterRequest.$Shape} RemoveQuorumVoterRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.RemoveQuorumVoterRequest & sordini.admin.v1.RemoveQuorumVoterRequest.$Shape;
            }

            namespace RemoveQuorumVoterRequest {

                /** Properties of a RemoveQuorumVoterRequest. */
                interface $Properties {

                    /** RemoveQuorumVoterRequest voter */
                    voter?: (sordini.admin.v1.QuorumVoter.$Properties|null);

                    /** RemoveQuorumVoterRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RemoveQuorumVoterRequest. */
                type $Shape = sordini.admin.v1.RemoveQuorumVoterRequest.$Properties;
            }

            /**
             * Properties of a RemoveQuorumVoterResponse.
             * @deprecated Use sordini.admin.v1.RemoveQuorumVoterResponse.$Properties instead.
             */
            interface IRemoveQuorumVoterResponse extends sordini.admin.v1.RemoveQuorumVoterResponse.$Properties {
            }

            /** Represents a RemoveQuorumVoterResponse. */
            class RemoveQuorumVoterResponse {

                /**
                 * Constructs a new RemoveQuorumVoterResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.RemoveQuorumVoterResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** RemoveQuorumVoterResponse voters. */
                voters: sordini.admin.v1.QuorumVoter.$Properties[];

                /**
                 * Creates a new RemoveQuorumVoterResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RemoveQuorumVoterResponse instance
                 */
                static create(properties: sordini.admin.v1.RemoveQuorumVoterResponse.$Shape): sordini.admin.v1.RemoveQuorumVoterResponse & sordini.admin.v1.RemoveQuorumVoterResponse.$Shape;
                static create(properties?: sordini.admin.v1.RemoveQuorumVoterResponse.$Properties): sordini.admin.v1.RemoveQuorumVoterResponse;

                /**
                 * Encodes the specified RemoveQuorumVoterResponse message. Does not implicitly {@link sordini.admin.v1.RemoveQuorumVoterResponse.verify|verify} messages.
                 * @param message RemoveQuorumVoterResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.RemoveQuorumVoterResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RemoveQuorumVoterResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.RemoveQuorumVoterResponse & sordini.admin.v1.RemoveQuorumVoterResponse.$Shape} RemoveQuorumVoterResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.RemoveQuorumVoterResponse & sordini.admin.v1.RemoveQuorumVoterResponse.$Shape;
            }

            namespace RemoveQuorumVoterResponse {

                /** Properties of a RemoveQuorumVoterResponse. */
                interface $Properties {

                    /** RemoveQuorumVoterResponse voters */
                    voters?: (sordini.admin.v1.QuorumVoter.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RemoveQuorumVoterResponse. */
                type $Shape = sordini.admin.v1.RemoveQuorumVoterResponse.$Properties;
            }

            /**
             * Properties of a QuorumVoter.
             * @deprecated Use sordini.admin.v1.QuorumVoter.$Properties instead.
             */
            interface IQuorumVoter extends sordini.admin.v1.QuorumVoter.$Properties {
            }

            /** Represents a QuorumVoter. */
            class QuorumVoter {

                /**
                 * Constructs a new QuorumVoter.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.QuorumVoter.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuorumVoter nodeId. */
                nodeId: number;

                /** QuorumVoter directoryId. */
                directoryId: string;

                /**
                 * Creates a new QuorumVoter instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuorumVoter instance
                 */
                static create(properties: sordini.admin.v1.QuorumVoter.$Shape): sordini.admin.v1.QuorumVoter & sordini.admin.v1.QuorumVoter.$Shape;
                static create(properties?: sordini.admin.v1.QuorumVoter.$Properties): sordini.admin.v1.QuorumVoter;

                /**
                 * Encodes the specified QuorumVoter message. Does not implicitly {@link sordini.admin.v1.QuorumVoter.verify|verify} messages.
                 * @param message QuorumVoter message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.QuorumVoter.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuorumVoter message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.QuorumVoter & sordini.admin.v1.QuorumVoter.$Shape} QuorumVoter
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.QuorumVoter & sordini.admin.v1.QuorumVoter.$Shape;
            }

            namespace QuorumVoter {

                /** Properties of a QuorumVoter. */
                interface $Properties {

                    /** QuorumVoter nodeId */
                    nodeId?: (number|null);

                    /** QuorumVoter directoryId */
                    directoryId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuorumVoter. */
                type $Shape = sordini.admin.v1.QuorumVoter.$Properties;
            }

            /**
             * Properties of a DescribeLogDirsRequest.
             * @deprecated Use sordini.admin.v1.DescribeLogDirsRequest.$Properties instead.
             */
            interface IDescribeLogDirsRequest extends sordini.admin.v1.DescribeLogDirsRequest.$Properties {
            }

            /** Represents a DescribeLogDirsRequest. */
            class DescribeLogDirsRequest {

                /**
                 * Constructs a new DescribeLogDirsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeLogDirsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new DescribeLogDirsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeLogDirsRequest instance
                 */
                static create(properties: sordini.admin.v1.DescribeLogDirsRequest.$Shape): sordini.admin.v1.DescribeLogDirsRequest & sordini.admin.v1.DescribeLogDirsRequest.$Shape;
                static create(properties?: sordini.admin.v1.DescribeLogDirsRequest.$Properties): sordini.admin.v1.DescribeLogDirsRequest;

                /**
                 * Encodes the specified DescribeLogDirsRequest message. Does not implicitly {@link sordini.admin.v1.DescribeLogDirsRequest.verify|verify} messages.
                 * @param message DescribeLogDirsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeLogDirsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeLogDirsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeLogDirsRequest & sordini.admin.v1.DescribeLogDirsRequest.$Shape} DescribeLogDirsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeLogDirsRequest & sordini.admin.v1.DescribeLogDirsRequest.$Shape;
            }

            namespace DescribeLogDirsRequest {

                /** Properties of a DescribeLogDirsRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeLogDirsRequest. */
                type $Shape = sordini.admin.v1.DescribeLogDirsRequest.$Properties;
            }

            /**
             * Properties of a DescribeLogDirsResponse.
             * @deprecated Use sordini.admin.v1.DescribeLogDirsResponse.$Properties instead.
             */
            interface IDescribeLogDirsResponse extends sordini.admin.v1.DescribeLogDirsResponse.$Properties {
            }

            /** Represents a DescribeLogDirsResponse. */
            class DescribeLogDirsResponse {

                /**
                 * Constructs a new DescribeLogDirsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeLogDirsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeLogDirsResponse logDirs. */
                logDirs: sordini.admin.v1.LogDir.$Properties[];

                /**
                 * Creates a new DescribeLogDirsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeLogDirsResponse instance
                 */
                static create(properties: sordini.admin.v1.DescribeLogDirsResponse.$Shape): sordini.admin.v1.DescribeLogDirsResponse & sordini.admin.v1.DescribeLogDirsResponse.$Shape;
                static create(properties?: sordini.admin.v1.DescribeLogDirsResponse.$Properties): sordini.admin.v1.DescribeLogDirsResponse;

                /**
                 * Encodes the specified DescribeLogDirsResponse message. Does not implicitly {@link sordini.admin.v1.DescribeLogDirsResponse.verify|verify} messages.
                 * @param message DescribeLogDirsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeLogDirsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeLogDirsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeLogDirsResponse & sordini.admin.v1.DescribeLogDirsResponse.$Shape} DescribeLogDirsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeLogDirsResponse & sordini.admin.v1.DescribeLogDirsResponse.$Shape;
            }

            namespace DescribeLogDirsResponse {

                /** Properties of a DescribeLogDirsResponse. */
                interface $Properties {

                    /** DescribeLogDirsResponse logDirs */
                    logDirs?: (sordini.admin.v1.LogDir.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeLogDirsResponse. */
                type $Shape = sordini.admin.v1.DescribeLogDirsResponse.$Properties;
            }

            /**
             * Properties of a LogDir.
             * @deprecated Use sordini.admin.v1.LogDir.$Properties instead.
             */
            interface ILogDir extends sordini.admin.v1.LogDir.$Properties {
            }

            /** Represents a LogDir. */
            class LogDir {

                /**
                 * Constructs a new LogDir.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.LogDir.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogDir path. */
                path: string;

                /** LogDir online. */
                online: boolean;

                /** LogDir replicas. */
                replicas: sordini.admin.v1.LogDirReplica.$Properties[];

                /** LogDir totalBytes. */
                totalBytes: number;

                /** LogDir usableBytes. */
                usableBytes: number;

                /**
                 * Creates a new LogDir instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogDir instance
                 */
                static create(properties: sordini.admin.v1.LogDir.$Shape): sordini.admin.v1.LogDir & sordini.admin.v1.LogDir.$Shape;
                static create(properties?: sordini.admin.v1.LogDir.$Properties): sordini.admin.v1.LogDir;

                /**
                 * Encodes the specified LogDir message. Does not implicitly {@link sordini.admin.v1.LogDir.verify|verify} messages.
                 * @param message LogDir message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.LogDir.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogDir message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.LogDir & sordini.admin.v1.LogDir.$Shape} LogDir
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.LogDir & sordini.admin.v1.LogDir.$Shape;
            }

            namespace LogDir {

                /** Properties of a LogDir. */
                interface $Properties {

                    /** LogDir path */
                    path?: (string|null);

                    /** LogDir online */
                    online?: (boolean|null);

                    /** LogDir replicas */
                    replicas?: (sordini.admin.v1.LogDirReplica.$Properties[]|null);

                    /** LogDir totalBytes */
                    totalBytes?: (number|null);

                    /** LogDir usableBytes */
                    usableBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogDir. */
                type $Shape = sordini.admin.v1.LogDir.$Properties;
            }

            /**
             * Properties of a LogDirReplica.
             * @deprecated Use sordini.admin.v1.LogDirReplica.$Properties instead.
             */
            interface ILogDirReplica extends sordini.admin.v1.LogDirReplica.$Properties {
            }

            /** Represents a LogDirReplica. */
            class LogDirReplica {

                /**
                 * Constructs a new LogDirReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.LogDirReplica.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LogDirReplica topic. */
                topic: string;

                /** LogDirReplica partition. */
                partition: number;

                /** LogDirReplica sizeBytes. */
                sizeBytes: number;

                /**
                 * Creates a new LogDirReplica instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LogDirReplica instance
                 */
                static create(properties: sordini.admin.v1.LogDirReplica.$Shape): sordini.admin.v1.LogDirReplica & sordini.admin.v1.LogDirReplica.$Shape;
                static create(properties?: sordini.admin.v1.LogDirReplica.$Properties): sordini.admin.v1.LogDirReplica;

                /**
                 * Encodes the specified LogDirReplica message. Does not implicitly {@link sordini.admin.v1.LogDirReplica.verify|verify} messages.
                 * @param message LogDirReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.LogDirReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LogDirReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.LogDirReplica & sordini.admin.v1.LogDirReplica.$Shape} LogDirReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.LogDirReplica & sordini.admin.v1.LogDirReplica.$Shape;
            }

            namespace LogDirReplica {

                /** Properties of a LogDirReplica. */
                interface $Properties {

                    /** LogDirReplica topic */
                    topic?: (string|null);

                    /** LogDirReplica partition */
                    partition?: (number|null);

                    /** LogDirReplica sizeBytes */
                    sizeBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LogDirReplica. */
                type $Shape = sordini.admin.v1.LogDirReplica.$Properties;
            }

            /**
             * Properties of a ListGroupsRequest.
             * @deprecated Use sordini.admin.v1.ListGroupsRequest.$Properties instead.
             */
            interface IListGroupsRequest extends sordini.admin.v1.ListGroupsRequest.$Properties {
            }

            /** Represents a ListGroupsRequest. */
            class ListGroupsRequest {

                /**
                 * Constructs a new ListGroupsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ListGroupsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListGroupsRequest partitions. */
                partitions: number[];

                /**
                 * Creates a new ListGroupsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListGroupsRequest instance
                 */
                static create(properties: sordini.admin.v1.ListGroupsRequest.$Shape): sordini.admin.v1.ListGroupsRequest & sordini.admin.v1.ListGroupsRequest.$Shape;
                static create(properties?: sordini.admin.v1.ListGroupsRequest.$Properties): sordini.admin.v1.ListGroupsRequest;

                /**
                 * Encodes the specified ListGroupsRequest message. Does not implicitly {@link sordini.admin.v1.ListGroupsRequest.verify|verify} messages.
                 * @param message ListGroupsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ListGroupsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListGroupsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ListGroupsRequest & sordini.admin.v1.ListGroupsRequest.$Shape} ListGroupsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ListGroupsRequest & sordini.admin.v1.ListGroupsRequest.$Shape;
            }

            namespace ListGroupsRequest {

                /** Properties of a ListGroupsRequest. */
                interface $Properties {

                    /** ListGroupsRequest partitions */
                    partitions?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListGroupsRequest. */
                type $Shape = sordini.admin.v1.ListGroupsRequest.$Properties;
            }

            /**
             * Properties of a ListGroupsResponse.
             * @deprecated Use sordini.admin.v1.ListGroupsResponse.$Properties instead.
             */
            interface IListGroupsResponse extends sordini.admin.v1.ListGroupsResponse.$Properties {
            }

            /** Represents a ListGroupsResponse. */
            class ListGroupsResponse {

                /**
                 * Constructs a new ListGroupsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ListGroupsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListGroupsResponse partitions. */
                partitions: sordini.admin.v1.PartitionGroups.$Properties[];

                /**
                 * Creates a new ListGroupsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListGroupsResponse instance
                 */
                static create(properties: sordini.admin.v1.ListGroupsResponse.$Shape): sordini.admin.v1.ListGroupsResponse & sordini.admin.v1.ListGroupsResponse.$Shape;
                static create(properties?: sordini.admin.v1.ListGroupsResponse.$Properties): sordini.admin.v1.ListGroupsResponse;

                /**
                 * Encodes the specified ListGroupsResponse message. Does not implicitly {@link sordini.admin.v1.ListGroupsResponse.verify|verify} messages.
                 * @param message ListGroupsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ListGroupsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListGroupsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ListGroupsResponse & sordini.admin.v1.ListGroupsResponse.$Shape} ListGroupsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ListGroupsResponse & sordini.admin.v1.ListGroupsResponse.$Shape;
            }

            namespace ListGroupsResponse {

                /** Properties of a ListGroupsResponse. */
                interface $Properties {

                    /** ListGroupsResponse partitions */
                    partitions?: (sordini.admin.v1.PartitionGroups.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListGroupsResponse. */
                type $Shape = sordini.admin.v1.ListGroupsResponse.$Properties;
            }

            /**
             * Properties of a PartitionGroups.
             * @deprecated Use sordini.admin.v1.PartitionGroups.$Properties instead.
             */
            interface IPartitionGroups extends sordini.admin.v1.PartitionGroups.$Properties {
            }

            /** Represents a PartitionGroups. */
            class PartitionGroups {

                /**
                 * Constructs a new PartitionGroups.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.PartitionGroups.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PartitionGroups errorCode. */
                errorCode: number;

                /** PartitionGroups errorMessage. */
                errorMessage: string;

                /** PartitionGroups groups. */
                groups: sordini.admin.v1.ListedGroup.$Properties[];

                /**
                 * Creates a new PartitionGroups instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PartitionGroups instance
                 */
                static create(properties: sordini.admin.v1.PartitionGroups.$Shape): sordini.admin.v1.PartitionGroups & sordini.admin.v1.PartitionGroups.$Shape;
                static create(properties?: sordini.admin.v1.PartitionGroups.$Properties): sordini.admin.v1.PartitionGroups;

                /**
                 * Encodes the specified PartitionGroups message. Does not implicitly {@link sordini.admin.v1.PartitionGroups.verify|verify} messages.
                 * @param message PartitionGroups message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.PartitionGroups.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PartitionGroups message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.PartitionGroups & sordini.admin.v1.PartitionGroups.$Shape} PartitionGroups
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.PartitionGroups & sordini.admin.v1.PartitionGroups.$Shape;
            }

            namespace PartitionGroups {

                /** Properties of a PartitionGroups. */
                interface $Properties {

                    /** PartitionGroups errorCode */
                    errorCode?: (number|null);

                    /** PartitionGroups errorMessage */
                    errorMessage?: (string|null);

                    /** PartitionGroups groups */
                    groups?: (sordini.admin.v1.ListedGroup.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PartitionGroups. */
                type $Shape = sordini.admin.v1.PartitionGroups.$Properties;
            }

            /**
             * Properties of a ListedGroup.
             * @deprecated Use sordini.admin.v1.ListedGroup.$Properties instead.
             */
            interface IListedGroup extends sordini.admin.v1.ListedGroup.$Properties {
            }

            /** Represents a ListedGroup. */
            class ListedGroup {

                /**
                 * Constructs a new ListedGroup.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.ListedGroup.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListedGroup groupId. */
                groupId: string;

                /** ListedGroup type. */
                type: string;

                /** ListedGroup state. */
                state: string;

                /** ListedGroup protocolType. */
                protocolType: string;

                /**
                 * Creates a new ListedGroup instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListedGroup instance
                 */
                static create(properties: sordini.admin.v1.ListedGroup.$Shape): sordini.admin.v1.ListedGroup & sordini.admin.v1.ListedGroup.$Shape;
                static create(properties?: sordini.admin.v1.ListedGroup.$Properties): sordini.admin.v1.ListedGroup;

                /**
                 * Encodes the specified ListedGroup message. Does not implicitly {@link sordini.admin.v1.ListedGroup.verify|verify} messages.
                 * @param message ListedGroup message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.ListedGroup.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListedGroup message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.ListedGroup & sordini.admin.v1.ListedGroup.$Shape} ListedGroup
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.ListedGroup & sordini.admin.v1.ListedGroup.$Shape;
            }

            namespace ListedGroup {

                /** Properties of a ListedGroup. */
                interface $Properties {

                    /** ListedGroup groupId */
                    groupId?: (string|null);

                    /** ListedGroup type */
                    type?: (string|null);

                    /** ListedGroup state */
                    state?: (string|null);

                    /** ListedGroup protocolType */
                    protocolType?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListedGroup. */
                type $Shape = sordini.admin.v1.ListedGroup.$Properties;
            }

            /**
             * Properties of a DescribeGroupRequest.
             * @deprecated Use sordini.admin.v1.DescribeGroupRequest.$Properties instead.
             */
            interface IDescribeGroupRequest extends sordini.admin.v1.DescribeGroupRequest.$Properties {
            }

            /** Represents a DescribeGroupRequest. */
            class DescribeGroupRequest {

                /**
                 * Constructs a new DescribeGroupRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeGroupRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeGroupRequest groupId. */
                groupId: string;

                /**
                 * Creates a new DescribeGroupRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeGroupRequest instance
                 */
                static create(properties: sordini.admin.v1.DescribeGroupRequest.$Shape): sordini.admin.v1.DescribeGroupRequest & sordini.admin.v1.DescribeGroupRequest.$Shape;
                static create(properties?: sordini.admin.v1.DescribeGroupRequest.$Properties): sordini.admin.v1.DescribeGroupRequest;

                /**
                 * Encodes the specified DescribeGroupRequest message. Does not implicitly {@link sordini.admin.v1.DescribeGroupRequest.verify|verify} messages.
                 * @param message DescribeGroupRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeGroupRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeGroupRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeGroupRequest & sordini.admin.v1.DescribeGroupRequest.$Shape} DescribeGroupRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeGroupRequest & sordini.admin.v1.DescribeGroupRequest.$Shape;
            }

            namespace DescribeGroupRequest {

                /** Properties of a DescribeGroupRequest. */
                interface $Properties {

                    /** DescribeGroupRequest groupId */
                    groupId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeGroupRequest. */
                type $Shape = sordini.admin.v1.DescribeGroupRequest.$Properties;
            }

            /**
             * Properties of a DescribeGroupResponse.
             * @deprecated Use sordini.admin.v1.DescribeGroupResponse.$Properties instead.
             */
            interface IDescribeGroupResponse extends sordini.admin.v1.DescribeGroupResponse.$Properties {
            }

            /** Represents a DescribeGroupResponse. */
            class DescribeGroupResponse {

                /**
                 * Constructs a new DescribeGroupResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DescribeGroupResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeGroupResponse errorCode. */
                errorCode: number;

                /** DescribeGroupResponse errorMessage. */
                errorMessage: string;

                /** DescribeGroupResponse type. */
                type: string;

                /** DescribeGroupResponse state. */
                state: string;

                /** DescribeGroupResponse protocolType. */
                protocolType: string;

                /** DescribeGroupResponse assignor. */
                assignor: string;

                /** DescribeGroupResponse members. */
                members: sordini.admin.v1.GroupMember.$Properties[];

                /** DescribeGroupResponse epoch. */
                epoch?: (number|null);

                /** DescribeGroupResponse assignmentEpoch. */
                assignmentEpoch?: (number|null);

                /**
                 * Creates a new DescribeGroupResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeGroupResponse instance
                 */
                static create(properties: sordini.admin.v1.DescribeGroupResponse.$Shape): sordini.admin.v1.DescribeGroupResponse & sordini.admin.v1.DescribeGroupResponse.$Shape;
                static create(properties?: sordini.admin.v1.DescribeGroupResponse.$Properties): sordini.admin.v1.DescribeGroupResponse;

                /**
                 * Encodes the specified DescribeGroupResponse message. Does not implicitly {@link sordini.admin.v1.DescribeGroupResponse.verify|verify} messages.
                 * @param message DescribeGroupResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DescribeGroupResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeGroupResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DescribeGroupResponse & sordini.admin.v1.DescribeGroupResponse.$Shape} DescribeGroupResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DescribeGroupResponse & sordini.admin.v1.DescribeGroupResponse.$Shape;
            }

            namespace DescribeGroupResponse {

                /** Properties of a DescribeGroupResponse. */
                interface $Properties {

                    /** DescribeGroupResponse errorCode */
                    errorCode?: (number|null);

                    /** DescribeGroupResponse errorMessage */
                    errorMessage?: (string|null);

                    /** DescribeGroupResponse type */
                    type?: (string|null);

                    /** DescribeGroupResponse state */
                    state?: (string|null);

                    /** DescribeGroupResponse protocolType */
                    protocolType?: (string|null);

                    /** DescribeGroupResponse assignor */
                    assignor?: (string|null);

                    /** DescribeGroupResponse members */
                    members?: (sordini.admin.v1.GroupMember.$Properties[]|null);

                    /** DescribeGroupResponse epoch */
                    epoch?: (number|null);

                    /** DescribeGroupResponse assignmentEpoch */
                    assignmentEpoch?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeGroupResponse. */
                type $Shape = sordini.admin.v1.DescribeGroupResponse.$Properties;
            }

            /**
             * Properties of a GroupMember.
             * @deprecated Use sordini.admin.v1.GroupMember.$Properties instead.
             */
            interface IGroupMember extends sordini.admin.v1.GroupMember.$Properties {
            }

            /** Represents a GroupMember. */
            class GroupMember {

                /**
                 * Constructs a new GroupMember.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.GroupMember.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GroupMember memberId. */
                memberId: string;

                /** GroupMember instanceId. */
                instanceId: string;

                /** GroupMember clientId. */
                clientId: string;

                /** GroupMember host. */
                host: string;

                /** GroupMember assignment. */
                assignment: sordini.admin.v1.AssignedTopic.$Properties[];

                /** GroupMember targetAssignment. */
                targetAssignment: sordini.admin.v1.AssignedTopic.$Properties[];

                /** GroupMember epoch. */
                epoch?: (number|null);

                /** GroupMember usesClassicProtocol. */
                usesClassicProtocol: boolean;

                /**
                 * Creates a new GroupMember instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns GroupMember instance
                 */
                static create(properties: sordini.admin.v1.GroupMember.$Shape): sordini.admin.v1.GroupMember & sordini.admin.v1.GroupMember.$Shape;
                static create(properties?: sordini.admin.v1.GroupMember.$Properties): sordini.admin.v1.GroupMember;

                /**
                 * Encodes the specified GroupMember message. Does not implicitly {@link sordini.admin.v1.GroupMember.verify|verify} messages.
                 * @param message GroupMember message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.GroupMember.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GroupMember message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.GroupMember & sordini.admin.v1.GroupMember.$Shape} GroupMember
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.GroupMember & sordini.admin.v1.GroupMember.$Shape;
            }

            namespace GroupMember {

                /** Properties of a GroupMember. */
                interface $Properties {

                    /** GroupMember memberId */
                    memberId?: (string|null);

                    /** GroupMember instanceId */
                    instanceId?: (string|null);

                    /** GroupMember clientId */
                    clientId?: (string|null);

                    /** GroupMember host */
                    host?: (string|null);

                    /** GroupMember assignment */
                    assignment?: (sordini.admin.v1.AssignedTopic.$Properties[]|null);

                    /** GroupMember targetAssignment */
                    targetAssignment?: (sordini.admin.v1.AssignedTopic.$Properties[]|null);

                    /** GroupMember epoch */
                    epoch?: (number|null);

                    /** GroupMember usesClassicProtocol */
                    usesClassicProtocol?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GroupMember. */
                type $Shape = sordini.admin.v1.GroupMember.$Properties;
            }

            /**
             * Properties of an AssignedTopic.
             * @deprecated Use sordini.admin.v1.AssignedTopic.$Properties instead.
             */
            interface IAssignedTopic extends sordini.admin.v1.AssignedTopic.$Properties {
            }

            /** Represents an AssignedTopic. */
            class AssignedTopic {

                /**
                 * Constructs a new AssignedTopic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AssignedTopic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AssignedTopic topic. */
                topic: string;

                /** AssignedTopic partitions. */
                partitions: number[];

                /**
                 * Creates a new AssignedTopic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AssignedTopic instance
                 */
                static create(properties: sordini.admin.v1.AssignedTopic.$Shape): sordini.admin.v1.AssignedTopic & sordini.admin.v1.AssignedTopic.$Shape;
                static create(properties?: sordini.admin.v1.AssignedTopic.$Properties): sordini.admin.v1.AssignedTopic;

                /**
                 * Encodes the specified AssignedTopic message. Does not implicitly {@link sordini.admin.v1.AssignedTopic.verify|verify} messages.
                 * @param message AssignedTopic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AssignedTopic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AssignedTopic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AssignedTopic & sordini.admin.v1.AssignedTopic.$Shape} AssignedTopic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AssignedTopic & sordini.admin.v1.AssignedTopic.$Shape;
            }

            namespace AssignedTopic {

                /** Properties of an AssignedTopic. */
                interface $Properties {

                    /** AssignedTopic topic */
                    topic?: (string|null);

                    /** AssignedTopic partitions */
                    partitions?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AssignedTopic. */
                type $Shape = sordini.admin.v1.AssignedTopic.$Properties;
            }

            /**
             * Properties of a DeleteGroupRequest.
             * @deprecated Use sordini.admin.v1.DeleteGroupRequest.$Properties instead.
             */
            interface IDeleteGroupRequest extends sordini.admin.v1.DeleteGroupRequest.$Properties {
            }

            /** Represents a DeleteGroupRequest. */
            class DeleteGroupRequest {

                /**
                 * Constructs a new DeleteGroupRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeleteGroupRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteGroupRequest groupId. */
                groupId: string;

                /**
                 * Creates a new DeleteGroupRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteGroupRequest instance
                 */
                static create(properties: sordini.admin.v1.DeleteGroupRequest.$Shape): sordini.admin.v1.DeleteGroupRequest & sordini.admin.v1.DeleteGroupRequest.$Shape;
                static create(properties?: sordini.admin.v1.DeleteGroupRequest.$Properties): sordini.admin.v1.DeleteGroupRequest;

                /**
                 * Encodes the specified DeleteGroupRequest message. Does not implicitly {@link sordini.admin.v1.DeleteGroupRequest.verify|verify} messages.
                 * @param message DeleteGroupRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeleteGroupRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteGroupRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeleteGroupRequest & sordini.admin.v1.DeleteGroupRequest.$Shape} DeleteGroupRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeleteGroupRequest & sordini.admin.v1.DeleteGroupRequest.$Shape;
            }

            namespace DeleteGroupRequest {

                /** Properties of a DeleteGroupRequest. */
                interface $Properties {

                    /** DeleteGroupRequest groupId */
                    groupId?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteGroupRequest. */
                type $Shape = sordini.admin.v1.DeleteGroupRequest.$Properties;
            }

            /**
             * Properties of a DeleteGroupResponse.
             * @deprecated Use sordini.admin.v1.DeleteGroupResponse.$Properties instead.
             */
            interface IDeleteGroupResponse extends sordini.admin.v1.DeleteGroupResponse.$Properties {
            }

            /** Represents a DeleteGroupResponse. */
            class DeleteGroupResponse {

                /**
                 * Constructs a new DeleteGroupResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeleteGroupResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteGroupResponse errorCode. */
                errorCode: number;

                /** DeleteGroupResponse errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new DeleteGroupResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteGroupResponse instance
                 */
                static create(properties: sordini.admin.v1.DeleteGroupResponse.$Shape): sordini.admin.v1.DeleteGroupResponse & sordini.admin.v1.DeleteGroupResponse.$Shape;
                static create(properties?: sordini.admin.v1.DeleteGroupResponse.$Properties): sordini.admin.v1.DeleteGroupResponse;

                /**
                 * Encodes the specified DeleteGroupResponse message. Does not implicitly {@link sordini.admin.v1.DeleteGroupResponse.verify|verify} messages.
                 * @param message DeleteGroupResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeleteGroupResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteGroupResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeleteGroupResponse & sordini.admin.v1.DeleteGroupResponse.$Shape} DeleteGroupResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeleteGroupResponse & sordini.admin.v1.DeleteGroupResponse.$Shape;
            }

            namespace DeleteGroupResponse {

                /** Properties of a DeleteGroupResponse. */
                interface $Properties {

                    /** DeleteGroupResponse errorCode */
                    errorCode?: (number|null);

                    /** DeleteGroupResponse errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteGroupResponse. */
                type $Shape = sordini.admin.v1.DeleteGroupResponse.$Properties;
            }

            /**
             * Properties of an AlterGroupOffsetsRequest.
             * @deprecated Use sordini.admin.v1.AlterGroupOffsetsRequest.$Properties instead.
             */
            interface IAlterGroupOffsetsRequest extends sordini.admin.v1.AlterGroupOffsetsRequest.$Properties {
            }

            /** Represents an AlterGroupOffsetsRequest. */
            class AlterGroupOffsetsRequest {

                /**
                 * Constructs a new AlterGroupOffsetsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AlterGroupOffsetsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterGroupOffsetsRequest groupId. */
                groupId: string;

                /** AlterGroupOffsetsRequest offsets. */
                offsets: sordini.admin.v1.GroupOffset.$Properties[];

                /**
                 * Creates a new AlterGroupOffsetsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterGroupOffsetsRequest instance
                 */
                static create(properties: sordini.admin.v1.AlterGroupOffsetsRequest.$Shape): sordini.admin.v1.AlterGroupOffsetsRequest & sordini.admin.v1.AlterGroupOffsetsRequest.$Shape;
                static create(properties?: sordini.admin.v1.AlterGroupOffsetsRequest.$Properties): sordini.admin.v1.AlterGroupOffsetsRequest;

                /**
                 * Encodes the specified AlterGroupOffsetsRequest message. Does not implicitly {@link sordini.admin.v1.AlterGroupOffsetsRequest.verify|verify} messages.
                 * @param message AlterGroupOffsetsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AlterGroupOffsetsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterGroupOffsetsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AlterGroupOffsetsRequest & sordini.admin.v1.AlterGroupOffsetsRequest.$Shape} AlterGroupOffsetsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AlterGroupOffsetsRequest & sordini.admin.v1.AlterGroupOffsetsRequest.$Shape;
            }

            namespace AlterGroupOffsetsRequest {

                /** Properties of an AlterGroupOffsetsRequest. */
                interface $Properties {

                    /** AlterGroupOffsetsRequest groupId */
                    groupId?: (string|null);

                    /** AlterGroupOffsetsRequest offsets */
                    offsets?: (sordini.admin.v1.GroupOffset.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterGroupOffsetsRequest. */
                type $Shape = sordini.admin.v1.AlterGroupOffsetsRequest.$Properties;
            }

            /**
             * Properties of a GroupOffset.
             * @deprecated Use sordini.admin.v1.GroupOffset.$Properties instead.
             */
            interface IGroupOffset extends sordini.admin.v1.GroupOffset.$Properties {
            }

            /** Represents a GroupOffset. */
            class GroupOffset {

                /**
                 * Constructs a new GroupOffset.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.GroupOffset.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GroupOffset topic. */
                topic: string;

                /** GroupOffset partition. */
                partition: number;

                /** GroupOffset offset. */
                offset: number;

                /**
                 * Creates a new GroupOffset instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns GroupOffset instance
                 */
                static create(properties: sordini.admin.v1.GroupOffset.$Shape): sordini.admin.v1.GroupOffset & sordini.admin.v1.GroupOffset.$Shape;
                static create(properties?: sordini.admin.v1.GroupOffset.$Properties): sordini.admin.v1.GroupOffset;

                /**
                 * Encodes the specified GroupOffset message. Does not implicitly {@link sordini.admin.v1.GroupOffset.verify|verify} messages.
                 * @param message GroupOffset message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.GroupOffset.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GroupOffset message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.GroupOffset & sordini.admin.v1.GroupOffset.$Shape} GroupOffset
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.GroupOffset & sordini.admin.v1.GroupOffset.$Shape;
            }

            namespace GroupOffset {

                /** Properties of a GroupOffset. */
                interface $Properties {

                    /** GroupOffset topic */
                    topic?: (string|null);

                    /** GroupOffset partition */
                    partition?: (number|null);

                    /** GroupOffset offset */
                    offset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GroupOffset. */
                type $Shape = sordini.admin.v1.GroupOffset.$Properties;
            }

            /**
             * Properties of an AlterGroupOffsetsResponse.
             * @deprecated Use sordini.admin.v1.AlterGroupOffsetsResponse.$Properties instead.
             */
            interface IAlterGroupOffsetsResponse extends sordini.admin.v1.AlterGroupOffsetsResponse.$Properties {
            }

            /** Represents an AlterGroupOffsetsResponse. */
            class AlterGroupOffsetsResponse {

                /**
                 * Constructs a new AlterGroupOffsetsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.AlterGroupOffsetsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterGroupOffsetsResponse errorCode. */
                errorCode: number;

                /** AlterGroupOffsetsResponse errorMessage. */
                errorMessage: string;

                /** AlterGroupOffsetsResponse results. */
                results: sordini.admin.v1.GroupOffsetResult.$Properties[];

                /**
                 * Creates a new AlterGroupOffsetsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterGroupOffsetsResponse instance
                 */
                static create(properties: sordini.admin.v1.AlterGroupOffsetsResponse.$Shape): sordini.admin.v1.AlterGroupOffsetsResponse & sordini.admin.v1.AlterGroupOffsetsResponse.$Shape;
                static create(properties?: sordini.admin.v1.AlterGroupOffsetsResponse.$Properties): sordini.admin.v1.AlterGroupOffsetsResponse;

                /**
                 * Encodes the specified AlterGroupOffsetsResponse message. Does not implicitly {@link sordini.admin.v1.AlterGroupOffsetsResponse.verify|verify} messages.
                 * @param message AlterGroupOffsetsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.AlterGroupOffsetsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterGroupOffsetsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.AlterGroupOffsetsResponse & sordini.admin.v1.AlterGroupOffsetsResponse.$Shape} AlterGroupOffsetsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.AlterGroupOffsetsResponse & sordini.admin.v1.AlterGroupOffsetsResponse.$Shape;
            }

            namespace AlterGroupOffsetsResponse {

                /** Properties of an AlterGroupOffsetsResponse. */
                interface $Properties {

                    /** AlterGroupOffsetsResponse errorCode */
                    errorCode?: (number|null);

                    /** AlterGroupOffsetsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** AlterGroupOffsetsResponse results */
                    results?: (sordini.admin.v1.GroupOffsetResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterGroupOffsetsResponse. */
                type $Shape = sordini.admin.v1.AlterGroupOffsetsResponse.$Properties;
            }

            /**
             * Properties of a DeleteGroupOffsetsRequest.
             * @deprecated Use sordini.admin.v1.DeleteGroupOffsetsRequest.$Properties instead.
             */
            interface IDeleteGroupOffsetsRequest extends sordini.admin.v1.DeleteGroupOffsetsRequest.$Properties {
            }

            /** Represents a DeleteGroupOffsetsRequest. */
            class DeleteGroupOffsetsRequest {

                /**
                 * Constructs a new DeleteGroupOffsetsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeleteGroupOffsetsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteGroupOffsetsRequest groupId. */
                groupId: string;

                /** DeleteGroupOffsetsRequest partitions. */
                partitions: sordini.admin.v1.TopicPartition.$Properties[];

                /**
                 * Creates a new DeleteGroupOffsetsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteGroupOffsetsRequest instance
                 */
                static create(properties: sordini.admin.v1.DeleteGroupOffsetsRequest.$Shape): sordini.admin.v1.DeleteGroupOffsetsRequest & sordini.admin.v1.DeleteGroupOffsetsRequest.$Shape;
                static create(properties?: sordini.admin.v1.DeleteGroupOffsetsRequest.$Properties): sordini.admin.v1.DeleteGroupOffsetsRequest;

                /**
                 * Encodes the specified DeleteGroupOffsetsRequest message. Does not implicitly {@link sordini.admin.v1.DeleteGroupOffsetsRequest.verify|verify} messages.
                 * @param message DeleteGroupOffsetsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeleteGroupOffsetsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteGroupOffsetsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeleteGroupOffsetsRequest & sordini.admin.v1.DeleteGroupOffsetsRequest.$Shape} DeleteGroupOffsetsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeleteGroupOffsetsRequest & sordini.admin.v1.DeleteGroupOffsetsRequest.$Shape;
            }

            namespace DeleteGroupOffsetsRequest {

                /** Properties of a DeleteGroupOffsetsRequest. */
                interface $Properties {

                    /** DeleteGroupOffsetsRequest groupId */
                    groupId?: (string|null);

                    /** DeleteGroupOffsetsRequest partitions */
                    partitions?: (sordini.admin.v1.TopicPartition.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteGroupOffsetsRequest. */
                type $Shape = sordini.admin.v1.DeleteGroupOffsetsRequest.$Properties;
            }

            /**
             * Properties of a DeleteGroupOffsetsResponse.
             * @deprecated Use sordini.admin.v1.DeleteGroupOffsetsResponse.$Properties instead.
             */
            interface IDeleteGroupOffsetsResponse extends sordini.admin.v1.DeleteGroupOffsetsResponse.$Properties {
            }

            /** Represents a DeleteGroupOffsetsResponse. */
            class DeleteGroupOffsetsResponse {

                /**
                 * Constructs a new DeleteGroupOffsetsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.DeleteGroupOffsetsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteGroupOffsetsResponse errorCode. */
                errorCode: number;

                /** DeleteGroupOffsetsResponse errorMessage. */
                errorMessage: string;

                /** DeleteGroupOffsetsResponse results. */
                results: sordini.admin.v1.GroupOffsetResult.$Properties[];

                /**
                 * Creates a new DeleteGroupOffsetsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteGroupOffsetsResponse instance
                 */
                static create(properties: sordini.admin.v1.DeleteGroupOffsetsResponse.$Shape): sordini.admin.v1.DeleteGroupOffsetsResponse & sordini.admin.v1.DeleteGroupOffsetsResponse.$Shape;
                static create(properties?: sordini.admin.v1.DeleteGroupOffsetsResponse.$Properties): sordini.admin.v1.DeleteGroupOffsetsResponse;

                /**
                 * Encodes the specified DeleteGroupOffsetsResponse message. Does not implicitly {@link sordini.admin.v1.DeleteGroupOffsetsResponse.verify|verify} messages.
                 * @param message DeleteGroupOffsetsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.DeleteGroupOffsetsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteGroupOffsetsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.DeleteGroupOffsetsResponse & sordini.admin.v1.DeleteGroupOffsetsResponse.$Shape} DeleteGroupOffsetsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.DeleteGroupOffsetsResponse & sordini.admin.v1.DeleteGroupOffsetsResponse.$Shape;
            }

            namespace DeleteGroupOffsetsResponse {

                /** Properties of a DeleteGroupOffsetsResponse. */
                interface $Properties {

                    /** DeleteGroupOffsetsResponse errorCode */
                    errorCode?: (number|null);

                    /** DeleteGroupOffsetsResponse errorMessage */
                    errorMessage?: (string|null);

                    /** DeleteGroupOffsetsResponse results */
                    results?: (sordini.admin.v1.GroupOffsetResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteGroupOffsetsResponse. */
                type $Shape = sordini.admin.v1.DeleteGroupOffsetsResponse.$Properties;
            }

            /**
             * Properties of a GroupOffsetResult.
             * @deprecated Use sordini.admin.v1.GroupOffsetResult.$Properties instead.
             */
            interface IGroupOffsetResult extends sordini.admin.v1.GroupOffsetResult.$Properties {
            }

            /** Represents a GroupOffsetResult. */
            class GroupOffsetResult {

                /**
                 * Constructs a new GroupOffsetResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.admin.v1.GroupOffsetResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GroupOffsetResult errorCode. */
                errorCode: number;

                /** GroupOffsetResult errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new GroupOffsetResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns GroupOffsetResult instance
                 */
                static create(properties: sordini.admin.v1.GroupOffsetResult.$Shape): sordini.admin.v1.GroupOffsetResult & sordini.admin.v1.GroupOffsetResult.$Shape;
                static create(properties?: sordini.admin.v1.GroupOffsetResult.$Properties): sordini.admin.v1.GroupOffsetResult;

                /**
                 * Encodes the specified GroupOffsetResult message. Does not implicitly {@link sordini.admin.v1.GroupOffsetResult.verify|verify} messages.
                 * @param message GroupOffsetResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.admin.v1.GroupOffsetResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GroupOffsetResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.admin.v1.GroupOffsetResult & sordini.admin.v1.GroupOffsetResult.$Shape} GroupOffsetResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.admin.v1.GroupOffsetResult & sordini.admin.v1.GroupOffsetResult.$Shape;
            }

            namespace GroupOffsetResult {

                /** Properties of a GroupOffsetResult. */
                interface $Properties {

                    /** GroupOffsetResult errorCode */
                    errorCode?: (number|null);

                    /** GroupOffsetResult errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GroupOffsetResult. */
                type $Shape = sordini.admin.v1.GroupOffsetResult.$Properties;
            }
        }
    }

    /** Namespace security. */
    namespace security {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a DescribeUsersRequest.
             * @deprecated Use sordini.security.v1.DescribeUsersRequest.$Properties instead.
             */
            interface IDescribeUsersRequest extends sordini.security.v1.DescribeUsersRequest.$Properties {
            }

            /** Represents a DescribeUsersRequest. */
            class DescribeUsersRequest {

                /**
                 * Constructs a new DescribeUsersRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribeUsersRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeUsersRequest names. */
                names: string[];

                /**
                 * Creates a new DescribeUsersRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeUsersRequest instance
                 */
                static create(properties: sordini.security.v1.DescribeUsersRequest.$Shape): sordini.security.v1.DescribeUsersRequest & sordini.security.v1.DescribeUsersRequest.$Shape;
                static create(properties?: sordini.security.v1.DescribeUsersRequest.$Properties): sordini.security.v1.DescribeUsersRequest;

                /**
                 * Encodes the specified DescribeUsersRequest message. Does not implicitly {@link sordini.security.v1.DescribeUsersRequest.verify|verify} messages.
                 * @param message DescribeUsersRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribeUsersRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeUsersRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribeUsersRequest & sordini.security.v1.DescribeUsersRequest.$Shape} DescribeUsersRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribeUsersRequest & sordini.security.v1.DescribeUsersRequest.$Shape;
            }

            namespace DescribeUsersRequest {

                /** Properties of a DescribeUsersRequest. */
                interface $Properties {

                    /** DescribeUsersRequest names */
                    names?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeUsersRequest. */
                type $Shape = sordini.security.v1.DescribeUsersRequest.$Properties;
            }

            /**
             * Properties of a DescribeUsersResponse.
             * @deprecated Use sordini.security.v1.DescribeUsersResponse.$Properties instead.
             */
            interface IDescribeUsersResponse extends sordini.security.v1.DescribeUsersResponse.$Properties {
            }

            /** Represents a DescribeUsersResponse. */
            class DescribeUsersResponse {

                /**
                 * Constructs a new DescribeUsersResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribeUsersResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeUsersResponse users. */
                users: sordini.security.v1.DescribedUser.$Properties[];

                /**
                 * Creates a new DescribeUsersResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeUsersResponse instance
                 */
                static create(properties: sordini.security.v1.DescribeUsersResponse.$Shape): sordini.security.v1.DescribeUsersResponse & sordini.security.v1.DescribeUsersResponse.$Shape;
                static create(properties?: sordini.security.v1.DescribeUsersResponse.$Properties): sordini.security.v1.DescribeUsersResponse;

                /**
                 * Encodes the specified DescribeUsersResponse message. Does not implicitly {@link sordini.security.v1.DescribeUsersResponse.verify|verify} messages.
                 * @param message DescribeUsersResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribeUsersResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeUsersResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribeUsersResponse & sordini.security.v1.DescribeUsersResponse.$Shape} DescribeUsersResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribeUsersResponse & sordini.security.v1.DescribeUsersResponse.$Shape;
            }

            namespace DescribeUsersResponse {

                /** Properties of a DescribeUsersResponse. */
                interface $Properties {

                    /** DescribeUsersResponse users */
                    users?: (sordini.security.v1.DescribedUser.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeUsersResponse. */
                type $Shape = sordini.security.v1.DescribeUsersResponse.$Properties;
            }

            /**
             * Properties of a DescribedUser.
             * @deprecated Use sordini.security.v1.DescribedUser.$Properties instead.
             */
            interface IDescribedUser extends sordini.security.v1.DescribedUser.$Properties {
            }

            /** Represents a DescribedUser. */
            class DescribedUser {

                /**
                 * Constructs a new DescribedUser.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribedUser.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribedUser name. */
                name: string;

                /** DescribedUser errorCode. */
                errorCode: number;

                /** DescribedUser errorMessage. */
                errorMessage: string;

                /** DescribedUser credentials. */
                credentials: sordini.security.v1.DescribedCredential.$Properties[];

                /**
                 * Creates a new DescribedUser instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribedUser instance
                 */
                static create(properties: sordini.security.v1.DescribedUser.$Shape): sordini.security.v1.DescribedUser & sordini.security.v1.DescribedUser.$Shape;
                static create(properties?: sordini.security.v1.DescribedUser.$Properties): sordini.security.v1.DescribedUser;

                /**
                 * Encodes the specified DescribedUser message. Does not implicitly {@link sordini.security.v1.DescribedUser.verify|verify} messages.
                 * @param message DescribedUser message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribedUser.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribedUser message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribedUser & sordini.security.v1.DescribedUser.$Shape} DescribedUser
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribedUser & sordini.security.v1.DescribedUser.$Shape;
            }

            namespace DescribedUser {

                /** Properties of a DescribedUser. */
                interface $Properties {

                    /** DescribedUser name */
                    name?: (string|null);

                    /** DescribedUser errorCode */
                    errorCode?: (number|null);

                    /** DescribedUser errorMessage */
                    errorMessage?: (string|null);

                    /** DescribedUser credentials */
                    credentials?: (sordini.security.v1.DescribedCredential.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribedUser. */
                type $Shape = sordini.security.v1.DescribedUser.$Properties;
            }

            /**
             * Properties of a DescribedCredential.
             * @deprecated Use sordini.security.v1.DescribedCredential.$Properties instead.
             */
            interface IDescribedCredential extends sordini.security.v1.DescribedCredential.$Properties {
            }

            /** Represents a DescribedCredential. */
            class DescribedCredential {

                /**
                 * Constructs a new DescribedCredential.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribedCredential.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribedCredential mechanism. */
                mechanism: string;

                /** DescribedCredential iterations. */
                iterations: number;

                /**
                 * Creates a new DescribedCredential instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribedCredential instance
                 */
                static create(properties: sordini.security.v1.DescribedCredential.$Shape): sordini.security.v1.DescribedCredential & sordini.security.v1.DescribedCredential.$Shape;
                static create(properties?: sordini.security.v1.DescribedCredential.$Properties): sordini.security.v1.DescribedCredential;

                /**
                 * Encodes the specified DescribedCredential message. Does not implicitly {@link sordini.security.v1.DescribedCredential.verify|verify} messages.
                 * @param message DescribedCredential message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribedCredential.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribedCredential message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribedCredential & sordini.security.v1.DescribedCredential.$Shape} DescribedCredential
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribedCredential & sordini.security.v1.DescribedCredential.$Shape;
            }

            namespace DescribedCredential {

                /** Properties of a DescribedCredential. */
                interface $Properties {

                    /** DescribedCredential mechanism */
                    mechanism?: (string|null);

                    /** DescribedCredential iterations */
                    iterations?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribedCredential. */
                type $Shape = sordini.security.v1.DescribedCredential.$Properties;
            }

            /**
             * Properties of a SetUserRequest.
             * @deprecated Use sordini.security.v1.SetUserRequest.$Properties instead.
             */
            interface ISetUserRequest extends sordini.security.v1.SetUserRequest.$Properties {
            }

            /** Represents a SetUserRequest. */
            class SetUserRequest {

                /**
                 * Constructs a new SetUserRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.SetUserRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetUserRequest name. */
                name: string;

                /** SetUserRequest credentials. */
                credentials: sordini.security.v1.ScramCredential.$Properties[];

                /** SetUserRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new SetUserRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SetUserRequest instance
                 */
                static create(properties: sordini.security.v1.SetUserRequest.$Shape): sordini.security.v1.SetUserRequest & sordini.security.v1.SetUserRequest.$Shape;
                static create(properties?: sordini.security.v1.SetUserRequest.$Properties): sordini.security.v1.SetUserRequest;

                /**
                 * Encodes the specified SetUserRequest message. Does not implicitly {@link sordini.security.v1.SetUserRequest.verify|verify} messages.
                 * @param message SetUserRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.SetUserRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetUserRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.SetUserRequest & sordini.security.v1.SetUserRequest.$Shape} SetUserRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.SetUserRequest & sordini.security.v1.SetUserRequest.$Shape;
            }

            namespace SetUserRequest {

                /** Properties of a SetUserRequest. */
                interface $Properties {

                    /** SetUserRequest name */
                    name?: (string|null);

                    /** SetUserRequest credentials */
                    credentials?: (sordini.security.v1.ScramCredential.$Properties[]|null);

                    /** SetUserRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetUserRequest. */
                type $Shape = sordini.security.v1.SetUserRequest.$Properties;
            }

            /**
             * Properties of a ScramCredential.
             * @deprecated Use sordini.security.v1.ScramCredential.$Properties instead.
             */
            interface IScramCredential extends sordini.security.v1.ScramCredential.$Properties {
            }

            /** Represents a ScramCredential. */
            class ScramCredential {

                /**
                 * Constructs a new ScramCredential.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.ScramCredential.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ScramCredential mechanism. */
                mechanism: string;

                /** ScramCredential salt. */
                salt: Uint8Array;

                /** ScramCredential iterations. */
                iterations: number;

                /** ScramCredential storedKey. */
                storedKey: Uint8Array;

                /** ScramCredential serverKey. */
                serverKey: Uint8Array;

                /**
                 * Creates a new ScramCredential instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ScramCredential instance
                 */
                static create(properties: sordini.security.v1.ScramCredential.$Shape): sordini.security.v1.ScramCredential & sordini.security.v1.ScramCredential.$Shape;
                static create(properties?: sordini.security.v1.ScramCredential.$Properties): sordini.security.v1.ScramCredential;

                /**
                 * Encodes the specified ScramCredential message. Does not implicitly {@link sordini.security.v1.ScramCredential.verify|verify} messages.
                 * @param message ScramCredential message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.ScramCredential.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ScramCredential message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.ScramCredential & sordini.security.v1.ScramCredential.$Shape} ScramCredential
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.ScramCredential & sordini.security.v1.ScramCredential.$Shape;
            }

            namespace ScramCredential {

                /** Properties of a ScramCredential. */
                interface $Properties {

                    /** ScramCredential mechanism */
                    mechanism?: (string|null);

                    /** ScramCredential salt */
                    salt?: (Uint8Array|null);

                    /** ScramCredential iterations */
                    iterations?: (number|null);

                    /** ScramCredential storedKey */
                    storedKey?: (Uint8Array|null);

                    /** ScramCredential serverKey */
                    serverKey?: (Uint8Array|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ScramCredential. */
                type $Shape = sordini.security.v1.ScramCredential.$Properties;
            }

            /**
             * Properties of a SetUserResponse.
             * @deprecated Use sordini.security.v1.SetUserResponse.$Properties instead.
             */
            interface ISetUserResponse extends sordini.security.v1.SetUserResponse.$Properties {
            }

            /** Represents a SetUserResponse. */
            class SetUserResponse {

                /**
                 * Constructs a new SetUserResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.SetUserResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new SetUserResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SetUserResponse instance
                 */
                static create(properties: sordini.security.v1.SetUserResponse.$Shape): sordini.security.v1.SetUserResponse & sordini.security.v1.SetUserResponse.$Shape;
                static create(properties?: sordini.security.v1.SetUserResponse.$Properties): sordini.security.v1.SetUserResponse;

                /**
                 * Encodes the specified SetUserResponse message. Does not implicitly {@link sordini.security.v1.SetUserResponse.verify|verify} messages.
                 * @param message SetUserResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.SetUserResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetUserResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.SetUserResponse & sordini.security.v1.SetUserResponse.$Shape} SetUserResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.SetUserResponse & sordini.security.v1.SetUserResponse.$Shape;
            }

            namespace SetUserResponse {

                /** Properties of a SetUserResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetUserResponse. */
                type $Shape = sordini.security.v1.SetUserResponse.$Properties;
            }

            /**
             * Properties of a DeleteUserRequest.
             * @deprecated Use sordini.security.v1.DeleteUserRequest.$Properties instead.
             */
            interface IDeleteUserRequest extends sordini.security.v1.DeleteUserRequest.$Properties {
            }

            /** Represents a DeleteUserRequest. */
            class DeleteUserRequest {

                /**
                 * Constructs a new DeleteUserRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DeleteUserRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteUserRequest name. */
                name: string;

                /** DeleteUserRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new DeleteUserRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteUserRequest instance
                 */
                static create(properties: sordini.security.v1.DeleteUserRequest.$Shape): sordini.security.v1.DeleteUserRequest & sordini.security.v1.DeleteUserRequest.$Shape;
                static create(properties?: sordini.security.v1.DeleteUserRequest.$Properties): sordini.security.v1.DeleteUserRequest;

                /**
                 * Encodes the specified DeleteUserRequest message. Does not implicitly {@link sordini.security.v1.DeleteUserRequest.verify|verify} messages.
                 * @param message DeleteUserRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DeleteUserRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteUserRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DeleteUserRequest & sordini.security.v1.DeleteUserRequest.$Shape} DeleteUserRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DeleteUserRequest & sordini.security.v1.DeleteUserRequest.$Shape;
            }

            namespace DeleteUserRequest {

                /** Properties of a DeleteUserRequest. */
                interface $Properties {

                    /** DeleteUserRequest name */
                    name?: (string|null);

                    /** DeleteUserRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteUserRequest. */
                type $Shape = sordini.security.v1.DeleteUserRequest.$Properties;
            }

            /**
             * Properties of a DeleteUserResponse.
             * @deprecated Use sordini.security.v1.DeleteUserResponse.$Properties instead.
             */
            interface IDeleteUserResponse extends sordini.security.v1.DeleteUserResponse.$Properties {
            }

            /** Represents a DeleteUserResponse. */
            class DeleteUserResponse {

                /**
                 * Constructs a new DeleteUserResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DeleteUserResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new DeleteUserResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteUserResponse instance
                 */
                static create(properties: sordini.security.v1.DeleteUserResponse.$Shape): sordini.security.v1.DeleteUserResponse & sordini.security.v1.DeleteUserResponse.$Shape;
                static create(properties?: sordini.security.v1.DeleteUserResponse.$Properties): sordini.security.v1.DeleteUserResponse;

                /**
                 * Encodes the specified DeleteUserResponse message. Does not implicitly {@link sordini.security.v1.DeleteUserResponse.verify|verify} messages.
                 * @param message DeleteUserResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DeleteUserResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteUserResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DeleteUserResponse & sordini.security.v1.DeleteUserResponse.$Shape} DeleteUserResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DeleteUserResponse & sordini.security.v1.DeleteUserResponse.$Shape;
            }

            namespace DeleteUserResponse {

                /** Properties of a DeleteUserResponse. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteUserResponse. */
                type $Shape = sordini.security.v1.DeleteUserResponse.$Properties;
            }

            /**
             * Properties of an Acl.
             * @deprecated Use sordini.security.v1.Acl.$Properties instead.
             */
            interface IAcl extends sordini.security.v1.Acl.$Properties {
            }

            /** Represents an Acl. */
            class Acl {

                /**
                 * Constructs a new Acl.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.Acl.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Acl resourceType. */
                resourceType: string;

                /** Acl resourceName. */
                resourceName: string;

                /** Acl patternType. */
                patternType: string;

                /** Acl principal. */
                principal: string;

                /** Acl host. */
                host: string;

                /** Acl operation. */
                operation: string;

                /** Acl permission. */
                permission: string;

                /**
                 * Creates a new Acl instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Acl instance
                 */
                static create(properties: sordini.security.v1.Acl.$Shape): sordini.security.v1.Acl & sordini.security.v1.Acl.$Shape;
                static create(properties?: sordini.security.v1.Acl.$Properties): sordini.security.v1.Acl;

                /**
                 * Encodes the specified Acl message. Does not implicitly {@link sordini.security.v1.Acl.verify|verify} messages.
                 * @param message Acl message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.Acl.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an Acl message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.Acl & sordini.security.v1.Acl.$Shape} Acl
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.Acl & sordini.security.v1.Acl.$Shape;
            }

            namespace Acl {

                /** Properties of an Acl. */
                interface $Properties {

                    /** Acl resourceType */
                    resourceType?: (string|null);

                    /** Acl resourceName */
                    resourceName?: (string|null);

                    /** Acl patternType */
                    patternType?: (string|null);

                    /** Acl principal */
                    principal?: (string|null);

                    /** Acl host */
                    host?: (string|null);

                    /** Acl operation */
                    operation?: (string|null);

                    /** Acl permission */
                    permission?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an Acl. */
                type $Shape = sordini.security.v1.Acl.$Properties;
            }

            /**
             * Properties of an AclFilter.
             * @deprecated Use sordini.security.v1.AclFilter.$Properties instead.
             */
            interface IAclFilter extends sordini.security.v1.AclFilter.$Properties {
            }

            /** Represents an AclFilter. */
            class AclFilter {

                /**
                 * Constructs a new AclFilter.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.AclFilter.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AclFilter resourceType. */
                resourceType?: (string|null);

                /** AclFilter resourceName. */
                resourceName?: (string|null);

                /** AclFilter patternType. */
                patternType?: (string|null);

                /** AclFilter principal. */
                principal?: (string|null);

                /** AclFilter host. */
                host?: (string|null);

                /** AclFilter operation. */
                operation?: (string|null);

                /** AclFilter permission. */
                permission?: (string|null);

                /**
                 * Creates a new AclFilter instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AclFilter instance
                 */
                static create(properties: sordini.security.v1.AclFilter.$Shape): sordini.security.v1.AclFilter & sordini.security.v1.AclFilter.$Shape;
                static create(properties?: sordini.security.v1.AclFilter.$Properties): sordini.security.v1.AclFilter;

                /**
                 * Encodes the specified AclFilter message. Does not implicitly {@link sordini.security.v1.AclFilter.verify|verify} messages.
                 * @param message AclFilter message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.AclFilter.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AclFilter message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.AclFilter & sordini.security.v1.AclFilter.$Shape} AclFilter
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.AclFilter & sordini.security.v1.AclFilter.$Shape;
            }

            namespace AclFilter {

                /** Properties of an AclFilter. */
                interface $Properties {

                    /** AclFilter resourceType */
                    resourceType?: (string|null);

                    /** AclFilter resourceName */
                    resourceName?: (string|null);

                    /** AclFilter patternType */
                    patternType?: (string|null);

                    /** AclFilter principal */
                    principal?: (string|null);

                    /** AclFilter host */
                    host?: (string|null);

                    /** AclFilter operation */
                    operation?: (string|null);

                    /** AclFilter permission */
                    permission?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AclFilter. */
                type $Shape = sordini.security.v1.AclFilter.$Properties;
            }

            /**
             * Properties of a CreateAclsRequest.
             * @deprecated Use sordini.security.v1.CreateAclsRequest.$Properties instead.
             */
            interface ICreateAclsRequest extends sordini.security.v1.CreateAclsRequest.$Properties {
            }

            /** Represents a CreateAclsRequest. */
            class CreateAclsRequest {

                /**
                 * Constructs a new CreateAclsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.CreateAclsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreateAclsRequest acls. */
                acls: sordini.security.v1.Acl.$Properties[];

                /** CreateAclsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new CreateAclsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreateAclsRequest instance
                 */
                static create(properties: sordini.security.v1.CreateAclsRequest.$Shape): sordini.security.v1.CreateAclsRequest & sordini.security.v1.CreateAclsRequest.$Shape;
                static create(properties?: sordini.security.v1.CreateAclsRequest.$Properties): sordini.security.v1.CreateAclsRequest;

                /**
                 * Encodes the specified CreateAclsRequest message. Does not implicitly {@link sordini.security.v1.CreateAclsRequest.verify|verify} messages.
                 * @param message CreateAclsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.CreateAclsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreateAclsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.CreateAclsRequest & sordini.security.v1.CreateAclsRequest.$Shape} CreateAclsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.CreateAclsRequest & sordini.security.v1.CreateAclsRequest.$Shape;
            }

            namespace CreateAclsRequest {

                /** Properties of a CreateAclsRequest. */
                interface $Properties {

                    /** CreateAclsRequest acls */
                    acls?: (sordini.security.v1.Acl.$Properties[]|null);

                    /** CreateAclsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreateAclsRequest. */
                type $Shape = sordini.security.v1.CreateAclsRequest.$Properties;
            }

            /**
             * Properties of a CreateAclsResponse.
             * @deprecated Use sordini.security.v1.CreateAclsResponse.$Properties instead.
             */
            interface ICreateAclsResponse extends sordini.security.v1.CreateAclsResponse.$Properties {
            }

            /** Represents a CreateAclsResponse. */
            class CreateAclsResponse {

                /**
                 * Constructs a new CreateAclsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.CreateAclsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreateAclsResponse results. */
                results: sordini.security.v1.CreateAclResult.$Properties[];

                /**
                 * Creates a new CreateAclsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreateAclsResponse instance
                 */
                static create(properties: sordini.security.v1.CreateAclsResponse.$Shape): sordini.security.v1.CreateAclsResponse & sordini.security.v1.CreateAclsResponse.$Shape;
                static create(properties?: sordini.security.v1.CreateAclsResponse.$Properties): sordini.security.v1.CreateAclsResponse;

                /**
                 * Encodes the specified CreateAclsResponse message. Does not implicitly {@link sordini.security.v1.CreateAclsResponse.verify|verify} messages.
                 * @param message CreateAclsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.CreateAclsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreateAclsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.CreateAclsResponse & sordini.security.v1.CreateAclsResponse.$Shape} CreateAclsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.CreateAclsResponse & sordini.security.v1.CreateAclsResponse.$Shape;
            }

            namespace CreateAclsResponse {

                /** Properties of a CreateAclsResponse. */
                interface $Properties {

                    /** CreateAclsResponse results */
                    results?: (sordini.security.v1.CreateAclResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreateAclsResponse. */
                type $Shape = sordini.security.v1.CreateAclsResponse.$Properties;
            }

            /**
             * Properties of a CreateAclResult.
             * @deprecated Use sordini.security.v1.CreateAclResult.$Properties instead.
             */
            interface ICreateAclResult extends sordini.security.v1.CreateAclResult.$Properties {
            }

            /** Represents a CreateAclResult. */
            class CreateAclResult {

                /**
                 * Constructs a new CreateAclResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.CreateAclResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CreateAclResult errorCode. */
                errorCode: number;

                /** CreateAclResult errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new CreateAclResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CreateAclResult instance
                 */
                static create(properties: sordini.security.v1.CreateAclResult.$Shape): sordini.security.v1.CreateAclResult & sordini.security.v1.CreateAclResult.$Shape;
                static create(properties?: sordini.security.v1.CreateAclResult.$Properties): sordini.security.v1.CreateAclResult;

                /**
                 * Encodes the specified CreateAclResult message. Does not implicitly {@link sordini.security.v1.CreateAclResult.verify|verify} messages.
                 * @param message CreateAclResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.CreateAclResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CreateAclResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.CreateAclResult & sordini.security.v1.CreateAclResult.$Shape} CreateAclResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.CreateAclResult & sordini.security.v1.CreateAclResult.$Shape;
            }

            namespace CreateAclResult {

                /** Properties of a CreateAclResult. */
                interface $Properties {

                    /** CreateAclResult errorCode */
                    errorCode?: (number|null);

                    /** CreateAclResult errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CreateAclResult. */
                type $Shape = sordini.security.v1.CreateAclResult.$Properties;
            }

            /**
             * Properties of a DescribeAclsRequest.
             * @deprecated Use sordini.security.v1.DescribeAclsRequest.$Properties instead.
             */
            interface IDescribeAclsRequest extends sordini.security.v1.DescribeAclsRequest.$Properties {
            }

            /** Represents a DescribeAclsRequest. */
            class DescribeAclsRequest {

                /**
                 * Constructs a new DescribeAclsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribeAclsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeAclsRequest filter. */
                filter?: (sordini.security.v1.AclFilter.$Properties|null);

                /**
                 * Creates a new DescribeAclsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeAclsRequest instance
                 */
                static create(properties: sordini.security.v1.DescribeAclsRequest.$Shape): sordini.security.v1.DescribeAclsRequest & sordini.security.v1.DescribeAclsRequest.$Shape;
                static create(properties?: sordini.security.v1.DescribeAclsRequest.$Properties): sordini.security.v1.DescribeAclsRequest;

                /**
                 * Encodes the specified DescribeAclsRequest message. Does not implicitly {@link sordini.security.v1.DescribeAclsRequest.verify|verify} messages.
                 * @param message DescribeAclsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribeAclsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeAclsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribeAclsRequest & sordini.security.v1.DescribeAclsRequest.$Shape} DescribeAclsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribeAclsRequest & sordini.security.v1.DescribeAclsRequest.$Shape;
            }

            namespace DescribeAclsRequest {

                /** Properties of a DescribeAclsRequest. */
                interface $Properties {

                    /** DescribeAclsRequest filter */
                    filter?: (sordini.security.v1.AclFilter.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeAclsRequest. */
                type $Shape = sordini.security.v1.DescribeAclsRequest.$Properties;
            }

            /**
             * Properties of a DescribeAclsResponse.
             * @deprecated Use sordini.security.v1.DescribeAclsResponse.$Properties instead.
             */
            interface IDescribeAclsResponse extends sordini.security.v1.DescribeAclsResponse.$Properties {
            }

            /** Represents a DescribeAclsResponse. */
            class DescribeAclsResponse {

                /**
                 * Constructs a new DescribeAclsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribeAclsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeAclsResponse acls. */
                acls: sordini.security.v1.Acl.$Properties[];

                /**
                 * Creates a new DescribeAclsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeAclsResponse instance
                 */
                static create(properties: sordini.security.v1.DescribeAclsResponse.$Shape): sordini.security.v1.DescribeAclsResponse & sordini.security.v1.DescribeAclsResponse.$Shape;
                static create(properties?: sordini.security.v1.DescribeAclsResponse.$Properties): sordini.security.v1.DescribeAclsResponse;

                /**
                 * Encodes the specified DescribeAclsResponse message. Does not implicitly {@link sordini.security.v1.DescribeAclsResponse.verify|verify} messages.
                 * @param message DescribeAclsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribeAclsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeAclsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribeAclsResponse & sordini.security.v1.DescribeAclsResponse.$Shape} DescribeAclsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribeAclsResponse & sordini.security.v1.DescribeAclsResponse.$Shape;
            }

            namespace DescribeAclsResponse {

                /** Properties of a DescribeAclsResponse. */
                interface $Properties {

                    /** DescribeAclsResponse acls */
                    acls?: (sordini.security.v1.Acl.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeAclsResponse. */
                type $Shape = sordini.security.v1.DescribeAclsResponse.$Properties;
            }

            /**
             * Properties of a DeleteAclsRequest.
             * @deprecated Use sordini.security.v1.DeleteAclsRequest.$Properties instead.
             */
            interface IDeleteAclsRequest extends sordini.security.v1.DeleteAclsRequest.$Properties {
            }

            /** Represents a DeleteAclsRequest. */
            class DeleteAclsRequest {

                /**
                 * Constructs a new DeleteAclsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DeleteAclsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteAclsRequest filters. */
                filters: sordini.security.v1.AclFilter.$Properties[];

                /** DeleteAclsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new DeleteAclsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteAclsRequest instance
                 */
                static create(properties: sordini.security.v1.DeleteAclsRequest.$Shape): sordini.security.v1.DeleteAclsRequest & sordini.security.v1.DeleteAclsRequest.$Shape;
                static create(properties?: sordini.security.v1.DeleteAclsRequest.$Properties): sordini.security.v1.DeleteAclsRequest;

                /**
                 * Encodes the specified DeleteAclsRequest message. Does not implicitly {@link sordini.security.v1.DeleteAclsRequest.verify|verify} messages.
                 * @param message DeleteAclsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DeleteAclsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteAclsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DeleteAclsRequest & sordini.security.v1.DeleteAclsRequest.$Shape} DeleteAclsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DeleteAclsRequest & sordini.security.v1.DeleteAclsRequest.$Shape;
            }

            namespace DeleteAclsRequest {

                /** Properties of a DeleteAclsRequest. */
                interface $Properties {

                    /** DeleteAclsRequest filters */
                    filters?: (sordini.security.v1.AclFilter.$Properties[]|null);

                    /** DeleteAclsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteAclsRequest. */
                type $Shape = sordini.security.v1.DeleteAclsRequest.$Properties;
            }

            /**
             * Properties of a DeleteAclsResponse.
             * @deprecated Use sordini.security.v1.DeleteAclsResponse.$Properties instead.
             */
            interface IDeleteAclsResponse extends sordini.security.v1.DeleteAclsResponse.$Properties {
            }

            /** Represents a DeleteAclsResponse. */
            class DeleteAclsResponse {

                /**
                 * Constructs a new DeleteAclsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DeleteAclsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteAclsResponse results. */
                results: sordini.security.v1.DeleteAclsResult.$Properties[];

                /**
                 * Creates a new DeleteAclsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteAclsResponse instance
                 */
                static create(properties: sordini.security.v1.DeleteAclsResponse.$Shape): sordini.security.v1.DeleteAclsResponse & sordini.security.v1.DeleteAclsResponse.$Shape;
                static create(properties?: sordini.security.v1.DeleteAclsResponse.$Properties): sordini.security.v1.DeleteAclsResponse;

                /**
                 * Encodes the specified DeleteAclsResponse message. Does not implicitly {@link sordini.security.v1.DeleteAclsResponse.verify|verify} messages.
                 * @param message DeleteAclsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DeleteAclsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteAclsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DeleteAclsResponse & sordini.security.v1.DeleteAclsResponse.$Shape} DeleteAclsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DeleteAclsResponse & sordini.security.v1.DeleteAclsResponse.$Shape;
            }

            namespace DeleteAclsResponse {

                /** Properties of a DeleteAclsResponse. */
                interface $Properties {

                    /** DeleteAclsResponse results */
                    results?: (sordini.security.v1.DeleteAclsResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteAclsResponse. */
                type $Shape = sordini.security.v1.DeleteAclsResponse.$Properties;
            }

            /**
             * Properties of a DeleteAclsResult.
             * @deprecated Use sordini.security.v1.DeleteAclsResult.$Properties instead.
             */
            interface IDeleteAclsResult extends sordini.security.v1.DeleteAclsResult.$Properties {
            }

            /** Represents a DeleteAclsResult. */
            class DeleteAclsResult {

                /**
                 * Constructs a new DeleteAclsResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DeleteAclsResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DeleteAclsResult errorCode. */
                errorCode: number;

                /** DeleteAclsResult errorMessage. */
                errorMessage: string;

                /** DeleteAclsResult acls. */
                acls: sordini.security.v1.Acl.$Properties[];

                /**
                 * Creates a new DeleteAclsResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DeleteAclsResult instance
                 */
                static create(properties: sordini.security.v1.DeleteAclsResult.$Shape): sordini.security.v1.DeleteAclsResult & sordini.security.v1.DeleteAclsResult.$Shape;
                static create(properties?: sordini.security.v1.DeleteAclsResult.$Properties): sordini.security.v1.DeleteAclsResult;

                /**
                 * Encodes the specified DeleteAclsResult message. Does not implicitly {@link sordini.security.v1.DeleteAclsResult.verify|verify} messages.
                 * @param message DeleteAclsResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DeleteAclsResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DeleteAclsResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DeleteAclsResult & sordini.security.v1.DeleteAclsResult.$Shape} DeleteAclsResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DeleteAclsResult & sordini.security.v1.DeleteAclsResult.$Shape;
            }

            namespace DeleteAclsResult {

                /** Properties of a DeleteAclsResult. */
                interface $Properties {

                    /** DeleteAclsResult errorCode */
                    errorCode?: (number|null);

                    /** DeleteAclsResult errorMessage */
                    errorMessage?: (string|null);

                    /** DeleteAclsResult acls */
                    acls?: (sordini.security.v1.Acl.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DeleteAclsResult. */
                type $Shape = sordini.security.v1.DeleteAclsResult.$Properties;
            }

            /**
             * Properties of a CheckAclRequest.
             * @deprecated Use sordini.security.v1.CheckAclRequest.$Properties instead.
             */
            interface ICheckAclRequest extends sordini.security.v1.CheckAclRequest.$Properties {
            }

            /** Represents a CheckAclRequest. */
            class CheckAclRequest {

                /**
                 * Constructs a new CheckAclRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.CheckAclRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CheckAclRequest resourceType. */
                resourceType: string;

                /** CheckAclRequest resourceName. */
                resourceName: string;

                /** CheckAclRequest operation. */
                operation: string;

                /** CheckAclRequest principal. */
                principal?: (string|null);

                /** CheckAclRequest host. */
                host?: (string|null);

                /**
                 * Creates a new CheckAclRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CheckAclRequest instance
                 */
                static create(properties: sordini.security.v1.CheckAclRequest.$Shape): sordini.security.v1.CheckAclRequest & sordini.security.v1.CheckAclRequest.$Shape;
                static create(properties?: sordini.security.v1.CheckAclRequest.$Properties): sordini.security.v1.CheckAclRequest;

                /**
                 * Encodes the specified CheckAclRequest message. Does not implicitly {@link sordini.security.v1.CheckAclRequest.verify|verify} messages.
                 * @param message CheckAclRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.CheckAclRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CheckAclRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.CheckAclRequest & sordini.security.v1.CheckAclRequest.$Shape} CheckAclRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.CheckAclRequest & sordini.security.v1.CheckAclRequest.$Shape;
            }

            namespace CheckAclRequest {

                /** Properties of a CheckAclRequest. */
                interface $Properties {

                    /** CheckAclRequest resourceType */
                    resourceType?: (string|null);

                    /** CheckAclRequest resourceName */
                    resourceName?: (string|null);

                    /** CheckAclRequest operation */
                    operation?: (string|null);

                    /** CheckAclRequest principal */
                    principal?: (string|null);

                    /** CheckAclRequest host */
                    host?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CheckAclRequest. */
                type $Shape = sordini.security.v1.CheckAclRequest.$Properties;
            }

            /**
             * Properties of a CheckAclResponse.
             * @deprecated Use sordini.security.v1.CheckAclResponse.$Properties instead.
             */
            interface ICheckAclResponse extends sordini.security.v1.CheckAclResponse.$Properties {
            }

            /** Represents a CheckAclResponse. */
            class CheckAclResponse {

                /**
                 * Constructs a new CheckAclResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.CheckAclResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** CheckAclResponse allowed. */
                allowed: boolean;

                /** CheckAclResponse reason. */
                reason: string;

                /** CheckAclResponse acl. */
                acl?: (sordini.security.v1.Acl.$Properties|null);

                /** CheckAclResponse rule. */
                rule: string;

                /** CheckAclResponse principal. */
                principal: string;

                /** CheckAclResponse host. */
                host: string;

                /** CheckAclResponse enforced. */
                enforced: boolean;

                /**
                 * Creates a new CheckAclResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns CheckAclResponse instance
                 */
                static create(properties: sordini.security.v1.CheckAclResponse.$Shape): sordini.security.v1.CheckAclResponse & sordini.security.v1.CheckAclResponse.$Shape;
                static create(properties?: sordini.security.v1.CheckAclResponse.$Properties): sordini.security.v1.CheckAclResponse;

                /**
                 * Encodes the specified CheckAclResponse message. Does not implicitly {@link sordini.security.v1.CheckAclResponse.verify|verify} messages.
                 * @param message CheckAclResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.CheckAclResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a CheckAclResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.CheckAclResponse & sordini.security.v1.CheckAclResponse.$Shape} CheckAclResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.CheckAclResponse & sordini.security.v1.CheckAclResponse.$Shape;
            }

            namespace CheckAclResponse {

                /** Properties of a CheckAclResponse. */
                interface $Properties {

                    /** CheckAclResponse allowed */
                    allowed?: (boolean|null);

                    /** CheckAclResponse reason */
                    reason?: (string|null);

                    /** CheckAclResponse acl */
                    acl?: (sordini.security.v1.Acl.$Properties|null);

                    /** CheckAclResponse rule */
                    rule?: (string|null);

                    /** CheckAclResponse principal */
                    principal?: (string|null);

                    /** CheckAclResponse host */
                    host?: (string|null);

                    /** CheckAclResponse enforced */
                    enforced?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a CheckAclResponse. */
                type $Shape = sordini.security.v1.CheckAclResponse.$Properties;
            }

            /**
             * Properties of a QuotaEntityPart.
             * @deprecated Use sordini.security.v1.QuotaEntityPart.$Properties instead.
             */
            interface IQuotaEntityPart extends sordini.security.v1.QuotaEntityPart.$Properties {
            }

            /** Represents a QuotaEntityPart. */
            class QuotaEntityPart {

                /**
                 * Constructs a new QuotaEntityPart.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.QuotaEntityPart.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuotaEntityPart type. */
                type: string;

                /** QuotaEntityPart name. */
                name: string;

                /** QuotaEntityPart isDefault. */
                isDefault: boolean;

                /**
                 * Creates a new QuotaEntityPart instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuotaEntityPart instance
                 */
                static create(properties: sordini.security.v1.QuotaEntityPart.$Shape): sordini.security.v1.QuotaEntityPart & sordini.security.v1.QuotaEntityPart.$Shape;
                static create(properties?: sordini.security.v1.QuotaEntityPart.$Properties): sordini.security.v1.QuotaEntityPart;

                /**
                 * Encodes the specified QuotaEntityPart message. Does not implicitly {@link sordini.security.v1.QuotaEntityPart.verify|verify} messages.
                 * @param message QuotaEntityPart message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.QuotaEntityPart.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuotaEntityPart message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.QuotaEntityPart & sordini.security.v1.QuotaEntityPart.$Shape} QuotaEntityPart
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.QuotaEntityPart & sordini.security.v1.QuotaEntityPart.$Shape;
            }

            namespace QuotaEntityPart {

                /** Properties of a QuotaEntityPart. */
                interface $Properties {

                    /** QuotaEntityPart type */
                    type?: (string|null);

                    /** QuotaEntityPart name */
                    name?: (string|null);

                    /** QuotaEntityPart isDefault */
                    isDefault?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuotaEntityPart. */
                type $Shape = sordini.security.v1.QuotaEntityPart.$Properties;
            }

            /**
             * Properties of a QuotaValue.
             * @deprecated Use sordini.security.v1.QuotaValue.$Properties instead.
             */
            interface IQuotaValue extends sordini.security.v1.QuotaValue.$Properties {
            }

            /** Represents a QuotaValue. */
            class QuotaValue {

                /**
                 * Constructs a new QuotaValue.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.QuotaValue.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuotaValue key. */
                key: string;

                /** QuotaValue value. */
                value: number;

                /**
                 * Creates a new QuotaValue instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuotaValue instance
                 */
                static create(properties: sordini.security.v1.QuotaValue.$Shape): sordini.security.v1.QuotaValue & sordini.security.v1.QuotaValue.$Shape;
                static create(properties?: sordini.security.v1.QuotaValue.$Properties): sordini.security.v1.QuotaValue;

                /**
                 * Encodes the specified QuotaValue message. Does not implicitly {@link sordini.security.v1.QuotaValue.verify|verify} messages.
                 * @param message QuotaValue message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.QuotaValue.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuotaValue message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.QuotaValue & sordini.security.v1.QuotaValue.$Shape} QuotaValue
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.QuotaValue & sordini.security.v1.QuotaValue.$Shape;
            }

            namespace QuotaValue {

                /** Properties of a QuotaValue. */
                interface $Properties {

                    /** QuotaValue key */
                    key?: (string|null);

                    /** QuotaValue value */
                    value?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuotaValue. */
                type $Shape = sordini.security.v1.QuotaValue.$Properties;
            }

            /**
             * Properties of a DescribeQuotasRequest.
             * @deprecated Use sordini.security.v1.DescribeQuotasRequest.$Properties instead.
             */
            interface IDescribeQuotasRequest extends sordini.security.v1.DescribeQuotasRequest.$Properties {
            }

            /** Represents a DescribeQuotasRequest. */
            class DescribeQuotasRequest {

                /**
                 * Constructs a new DescribeQuotasRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribeQuotasRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeQuotasRequest filter. */
                filter: sordini.security.v1.QuotaEntityPart.$Properties[];

                /**
                 * Creates a new DescribeQuotasRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeQuotasRequest instance
                 */
                static create(properties: sordini.security.v1.DescribeQuotasRequest.$Shape): sordini.security.v1.DescribeQuotasRequest & sordini.security.v1.DescribeQuotasRequest.$Shape;
                static create(properties?: sordini.security.v1.DescribeQuotasRequest.$Properties): sordini.security.v1.DescribeQuotasRequest;

                /**
                 * Encodes the specified DescribeQuotasRequest message. Does not implicitly {@link sordini.security.v1.DescribeQuotasRequest.verify|verify} messages.
                 * @param message DescribeQuotasRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribeQuotasRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeQuotasRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribeQuotasRequest & sordini.security.v1.DescribeQuotasRequest.$Shape} DescribeQuotasRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribeQuotasRequest & sordini.security.v1.DescribeQuotasRequest.$Shape;
            }

            namespace DescribeQuotasRequest {

                /** Properties of a DescribeQuotasRequest. */
                interface $Properties {

                    /** DescribeQuotasRequest filter */
                    filter?: (sordini.security.v1.QuotaEntityPart.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeQuotasRequest. */
                type $Shape = sordini.security.v1.DescribeQuotasRequest.$Properties;
            }

            /**
             * Properties of a DescribeQuotasResponse.
             * @deprecated Use sordini.security.v1.DescribeQuotasResponse.$Properties instead.
             */
            interface IDescribeQuotasResponse extends sordini.security.v1.DescribeQuotasResponse.$Properties {
            }

            /** Represents a DescribeQuotasResponse. */
            class DescribeQuotasResponse {

                /**
                 * Constructs a new DescribeQuotasResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.DescribeQuotasResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeQuotasResponse entities. */
                entities: sordini.security.v1.EntityQuotas.$Properties[];

                /**
                 * Creates a new DescribeQuotasResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeQuotasResponse instance
                 */
                static create(properties: sordini.security.v1.DescribeQuotasResponse.$Shape): sordini.security.v1.DescribeQuotasResponse & sordini.security.v1.DescribeQuotasResponse.$Shape;
                static create(properties?: sordini.security.v1.DescribeQuotasResponse.$Properties): sordini.security.v1.DescribeQuotasResponse;

                /**
                 * Encodes the specified DescribeQuotasResponse message. Does not implicitly {@link sordini.security.v1.DescribeQuotasResponse.verify|verify} messages.
                 * @param message DescribeQuotasResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.DescribeQuotasResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeQuotasResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.DescribeQuotasResponse & sordini.security.v1.DescribeQuotasResponse.$Shape} DescribeQuotasResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.DescribeQuotasResponse & sordini.security.v1.DescribeQuotasResponse.$Shape;
            }

            namespace DescribeQuotasResponse {

                /** Properties of a DescribeQuotasResponse. */
                interface $Properties {

                    /** DescribeQuotasResponse entities */
                    entities?: (sordini.security.v1.EntityQuotas.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeQuotasResponse. */
                type $Shape = sordini.security.v1.DescribeQuotasResponse.$Properties;
            }

            /**
             * Properties of an EntityQuotas.
             * @deprecated Use sordini.security.v1.EntityQuotas.$Properties instead.
             */
            interface IEntityQuotas extends sordini.security.v1.EntityQuotas.$Properties {
            }

            /** Represents an EntityQuotas. */
            class EntityQuotas {

                /**
                 * Constructs a new EntityQuotas.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.EntityQuotas.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** EntityQuotas entity. */
                entity: sordini.security.v1.QuotaEntityPart.$Properties[];

                /** EntityQuotas values. */
                values: sordini.security.v1.QuotaValue.$Properties[];

                /**
                 * Creates a new EntityQuotas instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns EntityQuotas instance
                 */
                static create(properties: sordini.security.v1.EntityQuotas.$Shape): sordini.security.v1.EntityQuotas & sordini.security.v1.EntityQuotas.$Shape;
                static create(properties?: sordini.security.v1.EntityQuotas.$Properties): sordini.security.v1.EntityQuotas;

                /**
                 * Encodes the specified EntityQuotas message. Does not implicitly {@link sordini.security.v1.EntityQuotas.verify|verify} messages.
                 * @param message EntityQuotas message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.EntityQuotas.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EntityQuotas message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.EntityQuotas & sordini.security.v1.EntityQuotas.$Shape} EntityQuotas
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.EntityQuotas & sordini.security.v1.EntityQuotas.$Shape;
            }

            namespace EntityQuotas {

                /** Properties of an EntityQuotas. */
                interface $Properties {

                    /** EntityQuotas entity */
                    entity?: (sordini.security.v1.QuotaEntityPart.$Properties[]|null);

                    /** EntityQuotas values */
                    values?: (sordini.security.v1.QuotaValue.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an EntityQuotas. */
                type $Shape = sordini.security.v1.EntityQuotas.$Properties;
            }

            /**
             * Properties of an AlterQuotasRequest.
             * @deprecated Use sordini.security.v1.AlterQuotasRequest.$Properties instead.
             */
            interface IAlterQuotasRequest extends sordini.security.v1.AlterQuotasRequest.$Properties {
            }

            /** Represents an AlterQuotasRequest. */
            class AlterQuotasRequest {

                /**
                 * Constructs a new AlterQuotasRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.AlterQuotasRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterQuotasRequest alterations. */
                alterations: sordini.security.v1.QuotaAlteration.$Properties[];

                /** AlterQuotasRequest validateOnly. */
                validateOnly: boolean;

                /** AlterQuotasRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new AlterQuotasRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterQuotasRequest instance
                 */
                static create(properties: sordini.security.v1.AlterQuotasRequest.$Shape): sordini.security.v1.AlterQuotasRequest & sordini.security.v1.AlterQuotasRequest.$Shape;
                static create(properties?: sordini.security.v1.AlterQuotasRequest.$Properties): sordini.security.v1.AlterQuotasRequest;

                /**
                 * Encodes the specified AlterQuotasRequest message. Does not implicitly {@link sordini.security.v1.AlterQuotasRequest.verify|verify} messages.
                 * @param message AlterQuotasRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.AlterQuotasRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterQuotasRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.AlterQuotasRequest & sordini.security.v1.AlterQuotasRequest.$Shape} AlterQuotasRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.AlterQuotasRequest & sordini.security.v1.AlterQuotasRequest.$Shape;
            }

            namespace AlterQuotasRequest {

                /** Properties of an AlterQuotasRequest. */
                interface $Properties {

                    /** AlterQuotasRequest alterations */
                    alterations?: (sordini.security.v1.QuotaAlteration.$Properties[]|null);

                    /** AlterQuotasRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** AlterQuotasRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterQuotasRequest. */
                type $Shape = sordini.security.v1.AlterQuotasRequest.$Properties;
            }

            /**
             * Properties of a QuotaAlteration.
             * @deprecated Use sordini.security.v1.QuotaAlteration.$Properties instead.
             */
            interface IQuotaAlteration extends sordini.security.v1.QuotaAlteration.$Properties {
            }

            /** Represents a QuotaAlteration. */
            class QuotaAlteration {

                /**
                 * Constructs a new QuotaAlteration.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.QuotaAlteration.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuotaAlteration entity. */
                entity: sordini.security.v1.QuotaEntityPart.$Properties[];

                /** QuotaAlteration setValues. */
                setValues: sordini.security.v1.QuotaValue.$Properties[];

                /** QuotaAlteration removedKeys. */
                removedKeys: string[];

                /**
                 * Creates a new QuotaAlteration instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuotaAlteration instance
                 */
                static create(properties: sordini.security.v1.QuotaAlteration.$Shape): sordini.security.v1.QuotaAlteration & sordini.security.v1.QuotaAlteration.$Shape;
                static create(properties?: sordini.security.v1.QuotaAlteration.$Properties): sordini.security.v1.QuotaAlteration;

                /**
                 * Encodes the specified QuotaAlteration message. Does not implicitly {@link sordini.security.v1.QuotaAlteration.verify|verify} messages.
                 * @param message QuotaAlteration message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.QuotaAlteration.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuotaAlteration message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.QuotaAlteration & sordini.security.v1.QuotaAlteration.$Shape} QuotaAlteration
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.QuotaAlteration & sordini.security.v1.QuotaAlteration.$Shape;
            }

            namespace QuotaAlteration {

                /** Properties of a QuotaAlteration. */
                interface $Properties {

                    /** QuotaAlteration entity */
                    entity?: (sordini.security.v1.QuotaEntityPart.$Properties[]|null);

                    /** QuotaAlteration setValues */
                    setValues?: (sordini.security.v1.QuotaValue.$Properties[]|null);

                    /** QuotaAlteration removedKeys */
                    removedKeys?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuotaAlteration. */
                type $Shape = sordini.security.v1.QuotaAlteration.$Properties;
            }

            /**
             * Properties of an AlterQuotasResponse.
             * @deprecated Use sordini.security.v1.AlterQuotasResponse.$Properties instead.
             */
            interface IAlterQuotasResponse extends sordini.security.v1.AlterQuotasResponse.$Properties {
            }

            /** Represents an AlterQuotasResponse. */
            class AlterQuotasResponse {

                /**
                 * Constructs a new AlterQuotasResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.AlterQuotasResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterQuotasResponse results. */
                results: sordini.security.v1.QuotaAlterationResult.$Properties[];

                /**
                 * Creates a new AlterQuotasResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterQuotasResponse instance
                 */
                static create(properties: sordini.security.v1.AlterQuotasResponse.$Shape): sordini.security.v1.AlterQuotasResponse & sordini.security.v1.AlterQuotasResponse.$Shape;
                static create(properties?: sordini.security.v1.AlterQuotasResponse.$Properties): sordini.security.v1.AlterQuotasResponse;

                /**
                 * Encodes the specified AlterQuotasResponse message. Does not implicitly {@link sordini.security.v1.AlterQuotasResponse.verify|verify} messages.
                 * @param message AlterQuotasResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.AlterQuotasResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterQuotasResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.AlterQuotasResponse & sordini.security.v1.AlterQuotasResponse.$Shape} AlterQuotasResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.AlterQuotasResponse & sordini.security.v1.AlterQuotasResponse.$Shape;
            }

            namespace AlterQuotasResponse {

                /** Properties of an AlterQuotasResponse. */
                interface $Properties {

                    /** AlterQuotasResponse results */
                    results?: (sordini.security.v1.QuotaAlterationResult.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterQuotasResponse. */
                type $Shape = sordini.security.v1.AlterQuotasResponse.$Properties;
            }

            /**
             * Properties of a QuotaAlterationResult.
             * @deprecated Use sordini.security.v1.QuotaAlterationResult.$Properties instead.
             */
            interface IQuotaAlterationResult extends sordini.security.v1.QuotaAlterationResult.$Properties {
            }

            /** Represents a QuotaAlterationResult. */
            class QuotaAlterationResult {

                /**
                 * Constructs a new QuotaAlterationResult.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.QuotaAlterationResult.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** QuotaAlterationResult errorCode. */
                errorCode: number;

                /** QuotaAlterationResult errorMessage. */
                errorMessage: string;

                /**
                 * Creates a new QuotaAlterationResult instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns QuotaAlterationResult instance
                 */
                static create(properties: sordini.security.v1.QuotaAlterationResult.$Shape): sordini.security.v1.QuotaAlterationResult & sordini.security.v1.QuotaAlterationResult.$Shape;
                static create(properties?: sordini.security.v1.QuotaAlterationResult.$Properties): sordini.security.v1.QuotaAlterationResult;

                /**
                 * Encodes the specified QuotaAlterationResult message. Does not implicitly {@link sordini.security.v1.QuotaAlterationResult.verify|verify} messages.
                 * @param message QuotaAlterationResult message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.QuotaAlterationResult.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a QuotaAlterationResult message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.QuotaAlterationResult & sordini.security.v1.QuotaAlterationResult.$Shape} QuotaAlterationResult
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.QuotaAlterationResult & sordini.security.v1.QuotaAlterationResult.$Shape;
            }

            namespace QuotaAlterationResult {

                /** Properties of a QuotaAlterationResult. */
                interface $Properties {

                    /** QuotaAlterationResult errorCode */
                    errorCode?: (number|null);

                    /** QuotaAlterationResult errorMessage */
                    errorMessage?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a QuotaAlterationResult. */
                type $Shape = sordini.security.v1.QuotaAlterationResult.$Properties;
            }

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

            /**
             * Properties of a ListConnectionsRequest.
             * @deprecated Use sordini.security.v1.ListConnectionsRequest.$Properties instead.
             */
            interface IListConnectionsRequest extends sordini.security.v1.ListConnectionsRequest.$Properties {
            }

            /** Represents a ListConnectionsRequest. */
            class ListConnectionsRequest {

                /**
                 * Constructs a new ListConnectionsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.ListConnectionsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListConnectionsRequest plaintextOnly. */
                plaintextOnly: boolean;

                /**
                 * Creates a new ListConnectionsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListConnectionsRequest instance
                 */
                static create(properties: sordini.security.v1.ListConnectionsRequest.$Shape): sordini.security.v1.ListConnectionsRequest & sordini.security.v1.ListConnectionsRequest.$Shape;
                static create(properties?: sordini.security.v1.ListConnectionsRequest.$Properties): sordini.security.v1.ListConnectionsRequest;

                /**
                 * Encodes the specified ListConnectionsRequest message. Does not implicitly {@link sordini.security.v1.ListConnectionsRequest.verify|verify} messages.
                 * @param message ListConnectionsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.ListConnectionsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListConnectionsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.ListConnectionsRequest & sordini.security.v1.ListConnectionsRequest.$Shape} ListConnectionsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.ListConnectionsRequest & sordini.security.v1.ListConnectionsRequest.$Shape;
            }

            namespace ListConnectionsRequest {

                /** Properties of a ListConnectionsRequest. */
                interface $Properties {

                    /** ListConnectionsRequest plaintextOnly */
                    plaintextOnly?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListConnectionsRequest. */
                type $Shape = sordini.security.v1.ListConnectionsRequest.$Properties;
            }

            /**
             * Properties of a ListConnectionsResponse.
             * @deprecated Use sordini.security.v1.ListConnectionsResponse.$Properties instead.
             */
            interface IListConnectionsResponse extends sordini.security.v1.ListConnectionsResponse.$Properties {
            }

            /** Represents a ListConnectionsResponse. */
            class ListConnectionsResponse {

                /**
                 * Constructs a new ListConnectionsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.ListConnectionsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListConnectionsResponse connections. */
                connections: sordini.security.v1.ListedConnection.$Properties[];

                /** ListConnectionsResponse omittedCount. */
                omittedCount: number;

                /**
                 * Creates a new ListConnectionsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListConnectionsResponse instance
                 */
                static create(properties: sordini.security.v1.ListConnectionsResponse.$Shape): sordini.security.v1.ListConnectionsResponse & sordini.security.v1.ListConnectionsResponse.$Shape;
                static create(properties?: sordini.security.v1.ListConnectionsResponse.$Properties): sordini.security.v1.ListConnectionsResponse;

                /**
                 * Encodes the specified ListConnectionsResponse message. Does not implicitly {@link sordini.security.v1.ListConnectionsResponse.verify|verify} messages.
                 * @param message ListConnectionsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.ListConnectionsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListConnectionsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.ListConnectionsResponse & sordini.security.v1.ListConnectionsResponse.$Shape} ListConnectionsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.ListConnectionsResponse & sordini.security.v1.ListConnectionsResponse.$Shape;
            }

            namespace ListConnectionsResponse {

                /** Properties of a ListConnectionsResponse. */
                interface $Properties {

                    /** ListConnectionsResponse connections */
                    connections?: (sordini.security.v1.ListedConnection.$Properties[]|null);

                    /** ListConnectionsResponse omittedCount */
                    omittedCount?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListConnectionsResponse. */
                type $Shape = sordini.security.v1.ListConnectionsResponse.$Properties;
            }

            /**
             * Properties of a ListedConnection.
             * @deprecated Use sordini.security.v1.ListedConnection.$Properties instead.
             */
            interface IListedConnection extends sordini.security.v1.ListedConnection.$Properties {
            }

            /** Represents a ListedConnection. */
            class ListedConnection {

                /**
                 * Constructs a new ListedConnection.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.security.v1.ListedConnection.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListedConnection address. */
                address: string;

                /** ListedConnection listener. */
                listener: string;

                /** ListedConnection protocol. */
                protocol: string;

                /** ListedConnection clientId. */
                clientId: string;

                /** ListedConnection principal. */
                principal: string;

                /** ListedConnection isEncrypted. */
                isEncrypted: boolean;

                /** ListedConnection isOpen. */
                isOpen: boolean;

                /** ListedConnection lastSeenMs. */
                lastSeenMs: number;

                /** ListedConnection throttledBy. */
                throttledBy: string;

                /**
                 * Creates a new ListedConnection instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListedConnection instance
                 */
                static create(properties: sordini.security.v1.ListedConnection.$Shape): sordini.security.v1.ListedConnection & sordini.security.v1.ListedConnection.$Shape;
                static create(properties?: sordini.security.v1.ListedConnection.$Properties): sordini.security.v1.ListedConnection;

                /**
                 * Encodes the specified ListedConnection message. Does not implicitly {@link sordini.security.v1.ListedConnection.verify|verify} messages.
                 * @param message ListedConnection message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.security.v1.ListedConnection.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListedConnection message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.security.v1.ListedConnection & sordini.security.v1.ListedConnection.$Shape} ListedConnection
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.security.v1.ListedConnection & sordini.security.v1.ListedConnection.$Shape;
            }

            namespace ListedConnection {

                /** Properties of a ListedConnection. */
                interface $Properties {

                    /** ListedConnection address */
                    address?: (string|null);

                    /** ListedConnection listener */
                    listener?: (string|null);

                    /** ListedConnection protocol */
                    protocol?: (string|null);

                    /** ListedConnection clientId */
                    clientId?: (string|null);

                    /** ListedConnection principal */
                    principal?: (string|null);

                    /** ListedConnection isEncrypted */
                    isEncrypted?: (boolean|null);

                    /** ListedConnection isOpen */
                    isOpen?: (boolean|null);

                    /** ListedConnection lastSeenMs */
                    lastSeenMs?: (number|null);

                    /** ListedConnection throttledBy */
                    throttledBy?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListedConnection. */
                type $Shape = sordini.security.v1.ListedConnection.$Properties;
            }
        }
    }

    /** Namespace operations. */
    namespace operations {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a DescribeBacklogsRequest.
             * @deprecated Use sordini.operations.v1.DescribeBacklogsRequest.$Properties instead.
             */
            interface IDescribeBacklogsRequest extends sordini.operations.v1.DescribeBacklogsRequest.$Properties {
            }

            /** Represents a DescribeBacklogsRequest. */
            class DescribeBacklogsRequest {

                /**
                 * Constructs a new DescribeBacklogsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeBacklogsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeBacklogsRequest positions. */
                positions: sordini.operations.v1.ConsumerPosition.$Properties[];

                /** DescribeBacklogsRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new DescribeBacklogsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeBacklogsRequest instance
                 */
                static create(properties: sordini.operations.v1.DescribeBacklogsRequest.$Shape): sordini.operations.v1.DescribeBacklogsRequest & sordini.operations.v1.DescribeBacklogsRequest.$Shape;
                static create(properties?: sordini.operations.v1.DescribeBacklogsRequest.$Properties): sordini.operations.v1.DescribeBacklogsRequest;

                /**
                 * Encodes the specified DescribeBacklogsRequest message. Does not implicitly {@link sordini.operations.v1.DescribeBacklogsRequest.verify|verify} messages.
                 * @param message DescribeBacklogsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeBacklogsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeBacklogsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeBacklogsRequest & sordini.operations.v1.DescribeBacklogsRequest.$Shape} DescribeBacklogsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeBacklogsRequest & sordini.operations.v1.DescribeBacklogsRequest.$Shape;
            }

            namespace DescribeBacklogsRequest {

                /** Properties of a DescribeBacklogsRequest. */
                interface $Properties {

                    /** DescribeBacklogsRequest positions */
                    positions?: (sordini.operations.v1.ConsumerPosition.$Properties[]|null);

                    /** DescribeBacklogsRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeBacklogsRequest. */
                type $Shape = sordini.operations.v1.DescribeBacklogsRequest.$Properties;
            }

            /**
             * Properties of a ConsumerPosition.
             * @deprecated Use sordini.operations.v1.ConsumerPosition.$Properties instead.
             */
            interface IConsumerPosition extends sordini.operations.v1.ConsumerPosition.$Properties {
            }

            /** Represents a ConsumerPosition. */
            class ConsumerPosition {

                /**
                 * Constructs a new ConsumerPosition.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ConsumerPosition.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ConsumerPosition topicId. */
                topicId: string;

                /** ConsumerPosition partition. */
                partition: number;

                /** ConsumerPosition leaderEpoch. */
                leaderEpoch: number;

                /** ConsumerPosition offset. */
                offset: number;

                /**
                 * Creates a new ConsumerPosition instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ConsumerPosition instance
                 */
                static create(properties: sordini.operations.v1.ConsumerPosition.$Shape): sordini.operations.v1.ConsumerPosition & sordini.operations.v1.ConsumerPosition.$Shape;
                static create(properties?: sordini.operations.v1.ConsumerPosition.$Properties): sordini.operations.v1.ConsumerPosition;

                /**
                 * Encodes the specified ConsumerPosition message. Does not implicitly {@link sordini.operations.v1.ConsumerPosition.verify|verify} messages.
                 * @param message ConsumerPosition message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ConsumerPosition.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ConsumerPosition message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ConsumerPosition & sordini.operations.v1.ConsumerPosition.$Shape} ConsumerPosition
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ConsumerPosition & sordini.operations.v1.ConsumerPosition.$Shape;
            }

            namespace ConsumerPosition {

                /** Properties of a ConsumerPosition. */
                interface $Properties {

                    /** ConsumerPosition topicId */
                    topicId?: (string|null);

                    /** ConsumerPosition partition */
                    partition?: (number|null);

                    /** ConsumerPosition leaderEpoch */
                    leaderEpoch?: (number|null);

                    /** ConsumerPosition offset */
                    offset?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ConsumerPosition. */
                type $Shape = sordini.operations.v1.ConsumerPosition.$Properties;
            }

            /**
             * Properties of a DescribeBacklogsResponse.
             * @deprecated Use sordini.operations.v1.DescribeBacklogsResponse.$Properties instead.
             */
            interface IDescribeBacklogsResponse extends sordini.operations.v1.DescribeBacklogsResponse.$Properties {
            }

            /** Represents a DescribeBacklogsResponse. */
            class DescribeBacklogsResponse {

                /**
                 * Constructs a new DescribeBacklogsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeBacklogsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeBacklogsResponse backlogs. */
                backlogs: sordini.operations.v1.Backlog.$Properties[];

                /**
                 * Creates a new DescribeBacklogsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeBacklogsResponse instance
                 */
                static create(properties: sordini.operations.v1.DescribeBacklogsResponse.$Shape): sordini.operations.v1.DescribeBacklogsResponse & sordini.operations.v1.DescribeBacklogsResponse.$Shape;
                static create(properties?: sordini.operations.v1.DescribeBacklogsResponse.$Properties): sordini.operations.v1.DescribeBacklogsResponse;

                /**
                 * Encodes the specified DescribeBacklogsResponse message. Does not implicitly {@link sordini.operations.v1.DescribeBacklogsResponse.verify|verify} messages.
                 * @param message DescribeBacklogsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeBacklogsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeBacklogsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeBacklogsResponse & sordini.operations.v1.DescribeBacklogsResponse.$Shape} DescribeBacklogsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeBacklogsResponse & sordini.operations.v1.DescribeBacklogsResponse.$Shape;
            }

            namespace DescribeBacklogsResponse {

                /** Properties of a DescribeBacklogsResponse. */
                interface $Properties {

                    /** DescribeBacklogsResponse backlogs */
                    backlogs?: (sordini.operations.v1.Backlog.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeBacklogsResponse. */
                type $Shape = sordini.operations.v1.DescribeBacklogsResponse.$Properties;
            }

            /**
             * Properties of a Backlog.
             * @deprecated Use sordini.operations.v1.Backlog.$Properties instead.
             */
            interface IBacklog extends sordini.operations.v1.Backlog.$Properties {
            }

            /** Represents a Backlog. */
            class Backlog {

                /**
                 * Constructs a new Backlog.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.Backlog.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Backlog errorCode. */
                errorCode: number;

                /** Backlog errorMessage. */
                errorMessage: string;

                /** Backlog currentLeader. */
                currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                /** Backlog logStart. */
                logStart: number;

                /** Backlog highWatermark. */
                highWatermark: number;

                /** Backlog ageMs. */
                ageMs?: (number|null);

                /**
                 * Creates a new Backlog instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Backlog instance
                 */
                static create(properties: sordini.operations.v1.Backlog.$Shape): sordini.operations.v1.Backlog & sordini.operations.v1.Backlog.$Shape;
                static create(properties?: sordini.operations.v1.Backlog.$Properties): sordini.operations.v1.Backlog;

                /**
                 * Encodes the specified Backlog message. Does not implicitly {@link sordini.operations.v1.Backlog.verify|verify} messages.
                 * @param message Backlog message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.Backlog.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Backlog message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.Backlog & sordini.operations.v1.Backlog.$Shape} Backlog
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.Backlog & sordini.operations.v1.Backlog.$Shape;
            }

            namespace Backlog {

                /** Properties of a Backlog. */
                interface $Properties {

                    /** Backlog errorCode */
                    errorCode?: (number|null);

                    /** Backlog errorMessage */
                    errorMessage?: (string|null);

                    /** Backlog currentLeader */
                    currentLeader?: (sordini.client.v1.CurrentLeader.$Properties|null);

                    /** Backlog logStart */
                    logStart?: (number|null);

                    /** Backlog highWatermark */
                    highWatermark?: (number|null);

                    /** Backlog ageMs */
                    ageMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Backlog. */
                type $Shape = sordini.operations.v1.Backlog.$Properties;
            }

            /**
             * Properties of a DescribeGroupProgressRequest.
             * @deprecated Use sordini.operations.v1.DescribeGroupProgressRequest.$Properties instead.
             */
            interface IDescribeGroupProgressRequest extends sordini.operations.v1.DescribeGroupProgressRequest.$Properties {
            }

            /** Represents a DescribeGroupProgressRequest. */
            class DescribeGroupProgressRequest {

                /**
                 * Constructs a new DescribeGroupProgressRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeGroupProgressRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeGroupProgressRequest groupIds. */
                groupIds: string[];

                /**
                 * Creates a new DescribeGroupProgressRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeGroupProgressRequest instance
                 */
                static create(properties: sordini.operations.v1.DescribeGroupProgressRequest.$Shape): sordini.operations.v1.DescribeGroupProgressRequest & sordini.operations.v1.DescribeGroupProgressRequest.$Shape;
                static create(properties?: sordini.operations.v1.DescribeGroupProgressRequest.$Properties): sordini.operations.v1.DescribeGroupProgressRequest;

                /**
                 * Encodes the specified DescribeGroupProgressRequest message. Does not implicitly {@link sordini.operations.v1.DescribeGroupProgressRequest.verify|verify} messages.
                 * @param message DescribeGroupProgressRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeGroupProgressRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeGroupProgressRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeGroupProgressRequest & sordini.operations.v1.DescribeGroupProgressRequest.$Shape} DescribeGroupProgressRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeGroupProgressRequest & sordini.operations.v1.DescribeGroupProgressRequest.$Shape;
            }

            namespace DescribeGroupProgressRequest {

                /** Properties of a DescribeGroupProgressRequest. */
                interface $Properties {

                    /** DescribeGroupProgressRequest groupIds */
                    groupIds?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeGroupProgressRequest. */
                type $Shape = sordini.operations.v1.DescribeGroupProgressRequest.$Properties;
            }

            /**
             * Properties of a DescribeGroupProgressResponse.
             * @deprecated Use sordini.operations.v1.DescribeGroupProgressResponse.$Properties instead.
             */
            interface IDescribeGroupProgressResponse extends sordini.operations.v1.DescribeGroupProgressResponse.$Properties {
            }

            /** Represents a DescribeGroupProgressResponse. */
            class DescribeGroupProgressResponse {

                /**
                 * Constructs a new DescribeGroupProgressResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeGroupProgressResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeGroupProgressResponse groups. */
                groups: sordini.operations.v1.GroupProgress.$Properties[];

                /**
                 * Creates a new DescribeGroupProgressResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeGroupProgressResponse instance
                 */
                static create(properties: sordini.operations.v1.DescribeGroupProgressResponse.$Shape): sordini.operations.v1.DescribeGroupProgressResponse & sordini.operations.v1.DescribeGroupProgressResponse.$Shape;
                static create(properties?: sordini.operations.v1.DescribeGroupProgressResponse.$Properties): sordini.operations.v1.DescribeGroupProgressResponse;

                /**
                 * Encodes the specified DescribeGroupProgressResponse message. Does not implicitly {@link sordini.operations.v1.DescribeGroupProgressResponse.verify|verify} messages.
                 * @param message DescribeGroupProgressResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeGroupProgressResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeGroupProgressResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeGroupProgressResponse & sordini.operations.v1.DescribeGroupProgressResponse.$Shape} DescribeGroupProgressResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeGroupProgressResponse & sordini.operations.v1.DescribeGroupProgressResponse.$Shape;
            }

            namespace DescribeGroupProgressResponse {

                /** Properties of a DescribeGroupProgressResponse. */
                interface $Properties {

                    /** DescribeGroupProgressResponse groups */
                    groups?: (sordini.operations.v1.GroupProgress.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeGroupProgressResponse. */
                type $Shape = sordini.operations.v1.DescribeGroupProgressResponse.$Properties;
            }

            /**
             * Properties of a GroupProgress.
             * @deprecated Use sordini.operations.v1.GroupProgress.$Properties instead.
             */
            interface IGroupProgress extends sordini.operations.v1.GroupProgress.$Properties {
            }

            /** Represents a GroupProgress. */
            class GroupProgress {

                /**
                 * Constructs a new GroupProgress.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.GroupProgress.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** GroupProgress description. */
                description?: (sordini.admin.v1.DescribeGroupResponse.$Properties|null);

                /** GroupProgress committed. */
                committed?: (sordini.group.v1.FetchOffsetsResponse.$Properties|null);

                /**
                 * Creates a new GroupProgress instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns GroupProgress instance
                 */
                static create(properties: sordini.operations.v1.GroupProgress.$Shape): sordini.operations.v1.GroupProgress & sordini.operations.v1.GroupProgress.$Shape;
                static create(properties?: sordini.operations.v1.GroupProgress.$Properties): sordini.operations.v1.GroupProgress;

                /**
                 * Encodes the specified GroupProgress message. Does not implicitly {@link sordini.operations.v1.GroupProgress.verify|verify} messages.
                 * @param message GroupProgress message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.GroupProgress.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a GroupProgress message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.GroupProgress & sordini.operations.v1.GroupProgress.$Shape} GroupProgress
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.GroupProgress & sordini.operations.v1.GroupProgress.$Shape;
            }

            namespace GroupProgress {

                /** Properties of a GroupProgress. */
                interface $Properties {

                    /** GroupProgress description */
                    description?: (sordini.admin.v1.DescribeGroupResponse.$Properties|null);

                    /** GroupProgress committed */
                    committed?: (sordini.group.v1.FetchOffsetsResponse.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a GroupProgress. */
                type $Shape = sordini.operations.v1.GroupProgress.$Properties;
            }

            /**
             * Properties of a ListEventsRequest.
             * @deprecated Use sordini.operations.v1.ListEventsRequest.$Properties instead.
             */
            interface IListEventsRequest extends sordini.operations.v1.ListEventsRequest.$Properties {
            }

            /** Represents a ListEventsRequest. */
            class ListEventsRequest {

                /**
                 * Constructs a new ListEventsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ListEventsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListEventsRequest nodeIds. */
                nodeIds: number[];

                /** ListEventsRequest after. */
                after: sordini.operations.v1.NodeEventCursor.$Properties[];

                /** ListEventsRequest sinceMs. */
                sinceMs: number;

                /** ListEventsRequest topic. */
                topic: string;

                /** ListEventsRequest group. */
                group: string;

                /** ListEventsRequest types. */
                types: string[];

                /**
                 * Creates a new ListEventsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListEventsRequest instance
                 */
                static create(properties: sordini.operations.v1.ListEventsRequest.$Shape): sordini.operations.v1.ListEventsRequest & sordini.operations.v1.ListEventsRequest.$Shape;
                static create(properties?: sordini.operations.v1.ListEventsRequest.$Properties): sordini.operations.v1.ListEventsRequest;

                /**
                 * Encodes the specified ListEventsRequest message. Does not implicitly {@link sordini.operations.v1.ListEventsRequest.verify|verify} messages.
                 * @param message ListEventsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ListEventsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListEventsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ListEventsRequest & sordini.operations.v1.ListEventsRequest.$Shape} ListEventsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ListEventsRequest & sordini.operations.v1.ListEventsRequest.$Shape;
            }

            namespace ListEventsRequest {

                /** Properties of a ListEventsRequest. */
                interface $Properties {

                    /** ListEventsRequest nodeIds */
                    nodeIds?: (number[]|null);

                    /** ListEventsRequest after */
                    after?: (sordini.operations.v1.NodeEventCursor.$Properties[]|null);

                    /** ListEventsRequest sinceMs */
                    sinceMs?: (number|null);

                    /** ListEventsRequest topic */
                    topic?: (string|null);

                    /** ListEventsRequest group */
                    group?: (string|null);

                    /** ListEventsRequest types */
                    types?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListEventsRequest. */
                type $Shape = sordini.operations.v1.ListEventsRequest.$Properties;
            }

            /**
             * Properties of a ListEventsResponse.
             * @deprecated Use sordini.operations.v1.ListEventsResponse.$Properties instead.
             */
            interface IListEventsResponse extends sordini.operations.v1.ListEventsResponse.$Properties {
            }

            /** Represents a ListEventsResponse. */
            class ListEventsResponse {

                /**
                 * Constructs a new ListEventsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ListEventsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListEventsResponse events. */
                events: sordini.operations.v1.RecordedEvent.$Properties[];

                /** ListEventsResponse nodes. */
                nodes: sordini.operations.v1.NodeEventProgress.$Properties[];

                /**
                 * Creates a new ListEventsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListEventsResponse instance
                 */
                static create(properties: sordini.operations.v1.ListEventsResponse.$Shape): sordini.operations.v1.ListEventsResponse & sordini.operations.v1.ListEventsResponse.$Shape;
                static create(properties?: sordini.operations.v1.ListEventsResponse.$Properties): sordini.operations.v1.ListEventsResponse;

                /**
                 * Encodes the specified ListEventsResponse message. Does not implicitly {@link sordini.operations.v1.ListEventsResponse.verify|verify} messages.
                 * @param message ListEventsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ListEventsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListEventsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ListEventsResponse & sordini.operations.v1.ListEventsResponse.$Shape} ListEventsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ListEventsResponse & sordini.operations.v1.ListEventsResponse.$Shape;
            }

            namespace ListEventsResponse {

                /** Properties of a ListEventsResponse. */
                interface $Properties {

                    /** ListEventsResponse events */
                    events?: (sordini.operations.v1.RecordedEvent.$Properties[]|null);

                    /** ListEventsResponse nodes */
                    nodes?: (sordini.operations.v1.NodeEventProgress.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListEventsResponse. */
                type $Shape = sordini.operations.v1.ListEventsResponse.$Properties;
            }

            /**
             * Properties of a NodeEventCursor.
             * @deprecated Use sordini.operations.v1.NodeEventCursor.$Properties instead.
             */
            interface INodeEventCursor extends sordini.operations.v1.NodeEventCursor.$Properties {
            }

            /** Represents a NodeEventCursor. */
            class NodeEventCursor {

                /**
                 * Constructs a new NodeEventCursor.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.NodeEventCursor.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NodeEventCursor nodeId. */
                nodeId: number;

                /** NodeEventCursor cursor. */
                cursor?: (sordini.operations.v1.EventCursor.$Properties|null);

                /**
                 * Creates a new NodeEventCursor instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns NodeEventCursor instance
                 */
                static create(properties: sordini.operations.v1.NodeEventCursor.$Shape): sordini.operations.v1.NodeEventCursor & sordini.operations.v1.NodeEventCursor.$Shape;
                static create(properties?: sordini.operations.v1.NodeEventCursor.$Properties): sordini.operations.v1.NodeEventCursor;

                /**
                 * Encodes the specified NodeEventCursor message. Does not implicitly {@link sordini.operations.v1.NodeEventCursor.verify|verify} messages.
                 * @param message NodeEventCursor message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.NodeEventCursor.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NodeEventCursor message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.NodeEventCursor & sordini.operations.v1.NodeEventCursor.$Shape} NodeEventCursor
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.NodeEventCursor & sordini.operations.v1.NodeEventCursor.$Shape;
            }

            namespace NodeEventCursor {

                /** Properties of a NodeEventCursor. */
                interface $Properties {

                    /** NodeEventCursor nodeId */
                    nodeId?: (number|null);

                    /** NodeEventCursor cursor */
                    cursor?: (sordini.operations.v1.EventCursor.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NodeEventCursor. */
                type $Shape = sordini.operations.v1.NodeEventCursor.$Properties;
            }

            /**
             * Properties of an EventCursor.
             * @deprecated Use sordini.operations.v1.EventCursor.$Properties instead.
             */
            interface IEventCursor extends sordini.operations.v1.EventCursor.$Properties {
            }

            /** Represents an EventCursor. */
            class EventCursor {

                /**
                 * Constructs a new EventCursor.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.EventCursor.$Properties);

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
                static create(properties: sordini.operations.v1.EventCursor.$Shape): sordini.operations.v1.EventCursor & sordini.operations.v1.EventCursor.$Shape;
                static create(properties?: sordini.operations.v1.EventCursor.$Properties): sordini.operations.v1.EventCursor;

                /**
                 * Encodes the specified EventCursor message. Does not implicitly {@link sordini.operations.v1.EventCursor.verify|verify} messages.
                 * @param message EventCursor message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.EventCursor.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EventCursor message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.EventCursor & sordini.operations.v1.EventCursor.$Shape} EventCursor
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.EventCursor & sordini.operations.v1.EventCursor.$Shape;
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
                type $Shape = sordini.operations.v1.EventCursor.$Properties;
            }

            /**
             * Properties of a NodeEventProgress.
             * @deprecated Use sordini.operations.v1.NodeEventProgress.$Properties instead.
             */
            interface INodeEventProgress extends sordini.operations.v1.NodeEventProgress.$Properties {
            }

            /** Represents a NodeEventProgress. */
            class NodeEventProgress {

                /**
                 * Constructs a new NodeEventProgress.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.NodeEventProgress.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** NodeEventProgress nodeId. */
                nodeId: number;

                /** NodeEventProgress errorCode. */
                errorCode: number;

                /** NodeEventProgress errorMessage. */
                errorMessage: string;

                /** NodeEventProgress cursor. */
                cursor?: (sordini.operations.v1.EventCursor.$Properties|null);

                /** NodeEventProgress hasMore. */
                hasMore: boolean;

                /** NodeEventProgress hasGap. */
                hasGap: boolean;

                /**
                 * Creates a new NodeEventProgress instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns NodeEventProgress instance
                 */
                static create(properties: sordini.operations.v1.NodeEventProgress.$Shape): sordini.operations.v1.NodeEventProgress & sordini.operations.v1.NodeEventProgress.$Shape;
                static create(properties?: sordini.operations.v1.NodeEventProgress.$Properties): sordini.operations.v1.NodeEventProgress;

                /**
                 * Encodes the specified NodeEventProgress message. Does not implicitly {@link sordini.operations.v1.NodeEventProgress.verify|verify} messages.
                 * @param message NodeEventProgress message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.NodeEventProgress.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a NodeEventProgress message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.NodeEventProgress & sordini.operations.v1.NodeEventProgress.$Shape} NodeEventProgress
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.NodeEventProgress & sordini.operations.v1.NodeEventProgress.$Shape;
            }

            namespace NodeEventProgress {

                /** Properties of a NodeEventProgress. */
                interface $Properties {

                    /** NodeEventProgress nodeId */
                    nodeId?: (number|null);

                    /** NodeEventProgress errorCode */
                    errorCode?: (number|null);

                    /** NodeEventProgress errorMessage */
                    errorMessage?: (string|null);

                    /** NodeEventProgress cursor */
                    cursor?: (sordini.operations.v1.EventCursor.$Properties|null);

                    /** NodeEventProgress hasMore */
                    hasMore?: (boolean|null);

                    /** NodeEventProgress hasGap */
                    hasGap?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a NodeEventProgress. */
                type $Shape = sordini.operations.v1.NodeEventProgress.$Properties;
            }

            /**
             * Properties of a RecordedEvent.
             * @deprecated Use sordini.operations.v1.RecordedEvent.$Properties instead.
             */
            interface IRecordedEvent extends sordini.operations.v1.RecordedEvent.$Properties {
            }

            /** Represents a RecordedEvent. */
            class RecordedEvent {

                /**
                 * Constructs a new RecordedEvent.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.RecordedEvent.$Properties);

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
                subjects: sordini.operations.v1.EventSubjectCount.$Properties[];

                /**
                 * Creates a new RecordedEvent instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns RecordedEvent instance
                 */
                static create(properties: sordini.operations.v1.RecordedEvent.$Shape): sordini.operations.v1.RecordedEvent & sordini.operations.v1.RecordedEvent.$Shape;
                static create(properties?: sordini.operations.v1.RecordedEvent.$Properties): sordini.operations.v1.RecordedEvent;

                /**
                 * Encodes the specified RecordedEvent message. Does not implicitly {@link sordini.operations.v1.RecordedEvent.verify|verify} messages.
                 * @param message RecordedEvent message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.RecordedEvent.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a RecordedEvent message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.RecordedEvent & sordini.operations.v1.RecordedEvent.$Shape} RecordedEvent
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.RecordedEvent & sordini.operations.v1.RecordedEvent.$Shape;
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
                    subjects?: (sordini.operations.v1.EventSubjectCount.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a RecordedEvent. */
                type $Shape = sordini.operations.v1.RecordedEvent.$Properties;
            }

            /**
             * Properties of an EventSubjectCount.
             * @deprecated Use sordini.operations.v1.EventSubjectCount.$Properties instead.
             */
            interface IEventSubjectCount extends sordini.operations.v1.EventSubjectCount.$Properties {
            }

            /** Represents an EventSubjectCount. */
            class EventSubjectCount {

                /**
                 * Constructs a new EventSubjectCount.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.EventSubjectCount.$Properties);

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
                static create(properties: sordini.operations.v1.EventSubjectCount.$Shape): sordini.operations.v1.EventSubjectCount & sordini.operations.v1.EventSubjectCount.$Shape;
                static create(properties?: sordini.operations.v1.EventSubjectCount.$Properties): sordini.operations.v1.EventSubjectCount;

                /**
                 * Encodes the specified EventSubjectCount message. Does not implicitly {@link sordini.operations.v1.EventSubjectCount.verify|verify} messages.
                 * @param message EventSubjectCount message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.EventSubjectCount.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an EventSubjectCount message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.EventSubjectCount & sordini.operations.v1.EventSubjectCount.$Shape} EventSubjectCount
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.EventSubjectCount & sordini.operations.v1.EventSubjectCount.$Shape;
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
                type $Shape = sordini.operations.v1.EventSubjectCount.$Properties;
            }

            /**
             * Properties of a ReadEventsRequest.
             * @deprecated Use sordini.operations.v1.ReadEventsRequest.$Properties instead.
             */
            interface IReadEventsRequest extends sordini.operations.v1.ReadEventsRequest.$Properties {
            }

            /** Represents a ReadEventsRequest. */
            class ReadEventsRequest {

                /**
                 * Constructs a new ReadEventsRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ReadEventsRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadEventsRequest after. */
                after?: (sordini.operations.v1.EventCursor.$Properties|null);

                /** ReadEventsRequest sinceMs. */
                sinceMs: number;

                /** ReadEventsRequest entriesMax. */
                entriesMax: number;

                /**
                 * Creates a new ReadEventsRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadEventsRequest instance
                 */
                static create(properties: sordini.operations.v1.ReadEventsRequest.$Shape): sordini.operations.v1.ReadEventsRequest & sordini.operations.v1.ReadEventsRequest.$Shape;
                static create(properties?: sordini.operations.v1.ReadEventsRequest.$Properties): sordini.operations.v1.ReadEventsRequest;

                /**
                 * Encodes the specified ReadEventsRequest message. Does not implicitly {@link sordini.operations.v1.ReadEventsRequest.verify|verify} messages.
                 * @param message ReadEventsRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ReadEventsRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadEventsRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ReadEventsRequest & sordini.operations.v1.ReadEventsRequest.$Shape} ReadEventsRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ReadEventsRequest & sordini.operations.v1.ReadEventsRequest.$Shape;
            }

            namespace ReadEventsRequest {

                /** Properties of a ReadEventsRequest. */
                interface $Properties {

                    /** ReadEventsRequest after */
                    after?: (sordini.operations.v1.EventCursor.$Properties|null);

                    /** ReadEventsRequest sinceMs */
                    sinceMs?: (number|null);

                    /** ReadEventsRequest entriesMax */
                    entriesMax?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadEventsRequest. */
                type $Shape = sordini.operations.v1.ReadEventsRequest.$Properties;
            }

            /**
             * Properties of a ReadEventsResponse.
             * @deprecated Use sordini.operations.v1.ReadEventsResponse.$Properties instead.
             */
            interface IReadEventsResponse extends sordini.operations.v1.ReadEventsResponse.$Properties {
            }

            /** Represents a ReadEventsResponse. */
            class ReadEventsResponse {

                /**
                 * Constructs a new ReadEventsResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ReadEventsResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReadEventsResponse events. */
                events: sordini.operations.v1.RecordedEvent.$Properties[];

                /** ReadEventsResponse cursor. */
                cursor?: (sordini.operations.v1.EventCursor.$Properties|null);

                /** ReadEventsResponse hasMore. */
                hasMore: boolean;

                /** ReadEventsResponse hasGap. */
                hasGap: boolean;

                /**
                 * Creates a new ReadEventsResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReadEventsResponse instance
                 */
                static create(properties: sordini.operations.v1.ReadEventsResponse.$Shape): sordini.operations.v1.ReadEventsResponse & sordini.operations.v1.ReadEventsResponse.$Shape;
                static create(properties?: sordini.operations.v1.ReadEventsResponse.$Properties): sordini.operations.v1.ReadEventsResponse;

                /**
                 * Encodes the specified ReadEventsResponse message. Does not implicitly {@link sordini.operations.v1.ReadEventsResponse.verify|verify} messages.
                 * @param message ReadEventsResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ReadEventsResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReadEventsResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ReadEventsResponse & sordini.operations.v1.ReadEventsResponse.$Shape} ReadEventsResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ReadEventsResponse & sordini.operations.v1.ReadEventsResponse.$Shape;
            }

            namespace ReadEventsResponse {

                /** Properties of a ReadEventsResponse. */
                interface $Properties {

                    /** ReadEventsResponse events */
                    events?: (sordini.operations.v1.RecordedEvent.$Properties[]|null);

                    /** ReadEventsResponse cursor */
                    cursor?: (sordini.operations.v1.EventCursor.$Properties|null);

                    /** ReadEventsResponse hasMore */
                    hasMore?: (boolean|null);

                    /** ReadEventsResponse hasGap */
                    hasGap?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReadEventsResponse. */
                type $Shape = sordini.operations.v1.ReadEventsResponse.$Properties;
            }

            /**
             * Properties of an InspectClusterRequest.
             * @deprecated Use sordini.operations.v1.InspectClusterRequest.$Properties instead.
             */
            interface IInspectClusterRequest extends sordini.operations.v1.InspectClusterRequest.$Properties {
            }

            /** Represents an InspectClusterRequest. */
            class InspectClusterRequest {

                /**
                 * Constructs a new InspectClusterRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.InspectClusterRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InspectClusterRequest brokerId. */
                brokerId?: (number|null);

                /** InspectClusterRequest wholeHost. */
                wholeHost: boolean;

                /**
                 * Creates a new InspectClusterRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InspectClusterRequest instance
                 */
                static create(properties: sordini.operations.v1.InspectClusterRequest.$Shape): sordini.operations.v1.InspectClusterRequest & sordini.operations.v1.InspectClusterRequest.$Shape;
                static create(properties?: sordini.operations.v1.InspectClusterRequest.$Properties): sordini.operations.v1.InspectClusterRequest;

                /**
                 * Encodes the specified InspectClusterRequest message. Does not implicitly {@link sordini.operations.v1.InspectClusterRequest.verify|verify} messages.
                 * @param message InspectClusterRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.InspectClusterRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InspectClusterRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.InspectClusterRequest & sordini.operations.v1.InspectClusterRequest.$Shape} InspectClusterRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.InspectClusterRequest & sordini.operations.v1.InspectClusterRequest.$Shape;
            }

            namespace InspectClusterRequest {

                /** Properties of an InspectClusterRequest. */
                interface $Properties {

                    /** InspectClusterRequest brokerId */
                    brokerId?: (number|null);

                    /** InspectClusterRequest wholeHost */
                    wholeHost?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InspectClusterRequest. */
                type $Shape = sordini.operations.v1.InspectClusterRequest.$Properties;
            }

            /**
             * Properties of an InspectClusterResponse.
             * @deprecated Use sordini.operations.v1.InspectClusterResponse.$Properties instead.
             */
            interface IInspectClusterResponse extends sordini.operations.v1.InspectClusterResponse.$Properties {
            }

            /** Represents an InspectClusterResponse. */
            class InspectClusterResponse {

                /**
                 * Constructs a new InspectClusterResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.InspectClusterResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InspectClusterResponse isCurrent. */
                isCurrent: boolean;

                /** InspectClusterResponse quorum. */
                quorum?: (sordini.admin.v1.DescribeQuorumResponse.$Properties|null);

                /** InspectClusterResponse brokers. */
                brokers: sordini.operations.v1.InspectedBroker.$Properties[];

                /** InspectClusterResponse partitions. */
                partitions: sordini.operations.v1.PartitionGroup.$Properties[];

                /** InspectClusterResponse selectedBrokerIds. */
                selectedBrokerIds: number[];

                /** InspectClusterResponse sharingHosts. */
                sharingHosts?: (sordini.operations.v1.Sample.$Properties|null);

                /**
                 * Creates a new InspectClusterResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InspectClusterResponse instance
                 */
                static create(properties: sordini.operations.v1.InspectClusterResponse.$Shape): sordini.operations.v1.InspectClusterResponse & sordini.operations.v1.InspectClusterResponse.$Shape;
                static create(properties?: sordini.operations.v1.InspectClusterResponse.$Properties): sordini.operations.v1.InspectClusterResponse;

                /**
                 * Encodes the specified InspectClusterResponse message. Does not implicitly {@link sordini.operations.v1.InspectClusterResponse.verify|verify} messages.
                 * @param message InspectClusterResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.InspectClusterResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InspectClusterResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.InspectClusterResponse & sordini.operations.v1.InspectClusterResponse.$Shape} InspectClusterResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.InspectClusterResponse & sordini.operations.v1.InspectClusterResponse.$Shape;
            }

            namespace InspectClusterResponse {

                /** Properties of an InspectClusterResponse. */
                interface $Properties {

                    /** InspectClusterResponse isCurrent */
                    isCurrent?: (boolean|null);

                    /** InspectClusterResponse quorum */
                    quorum?: (sordini.admin.v1.DescribeQuorumResponse.$Properties|null);

                    /** InspectClusterResponse brokers */
                    brokers?: (sordini.operations.v1.InspectedBroker.$Properties[]|null);

                    /** InspectClusterResponse partitions */
                    partitions?: (sordini.operations.v1.PartitionGroup.$Properties[]|null);

                    /** InspectClusterResponse selectedBrokerIds */
                    selectedBrokerIds?: (number[]|null);

                    /** InspectClusterResponse sharingHosts */
                    sharingHosts?: (sordini.operations.v1.Sample.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InspectClusterResponse. */
                type $Shape = sordini.operations.v1.InspectClusterResponse.$Properties;
            }

            /**
             * Properties of an InspectedBroker.
             * @deprecated Use sordini.operations.v1.InspectedBroker.$Properties instead.
             */
            interface IInspectedBroker extends sordini.operations.v1.InspectedBroker.$Properties {
            }

            /** Represents an InspectedBroker. */
            class InspectedBroker {

                /**
                 * Constructs a new InspectedBroker.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.InspectedBroker.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InspectedBroker nodeId. */
                nodeId: number;

                /** InspectedBroker host. */
                host: string;

                /** InspectedBroker port. */
                port: number;

                /** InspectedBroker isFenced. */
                isFenced: boolean;

                /** InspectedBroker mode. */
                mode: string;

                /**
                 * Creates a new InspectedBroker instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InspectedBroker instance
                 */
                static create(properties: sordini.operations.v1.InspectedBroker.$Shape): sordini.operations.v1.InspectedBroker & sordini.operations.v1.InspectedBroker.$Shape;
                static create(properties?: sordini.operations.v1.InspectedBroker.$Properties): sordini.operations.v1.InspectedBroker;

                /**
                 * Encodes the specified InspectedBroker message. Does not implicitly {@link sordini.operations.v1.InspectedBroker.verify|verify} messages.
                 * @param message InspectedBroker message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.InspectedBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InspectedBroker message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.InspectedBroker & sordini.operations.v1.InspectedBroker.$Shape} InspectedBroker
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.InspectedBroker & sordini.operations.v1.InspectedBroker.$Shape;
            }

            namespace InspectedBroker {

                /** Properties of an InspectedBroker. */
                interface $Properties {

                    /** InspectedBroker nodeId */
                    nodeId?: (number|null);

                    /** InspectedBroker host */
                    host?: (string|null);

                    /** InspectedBroker port */
                    port?: (number|null);

                    /** InspectedBroker isFenced */
                    isFenced?: (boolean|null);

                    /** InspectedBroker mode */
                    mode?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InspectedBroker. */
                type $Shape = sordini.operations.v1.InspectedBroker.$Properties;
            }

            /**
             * Properties of a PartitionGroup.
             * @deprecated Use sordini.operations.v1.PartitionGroup.$Properties instead.
             */
            interface IPartitionGroup extends sordini.operations.v1.PartitionGroup.$Properties {
            }

            /** Represents a PartitionGroup. */
            class PartitionGroup {

                /**
                 * Constructs a new PartitionGroup.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.PartitionGroup.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PartitionGroup count. */
                count: number;

                /** PartitionGroup examples. */
                examples: string[];

                /** PartitionGroup hasLeader. */
                hasLeader: boolean;

                /** PartitionGroup replicas. */
                replicas: number[];

                /** PartitionGroup isr. */
                isr: number[];

                /** PartitionGroup minIsr. */
                minIsr: number;

                /**
                 * Creates a new PartitionGroup instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PartitionGroup instance
                 */
                static create(properties: sordini.operations.v1.PartitionGroup.$Shape): sordini.operations.v1.PartitionGroup & sordini.operations.v1.PartitionGroup.$Shape;
                static create(properties?: sordini.operations.v1.PartitionGroup.$Properties): sordini.operations.v1.PartitionGroup;

                /**
                 * Encodes the specified PartitionGroup message. Does not implicitly {@link sordini.operations.v1.PartitionGroup.verify|verify} messages.
                 * @param message PartitionGroup message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.PartitionGroup.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PartitionGroup message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.PartitionGroup & sordini.operations.v1.PartitionGroup.$Shape} PartitionGroup
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.PartitionGroup & sordini.operations.v1.PartitionGroup.$Shape;
            }

            namespace PartitionGroup {

                /** Properties of a PartitionGroup. */
                interface $Properties {

                    /** PartitionGroup count */
                    count?: (number|null);

                    /** PartitionGroup examples */
                    examples?: (string[]|null);

                    /** PartitionGroup hasLeader */
                    hasLeader?: (boolean|null);

                    /** PartitionGroup replicas */
                    replicas?: (number[]|null);

                    /** PartitionGroup isr */
                    isr?: (number[]|null);

                    /** PartitionGroup minIsr */
                    minIsr?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PartitionGroup. */
                type $Shape = sordini.operations.v1.PartitionGroup.$Properties;
            }

            /**
             * Properties of an InspectBrokerRequest.
             * @deprecated Use sordini.operations.v1.InspectBrokerRequest.$Properties instead.
             */
            interface IInspectBrokerRequest extends sordini.operations.v1.InspectBrokerRequest.$Properties {
            }

            /** Represents an InspectBrokerRequest. */
            class InspectBrokerRequest {

                /**
                 * Constructs a new InspectBrokerRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.InspectBrokerRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new InspectBrokerRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InspectBrokerRequest instance
                 */
                static create(properties: sordini.operations.v1.InspectBrokerRequest.$Shape): sordini.operations.v1.InspectBrokerRequest & sordini.operations.v1.InspectBrokerRequest.$Shape;
                static create(properties?: sordini.operations.v1.InspectBrokerRequest.$Properties): sordini.operations.v1.InspectBrokerRequest;

                /**
                 * Encodes the specified InspectBrokerRequest message. Does not implicitly {@link sordini.operations.v1.InspectBrokerRequest.verify|verify} messages.
                 * @param message InspectBrokerRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.InspectBrokerRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InspectBrokerRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.InspectBrokerRequest & sordini.operations.v1.InspectBrokerRequest.$Shape} InspectBrokerRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.InspectBrokerRequest & sordini.operations.v1.InspectBrokerRequest.$Shape;
            }

            namespace InspectBrokerRequest {

                /** Properties of an InspectBrokerRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InspectBrokerRequest. */
                type $Shape = sordini.operations.v1.InspectBrokerRequest.$Properties;
            }

            /**
             * Properties of an InspectBrokerResponse.
             * @deprecated Use sordini.operations.v1.InspectBrokerResponse.$Properties instead.
             */
            interface IInspectBrokerResponse extends sordini.operations.v1.InspectBrokerResponse.$Properties {
            }

            /** Represents an InspectBrokerResponse. */
            class InspectBrokerResponse {

                /**
                 * Constructs a new InspectBrokerResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.InspectBrokerResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InspectBrokerResponse hasSession. */
                hasSession: boolean;

                /** InspectBrokerResponse directories. */
                directories: sordini.operations.v1.InspectedDirectory.$Properties[];

                /** InspectBrokerResponse offlineReplicas. */
                offlineReplicas?: (sordini.operations.v1.Sample.$Properties|null);

                /** InspectBrokerResponse hangingTransactions. */
                hangingTransactions?: (sordini.operations.v1.Sample.$Properties|null);

                /**
                 * Creates a new InspectBrokerResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InspectBrokerResponse instance
                 */
                static create(properties: sordini.operations.v1.InspectBrokerResponse.$Shape): sordini.operations.v1.InspectBrokerResponse & sordini.operations.v1.InspectBrokerResponse.$Shape;
                static create(properties?: sordini.operations.v1.InspectBrokerResponse.$Properties): sordini.operations.v1.InspectBrokerResponse;

                /**
                 * Encodes the specified InspectBrokerResponse message. Does not implicitly {@link sordini.operations.v1.InspectBrokerResponse.verify|verify} messages.
                 * @param message InspectBrokerResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.InspectBrokerResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InspectBrokerResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.InspectBrokerResponse & sordini.operations.v1.InspectBrokerResponse.$Shape} InspectBrokerResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.InspectBrokerResponse & sordini.operations.v1.InspectBrokerResponse.$Shape;
            }

            namespace InspectBrokerResponse {

                /** Properties of an InspectBrokerResponse. */
                interface $Properties {

                    /** InspectBrokerResponse hasSession */
                    hasSession?: (boolean|null);

                    /** InspectBrokerResponse directories */
                    directories?: (sordini.operations.v1.InspectedDirectory.$Properties[]|null);

                    /** InspectBrokerResponse offlineReplicas */
                    offlineReplicas?: (sordini.operations.v1.Sample.$Properties|null);

                    /** InspectBrokerResponse hangingTransactions */
                    hangingTransactions?: (sordini.operations.v1.Sample.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InspectBrokerResponse. */
                type $Shape = sordini.operations.v1.InspectBrokerResponse.$Properties;
            }

            /**
             * Properties of an InspectedDirectory.
             * @deprecated Use sordini.operations.v1.InspectedDirectory.$Properties instead.
             */
            interface IInspectedDirectory extends sordini.operations.v1.InspectedDirectory.$Properties {
            }

            /** Represents an InspectedDirectory. */
            class InspectedDirectory {

                /**
                 * Constructs a new InspectedDirectory.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.InspectedDirectory.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** InspectedDirectory path. */
                path: string;

                /** InspectedDirectory state. */
                state: string;

                /** InspectedDirectory totalBytes. */
                totalBytes: number;

                /** InspectedDirectory usableBytes. */
                usableBytes: number;

                /**
                 * Creates a new InspectedDirectory instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns InspectedDirectory instance
                 */
                static create(properties: sordini.operations.v1.InspectedDirectory.$Shape): sordini.operations.v1.InspectedDirectory & sordini.operations.v1.InspectedDirectory.$Shape;
                static create(properties?: sordini.operations.v1.InspectedDirectory.$Properties): sordini.operations.v1.InspectedDirectory;

                /**
                 * Encodes the specified InspectedDirectory message. Does not implicitly {@link sordini.operations.v1.InspectedDirectory.verify|verify} messages.
                 * @param message InspectedDirectory message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.InspectedDirectory.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an InspectedDirectory message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.InspectedDirectory & sordini.operations.v1.InspectedDirectory.$Shape} InspectedDirectory
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.InspectedDirectory & sordini.operations.v1.InspectedDirectory.$Shape;
            }

            namespace InspectedDirectory {

                /** Properties of an InspectedDirectory. */
                interface $Properties {

                    /** InspectedDirectory path */
                    path?: (string|null);

                    /** InspectedDirectory state */
                    state?: (string|null);

                    /** InspectedDirectory totalBytes */
                    totalBytes?: (number|null);

                    /** InspectedDirectory usableBytes */
                    usableBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an InspectedDirectory. */
                type $Shape = sordini.operations.v1.InspectedDirectory.$Properties;
            }

            /**
             * Properties of a Sample.
             * @deprecated Use sordini.operations.v1.Sample.$Properties instead.
             */
            interface ISample extends sordini.operations.v1.Sample.$Properties {
            }

            /** Represents a Sample. */
            class Sample {

                /**
                 * Constructs a new Sample.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.Sample.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** Sample count. */
                count: number;

                /** Sample examples. */
                examples: string[];

                /**
                 * Creates a new Sample instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns Sample instance
                 */
                static create(properties: sordini.operations.v1.Sample.$Shape): sordini.operations.v1.Sample & sordini.operations.v1.Sample.$Shape;
                static create(properties?: sordini.operations.v1.Sample.$Properties): sordini.operations.v1.Sample;

                /**
                 * Encodes the specified Sample message. Does not implicitly {@link sordini.operations.v1.Sample.verify|verify} messages.
                 * @param message Sample message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.Sample.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a Sample message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.Sample & sordini.operations.v1.Sample.$Shape} Sample
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.Sample & sordini.operations.v1.Sample.$Shape;
            }

            namespace Sample {

                /** Properties of a Sample. */
                interface $Properties {

                    /** Sample count */
                    count?: (number|null);

                    /** Sample examples */
                    examples?: (string[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Sample. */
                type $Shape = sordini.operations.v1.Sample.$Properties;
            }

            /**
             * Properties of a DescribeTrafficRequest.
             * @deprecated Use sordini.operations.v1.DescribeTrafficRequest.$Properties instead.
             */
            interface IDescribeTrafficRequest extends sordini.operations.v1.DescribeTrafficRequest.$Properties {
            }

            /** Represents a DescribeTrafficRequest. */
            class DescribeTrafficRequest {

                /**
                 * Constructs a new DescribeTrafficRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeTrafficRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeTrafficRequest includeTopics. */
                includeTopics: boolean;

                /**
                 * Creates a new DescribeTrafficRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeTrafficRequest instance
                 */
                static create(properties: sordini.operations.v1.DescribeTrafficRequest.$Shape): sordini.operations.v1.DescribeTrafficRequest & sordini.operations.v1.DescribeTrafficRequest.$Shape;
                static create(properties?: sordini.operations.v1.DescribeTrafficRequest.$Properties): sordini.operations.v1.DescribeTrafficRequest;

                /**
                 * Encodes the specified DescribeTrafficRequest message. Does not implicitly {@link sordini.operations.v1.DescribeTrafficRequest.verify|verify} messages.
                 * @param message DescribeTrafficRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeTrafficRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeTrafficRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeTrafficRequest & sordini.operations.v1.DescribeTrafficRequest.$Shape} DescribeTrafficRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeTrafficRequest & sordini.operations.v1.DescribeTrafficRequest.$Shape;
            }

            namespace DescribeTrafficRequest {

                /** Properties of a DescribeTrafficRequest. */
                interface $Properties {

                    /** DescribeTrafficRequest includeTopics */
                    includeTopics?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeTrafficRequest. */
                type $Shape = sordini.operations.v1.DescribeTrafficRequest.$Properties;
            }

            /**
             * Properties of a DescribeTrafficResponse.
             * @deprecated Use sordini.operations.v1.DescribeTrafficResponse.$Properties instead.
             */
            interface IDescribeTrafficResponse extends sordini.operations.v1.DescribeTrafficResponse.$Properties {
            }

            /** Represents a DescribeTrafficResponse. */
            class DescribeTrafficResponse {

                /**
                 * Constructs a new DescribeTrafficResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeTrafficResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeTrafficResponse sample. */
                sample?: (sordini.operations.v1.TrafficSample.$Properties|null);

                /** DescribeTrafficResponse topics. */
                topics: sordini.operations.v1.TopicTraffic.$Properties[];

                /**
                 * Creates a new DescribeTrafficResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeTrafficResponse instance
                 */
                static create(properties: sordini.operations.v1.DescribeTrafficResponse.$Shape): sordini.operations.v1.DescribeTrafficResponse & sordini.operations.v1.DescribeTrafficResponse.$Shape;
                static create(properties?: sordini.operations.v1.DescribeTrafficResponse.$Properties): sordini.operations.v1.DescribeTrafficResponse;

                /**
                 * Encodes the specified DescribeTrafficResponse message. Does not implicitly {@link sordini.operations.v1.DescribeTrafficResponse.verify|verify} messages.
                 * @param message DescribeTrafficResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeTrafficResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeTrafficResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeTrafficResponse & sordini.operations.v1.DescribeTrafficResponse.$Shape} DescribeTrafficResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeTrafficResponse & sordini.operations.v1.DescribeTrafficResponse.$Shape;
            }

            namespace DescribeTrafficResponse {

                /** Properties of a DescribeTrafficResponse. */
                interface $Properties {

                    /** DescribeTrafficResponse sample */
                    sample?: (sordini.operations.v1.TrafficSample.$Properties|null);

                    /** DescribeTrafficResponse topics */
                    topics?: (sordini.operations.v1.TopicTraffic.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeTrafficResponse. */
                type $Shape = sordini.operations.v1.DescribeTrafficResponse.$Properties;
            }

            /**
             * Properties of a TrafficSample.
             * @deprecated Use sordini.operations.v1.TrafficSample.$Properties instead.
             */
            interface ITrafficSample extends sordini.operations.v1.TrafficSample.$Properties {
            }

            /** Represents a TrafficSample. */
            class TrafficSample {

                /**
                 * Constructs a new TrafficSample.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.TrafficSample.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TrafficSample startTimeMs. */
                startTimeMs: number;

                /** TrafficSample uptimeMs. */
                uptimeMs: number;

                /** TrafficSample total. */
                total?: (sordini.operations.v1.TrafficCounters.$Properties|null);

                /** TrafficSample produceLatency. */
                produceLatency?: (sordini.operations.v1.LatencyHistogram.$Properties|null);

                /** TrafficSample fetchLatency. */
                fetchLatency?: (sordini.operations.v1.LatencyHistogram.$Properties|null);

                /**
                 * Creates a new TrafficSample instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TrafficSample instance
                 */
                static create(properties: sordini.operations.v1.TrafficSample.$Shape): sordini.operations.v1.TrafficSample & sordini.operations.v1.TrafficSample.$Shape;
                static create(properties?: sordini.operations.v1.TrafficSample.$Properties): sordini.operations.v1.TrafficSample;

                /**
                 * Encodes the specified TrafficSample message. Does not implicitly {@link sordini.operations.v1.TrafficSample.verify|verify} messages.
                 * @param message TrafficSample message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.TrafficSample.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TrafficSample message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.TrafficSample & sordini.operations.v1.TrafficSample.$Shape} TrafficSample
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.TrafficSample & sordini.operations.v1.TrafficSample.$Shape;
            }

            namespace TrafficSample {

                /** Properties of a TrafficSample. */
                interface $Properties {

                    /** TrafficSample startTimeMs */
                    startTimeMs?: (number|null);

                    /** TrafficSample uptimeMs */
                    uptimeMs?: (number|null);

                    /** TrafficSample total */
                    total?: (sordini.operations.v1.TrafficCounters.$Properties|null);

                    /** TrafficSample produceLatency */
                    produceLatency?: (sordini.operations.v1.LatencyHistogram.$Properties|null);

                    /** TrafficSample fetchLatency */
                    fetchLatency?: (sordini.operations.v1.LatencyHistogram.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TrafficSample. */
                type $Shape = sordini.operations.v1.TrafficSample.$Properties;
            }

            /**
             * Properties of a TrafficCounters.
             * @deprecated Use sordini.operations.v1.TrafficCounters.$Properties instead.
             */
            interface ITrafficCounters extends sordini.operations.v1.TrafficCounters.$Properties {
            }

            /** Represents a TrafficCounters. */
            class TrafficCounters {

                /**
                 * Constructs a new TrafficCounters.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.TrafficCounters.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TrafficCounters recordsIn. */
                recordsIn: number;

                /** TrafficCounters bytesIn. */
                bytesIn: number;

                /** TrafficCounters recordsOut. */
                recordsOut: number;

                /** TrafficCounters bytesOut. */
                bytesOut: number;

                /**
                 * Creates a new TrafficCounters instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TrafficCounters instance
                 */
                static create(properties: sordini.operations.v1.TrafficCounters.$Shape): sordini.operations.v1.TrafficCounters & sordini.operations.v1.TrafficCounters.$Shape;
                static create(properties?: sordini.operations.v1.TrafficCounters.$Properties): sordini.operations.v1.TrafficCounters;

                /**
                 * Encodes the specified TrafficCounters message. Does not implicitly {@link sordini.operations.v1.TrafficCounters.verify|verify} messages.
                 * @param message TrafficCounters message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.TrafficCounters.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TrafficCounters message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.TrafficCounters & sordini.operations.v1.TrafficCounters.$Shape} TrafficCounters
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.TrafficCounters & sordini.operations.v1.TrafficCounters.$Shape;
            }

            namespace TrafficCounters {

                /** Properties of a TrafficCounters. */
                interface $Properties {

                    /** TrafficCounters recordsIn */
                    recordsIn?: (number|null);

                    /** TrafficCounters bytesIn */
                    bytesIn?: (number|null);

                    /** TrafficCounters recordsOut */
                    recordsOut?: (number|null);

                    /** TrafficCounters bytesOut */
                    bytesOut?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TrafficCounters. */
                type $Shape = sordini.operations.v1.TrafficCounters.$Properties;
            }

            /**
             * Properties of a TopicTraffic.
             * @deprecated Use sordini.operations.v1.TopicTraffic.$Properties instead.
             */
            interface ITopicTraffic extends sordini.operations.v1.TopicTraffic.$Properties {
            }

            /** Represents a TopicTraffic. */
            class TopicTraffic {

                /**
                 * Constructs a new TopicTraffic.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.TopicTraffic.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** TopicTraffic topic. */
                topic: string;

                /** TopicTraffic counters. */
                counters?: (sordini.operations.v1.TrafficCounters.$Properties|null);

                /**
                 * Creates a new TopicTraffic instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns TopicTraffic instance
                 */
                static create(properties: sordini.operations.v1.TopicTraffic.$Shape): sordini.operations.v1.TopicTraffic & sordini.operations.v1.TopicTraffic.$Shape;
                static create(properties?: sordini.operations.v1.TopicTraffic.$Properties): sordini.operations.v1.TopicTraffic;

                /**
                 * Encodes the specified TopicTraffic message. Does not implicitly {@link sordini.operations.v1.TopicTraffic.verify|verify} messages.
                 * @param message TopicTraffic message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.TopicTraffic.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a TopicTraffic message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.TopicTraffic & sordini.operations.v1.TopicTraffic.$Shape} TopicTraffic
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.TopicTraffic & sordini.operations.v1.TopicTraffic.$Shape;
            }

            namespace TopicTraffic {

                /** Properties of a TopicTraffic. */
                interface $Properties {

                    /** TopicTraffic topic */
                    topic?: (string|null);

                    /** TopicTraffic counters */
                    counters?: (sordini.operations.v1.TrafficCounters.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TopicTraffic. */
                type $Shape = sordini.operations.v1.TopicTraffic.$Properties;
            }

            /**
             * Properties of a LatencyHistogram.
             * @deprecated Use sordini.operations.v1.LatencyHistogram.$Properties instead.
             */
            interface ILatencyHistogram extends sordini.operations.v1.LatencyHistogram.$Properties {
            }

            /** Represents a LatencyHistogram. */
            class LatencyHistogram {

                /**
                 * Constructs a new LatencyHistogram.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.LatencyHistogram.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** LatencyHistogram boundsMs. */
                boundsMs: number[];

                /** LatencyHistogram counts. */
                counts: number[];

                /** LatencyHistogram sumMs. */
                sumMs: number;

                /**
                 * Creates a new LatencyHistogram instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns LatencyHistogram instance
                 */
                static create(properties: sordini.operations.v1.LatencyHistogram.$Shape): sordini.operations.v1.LatencyHistogram & sordini.operations.v1.LatencyHistogram.$Shape;
                static create(properties?: sordini.operations.v1.LatencyHistogram.$Properties): sordini.operations.v1.LatencyHistogram;

                /**
                 * Encodes the specified LatencyHistogram message. Does not implicitly {@link sordini.operations.v1.LatencyHistogram.verify|verify} messages.
                 * @param message LatencyHistogram message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.LatencyHistogram.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a LatencyHistogram message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.LatencyHistogram & sordini.operations.v1.LatencyHistogram.$Shape} LatencyHistogram
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.LatencyHistogram & sordini.operations.v1.LatencyHistogram.$Shape;
            }

            namespace LatencyHistogram {

                /** Properties of a LatencyHistogram. */
                interface $Properties {

                    /** LatencyHistogram boundsMs */
                    boundsMs?: (number[]|null);

                    /** LatencyHistogram counts */
                    counts?: (number[]|null);

                    /** LatencyHistogram sumMs */
                    sumMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a LatencyHistogram. */
                type $Shape = sordini.operations.v1.LatencyHistogram.$Properties;
            }

            /**
             * Properties of an AlterMovesRequest.
             * @deprecated Use sordini.operations.v1.AlterMovesRequest.$Properties instead.
             */
            interface IAlterMovesRequest extends sordini.operations.v1.AlterMovesRequest.$Properties {
            }

            /** Represents an AlterMovesRequest. */
            class AlterMovesRequest {

                /**
                 * Constructs a new AlterMovesRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.AlterMovesRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterMovesRequest partitions. */
                partitions: sordini.operations.v1.MoveTarget.$Properties[];

                /** AlterMovesRequest allowReplicationFactorChange. */
                allowReplicationFactorChange: boolean;

                /** AlterMovesRequest validateOnly. */
                validateOnly: boolean;

                /** AlterMovesRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new AlterMovesRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterMovesRequest instance
                 */
                static create(properties: sordini.operations.v1.AlterMovesRequest.$Shape): sordini.operations.v1.AlterMovesRequest & sordini.operations.v1.AlterMovesRequest.$Shape;
                static create(properties?: sordini.operations.v1.AlterMovesRequest.$Properties): sordini.operations.v1.AlterMovesRequest;

                /**
                 * Encodes the specified AlterMovesRequest message. Does not implicitly {@link sordini.operations.v1.AlterMovesRequest.verify|verify} messages.
                 * @param message AlterMovesRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.AlterMovesRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterMovesRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.AlterMovesRequest & sordini.operations.v1.AlterMovesRequest.$Shape} AlterMovesRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.AlterMovesRequest & sordini.operations.v1.AlterMovesRequest.$Shape;
            }

            namespace AlterMovesRequest {

                /** Properties of an AlterMovesRequest. */
                interface $Properties {

                    /** AlterMovesRequest partitions */
                    partitions?: (sordini.operations.v1.MoveTarget.$Properties[]|null);

                    /** AlterMovesRequest allowReplicationFactorChange */
                    allowReplicationFactorChange?: (boolean|null);

                    /** AlterMovesRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** AlterMovesRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterMovesRequest. */
                type $Shape = sordini.operations.v1.AlterMovesRequest.$Properties;
            }

            /**
             * Properties of an AlterMovesResponse.
             * @deprecated Use sordini.operations.v1.AlterMovesResponse.$Properties instead.
             */
            interface IAlterMovesResponse extends sordini.operations.v1.AlterMovesResponse.$Properties {
            }

            /** Represents an AlterMovesResponse. */
            class AlterMovesResponse {

                /**
                 * Constructs a new AlterMovesResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.AlterMovesResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterMovesResponse partitions. */
                partitions: sordini.operations.v1.ReplicaChange.$Properties[];

                /**
                 * Creates a new AlterMovesResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterMovesResponse instance
                 */
                static create(properties: sordini.operations.v1.AlterMovesResponse.$Shape): sordini.operations.v1.AlterMovesResponse & sordini.operations.v1.AlterMovesResponse.$Shape;
                static create(properties?: sordini.operations.v1.AlterMovesResponse.$Properties): sordini.operations.v1.AlterMovesResponse;

                /**
                 * Encodes the specified AlterMovesResponse message. Does not implicitly {@link sordini.operations.v1.AlterMovesResponse.verify|verify} messages.
                 * @param message AlterMovesResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.AlterMovesResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterMovesResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.AlterMovesResponse & sordini.operations.v1.AlterMovesResponse.$Shape} AlterMovesResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.AlterMovesResponse & sordini.operations.v1.AlterMovesResponse.$Shape;
            }

            namespace AlterMovesResponse {

                /** Properties of an AlterMovesResponse. */
                interface $Properties {

                    /** AlterMovesResponse partitions */
                    partitions?: (sordini.operations.v1.ReplicaChange.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterMovesResponse. */
                type $Shape = sordini.operations.v1.AlterMovesResponse.$Properties;
            }

            /**
             * Properties of a MoveTarget.
             * @deprecated Use sordini.operations.v1.MoveTarget.$Properties instead.
             */
            interface IMoveTarget extends sordini.operations.v1.MoveTarget.$Properties {
            }

            /** Represents a MoveTarget. */
            class MoveTarget {

                /**
                 * Constructs a new MoveTarget.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.MoveTarget.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** MoveTarget topic. */
                topic: string;

                /** MoveTarget partition. */
                partition: number;

                /** MoveTarget replicas. */
                replicas: number[];

                /** MoveTarget cancel. */
                cancel: boolean;

                /**
                 * Creates a new MoveTarget instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns MoveTarget instance
                 */
                static create(properties: sordini.operations.v1.MoveTarget.$Shape): sordini.operations.v1.MoveTarget & sordini.operations.v1.MoveTarget.$Shape;
                static create(properties?: sordini.operations.v1.MoveTarget.$Properties): sordini.operations.v1.MoveTarget;

                /**
                 * Encodes the specified MoveTarget message. Does not implicitly {@link sordini.operations.v1.MoveTarget.verify|verify} messages.
                 * @param message MoveTarget message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.MoveTarget.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a MoveTarget message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.MoveTarget & sordini.operations.v1.MoveTarget.$Shape} MoveTarget
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.MoveTarget & sordini.operations.v1.MoveTarget.$Shape;
            }

            namespace MoveTarget {

                /** Properties of a MoveTarget. */
                interface $Properties {

                    /** MoveTarget topic */
                    topic?: (string|null);

                    /** MoveTarget partition */
                    partition?: (number|null);

                    /** MoveTarget replicas */
                    replicas?: (number[]|null);

                    /** MoveTarget cancel */
                    cancel?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a MoveTarget. */
                type $Shape = sordini.operations.v1.MoveTarget.$Properties;
            }

            /**
             * Properties of an AlterReplicationFactorRequest.
             * @deprecated Use sordini.operations.v1.AlterReplicationFactorRequest.$Properties instead.
             */
            interface IAlterReplicationFactorRequest extends sordini.operations.v1.AlterReplicationFactorRequest.$Properties {
            }

            /** Represents an AlterReplicationFactorRequest. */
            class AlterReplicationFactorRequest {

                /**
                 * Constructs a new AlterReplicationFactorRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.AlterReplicationFactorRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterReplicationFactorRequest topic. */
                topic: string;

                /** AlterReplicationFactorRequest replicationFactor. */
                replicationFactor: number;

                /** AlterReplicationFactorRequest validateOnly. */
                validateOnly: boolean;

                /** AlterReplicationFactorRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new AlterReplicationFactorRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterReplicationFactorRequest instance
                 */
                static create(properties: sordini.operations.v1.AlterReplicationFactorRequest.$Shape): sordini.operations.v1.AlterReplicationFactorRequest & sordini.operations.v1.AlterReplicationFactorRequest.$Shape;
                static create(properties?: sordini.operations.v1.AlterReplicationFactorRequest.$Properties): sordini.operations.v1.AlterReplicationFactorRequest;

                /**
                 * Encodes the specified AlterReplicationFactorRequest message. Does not implicitly {@link sordini.operations.v1.AlterReplicationFactorRequest.verify|verify} messages.
                 * @param message AlterReplicationFactorRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.AlterReplicationFactorRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterReplicationFactorRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.AlterReplicationFactorRequest & sordini.operations.v1.AlterReplicationFactorRequest.$Shape} AlterReplicationFactorRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.AlterReplicationFactorRequest & sordini.operations.v1.AlterReplicationFactorRequest.$Shape;
            }

            namespace AlterReplicationFactorRequest {

                /** Properties of an AlterReplicationFactorRequest. */
                interface $Properties {

                    /** AlterReplicationFactorRequest topic */
                    topic?: (string|null);

                    /** AlterReplicationFactorRequest replicationFactor */
                    replicationFactor?: (number|null);

                    /** AlterReplicationFactorRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** AlterReplicationFactorRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterReplicationFactorRequest. */
                type $Shape = sordini.operations.v1.AlterReplicationFactorRequest.$Properties;
            }

            /**
             * Properties of an AlterReplicationFactorResponse.
             * @deprecated Use sordini.operations.v1.AlterReplicationFactorResponse.$Properties instead.
             */
            interface IAlterReplicationFactorResponse extends sordini.operations.v1.AlterReplicationFactorResponse.$Properties {
            }

            /** Represents an AlterReplicationFactorResponse. */
            class AlterReplicationFactorResponse {

                /**
                 * Constructs a new AlterReplicationFactorResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.AlterReplicationFactorResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AlterReplicationFactorResponse partitions. */
                partitions: sordini.operations.v1.ReplicaChange.$Properties[];

                /**
                 * Creates a new AlterReplicationFactorResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AlterReplicationFactorResponse instance
                 */
                static create(properties: sordini.operations.v1.AlterReplicationFactorResponse.$Shape): sordini.operations.v1.AlterReplicationFactorResponse & sordini.operations.v1.AlterReplicationFactorResponse.$Shape;
                static create(properties?: sordini.operations.v1.AlterReplicationFactorResponse.$Properties): sordini.operations.v1.AlterReplicationFactorResponse;

                /**
                 * Encodes the specified AlterReplicationFactorResponse message. Does not implicitly {@link sordini.operations.v1.AlterReplicationFactorResponse.verify|verify} messages.
                 * @param message AlterReplicationFactorResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.AlterReplicationFactorResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AlterReplicationFactorResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.AlterReplicationFactorResponse & sordini.operations.v1.AlterReplicationFactorResponse.$Shape} AlterReplicationFactorResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.AlterReplicationFactorResponse & sordini.operations.v1.AlterReplicationFactorResponse.$Shape;
            }

            namespace AlterReplicationFactorResponse {

                /** Properties of an AlterReplicationFactorResponse. */
                interface $Properties {

                    /** AlterReplicationFactorResponse partitions */
                    partitions?: (sordini.operations.v1.ReplicaChange.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AlterReplicationFactorResponse. */
                type $Shape = sordini.operations.v1.AlterReplicationFactorResponse.$Properties;
            }

            /**
             * Properties of a ReplicaChange.
             * @deprecated Use sordini.operations.v1.ReplicaChange.$Properties instead.
             */
            interface IReplicaChange extends sordini.operations.v1.ReplicaChange.$Properties {
            }

            /** Represents a ReplicaChange. */
            class ReplicaChange {

                /**
                 * Constructs a new ReplicaChange.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ReplicaChange.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ReplicaChange topic. */
                topic: string;

                /** ReplicaChange partition. */
                partition: number;

                /** ReplicaChange errorCode. */
                errorCode: number;

                /** ReplicaChange errorMessage. */
                errorMessage: string;

                /** ReplicaChange from. */
                from: number[];

                /** ReplicaChange to. */
                to: number[];

                /**
                 * Creates a new ReplicaChange instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ReplicaChange instance
                 */
                static create(properties: sordini.operations.v1.ReplicaChange.$Shape): sordini.operations.v1.ReplicaChange & sordini.operations.v1.ReplicaChange.$Shape;
                static create(properties?: sordini.operations.v1.ReplicaChange.$Properties): sordini.operations.v1.ReplicaChange;

                /**
                 * Encodes the specified ReplicaChange message. Does not implicitly {@link sordini.operations.v1.ReplicaChange.verify|verify} messages.
                 * @param message ReplicaChange message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ReplicaChange.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ReplicaChange message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ReplicaChange & sordini.operations.v1.ReplicaChange.$Shape} ReplicaChange
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ReplicaChange & sordini.operations.v1.ReplicaChange.$Shape;
            }

            namespace ReplicaChange {

                /** Properties of a ReplicaChange. */
                interface $Properties {

                    /** ReplicaChange topic */
                    topic?: (string|null);

                    /** ReplicaChange partition */
                    partition?: (number|null);

                    /** ReplicaChange errorCode */
                    errorCode?: (number|null);

                    /** ReplicaChange errorMessage */
                    errorMessage?: (string|null);

                    /** ReplicaChange from */
                    from?: (number[]|null);

                    /** ReplicaChange to */
                    to?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ReplicaChange. */
                type $Shape = sordini.operations.v1.ReplicaChange.$Properties;
            }

            /**
             * Properties of a ListMovesRequest.
             * @deprecated Use sordini.operations.v1.ListMovesRequest.$Properties instead.
             */
            interface IListMovesRequest extends sordini.operations.v1.ListMovesRequest.$Properties {
            }

            /** Represents a ListMovesRequest. */
            class ListMovesRequest {

                /**
                 * Constructs a new ListMovesRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ListMovesRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new ListMovesRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListMovesRequest instance
                 */
                static create(properties: sordini.operations.v1.ListMovesRequest.$Shape): sordini.operations.v1.ListMovesRequest & sordini.operations.v1.ListMovesRequest.$Shape;
                static create(properties?: sordini.operations.v1.ListMovesRequest.$Properties): sordini.operations.v1.ListMovesRequest;

                /**
                 * Encodes the specified ListMovesRequest message. Does not implicitly {@link sordini.operations.v1.ListMovesRequest.verify|verify} messages.
                 * @param message ListMovesRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ListMovesRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListMovesRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ListMovesRequest & sordini.operations.v1.ListMovesRequest.$Shape} ListMovesRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ListMovesRequest & sordini.operations.v1.ListMovesRequest.$Shape;
            }

            namespace ListMovesRequest {

                /** Properties of a ListMovesRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListMovesRequest. */
                type $Shape = sordini.operations.v1.ListMovesRequest.$Properties;
            }

            /**
             * Properties of a ListMovesResponse.
             * @deprecated Use sordini.operations.v1.ListMovesResponse.$Properties instead.
             */
            interface IListMovesResponse extends sordini.operations.v1.ListMovesResponse.$Properties {
            }

            /** Represents a ListMovesResponse. */
            class ListMovesResponse {

                /**
                 * Constructs a new ListMovesResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ListMovesResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListMovesResponse moves. */
                moves: sordini.operations.v1.ListedMove.$Properties[];

                /** ListMovesResponse isBalancing. */
                isBalancing: boolean;

                /**
                 * Creates a new ListMovesResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListMovesResponse instance
                 */
                static create(properties: sordini.operations.v1.ListMovesResponse.$Shape): sordini.operations.v1.ListMovesResponse & sordini.operations.v1.ListMovesResponse.$Shape;
                static create(properties?: sordini.operations.v1.ListMovesResponse.$Properties): sordini.operations.v1.ListMovesResponse;

                /**
                 * Encodes the specified ListMovesResponse message. Does not implicitly {@link sordini.operations.v1.ListMovesResponse.verify|verify} messages.
                 * @param message ListMovesResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ListMovesResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListMovesResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ListMovesResponse & sordini.operations.v1.ListMovesResponse.$Shape} ListMovesResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ListMovesResponse & sordini.operations.v1.ListMovesResponse.$Shape;
            }

            namespace ListMovesResponse {

                /** Properties of a ListMovesResponse. */
                interface $Properties {

                    /** ListMovesResponse moves */
                    moves?: (sordini.operations.v1.ListedMove.$Properties[]|null);

                    /** ListMovesResponse isBalancing */
                    isBalancing?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListMovesResponse. */
                type $Shape = sordini.operations.v1.ListMovesResponse.$Properties;
            }

            /**
             * Properties of a ListedMove.
             * @deprecated Use sordini.operations.v1.ListedMove.$Properties instead.
             */
            interface IListedMove extends sordini.operations.v1.ListedMove.$Properties {
            }

            /** Represents a ListedMove. */
            class ListedMove {

                /**
                 * Constructs a new ListedMove.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.ListedMove.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ListedMove topic. */
                topic: string;

                /** ListedMove partition. */
                partition: number;

                /** ListedMove leaderId. */
                leaderId: number;

                /** ListedMove from. */
                from: number[];

                /** ListedMove to. */
                to: number[];

                /** ListedMove adding. */
                adding: number[];

                /** ListedMove removing. */
                removing: number[];

                /** ListedMove isr. */
                isr: number[];

                /**
                 * Creates a new ListedMove instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ListedMove instance
                 */
                static create(properties: sordini.operations.v1.ListedMove.$Shape): sordini.operations.v1.ListedMove & sordini.operations.v1.ListedMove.$Shape;
                static create(properties?: sordini.operations.v1.ListedMove.$Properties): sordini.operations.v1.ListedMove;

                /**
                 * Encodes the specified ListedMove message. Does not implicitly {@link sordini.operations.v1.ListedMove.verify|verify} messages.
                 * @param message ListedMove message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.ListedMove.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a ListedMove message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.ListedMove & sordini.operations.v1.ListedMove.$Shape} ListedMove
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.ListedMove & sordini.operations.v1.ListedMove.$Shape;
            }

            namespace ListedMove {

                /** Properties of a ListedMove. */
                interface $Properties {

                    /** ListedMove topic */
                    topic?: (string|null);

                    /** ListedMove partition */
                    partition?: (number|null);

                    /** ListedMove leaderId */
                    leaderId?: (number|null);

                    /** ListedMove from */
                    from?: (number[]|null);

                    /** ListedMove to */
                    to?: (number[]|null);

                    /** ListedMove adding */
                    adding?: (number[]|null);

                    /** ListedMove removing */
                    removing?: (number[]|null);

                    /** ListedMove isr */
                    isr?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a ListedMove. */
                type $Shape = sordini.operations.v1.ListedMove.$Properties;
            }

            /**
             * Properties of a DescribeMovesRequest.
             * @deprecated Use sordini.operations.v1.DescribeMovesRequest.$Properties instead.
             */
            interface IDescribeMovesRequest extends sordini.operations.v1.DescribeMovesRequest.$Properties {
            }

            /** Represents a DescribeMovesRequest. */
            class DescribeMovesRequest {

                /**
                 * Constructs a new DescribeMovesRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeMovesRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new DescribeMovesRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeMovesRequest instance
                 */
                static create(properties: sordini.operations.v1.DescribeMovesRequest.$Shape): sordini.operations.v1.DescribeMovesRequest & sordini.operations.v1.DescribeMovesRequest.$Shape;
                static create(properties?: sordini.operations.v1.DescribeMovesRequest.$Properties): sordini.operations.v1.DescribeMovesRequest;

                /**
                 * Encodes the specified DescribeMovesRequest message. Does not implicitly {@link sordini.operations.v1.DescribeMovesRequest.verify|verify} messages.
                 * @param message DescribeMovesRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeMovesRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeMovesRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeMovesRequest & sordini.operations.v1.DescribeMovesRequest.$Shape} DescribeMovesRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeMovesRequest & sordini.operations.v1.DescribeMovesRequest.$Shape;
            }

            namespace DescribeMovesRequest {

                /** Properties of a DescribeMovesRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeMovesRequest. */
                type $Shape = sordini.operations.v1.DescribeMovesRequest.$Properties;
            }

            /**
             * Properties of a DescribeMovesResponse.
             * @deprecated Use sordini.operations.v1.DescribeMovesResponse.$Properties instead.
             */
            interface IDescribeMovesResponse extends sordini.operations.v1.DescribeMovesResponse.$Properties {
            }

            /** Represents a DescribeMovesResponse. */
            class DescribeMovesResponse {

                /**
                 * Constructs a new DescribeMovesResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribeMovesResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribeMovesResponse moves. */
                moves: sordini.operations.v1.DescribedMove.$Properties[];

                /**
                 * Creates a new DescribeMovesResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribeMovesResponse instance
                 */
                static create(properties: sordini.operations.v1.DescribeMovesResponse.$Shape): sordini.operations.v1.DescribeMovesResponse & sordini.operations.v1.DescribeMovesResponse.$Shape;
                static create(properties?: sordini.operations.v1.DescribeMovesResponse.$Properties): sordini.operations.v1.DescribeMovesResponse;

                /**
                 * Encodes the specified DescribeMovesResponse message. Does not implicitly {@link sordini.operations.v1.DescribeMovesResponse.verify|verify} messages.
                 * @param message DescribeMovesResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribeMovesResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribeMovesResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribeMovesResponse & sordini.operations.v1.DescribeMovesResponse.$Shape} DescribeMovesResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribeMovesResponse & sordini.operations.v1.DescribeMovesResponse.$Shape;
            }

            namespace DescribeMovesResponse {

                /** Properties of a DescribeMovesResponse. */
                interface $Properties {

                    /** DescribeMovesResponse moves */
                    moves?: (sordini.operations.v1.DescribedMove.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribeMovesResponse. */
                type $Shape = sordini.operations.v1.DescribeMovesResponse.$Properties;
            }

            /**
             * Properties of a DescribedMove.
             * @deprecated Use sordini.operations.v1.DescribedMove.$Properties instead.
             */
            interface IDescribedMove extends sordini.operations.v1.DescribedMove.$Properties {
            }

            /** Represents a DescribedMove. */
            class DescribedMove {

                /**
                 * Constructs a new DescribedMove.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.DescribedMove.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** DescribedMove topic. */
                topic: string;

                /** DescribedMove partition. */
                partition: number;

                /** DescribedMove replicas. */
                replicas: sordini.operations.v1.AddedReplica.$Properties[];

                /**
                 * Creates a new DescribedMove instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns DescribedMove instance
                 */
                static create(properties: sordini.operations.v1.DescribedMove.$Shape): sordini.operations.v1.DescribedMove & sordini.operations.v1.DescribedMove.$Shape;
                static create(properties?: sordini.operations.v1.DescribedMove.$Properties): sordini.operations.v1.DescribedMove;

                /**
                 * Encodes the specified DescribedMove message. Does not implicitly {@link sordini.operations.v1.DescribedMove.verify|verify} messages.
                 * @param message DescribedMove message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.DescribedMove.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a DescribedMove message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.DescribedMove & sordini.operations.v1.DescribedMove.$Shape} DescribedMove
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.DescribedMove & sordini.operations.v1.DescribedMove.$Shape;
            }

            namespace DescribedMove {

                /** Properties of a DescribedMove. */
                interface $Properties {

                    /** DescribedMove topic */
                    topic?: (string|null);

                    /** DescribedMove partition */
                    partition?: (number|null);

                    /** DescribedMove replicas */
                    replicas?: (sordini.operations.v1.AddedReplica.$Properties[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a DescribedMove. */
                type $Shape = sordini.operations.v1.DescribedMove.$Properties;
            }

            /**
             * Properties of an AddedReplica.
             * @deprecated Use sordini.operations.v1.AddedReplica.$Properties instead.
             */
            interface IAddedReplica extends sordini.operations.v1.AddedReplica.$Properties {
            }

            /** Represents an AddedReplica. */
            class AddedReplica {

                /**
                 * Constructs a new AddedReplica.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.AddedReplica.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** AddedReplica brokerId. */
                brokerId: number;

                /** AddedReplica bytesLeft. */
                bytesLeft: number;

                /** AddedReplica bytesTotal. */
                bytesTotal: number;

                /** AddedReplica bytesPerSecond. */
                bytesPerSecond: number;

                /** AddedReplica waitingFor. */
                waitingFor: string;

                /**
                 * Creates a new AddedReplica instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns AddedReplica instance
                 */
                static create(properties: sordini.operations.v1.AddedReplica.$Shape): sordini.operations.v1.AddedReplica & sordini.operations.v1.AddedReplica.$Shape;
                static create(properties?: sordini.operations.v1.AddedReplica.$Properties): sordini.operations.v1.AddedReplica;

                /**
                 * Encodes the specified AddedReplica message. Does not implicitly {@link sordini.operations.v1.AddedReplica.verify|verify} messages.
                 * @param message AddedReplica message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.AddedReplica.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an AddedReplica message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.AddedReplica & sordini.operations.v1.AddedReplica.$Shape} AddedReplica
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.AddedReplica & sordini.operations.v1.AddedReplica.$Shape;
            }

            namespace AddedReplica {

                /** Properties of an AddedReplica. */
                interface $Properties {

                    /** AddedReplica brokerId */
                    brokerId?: (number|null);

                    /** AddedReplica bytesLeft */
                    bytesLeft?: (number|null);

                    /** AddedReplica bytesTotal */
                    bytesTotal?: (number|null);

                    /** AddedReplica bytesPerSecond */
                    bytesPerSecond?: (number|null);

                    /** AddedReplica waitingFor */
                    waitingFor?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an AddedReplica. */
                type $Shape = sordini.operations.v1.AddedReplica.$Properties;
            }

            /**
             * Properties of a PlanBalanceRequest.
             * @deprecated Use sordini.operations.v1.PlanBalanceRequest.$Properties instead.
             */
            interface IPlanBalanceRequest extends sordini.operations.v1.PlanBalanceRequest.$Properties {
            }

            /** Represents a PlanBalanceRequest. */
            class PlanBalanceRequest {

                /**
                 * Constructs a new PlanBalanceRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.PlanBalanceRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PlanBalanceRequest drain. */
                drain: number[];

                /**
                 * Creates a new PlanBalanceRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PlanBalanceRequest instance
                 */
                static create(properties: sordini.operations.v1.PlanBalanceRequest.$Shape): sordini.operations.v1.PlanBalanceRequest & sordini.operations.v1.PlanBalanceRequest.$Shape;
                static create(properties?: sordini.operations.v1.PlanBalanceRequest.$Properties): sordini.operations.v1.PlanBalanceRequest;

                /**
                 * Encodes the specified PlanBalanceRequest message. Does not implicitly {@link sordini.operations.v1.PlanBalanceRequest.verify|verify} messages.
                 * @param message PlanBalanceRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.PlanBalanceRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PlanBalanceRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.PlanBalanceRequest & sordini.operations.v1.PlanBalanceRequest.$Shape} PlanBalanceRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.PlanBalanceRequest & sordini.operations.v1.PlanBalanceRequest.$Shape;
            }

            namespace PlanBalanceRequest {

                /** Properties of a PlanBalanceRequest. */
                interface $Properties {

                    /** PlanBalanceRequest drain */
                    drain?: (number[]|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PlanBalanceRequest. */
                type $Shape = sordini.operations.v1.PlanBalanceRequest.$Properties;
            }

            /**
             * Properties of a PlanBalanceResponse.
             * @deprecated Use sordini.operations.v1.PlanBalanceResponse.$Properties instead.
             */
            interface IPlanBalanceResponse extends sordini.operations.v1.PlanBalanceResponse.$Properties {
            }

            /** Represents a PlanBalanceResponse. */
            class PlanBalanceResponse {

                /**
                 * Constructs a new PlanBalanceResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.PlanBalanceResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PlanBalanceResponse moves. */
                moves: sordini.operations.v1.PlannedMove.$Properties[];

                /** PlanBalanceResponse omittedCount. */
                omittedCount: number;

                /** PlanBalanceResponse obstacles. */
                obstacles: string[];

                /** PlanBalanceResponse brokers. */
                brokers: sordini.operations.v1.PlannedBroker.$Properties[];

                /** PlanBalanceResponse totalBytes. */
                totalBytes: number;

                /**
                 * Creates a new PlanBalanceResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PlanBalanceResponse instance
                 */
                static create(properties: sordini.operations.v1.PlanBalanceResponse.$Shape): sordini.operations.v1.PlanBalanceResponse & sordini.operations.v1.PlanBalanceResponse.$Shape;
                static create(properties?: sordini.operations.v1.PlanBalanceResponse.$Properties): sordini.operations.v1.PlanBalanceResponse;

                /**
                 * Encodes the specified PlanBalanceResponse message. Does not implicitly {@link sordini.operations.v1.PlanBalanceResponse.verify|verify} messages.
                 * @param message PlanBalanceResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.PlanBalanceResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PlanBalanceResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.PlanBalanceResponse & sordini.operations.v1.PlanBalanceResponse.$Shape} PlanBalanceResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.PlanBalanceResponse & sordini.operations.v1.PlanBalanceResponse.$Shape;
            }

            namespace PlanBalanceResponse {

                /** Properties of a PlanBalanceResponse. */
                interface $Properties {

                    /** PlanBalanceResponse moves */
                    moves?: (sordini.operations.v1.PlannedMove.$Properties[]|null);

                    /** PlanBalanceResponse omittedCount */
                    omittedCount?: (number|null);

                    /** PlanBalanceResponse obstacles */
                    obstacles?: (string[]|null);

                    /** PlanBalanceResponse brokers */
                    brokers?: (sordini.operations.v1.PlannedBroker.$Properties[]|null);

                    /** PlanBalanceResponse totalBytes */
                    totalBytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PlanBalanceResponse. */
                type $Shape = sordini.operations.v1.PlanBalanceResponse.$Properties;
            }

            /**
             * Properties of a PlannedMove.
             * @deprecated Use sordini.operations.v1.PlannedMove.$Properties instead.
             */
            interface IPlannedMove extends sordini.operations.v1.PlannedMove.$Properties {
            }

            /** Represents a PlannedMove. */
            class PlannedMove {

                /**
                 * Constructs a new PlannedMove.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.PlannedMove.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PlannedMove topic. */
                topic: string;

                /** PlannedMove partition. */
                partition: number;

                /** PlannedMove from. */
                from: number[];

                /** PlannedMove to. */
                to: number[];

                /** PlannedMove bytes. */
                bytes: number;

                /** PlannedMove reason. */
                reason: string;

                /**
                 * Creates a new PlannedMove instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PlannedMove instance
                 */
                static create(properties: sordini.operations.v1.PlannedMove.$Shape): sordini.operations.v1.PlannedMove & sordini.operations.v1.PlannedMove.$Shape;
                static create(properties?: sordini.operations.v1.PlannedMove.$Properties): sordini.operations.v1.PlannedMove;

                /**
                 * Encodes the specified PlannedMove message. Does not implicitly {@link sordini.operations.v1.PlannedMove.verify|verify} messages.
                 * @param message PlannedMove message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.PlannedMove.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PlannedMove message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.PlannedMove & sordini.operations.v1.PlannedMove.$Shape} PlannedMove
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.PlannedMove & sordini.operations.v1.PlannedMove.$Shape;
            }

            namespace PlannedMove {

                /** Properties of a PlannedMove. */
                interface $Properties {

                    /** PlannedMove topic */
                    topic?: (string|null);

                    /** PlannedMove partition */
                    partition?: (number|null);

                    /** PlannedMove from */
                    from?: (number[]|null);

                    /** PlannedMove to */
                    to?: (number[]|null);

                    /** PlannedMove bytes */
                    bytes?: (number|null);

                    /** PlannedMove reason */
                    reason?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PlannedMove. */
                type $Shape = sordini.operations.v1.PlannedMove.$Properties;
            }

            /**
             * Properties of a PlannedBroker.
             * @deprecated Use sordini.operations.v1.PlannedBroker.$Properties instead.
             */
            interface IPlannedBroker extends sordini.operations.v1.PlannedBroker.$Properties {
            }

            /** Represents a PlannedBroker. */
            class PlannedBroker {

                /**
                 * Constructs a new PlannedBroker.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.PlannedBroker.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** PlannedBroker brokerId. */
                brokerId: number;

                /** PlannedBroker before. */
                before?: (sordini.operations.v1.BrokerLoad.$Properties|null);

                /** PlannedBroker after. */
                after?: (sordini.operations.v1.BrokerLoad.$Properties|null);

                /**
                 * Creates a new PlannedBroker instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns PlannedBroker instance
                 */
                static create(properties: sordini.operations.v1.PlannedBroker.$Shape): sordini.operations.v1.PlannedBroker & sordini.operations.v1.PlannedBroker.$Shape;
                static create(properties?: sordini.operations.v1.PlannedBroker.$Properties): sordini.operations.v1.PlannedBroker;

                /**
                 * Encodes the specified PlannedBroker message. Does not implicitly {@link sordini.operations.v1.PlannedBroker.verify|verify} messages.
                 * @param message PlannedBroker message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.PlannedBroker.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a PlannedBroker message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.PlannedBroker & sordini.operations.v1.PlannedBroker.$Shape} PlannedBroker
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.PlannedBroker & sordini.operations.v1.PlannedBroker.$Shape;
            }

            namespace PlannedBroker {

                /** Properties of a PlannedBroker. */
                interface $Properties {

                    /** PlannedBroker brokerId */
                    brokerId?: (number|null);

                    /** PlannedBroker before */
                    before?: (sordini.operations.v1.BrokerLoad.$Properties|null);

                    /** PlannedBroker after */
                    after?: (sordini.operations.v1.BrokerLoad.$Properties|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a PlannedBroker. */
                type $Shape = sordini.operations.v1.PlannedBroker.$Properties;
            }

            /**
             * Properties of a BrokerLoad.
             * @deprecated Use sordini.operations.v1.BrokerLoad.$Properties instead.
             */
            interface IBrokerLoad extends sordini.operations.v1.BrokerLoad.$Properties {
            }

            /** Represents a BrokerLoad. */
            class BrokerLoad {

                /**
                 * Constructs a new BrokerLoad.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.BrokerLoad.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** BrokerLoad replicas. */
                replicas: number;

                /** BrokerLoad leaders. */
                leaders: number;

                /** BrokerLoad bytes. */
                bytes: number;

                /**
                 * Creates a new BrokerLoad instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns BrokerLoad instance
                 */
                static create(properties: sordini.operations.v1.BrokerLoad.$Shape): sordini.operations.v1.BrokerLoad & sordini.operations.v1.BrokerLoad.$Shape;
                static create(properties?: sordini.operations.v1.BrokerLoad.$Properties): sordini.operations.v1.BrokerLoad;

                /**
                 * Encodes the specified BrokerLoad message. Does not implicitly {@link sordini.operations.v1.BrokerLoad.verify|verify} messages.
                 * @param message BrokerLoad message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.BrokerLoad.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a BrokerLoad message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.BrokerLoad & sordini.operations.v1.BrokerLoad.$Shape} BrokerLoad
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.BrokerLoad & sordini.operations.v1.BrokerLoad.$Shape;
            }

            namespace BrokerLoad {

                /** Properties of a BrokerLoad. */
                interface $Properties {

                    /** BrokerLoad replicas */
                    replicas?: (number|null);

                    /** BrokerLoad leaders */
                    leaders?: (number|null);

                    /** BrokerLoad bytes */
                    bytes?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a BrokerLoad. */
                type $Shape = sordini.operations.v1.BrokerLoad.$Properties;
            }

            /**
             * Properties of a SetBalancingRequest.
             * @deprecated Use sordini.operations.v1.SetBalancingRequest.$Properties instead.
             */
            interface ISetBalancingRequest extends sordini.operations.v1.SetBalancingRequest.$Properties {
            }

            /** Represents a SetBalancingRequest. */
            class SetBalancingRequest {

                /**
                 * Constructs a new SetBalancingRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.SetBalancingRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetBalancingRequest enabled. */
                enabled: boolean;

                /** SetBalancingRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new SetBalancingRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SetBalancingRequest instance
                 */
                static create(properties: sordini.operations.v1.SetBalancingRequest.$Shape): sordini.operations.v1.SetBalancingRequest & sordini.operations.v1.SetBalancingRequest.$Shape;
                static create(properties?: sordini.operations.v1.SetBalancingRequest.$Properties): sordini.operations.v1.SetBalancingRequest;

                /**
                 * Encodes the specified SetBalancingRequest message. Does not implicitly {@link sordini.operations.v1.SetBalancingRequest.verify|verify} messages.
                 * @param message SetBalancingRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.SetBalancingRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetBalancingRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.SetBalancingRequest & sordini.operations.v1.SetBalancingRequest.$Shape} SetBalancingRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.SetBalancingRequest & sordini.operations.v1.SetBalancingRequest.$Shape;
            }

            namespace SetBalancingRequest {

                /** Properties of a SetBalancingRequest. */
                interface $Properties {

                    /** SetBalancingRequest enabled */
                    enabled?: (boolean|null);

                    /** SetBalancingRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetBalancingRequest. */
                type $Shape = sordini.operations.v1.SetBalancingRequest.$Properties;
            }

            /**
             * Properties of a SetBalancingResponse.
             * @deprecated Use sordini.operations.v1.SetBalancingResponse.$Properties instead.
             */
            interface ISetBalancingResponse extends sordini.operations.v1.SetBalancingResponse.$Properties {
            }

            /** Represents a SetBalancingResponse. */
            class SetBalancingResponse {

                /**
                 * Constructs a new SetBalancingResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.SetBalancingResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetBalancingResponse wasEnabled. */
                wasEnabled: boolean;

                /**
                 * Creates a new SetBalancingResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SetBalancingResponse instance
                 */
                static create(properties: sordini.operations.v1.SetBalancingResponse.$Shape): sordini.operations.v1.SetBalancingResponse & sordini.operations.v1.SetBalancingResponse.$Shape;
                static create(properties?: sordini.operations.v1.SetBalancingResponse.$Properties): sordini.operations.v1.SetBalancingResponse;

                /**
                 * Encodes the specified SetBalancingResponse message. Does not implicitly {@link sordini.operations.v1.SetBalancingResponse.verify|verify} messages.
                 * @param message SetBalancingResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.SetBalancingResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetBalancingResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.SetBalancingResponse & sordini.operations.v1.SetBalancingResponse.$Shape} SetBalancingResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.SetBalancingResponse & sordini.operations.v1.SetBalancingResponse.$Shape;
            }

            namespace SetBalancingResponse {

                /** Properties of a SetBalancingResponse. */
                interface $Properties {

                    /** SetBalancingResponse wasEnabled */
                    wasEnabled?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetBalancingResponse. */
                type $Shape = sordini.operations.v1.SetBalancingResponse.$Properties;
            }

            /**
             * Properties of a SetBrokerModeRequest.
             * @deprecated Use sordini.operations.v1.SetBrokerModeRequest.$Properties instead.
             */
            interface ISetBrokerModeRequest extends sordini.operations.v1.SetBrokerModeRequest.$Properties {
            }

            /** Represents a SetBrokerModeRequest. */
            class SetBrokerModeRequest {

                /**
                 * Constructs a new SetBrokerModeRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.SetBrokerModeRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetBrokerModeRequest brokerId. */
                brokerId: number;

                /** SetBrokerModeRequest mode. */
                mode: string;

                /** SetBrokerModeRequest validateOnly. */
                validateOnly: boolean;

                /** SetBrokerModeRequest timeoutMs. */
                timeoutMs: number;

                /**
                 * Creates a new SetBrokerModeRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SetBrokerModeRequest instance
                 */
                static create(properties: sordini.operations.v1.SetBrokerModeRequest.$Shape): sordini.operations.v1.SetBrokerModeRequest & sordini.operations.v1.SetBrokerModeRequest.$Shape;
                static create(properties?: sordini.operations.v1.SetBrokerModeRequest.$Properties): sordini.operations.v1.SetBrokerModeRequest;

                /**
                 * Encodes the specified SetBrokerModeRequest message. Does not implicitly {@link sordini.operations.v1.SetBrokerModeRequest.verify|verify} messages.
                 * @param message SetBrokerModeRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.SetBrokerModeRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetBrokerModeRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.SetBrokerModeRequest & sordini.operations.v1.SetBrokerModeRequest.$Shape} SetBrokerModeRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.SetBrokerModeRequest & sordini.operations.v1.SetBrokerModeRequest.$Shape;
            }

            namespace SetBrokerModeRequest {

                /** Properties of a SetBrokerModeRequest. */
                interface $Properties {

                    /** SetBrokerModeRequest brokerId */
                    brokerId?: (number|null);

                    /** SetBrokerModeRequest mode */
                    mode?: (string|null);

                    /** SetBrokerModeRequest validateOnly */
                    validateOnly?: (boolean|null);

                    /** SetBrokerModeRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetBrokerModeRequest. */
                type $Shape = sordini.operations.v1.SetBrokerModeRequest.$Properties;
            }

            /**
             * Properties of a SetBrokerModeResponse.
             * @deprecated Use sordini.operations.v1.SetBrokerModeResponse.$Properties instead.
             */
            interface ISetBrokerModeResponse extends sordini.operations.v1.SetBrokerModeResponse.$Properties {
            }

            /** Represents a SetBrokerModeResponse. */
            class SetBrokerModeResponse {

                /**
                 * Constructs a new SetBrokerModeResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.operations.v1.SetBrokerModeResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SetBrokerModeResponse leadersMoved. */
                leadersMoved: number;

                /** SetBrokerModeResponse leadersLeft. */
                leadersLeft: number;

                /**
                 * Creates a new SetBrokerModeResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SetBrokerModeResponse instance
                 */
                static create(properties: sordini.operations.v1.SetBrokerModeResponse.$Shape): sordini.operations.v1.SetBrokerModeResponse & sordini.operations.v1.SetBrokerModeResponse.$Shape;
                static create(properties?: sordini.operations.v1.SetBrokerModeResponse.$Properties): sordini.operations.v1.SetBrokerModeResponse;

                /**
                 * Encodes the specified SetBrokerModeResponse message. Does not implicitly {@link sordini.operations.v1.SetBrokerModeResponse.verify|verify} messages.
                 * @param message SetBrokerModeResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.operations.v1.SetBrokerModeResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SetBrokerModeResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.operations.v1.SetBrokerModeResponse & sordini.operations.v1.SetBrokerModeResponse.$Shape} SetBrokerModeResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.operations.v1.SetBrokerModeResponse & sordini.operations.v1.SetBrokerModeResponse.$Shape;
            }

            namespace SetBrokerModeResponse {

                /** Properties of a SetBrokerModeResponse. */
                interface $Properties {

                    /** SetBrokerModeResponse leadersMoved */
                    leadersMoved?: (number|null);

                    /** SetBrokerModeResponse leadersLeft */
                    leadersLeft?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SetBrokerModeResponse. */
                type $Shape = sordini.operations.v1.SetBrokerModeResponse.$Properties;
            }
        }
    }

    /** Namespace schemas. */
    namespace schemas {

        /** Namespace v1. */
        namespace v1 {

            /**
             * Properties of a FindRegistryRequest.
             * @deprecated Use sordini.schemas.v1.FindRegistryRequest.$Properties instead.
             */
            interface IFindRegistryRequest extends sordini.schemas.v1.FindRegistryRequest.$Properties {
            }

            /** Represents a FindRegistryRequest. */
            class FindRegistryRequest {

                /**
                 * Constructs a new FindRegistryRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.schemas.v1.FindRegistryRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /**
                 * Creates a new FindRegistryRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FindRegistryRequest instance
                 */
                static create(properties: sordini.schemas.v1.FindRegistryRequest.$Shape): sordini.schemas.v1.FindRegistryRequest & sordini.schemas.v1.FindRegistryRequest.$Shape;
                static create(properties?: sordini.schemas.v1.FindRegistryRequest.$Properties): sordini.schemas.v1.FindRegistryRequest;

                /**
                 * Encodes the specified FindRegistryRequest message. Does not implicitly {@link sordini.schemas.v1.FindRegistryRequest.verify|verify} messages.
                 * @param message FindRegistryRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.schemas.v1.FindRegistryRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FindRegistryRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.schemas.v1.FindRegistryRequest & sordini.schemas.v1.FindRegistryRequest.$Shape} FindRegistryRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.schemas.v1.FindRegistryRequest & sordini.schemas.v1.FindRegistryRequest.$Shape;
            }

            namespace FindRegistryRequest {

                /** Properties of a FindRegistryRequest. */
                interface $Properties {

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FindRegistryRequest. */
                type $Shape = sordini.schemas.v1.FindRegistryRequest.$Properties;
            }

            /**
             * Properties of a FindRegistryResponse.
             * @deprecated Use sordini.schemas.v1.FindRegistryResponse.$Properties instead.
             */
            interface IFindRegistryResponse extends sordini.schemas.v1.FindRegistryResponse.$Properties {
            }

            /** Represents a FindRegistryResponse. */
            class FindRegistryResponse {

                /**
                 * Constructs a new FindRegistryResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.schemas.v1.FindRegistryResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** FindRegistryResponse nodeId. */
                nodeId: number;

                /** FindRegistryResponse host. */
                host: string;

                /** FindRegistryResponse port. */
                port: number;

                /**
                 * Creates a new FindRegistryResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns FindRegistryResponse instance
                 */
                static create(properties: sordini.schemas.v1.FindRegistryResponse.$Shape): sordini.schemas.v1.FindRegistryResponse & sordini.schemas.v1.FindRegistryResponse.$Shape;
                static create(properties?: sordini.schemas.v1.FindRegistryResponse.$Properties): sordini.schemas.v1.FindRegistryResponse;

                /**
                 * Encodes the specified FindRegistryResponse message. Does not implicitly {@link sordini.schemas.v1.FindRegistryResponse.verify|verify} messages.
                 * @param message FindRegistryResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.schemas.v1.FindRegistryResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a FindRegistryResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.schemas.v1.FindRegistryResponse & sordini.schemas.v1.FindRegistryResponse.$Shape} FindRegistryResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.schemas.v1.FindRegistryResponse & sordini.schemas.v1.FindRegistryResponse.$Shape;
            }

            namespace FindRegistryResponse {

                /** Properties of a FindRegistryResponse. */
                interface $Properties {

                    /** FindRegistryResponse nodeId */
                    nodeId?: (number|null);

                    /** FindRegistryResponse host */
                    host?: (string|null);

                    /** FindRegistryResponse port */
                    port?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a FindRegistryResponse. */
                type $Shape = sordini.schemas.v1.FindRegistryResponse.$Properties;
            }

            /**
             * Properties of an ExecuteRequest.
             * @deprecated Use sordini.schemas.v1.ExecuteRequest.$Properties instead.
             */
            interface IExecuteRequest extends sordini.schemas.v1.ExecuteRequest.$Properties {
            }

            /** Represents an ExecuteRequest. */
            class ExecuteRequest {

                /**
                 * Constructs a new ExecuteRequest.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.schemas.v1.ExecuteRequest.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExecuteRequest operation. */
                operation: string;

                /** ExecuteRequest timeoutMs. */
                timeoutMs: number;

                /** ExecuteRequest subject. */
                subject: string;

                /** ExecuteRequest isGlobal. */
                isGlobal: boolean;

                /** ExecuteRequest version. */
                version: number;

                /** ExecuteRequest id. */
                id: number;

                /** ExecuteRequest guid. */
                guid: string;

                /** ExecuteRequest schemaType. */
                schemaType: string;

                /** ExecuteRequest schema. */
                schema: string;

                /** ExecuteRequest references. */
                references: sordini.schemas.v1.SchemaReference.$Properties[];

                /** ExecuteRequest normalize. */
                normalize: boolean;

                /** ExecuteRequest deleted. */
                deleted: boolean;

                /** ExecuteRequest permanent. */
                permanent: boolean;

                /** ExecuteRequest prefix. */
                prefix: string;

                /** ExecuteRequest latestOnly. */
                latestOnly: boolean;

                /** ExecuteRequest offset. */
                offset: number;

                /** ExecuteRequest limit. */
                limit: number;

                /** ExecuteRequest level. */
                level: string;

                /** ExecuteRequest mode. */
                mode: string;

                /** ExecuteRequest defaultToGlobal. */
                defaultToGlobal: boolean;

                /** ExecuteRequest force. */
                force: boolean;

                /**
                 * Creates a new ExecuteRequest instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ExecuteRequest instance
                 */
                static create(properties: sordini.schemas.v1.ExecuteRequest.$Shape): sordini.schemas.v1.ExecuteRequest & sordini.schemas.v1.ExecuteRequest.$Shape;
                static create(properties?: sordini.schemas.v1.ExecuteRequest.$Properties): sordini.schemas.v1.ExecuteRequest;

                /**
                 * Encodes the specified ExecuteRequest message. Does not implicitly {@link sordini.schemas.v1.ExecuteRequest.verify|verify} messages.
                 * @param message ExecuteRequest message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.schemas.v1.ExecuteRequest.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExecuteRequest message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.schemas.v1.ExecuteRequest & sordini.schemas.v1.ExecuteRequest.$Shape} ExecuteRequest
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.schemas.v1.ExecuteRequest & sordini.schemas.v1.ExecuteRequest.$Shape;
            }

            namespace ExecuteRequest {

                /** Properties of an ExecuteRequest. */
                interface $Properties {

                    /** ExecuteRequest operation */
                    operation?: (string|null);

                    /** ExecuteRequest timeoutMs */
                    timeoutMs?: (number|null);

                    /** ExecuteRequest subject */
                    subject?: (string|null);

                    /** ExecuteRequest isGlobal */
                    isGlobal?: (boolean|null);

                    /** ExecuteRequest version */
                    version?: (number|null);

                    /** ExecuteRequest id */
                    id?: (number|null);

                    /** ExecuteRequest guid */
                    guid?: (string|null);

                    /** ExecuteRequest schemaType */
                    schemaType?: (string|null);

                    /** ExecuteRequest schema */
                    schema?: (string|null);

                    /** ExecuteRequest references */
                    references?: (sordini.schemas.v1.SchemaReference.$Properties[]|null);

                    /** ExecuteRequest normalize */
                    normalize?: (boolean|null);

                    /** ExecuteRequest deleted */
                    deleted?: (boolean|null);

                    /** ExecuteRequest permanent */
                    permanent?: (boolean|null);

                    /** ExecuteRequest prefix */
                    prefix?: (string|null);

                    /** ExecuteRequest latestOnly */
                    latestOnly?: (boolean|null);

                    /** ExecuteRequest offset */
                    offset?: (number|null);

                    /** ExecuteRequest limit */
                    limit?: (number|null);

                    /** ExecuteRequest level */
                    level?: (string|null);

                    /** ExecuteRequest mode */
                    mode?: (string|null);

                    /** ExecuteRequest defaultToGlobal */
                    defaultToGlobal?: (boolean|null);

                    /** ExecuteRequest force */
                    force?: (boolean|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ExecuteRequest. */
                type $Shape = sordini.schemas.v1.ExecuteRequest.$Properties;
            }

            /**
             * Properties of a SchemaReference.
             * @deprecated Use sordini.schemas.v1.SchemaReference.$Properties instead.
             */
            interface ISchemaReference extends sordini.schemas.v1.SchemaReference.$Properties {
            }

            /** Represents a SchemaReference. */
            class SchemaReference {

                /**
                 * Constructs a new SchemaReference.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.schemas.v1.SchemaReference.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** SchemaReference name. */
                name: string;

                /** SchemaReference subject. */
                subject: string;

                /** SchemaReference version. */
                version: number;

                /**
                 * Creates a new SchemaReference instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns SchemaReference instance
                 */
                static create(properties: sordini.schemas.v1.SchemaReference.$Shape): sordini.schemas.v1.SchemaReference & sordini.schemas.v1.SchemaReference.$Shape;
                static create(properties?: sordini.schemas.v1.SchemaReference.$Properties): sordini.schemas.v1.SchemaReference;

                /**
                 * Encodes the specified SchemaReference message. Does not implicitly {@link sordini.schemas.v1.SchemaReference.verify|verify} messages.
                 * @param message SchemaReference message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.schemas.v1.SchemaReference.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes a SchemaReference message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.schemas.v1.SchemaReference & sordini.schemas.v1.SchemaReference.$Shape} SchemaReference
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.schemas.v1.SchemaReference & sordini.schemas.v1.SchemaReference.$Shape;
            }

            namespace SchemaReference {

                /** Properties of a SchemaReference. */
                interface $Properties {

                    /** SchemaReference name */
                    name?: (string|null);

                    /** SchemaReference subject */
                    subject?: (string|null);

                    /** SchemaReference version */
                    version?: (number|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a SchemaReference. */
                type $Shape = sordini.schemas.v1.SchemaReference.$Properties;
            }

            /**
             * Properties of an ExecuteResponse.
             * @deprecated Use sordini.schemas.v1.ExecuteResponse.$Properties instead.
             */
            interface IExecuteResponse extends sordini.schemas.v1.ExecuteResponse.$Properties {
            }

            /** Represents an ExecuteResponse. */
            class ExecuteResponse {

                /**
                 * Constructs a new ExecuteResponse.
                 * @param [properties] Properties to set
                 */
                constructor(properties?: sordini.schemas.v1.ExecuteResponse.$Properties);

                /** Unknown fields preserved while decoding when enabled */
                $unknowns?: Uint8Array[];

                /** ExecuteResponse json. */
                json: string;

                /**
                 * Creates a new ExecuteResponse instance using the specified properties.
                 * @param [properties] Properties to set
                 * @returns ExecuteResponse instance
                 */
                static create(properties: sordini.schemas.v1.ExecuteResponse.$Shape): sordini.schemas.v1.ExecuteResponse & sordini.schemas.v1.ExecuteResponse.$Shape;
                static create(properties?: sordini.schemas.v1.ExecuteResponse.$Properties): sordini.schemas.v1.ExecuteResponse;

                /**
                 * Encodes the specified ExecuteResponse message. Does not implicitly {@link sordini.schemas.v1.ExecuteResponse.verify|verify} messages.
                 * @param message ExecuteResponse message or plain object to encode
                 * @param [writer] Writer to encode to
                 * @returns Writer
                 */
                static encode(message: sordini.schemas.v1.ExecuteResponse.$Properties, writer?: $protobuf.Writer): $protobuf.Writer;

                /**
                 * Decodes an ExecuteResponse message from the specified reader or buffer.
                 * @param reader Reader or buffer to decode from
                 * @param [length] Message length if known beforehand
                 * @returns {sordini.schemas.v1.ExecuteResponse & sordini.schemas.v1.ExecuteResponse.$Shape} ExecuteResponse
                 * @throws {Error} If the payload is not a reader or valid buffer
                 * @throws {$protobuf.util.ProtocolError} If required fields are missing
                 */
                static decode(reader: ($protobuf.Reader|Uint8Array), length?: number): sordini.schemas.v1.ExecuteResponse & sordini.schemas.v1.ExecuteResponse.$Shape;
            }

            namespace ExecuteResponse {

                /** Properties of an ExecuteResponse. */
                interface $Properties {

                    /** ExecuteResponse json */
                    json?: (string|null);

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of an ExecuteResponse. */
                type $Shape = sordini.schemas.v1.ExecuteResponse.$Properties;
            }
        }
    }

    /** Namespace peer. */
    namespace peer {

        /** Namespace v1. */
        namespace v1 {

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

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Registration. */
                type $Shape = sordini.peer.v1.Registration.$Properties;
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

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a Heartbeat. */
                type $Shape = sordini.peer.v1.Heartbeat.$Properties;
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

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a HeartbeatReply. */
                type $Shape = sordini.peer.v1.HeartbeatReply.$Properties;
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

                    /** Unknown fields preserved while decoding when enabled */
                    $unknowns?: Uint8Array[];
                }

                /** Shape of a TransactionCall. */
                type $Shape = sordini.peer.v1.TransactionCall.$Properties;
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
