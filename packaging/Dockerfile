# The program, with kubectl for k8s://, and curl for nacos:// and alerts:
#
#     make static
#     docker build -t nacoscope -f packaging/Dockerfile .build/static/release
#     docker run --rm -v /incident:/incident:ro nacoscope /incident
#
# kubectl supports servers within one minor version of its own, which the Alpine release decides: --build-arg ALPINE=3.21.
# Only the release workflow builds this image; no test does.
ARG ALPINE=3.22
FROM alpine:$ALPINE
RUN apk add --no-cache ca-certificates curl kubectl tzdata
# A release adds the licence notices of the program's libraries; the pattern makes them optional.
COPY nacoscope NOTICE[S] /
USER 65534:65534
# kubectl keeps a cache in the home directory.
ENV HOME=/tmp
WORKDIR /tmp
ENTRYPOINT ["/nacoscope"]
