/** docs/recipes/postgresql.md */

import { RECOVERY_TIMEOUT_MS } from '../../harness/debian/client.js';
import { blocksOf, followManual } from '../../harness/debian/manual.js';
import { DATABASE_ADDRESS } from '../../harness/debian/mariadb.js';
import { activeHost } from '../../harness/debian/outages.js';
import {
  PAGE,
  POSTGRESQL_PACKAGES,
  postgresqlWriter,
  psql,
  setUpPostgresql,
  waitForReplication,
} from '../../harness/debian/postgresql.js';
import { eventually, pauseBeforeRetry } from '../../harness/eventually.js';
import { holdFencing } from '../../harness/vm/faults.js';
import { FENCED, NOT_FENCED, type Service } from './cell.js';
import { fillDisk, moveToDisk, ROW_BYTES, shrinkDisk } from './disks.js';
import type { BulkLoad } from './load.js';
import { FAULTS, type Fault, type Site } from './table.js';

const DATA = '/var/lib/postgresql/15/main';
const STAYS_OUT = `journalctl -q -b -u pacemaker | grep 'not shut down cleanly' && ! systemctl is-active pacemaker`;
const HAS_DIVERGED = `journalctl -q -t postgres _PID=$(pgrep -f '^postgres:.* startup') | grep 'forked off current'`;

/**
 * Waits until that is clear.
 * @returns why a former primary must copy the database again, or nothing
 */
async function reasonToCopy({ hosts, victim }: Site): Promise<string | undefined> {
  const primary = await activeHost(hosts);
  if (primary === victim) return undefined;
  const streams = psql(`SELECT state FROM pg_stat_replication WHERE application_name = '${victim}'`);
  for (const start = performance.now(); ; await pauseBeforeRetry(start, 250)) {
    if ((await hosts.run(primary, streams)) === 'streaming\n') return undefined;
    const { status, output } = await hosts.attempt(victim, `${STAYS_OUT} || ${HAS_DIVERGED}`);
    if (status === 0) return output;
    if (performance.now() > start + RECOVERY_TIMEOUT_MS) throw new Error(`${victim} neither streams nor stays out`);
  }
}

/** Less space than the recipe's limit, but enough for a switchover. */
const LOW_DISK: Fault = {
  ...FAULTS['full-disk'],
  async inject({ hosts, victim, disk }) {
    shrinkDisk(disk, 500);
    await hosts.until(victim, 'crm_mon -1', new RegExp(`vip.*Started (?!${victim})node`));
  },
};

/** The disk fills faster than the cluster checks it: the server panics, and its crash recovery dies. */
const FULL_WAL: Fault = {
  ...FAULTS['full-disk'],
  async inject({ hosts, victim, disk }) {
    fillDisk(disk);
    const switchSegment = psql("SELECT pg_logical_emit_message(false, 'test', ''), pg_switch_wal()");
    await hosts.run(victim, `while (${switchSegment}); do :; done`);
    await hosts.until(victim, "journalctl -q -b -t postgres | grep 'PANIC: .*No space left on device'");
  },
};

/**
 * The primary loses quorum, and is fenced during its shutdown checkpoint. That is too brief to hit here, so an
 * unreadable directory ends the checkpoint, and the fence device waits for it.
 */
const CUT_DURING_SHUTDOWN: Fault = {
  async inject(site) {
    const { hosts, victim } = site;
    await hosts.run(victim, `chmod 0 ${DATA}/pg_logical/snapshots`);
    const release = holdFencing(hosts);
    const state = hosts.until(victim, `/usr/lib/postgresql/15/bin/pg_controldata ${DATA}`, /state: +shutting down/);
    await Promise.all([FAULTS['cut-network'].inject(site), state.finally(release)]);
  },
};

const GUARD = '/usr/local/sbin/postgresql-not-crashed';
/** The start condition of the recipe in 0.6.0, which lets such a primary rejoin. */
const OLD_GUARD = `#!/bin/sh
data=${DATA}
PATH=/usr/lib/postgresql/15/bin:$PATH
[ -e $data/backup_label ] && exit 0
ctl() { runuser -u postgres -- pg_ctl -D $data "$@"; }
ctl status > /dev/null && exit 0
case $(LC_ALL=C pg_controldata $data) in
  *'in production'*) exit 1 ;;
  *'in archive recovery'*)
    ctl start -o '-c config_file=/etc/postgresql/15/main/postgresql.conf -c listen_addresses= -c primary_conninfo='
    ctl stop ;;
esac
`;

