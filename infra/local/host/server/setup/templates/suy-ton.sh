#!/bin/sh -e
# Runs a command with the server's user, settings and data.
# Only setup and copy stay root. They work in a folder that the server cannot write.
cd /opt/suy-ton
if [ "$1" = setup ]; then exec /opt/suy-ton/node_modules/.bin/suy-ton "$@"; fi

set -a
. /etc/suy-ton.env
DATA_DIR=/var/lib/suy-ton/data
if [ "$1" = copy ]; then exec /opt/suy-ton/node_modules/.bin/suy-ton "$@"; fi

cd /var/lib/suy-ton
exec runuser -u suy-ton -- /opt/suy-ton/node_modules/.bin/suy-ton "$@"
