# Builds an image that contains only zlog.
#
#   docker build -f Containerfile -t zlog .
#   docker logs ziti-controller 2>&1 | docker run -i --rm zlog
FROM docker.io/library/golang:1.27 AS build
WORKDIR /src
COPY . .
# zlog needs /tmp to buffer standard input that it reads twice, and the CA certificates to connect to log stores.
ARG VERSION=
RUN go generate ./... \
 && CGO_ENABLED=0 go build -trimpath -buildvcs=false -ldflags "-s -w -X zlog/cmd.releaseVersion=$VERSION" -o /root-of-image/zlog . \
 && mkdir -m 1777 /root-of-image/tmp \
 && install -D /etc/ssl/certs/ca-certificates.crt /root-of-image/etc/ssl/certs/ca-certificates.crt

FROM scratch
COPY --from=build /root-of-image/ /
USER 65534:65534
ENTRYPOINT ["/zlog"]
