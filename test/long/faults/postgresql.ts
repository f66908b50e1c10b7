/** docs/recipes/postgresql.md. No case needs an operator. */
import { DATABASE_ADDRESS } from '../../harness/debian/mariadb.js';
import {
  POSTGRESQL_PACKAGES,
  POSTMASTER,
  postgresqlWriter,
  psql,
  setUpPostgresql,
  waitForReplication,
} from '../../harness/debian/postgresql.js';
import { FENCED, NOT_FENCED, type Service } from './cell.js';
import { moveToDisk, ROW_BYTES, shrinkDisk } from './disks.js';
import type { BulkLoad } from './load.js';
import { FAULTS, type Fault, type Site } from './table.js';

const standbysOf = ({ hosts, victim }: Site): string[] => hosts.names.filter((host) => host !== victim);
const signalChild = (name: string, child: string): string =>
  `pkill -${name} -P $(${POSTMASTER}) -f '^postgres:.* ${child}'`;

/** Less space than the agent's limit, but enough for a switchover. */
const LOW_DISK: Fault = {
  ...FAULTS['full-disk'],
  async inject({ hosts, victim, disk }) {
    shrinkDisk(disk, 200);
    await hosts.until(victim, 'crm_mon -1', new RegExp(`vip.*Started (?!${victim})node`));
  },
};

/** Both standbys are disconnected, and then the primary's node dies. It would make way for one that it could reach. */
const WITHOUT_STANDBYS: Fault = {
  async inject(site) {
    const { hosts, victim, survivor } = site;
    const refuse = `sed -i '1i host replication all all reject' /etc/postgresql/*/main/pg_hba.conf`;
    const disconnect = psql('SELECT pg_reload_conf(), pg_terminate_backend(pid) FROM pg_stat_replication');
    for (const host of [...standbysOf(site), victim]) await hosts.run(host, `${refuse}; ${disconnect}`);
    await hosts.until(survivor, 'crm cluster health || true', /commits wait for a standby/);
    await hosts.each((host) => hosts.run(host, 'sed -i 1d /etc/postgresql/*/main/pg_hba.conf'));
    await Promise.all(standbysOf(site).map((host) => hosts.run(host, psql('SELECT pg_reload_conf()'))));
    await FAULTS['power-cut'].inject(site);
  },
};

/** The standbys store the WAL but replay none, until their keepers restart them. */
const LAGGING_REPLAY: Fault = {
  async inject(site) {
    const { hosts, survivor } = site;
    await Promise.all(standbysOf(site).map((host) => hosts.run(host, signalChild('STOP', 'startup'))));
    await hosts.until(survivor, 'crm_mon -1A', /(?:pgsqld-state\s+: catching-up.*){2}/s);
    await FAULTS['power-cut'].inject(site);
  },
};

/** Only the primary and the standby that stays dead have the last commits. */
const BLACKOUT: Fault = {
  async inject(site) {
    const { hosts, victim, survivor, client } = site;
    const dead = standbysOf(site).find((host) => host !== survivor) as string;
    await hosts.run(survivor, signalChild('STOP', 'walreceiver'));
    await client.served();
    hosts.bootsAfterFencing = false;
    await hosts.each((host) => hosts.crash(host));
    await Promise.all([victim, survivor].map(hosts.boot));
    await hosts.until(survivor, 'crm_mon -1', new RegExp(`OFFLINE: \\[ ${dead} \\]`));
    hosts.fenced.splice(0, hosts.fenced.length, ...hosts.fenced.filter((entry) => entry !== `reboot ${dead}`));
  },
  async repair({ hosts }) {
    hosts.bootsAfterFencing = true;
    await hosts.each(hosts.boot);
  },
};

/** Under the load, the other standby is then receiving the new timeline's first segment, and the victim rewinds. */
const BLACKOUT_AFTER_FAILOVER: Fault = {
  async inject(site) {
    const { hosts, survivor } = site;
    await FAULTS['power-cut'].inject(site);
    const segments = 'ls /var/lib/postgresql/*/main/pg_wal | grep -E "^[0-9A-F]{24}$" | tail -n 1 | cut -c -8';
    const status = await hosts.until(survivor, 'crm_mon -1', new RegExp(`vip.*Started (?!${site.victim})node`));
    const primary = /vip.*Started (\w+)/.exec(status)?.[1] as string;
    const standby = standbysOf(site).find((host) => host !== primary) as string;
    await hosts.until(standby, segments, new RegExp(await hosts.run(primary, segments)));
    await hosts.each((host) => hosts.crash(host));
    await hosts.each((host) => hosts.boot(host));
  },
};

const LOAD: BulkLoad = {
  ports: [5432],
  write: psql("CREATE TABLE bulk AS SELECT repeat('x', 1000) FROM generate_series(1, 100000)"),
  remove: psql('DROP TABLE IF EXISTS bulk'),
};

export const POSTGRESQL: Service = {
  load: LOAD,
  packages: POSTGRESQL_PACKAGES,
  processes: `pid=$(${POSTMASTER}); echo $pid; pgrep -P $pid`,

  async setUp(hosts) {
    await hosts.each((host) => hosts.run(host, "systemctl stop 'postgresql@*'"));
    await hosts.each((host) => moveToDisk(hosts, host, '/var/lib/postgresql'));
    await setUpPostgresql(hosts);
    return postgresqlWriter(ROW_BYTES);
  },

  /** The cleanup that follows must not be what brings the victim back. */
  async rejoin(t, { hosts, victim, survivor }) {
    await waitForReplication(hosts);
    t.comment(await hosts.run(survivor, 'crm_mon -1f | sed -n "/Migration Summary/,\\$p"'));
    t.comment(await hosts.run(victim, "grep -h ' metronome: ' /var/log/postgresql/*.log | tail -n 12"));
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
    'frozen-service': NOT_FENCED,
    'full-disk': NOT_FENCED,
    'hung-fence-device': FENCED,
  },

  extraCells: {
    'bulk-lagging-replay': { ...FENCED, fault: LAGGING_REPLAY, load: LOAD },
    'bulk-blackout': { ...NOT_FENCED, fault: BLACKOUT, load: LOAD },
    'bulk-second-blackout': { ...FENCED, fault: BLACKOUT_AFTER_FAILOVER, load: LOAD },
    blackout: { ...NOT_FENCED, fault: BLACKOUT },
    'low-disk': { ...NOT_FENCED, fault: LOW_DISK },
    'no-standby': { ...FENCED, fault: WITHOUT_STANDBYS },
  },
};
