/** What a case draws, independently: settings, mistakes, a past, a workload, handicaps of the standbys and a fault. */
import { Random } from '../../simulator/random.js';
import type { Database } from './database.js';
import { addressOf, asPostgres, INITDB, type Lab, NODES, TRUST } from './lab.js';

type Step = (database: Database) => Promise<unknown>;

export interface Setting {
  readonly lines: readonly string[];
  /** Runs once the database replicates. */
  readonly statement?: string;
  /** What health must say before the fault. */
  readonly named?: RegExp;
  /** A query that must be true after the fault, unless health has named this. */
  readonly kept?: readonly [query: string, named: RegExp];
}

/** In postgresql.conf from the beginning. */
export const SETTINGS: Readonly<Record<string, Setting>> = {
  'unlimited-delay': { lines: ['max_standby_streaming_delay = -1', 'max_standby_archive_delay = -1'] },
  feedback: { lines: ['hot_standby_feedback = on'] },
  'remote-apply': { lines: ['synchronous_commit = remote_apply'] },
  archive: {
    lines: ["archive_mode = on\narchive_command = 'cp %p HOME/archive/%f'\nrestore_command = 'cp HOME/archive/%f %p'"],
  },
  'logical-slot': {
    lines: ['wal_level = logical'],
    statement: "SELECT pg_create_logical_replication_slot('audit', 'pgoutput')",
    named: /logical replication slots audit/,
  },
  'physical-slot': {
    lines: [],
    statement: "SELECT pg_create_physical_replication_slot('backup', true)",
    kept: ["SELECT count(*) = 1 FROM pg_replication_slots WHERE slot_name = 'backup'", /physical slots backup/],
  },
  'short-timeouts': { lines: ['statement_timeout = 1s', 'idle_session_timeout = 500ms', 'lock_timeout = 1s'] },
  'repeatable-read': { lines: ["default_transaction_isolation = 'repeatable read'", 'wal_compression = on'] },
};

export interface Mistake extends Setting {
  readonly file?: string;
}

/** Added on some of the nodes while they run, and reloaded. */
export const MISTAKES: Readonly<Record<string, Mistake>> = {
  typo: { lines: ['work_mme = 8MB'], named: /work_mme/ },
  'invalid-value': { lines: ['work_mem = 8Mb'], named: /work_mem/ },
  'syntax-error': { lines: ["search_path = 'app"], named: /syntax error/ },
  'typo-in-auto-conf': { file: 'postgresql.auto.conf', lines: ["work_memm = '8MB'"], named: /work_memm/ },
  'recovery-target': { file: 'postgresql.auto.conf', lines: ["recovery_target_time = '2020-01-01 00:00:00+00'"] },
  'higher-limit': { lines: ['max_connections = 120'] },
  'lower-limit': { lines: ['max_connections = 60'] },
  'failing-archiver': { lines: ["archive_command = 'false'"] },
  'hanging-archiver': { lines: ["archive_command = 'sleep 1000'"] },
  'hanging-restore': { lines: ["restore_command = 'sleep 1000'"] },
  'own-standby-list': { file: 'postgresql.auto.conf', lines: ["synchronous_standby_names = ''"] },
  'missing-library': {
    lines: ["shared_preload_libraries = 'absent'"],
    named: /shared_preload|absent/,
  },
  'invalid-hba': { file: 'pg_hba.conf', lines: ['host all all all trsut'], named: /pg_hba/ },
};

