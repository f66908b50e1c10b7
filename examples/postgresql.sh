#!/bin/sh
# A replicated PostgreSQL on three nodes of a lab, by the agent ocf:heartbeat:pgsql as it is. Then its
# primary is killed while a client writes: what was committed must be there afterwards.
#
#     sudo examples/postgresql.sh            # all of it
#     sudo examples/postgresql.sh failover   # kill the primary once more, as often as you like
#
# It needs Debian's packages postgresql and resource-agents, and a build (npm run build). The lab is that
# of METRONOME_LAB, or your own one, which must be new. The host's own PostgreSQL is not touched.
set -eu
here=$(dirname "$(readlink -f "$0")")
PATH=$here/../dist/bin:$PATH
programs=$(ls -d /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
data=/var/lib/pgsql/data
address=192.0.2.100

# on NODE COMMAND: a command line of the user postgres there
on() {
  crm lab sh "$1" su -s /bin/sh postgres -c "cd /; PATH=$programs:\$PATH; $2"
}

set_up() {
  crm lab up 3 --netns
  for node in node1 node2 node3; do
    crm lab sh "$node" install -d -o postgres -g postgres -m 700 /var/lib/pgsql "$data"
  done

  echo 'Creating a database on node1 and replicas on the other nodes …'
  on node1 "initdb --auth=trust --no-sync $data >/dev/null"
  on node1 "cat >>$data/postgresql.conf" <<CONF
listen_addresses = '*'
wal_keep_size = 256MB
hot_standby = on
CONF
  on node1 "cat >>$data/pg_hba.conf" <<CONF
host all all 192.0.2.0/24 trust
host replication all 192.0.2.0/24 trust
CONF
  on node1 "pg_ctl start --wait --silent -D $data -l $data/first.log"
  for node in node2 node3; do
    on "$node" "pg_basebackup --host=node1 --checkpoint=fast --no-sync --pgdata=$data"
  done
  on node1 "pg_ctl stop --silent -D $data"
  sed "s,@PROGRAMS@,$programs," "$here/postgresql.crm" | crm lab sh node1 crm configure load update -
}

# status VALUE: the node whose pgsql-status this is
status() {
  crm lab sh "$witness" crm_mon -A1 |
    sed -n "s/.*Node: \(.*\):$/\1/; t node; /pgsql-status.*: $1 *$/ { x; p; }; b; :node; h"
}

# until_there VALUE: wait for such a node, and name it
until_there() {
  while node=$(status "$1"); [ -z "$node" ]; do sleep 1; done
  echo "$node"
}

query() {
  crm lab sh client env PGCONNECT_TIMEOUT=2 psql -XqAt -h "$address" -U postgres -d postgres "$@"
}

fail_over() {
  witness=node1
  echo 'Waiting for a synchronous standby …'
  standby=$(until_there HS:sync)
  witness=$standby
  primary=$(until_there PRI)
  crm lab sh "$witness" crm_mon -A1

  query -c 'create table if not exists proof (number integer primary key)' -c 'truncate proof'
  # A number that was committed is printed.
  : >"$notes/committed"
  crm lab sh client env PGCONNECT_TIMEOUT=2 sh -c '
    number=1
    while [ ! -e "$1/enough" ]; do
      psql -XqAt -h "$2" -U postgres -d postgres -c "insert into proof values ($number) returning number" 2>/dev/null
      number=$((number + 1))
    done' sh "$notes" "$address" >"$notes/committed" &
  writer=$!
  until [ "$(wc -l <"$notes/committed")" -ge 20 ]; do sleep 1; done

  echo "Powering off $primary, the primary; $standby is its synchronous standby …"
  crm lab kill "$primary"
  before=$(wc -l <"$notes/committed")
  until [ "$(wc -l <"$notes/committed")" -ge $((before + 20)) ]; do sleep 1; done
  touch "$notes/enough"
  wait "$writer"

  query -c 'select number from proof' | sort >"$notes/there"
  sort "$notes/committed" | comm -23 - "$notes/there" >"$notes/lost"
  crm lab sh "$witness" crm_mon -A1
  echo "$(wc -l <"$notes/committed") transactions were committed, $before of them before; $(wc -l <"$notes/lost") are lost"
  [ ! -s "$notes/lost" ]
  rejoin "$primary"
}

# rejoin NODE: what was the primary may have written what nobody else has, so the agent does not start it again
# until it has a copy of what its successor holds.
rejoin() {
  echo "Copying the database to $1 …"
  crm lab up >/dev/null
  on "$1" "rm -rf $data /var/lib/pgsql/tmp/PGSQL.lock"
  on "$1" "pg_basebackup --host=$address --checkpoint=fast --no-sync --pgdata=$data"
  crm lab sh "$1" crm resource cleanup databases
}

notes=$(mktemp -d)
chmod 755 "$notes"
trap 'touch "$notes/enough"; rm -rf "$notes"' EXIT
[ "${1:-}" = failover ] || set_up
fail_over
