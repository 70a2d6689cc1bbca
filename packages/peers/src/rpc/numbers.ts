import protobuf from "protobufjs/minimal.js";

// protobufjs decodes 64-bit fields to Long objects whenever the `long` package is installed.
// Offsets are numbers here, so this disables Long before the generated code loads. It does not
// affect grpc-js, which loads another copy of protobufjs.
protobuf.util.Long = undefined as unknown as typeof protobuf.util.Long;
protobuf.configure();
