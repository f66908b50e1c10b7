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
import { pauseBeforeRetry } from '../../harness/eventually.js';
import { FENCED, NOT_FENCED, type Service } from './cell.js';
import { fillDisk, moveToDisk, ROW_BYTES } from './disks.js';
import { FAULTS, type Fault, type Site } from './table.js';

const STAYS_OUT = `journalctl -q -b -u pacemaker | grep 'not shut down cleanly' && ! systemctl is-active pacemaker`;
const HAS_DIVERGED = `journalctl -q -t postgres _PID=$(pgrep -f '^postgres:.* startup') | grep 'forked off current'`;

/** Waits until that is clear. @returns why a former primary must copy the database again, or nothing */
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

export const POSTGRESQL: Service = {
  packages: POSTGRESQL_PACKAGES,
  processes: 'pid=$(head -n 1 /var/lib/postgresql/15/main/postmaster.pid); echo $pid; pgrep -P $pid',

  async setUp(hosts) {
    await hosts.each((host) => hosts.run(host, 'systemctl stop postgresql@15-main'));
    await hosts.each((host) => moveToDisk(hosts, host, '/var/lib/postgresql'));
    await setUpPostgresql(hosts);
    await followManual(hosts, PAGE, 'Move the primary off a full disk');
    return postgresqlWriter(ROW_BYTES);
  },

  async rejoin(t, site) {
    const { hosts, victim, survivor } = site;
    await hosts.run(survivor, 'crm resource cleanup pgsql');
    const reason = await reasonToCopy(site);
    t.comment(reason ?? `${victim} needs no copy`);
    if (reason) await hosts.run(victim, blocksOf(PAGE, 'Recover a crashed primary')[0].script);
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
    // PAF cannot stop a server that has run out of space for its WAL.
    'full-disk': { fencings: [0, 1] },
    'hung-fence-device': FENCED,
  },

  extraCells: {
    'full-wal': { ...FENCED, fault: FULL_WAL },
  },
};
