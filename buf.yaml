version: v2
modules:
  - path: proto
lint:
  use:
    - STANDARD
  ignore:
    # The gRPC standard defines these names, and it predates the lint rules.
    - proto/grpc
breaking:
  use:
    - WIRE
