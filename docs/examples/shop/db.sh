#!/bin/sh
# Runs PostgreSQL in $DATA_DIR. A new database gets its name only when it is complete.
set -e
PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1):$PATH
cd "$DATA_DIR"
if [ ! -d pg ]; then
  rm -rf new
  echo "$PGPASSWORD" | initdb new --username shop --auth scram-sha-256 --pwfile /dev/stdin
  echo 'create table orders (id serial primary key, item text)' | postgres --single -D new postgres
  mv new pg
  sync .
fi
exec postgres -D pg -h 127.0.0.1 -p "$PORT" -k ''