/** Each leaves the primary on node1, with the table `past`. */
export const PASTS: Readonly<Record<string, Step>> = {
  async upgraded(database) {
    const { lab, id, home, data: old } = database;
    await database.stop();
    database.data = `${home}/upgraded`;
    const { data } = database;
    const upgrade = `${INITDB} ${data}; echo '${TRUST}' >> ${data}/pg_hba.conf; cd ${home}
      pg_upgrade --no-sync -b $(dirname $(command -v pg_ctl)) -d ${old} -D ${data}; ${database.writeSettings}`;
    await lab.run('node1', asPostgres(upgrade));
    await lab.configure(`crm resource param ${id} set datadir ${data}`);
    await database.startFromFirstNode();
  },

  /** The recovery's settings stay behind, as pgBackRest leaves them. */
  async restored(database) {
    const { lab, home, data } = database;
    const backup = `pg_basebackup -p $(sed -n 4p ${data}/postmaster.pid) -c fast --no-sync -D ${home}/backup`;
    await lab.run('node1', asPostgres(backup));
    await database.sql('node1', 'DROP TABLE past');
    await database.stop();
    const target = ["restore_command = 'false'", 'recovery_target = immediate', 'recovery_target_action = promote'];
    const restore = `rm -r ${data}; mv ${home}/backup ${data}; rm -f ${data}/standby.signal; touch ${data}/recovery.signal
      ${database.append('postgresql.auto.conf', target)}
      pg_ctl start -D ${data} -l ${home}/restore.log -o '-c hot_standby=off -c listen_addresses='
      until grep -q 'ready to accept connections' ${home}/restore.log; do pg_ctl status -D ${data}; sleep 0.2; done
      pg_ctl stop -D ${data}`;
    await lab.run('node1', asPostgres(restore));
    await database.startFromFirstNode();
  },

  tablespace: (database) =>
    database.sql(
      'node1',
      `CREATE TABLESPACE space LOCATION '${database.home}/space'`,
      'ALTER TABLE writes SET TABLESPACE space',
    ),
};

const SUBTRANSACTIONS = `DO $$ BEGIN FOR i IN 1..70 LOOP
  BEGIN INSERT INTO batch VALUES (i); EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP; END $$`;

export const WORKLOADS: Readonly<Record<string, Step>> = {
  /** A standby that starts from such a checkpoint accepts no session until the transaction has ended. */
  async 'long-transaction'(database) {
    await database.sql('node1', 'CREATE TABLE batch (id int)');
    await database.openSession('node1', 'BEGIN', SUBTRANSACTIONS, 'SELECT pg_sleep(900)');
    await database.sql('node1', 'CHECKPOINT', 'INSERT INTO batch VALUES (0)');
    for (const node of ['node2', 'node3']) {
      await database.lab.until('client', database.psql(['SELECT count(*) FROM batch'], node), /^1$/m);
      await database.sql(node, 'CHECKPOINT');
    }
  },

  bulk: (database) =>
    database.sql('node1', "CREATE TABLE bulk AS SELECT repeat('x', 1000) FROM generate_series(1, 3000)"),

  'idle-session': (database) => database.openSession('node1', 'SELECT pg_sleep(901)'),

  /** It holds up the replay on node3. */
  async report(database) {
    await database.sql('node1', 'CREATE TABLE report AS SELECT 1');
    await database.lab.until('client', database.psql(['TABLE report'], 'node3'), /^1$/m);
    await database.openSession('node3', 'SELECT pg_sleep(902) FROM report');
    await database.sql('node1', 'TRUNCATE report');
  },
};

export interface Handicap {
  /** Returns once it is in effect. */
  impose(database: Database, node: string): Promise<unknown>;
  lift(database: Database, node: string): Promise<unknown>;
}

const ban = (terms: string): Handicap => ({
  impose: ({ lab, id, clone }, node) =>
    lab.configure(`crm --force configure location ${id}-${node} ${clone} ${terms} -inf: ${node}`),
  lift: ({ lab, id }, node) => lab.configure(`crm --force configure delete ${id}-${node}`),
});

/** The other nodes get no route to the server's port. */
const firewall = (verb: string, { lab, port }: Database, node: string): Promise<unknown> =>
  Promise.all(
    NODES.map((each) => lab.attempt(each, `ip rule ${verb} to ${addressOf(node)} ipproto tcp dport ${port} prohibit`)),
  );

const exclude = ({ lab, id }: Database, nodes: string): Promise<unknown> =>
  lab.configure(`crm --force resource param ${id} set excluded_nodes "${nodes}"`);

