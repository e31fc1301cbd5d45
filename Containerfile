# zlog and nothing else: docker logs ziti-controller 2>&1 | docker run -i --rm zlog
#
#   docker build -f Containerfile -t zlog .
FROM docker.io/library/golang:1.26 AS build
WORKDIR /src
COPY . .
# /tmp is where standard input is kept if it must be read twice, and the certificates are for log stores.
ARG VERSION=
RUN go generate ./... \
 && CGO_ENABLED=0 go build -trimpath -buildvcs=false -ldflags "-X zlog/cmd.releaseVersion=$VERSION" -o /root-of-image/zlog . \
 && mkdir -m 1777 /root-of-image/tmp \
 && install -D /etc/ssl/certs/ca-certificates.crt /root-of-image/etc/ssl/certs/ca-certificates.crt

FROM scratch
COPY --from=build /root-of-image/ /
USER 65534:65534
ENTRYPOINT ["/zlog"]
