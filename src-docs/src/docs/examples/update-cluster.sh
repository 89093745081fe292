#!/bin/sh
# Shown in rolling-updates.adoc.
set -e
# shellcheck disable=SC2016
# tag::update[]
rolling-update --to 1.5.0 \
    --restart 'ssh "$LABEL" sudo install-orders "$VERSION"' \
    --url http://director-1:9090/actuator \
    http://worker-1:9090/actuator http://worker-2:9090/actuator http://worker-3:9090/actuator
# end::update[]