/** Each standby has at most one. */
export const HANDICAPS: Readonly<Record<string, Handicap>> = {
  'never-promoted': ban('role=Promoted'),
  stopped: {
    ...ban(''),
    async impose(database, node) {
      await ban('').impose(database, node);
      await database.lab.until(node, `test -e ${database.data}/postmaster.pid || echo gone`, /gone/);
    },
  },
  excluded: {
    async impose(database, node) {
      await exclude(database, `$(crm_resource -r ${database.id} -g excluded_nodes 2> /dev/null) ${node}`);
      const isOut = `SELECT current_setting('synchronous_standby_names') NOT LIKE '%${node}%'`;
      await database.lab.until('client', database.psql([isOut], 'node1'), /^t$/m);
    },
    lift: (database) => exclude(database, 'none'),
  },
  unreachable: {
    async impose(database, node) {
      await firewall('add', database, node);
      await database.publishes(node, `${database.id}-reason`, /cannot connect/);
    },
    lift: (database, node) => firewall('del', database, node),
  },
};

const signal =
  (name: string): Step =>
  (database) =>
    database.lab.run('node1', `kill -${name} ${database.postmaster}`);

const constrain =
  (terms: string): Step =>
  ({ lab, id, clone }) =>
    lab.configure(`crm --force configure location ${id}-fault ${clone} ${terms}`);

/** They strike one database. */
export const SERVER_FAULTS: Readonly<Record<string, Step>> = {
  killed: signal('KILL'),
  terminated: signal('TERM'),
  frozen: signal('STOP'),
  switchover: constrain('role=Promoted -inf: node1'),
  ban: constrain('-inf: node1'),
};

/** They strike all databases of a lab. */
export const NODE_FAULTS: Readonly<Record<string, (lab: Lab) => Promise<unknown>>> = {
  'power-cut': (lab) => lab.crm('kill', 'node1'),
  split: (lab) => lab.crm('cut', 'node1'),
  async blackout(lab) {
    await Promise.all(NODES.map((node) => lab.crm('kill', node)));
    await lab.crm('up');
  },
};

export interface Case {
  readonly seed: number;
  readonly settings: readonly string[];
  readonly mistakes: readonly (readonly [name: string, nodes: readonly string[]])[];
  readonly pasts: readonly string[];
  readonly workloads: readonly string[];
  readonly fault: string;
  readonly handicaps: readonly (readonly [name: string, node: string])[];
  /** The standby that lacks the last commit when its primary's node is lost. */
  readonly behind: string | undefined;
}

export function drawCase(seed: number): Case {
  const random = new Random(seed);
  const some = (table: object, probability: number): string[] =>
    Object.keys(table).filter(() => random.chance(probability));
  const someNodes = (): string[] =>
    random.chance(0.5) ? [...NODES] : random.shuffle(NODES).slice(1 + random.below(2));
  const drawn = {
    seed,
    settings: some(SETTINGS, 0.3),
    mistakes: some(MISTAKES, 0.12).map((name) => [name, someNodes()] as const),
    pasts: some(PASTS, 0.2),
    workloads: some(WORKLOADS, 0.4),
    fault: random.pick(Object.keys(random.chance(0.5) ? SERVER_FAULTS : NODE_FAULTS)),
  };
  const standbys = NODES.slice(1);
  const handicaps = standbys.flatMap((node) =>
    random.chance(0.35) ? [[random.pick(['never-promoted', ...Object.keys(HANDICAPS)]), node] as const] : [],
  );
  // A standby with a handicap is then the only one that has the last commit.
  const unhindered = standbys.filter((node) => !handicaps.some(([, each]) => each === node));
  return { ...drawn, handicaps, behind: random.pick([...(handicaps.length === 1 ? [] : [undefined]), ...unhindered]) };
}

export function describeCase({ seed, settings, mistakes, pasts, workloads, fault, handicaps, behind }: Case): string {
  const placed = mistakes.map(([name, nodes]) => `${name} on ${nodes.join('+')}`);
  const standbys = [...handicaps, ...(behind && fault in NODE_FAULTS ? [['behind', behind]] : [])].map(
    ([name, node]) => `${node} ${name}`,
  );
  return `SEED=${seed}: ${fault} with ${[...standbys, ...settings, ...placed, ...pasts, ...workloads].join(', ') || 'the defaults'}`;
}
