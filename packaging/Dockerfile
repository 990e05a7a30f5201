# The program, with kubectl for k8s://, and curl for nacos:// and alerts:
#
#     make static
#     docker build -t nacoscope -f packaging/Dockerfile .build/static/release
#     docker run --rm -v /incident:/incident:ro nacoscope /incident
#
# kubectl supports servers within one minor version of its own, which the Alpine release decides: --build-arg ALPINE=3.21.
# The tests start no containers, so this image was never built by them.
ARG ALPINE=3.22
FROM alpine:$ALPINE
RUN apk add --no-cache ca-certificates curl kubectl tzdata
COPY nacoscope /nacoscope
USER 65534:65534
# kubectl keeps a cache in the home directory.
ENV HOME=/tmp
WORKDIR /tmp
ENTRYPOINT ["/nacoscope"]