/** Only `fencing-loop-limit` keeps the crashed primary out. */
const WITH_OLD_GUARD: Fault = {
  async inject(site) {
    const { hosts, victim, survivor } = site;
    await hosts.run(victim, `cp ${GUARD} /root/guard`);
    await hosts.write(victim, GUARD, OLD_GUARD, '755');
    await CUT_DURING_SHUTDOWN.inject(site);
    await eventually(`${victim} is fenced again`, () => hosts.fenced.length > 1, RECOVERY_TIMEOUT_MS);
    await hosts.until(survivor, 'crm status', new RegExp(`${victim} is held out of the cluster`));
  },
  repair: ({ hosts, victim }) => hosts.run(victim, `cp /root/guard ${GUARD}; crm cluster start`),
};

/** The primary's monitor finds both standbys disconnected, and then its node dies. */
const WITHOUT_STANDBYS: Fault = {
  async inject(site) {
    const { hosts, victim, survivor } = site;
    const refuse = `sed -i '1i host replication all all reject' /etc/postgresql/15/main/pg_hba.conf`;
    const disconnect = psql('SELECT pg_reload_conf(), pg_terminate_backend(pid) FROM pg_stat_replication');
    await hosts.run(victim, `${refuse}; ${disconnect}`);
    await hosts.until(survivor, 'crm cluster health', /#health-pgsql-commits is yellow/);
    await hosts.until(survivor, 'crm status', new RegExp(`${victim}: online \\(health is YELLOW`));
    await hosts.until(survivor, 'crm_mon -1A', /(?:master-pgsqld\s+: -1000.*){2}/s);
    await FAULTS['power-cut'].inject(site);
    await hosts.until(survivor, 'crm resource why pgsql', /every promotion score is negative/);
  },
  repair: ({ hosts, victim }) => hosts.run(victim, 'sed -i 1d /etc/postgresql/15/main/pg_hba.conf'),
};

const LOAD: BulkLoad = {
  ports: [5432],
  write: psql("CREATE TABLE bulk AS SELECT repeat('x', 1000) FROM generate_series(1, 100000)"),
  remove: psql('DROP TABLE IF EXISTS bulk'),
};

export const POSTGRESQL: Service = {
  load: LOAD,
  packages: POSTGRESQL_PACKAGES,
  processes: `pid=$(head -n 1 ${DATA}/postmaster.pid); echo $pid; pgrep -P $pid`,

  async setUp(hosts) {
    await hosts.each((host) => hosts.run(host, 'systemctl stop postgresql@15-main'));
    await hosts.each((host) => moveToDisk(hosts, host, '/var/lib/postgresql'));
    await setUpPostgresql(hosts);
    await followManual(hosts, PAGE, 'Watch the disk and the commits');
    return postgresqlWriter(ROW_BYTES);
  },

  async rejoin(t, site) {
    const { hosts, victim, survivor } = site;
    await hosts.run(survivor, 'crm resource cleanup pgsql');
    const reason = await reasonToCopy(site);
    t.comment(reason ?? `${victim} needs no copy`);
    if (reason)
      await hosts.run(victim, `${blocksOf(PAGE, 'Recover a crashed primary')[0].script}rm -r ${DATA}.crashed-*`);
  },

  async complete(hosts) {
    await waitForReplication(hosts);
    return [DATABASE_ADDRESS];
  },

  outcomes: {
    'power-cut': FENCED,
    'cut-network': FENCED,
    'frozen-node': FENCED,
    'killed-service': NOT_FENCED,
    'frozen-service': FENCED,
    // PAF cannot stop a server that has no space for its shutdown checkpoint.
    'full-disk': { fencings: [0, 1] },
    'hung-fence-device': FENCED,
  },

  extraCells: {
    'cut-during-shutdown': { ...FENCED, fault: CUT_DURING_SHUTDOWN },
    'old-guard': { fencings: [2], fault: WITH_OLD_GUARD },
    'low-disk': { ...NOT_FENCED, fault: LOW_DISK },
    'bulk-low-disk': { ...NOT_FENCED, fault: LOW_DISK, load: LOAD },
    'no-standby': {
      ...FENCED,
      fault: WITHOUT_STANDBYS,
      operator: (_, { hosts, survivor }) => hosts.run(survivor, blocksOf(PAGE, 'Recover without a primary')[0].script),
    },
    'full-wal': { ...FENCED, fault: FULL_WAL },
  },
};
