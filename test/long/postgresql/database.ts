/** One resource of a lab, with its own directory and port, and a client that writes to it. */
import { addressOf, asPostgres, BINDIR, type Lab, NODES, quoted, TEMPLATE } from './lab.js';

const OPERATIONS = `op start timeout=60s op stop timeout=120s op promote timeout=60s on-fail=demote
  op demote timeout=120s op monitor role=Promoted interval=5s timeout=60s
  op monitor role=Unpromoted interval=10s timeout=60s`.replaceAll(/\s+/g, ' ');

/** The drawn timeouts are meant for the agent's sessions, not for the test's. */
const SESSION = "PGCONNECT_TIMEOUT=2 PGOPTIONS='-c statement_timeout=0 -c idle_session_timeout=0'";

export class Database {
  readonly home: string;
  readonly clone: string;
  data: string;
  private writer: Promise<unknown> | undefined;

  /** @param settings the lines of its postgresql.conf, in which HOME stands for its directory */
  constructor(
    readonly lab: Lab,
    readonly id: string,
    readonly port: number,
    private readonly settings: readonly string[],
  ) {
    this.home = `/var/lib/postgresql/${id}`;
    this.data = `${this.home}/data`;
    this.clone = `${id}-clone`;
  }

  /** A command that appends lines to a file of the data directory. */
  append = (file: string, lines: readonly string[]): string =>
    `printf '%s\\n' ${lines.map((line) => quoted(line.replaceAll('HOME', this.home))).join(' ')} >> ${this.data}/${file}`;

  get writeSettings(): string {
    const own = [`port = ${this.port}`, 'shared_buffers = 4MB', "unix_socket_directories = '/run/postgresql'"];
    return this.append('postgresql.conf', [...own, ...this.settings]);
  }

  get postmaster(): string {
    return `$(head -n 1 ${this.data}/postmaster.pid)`;
  }

  /** @param node by default, whichever accepts writes */
  psql(statements: readonly string[], node?: string): string {
    const hosts = node ? addressOf(node) : `${NODES.map(addressOf).join(',')} target_session_attrs=read-write`;
    const commands = statements.map((statement) => `-c ${quoted(statement)}`).join(' ');
    return `env ${SESSION} psql -XqAt -v ON_ERROR_STOP=1 -d 'host=${hosts} port=${this.port} user=postgres keepalives_idle=10 keepalives_interval=2' ${commands}`;
  }

  sql = (node: string | undefined, ...statements: readonly string[]): Promise<string> =>
    this.lab.run('client', `timeout 60 ${this.psql(statements, node)}`);

  /** Runs statements in a session that then stays open, until its server ends it. */
  async openSession(node: string, ...statements: readonly string[]): Promise<void> {
    const last = statements.at(-1) as string;
    void this.lab.attempt('client', this.psql(statements, node));
    const sleeping = `SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND query = $$${last}$$`;
    await this.lab.until('client', this.psql([sleeping], node), /^[1-9]$/m);
  }

  async create(): Promise<void> {
    const { lab, id, home, data } = this;
    await lab.each(asPostgres(`mkdir ${home} ${home}/archive ${home}/space`));
    await lab.run('node1', `cp -a ${TEMPLATE} ${data}; ${this.writeSettings}`);
    await lab.configure(`crm configure <<END
primitive ${id} ocf:metronome:PostgreSQL params initial_primary=node1 password=secret datadir=${data} bindir=${BINDIR} ${OPERATIONS}
clone ${this.clone} ${id} meta promotable=true migration-threshold=INFINITY failure-timeout=10min
commit
END`);
    await this.replicates();
    await this.sql('node1', 'CREATE TABLE writes (id int)', "CREATE TABLE past AS SELECT 'kept' AS word");
  }

  private attribute = (name: string): string => `attrd_updater -QA -n ${name}`;

  /** Waits until node1 is the primary, and both standbys could take over. */
  async replicates(): Promise<void> {
    const script = `${this.attribute(`master-${this.id}`)}; ${this.psql(['SELECT pg_is_in_recovery()'], 'node1')}`;
    await this.lab.until('node2', script, /(?:value="\d{3,4}".*){3}^f$/ms);
  }

  /** Waits until the agent on a node has published a value. */
  publishes = (node: string, name: string, value: RegExp): Promise<string> =>
    this.lab.until(node, `attrd_updater -Q -n ${name}`, value);

  async stop(): Promise<void> {
    await this.lab.configure(`crm resource stop ${this.clone}`);
    await this.lab.until('node2', `crm_resource --locate -r ${this.clone}`, /NOT running/);
  }

  /** Starts the resource, and runs the command by which node1 offers its data as the true one. */
  async startFromFirstNode(): Promise<void> {
    const { lab } = this;
    await lab.configure(`crm resource start ${this.clone}`);
    const reason = await lab.until('node1', `crm_attribute -l reboot -n ${this.id}-reason -Gq`, /accept a loss: /);
    await lab.run('node1', /accept a loss: (.*)/.exec(reason)?.[1] as string);
    await this.replicates();
  }

  /** Logs an acknowledged `$row` with its server and the time. A cancelled commit succeeds with a warning. */
  private get write(): string {
    const insert = this.psql([
      'INSERT INTO writes VALUES (ROW) RETURNING id, inet_server_addr(), pg_postmaster_start_time()',
    ]);
    return `answer=$(timeout 10 ${insert.replace('ROW', "'$row'")} 2>&1) && [ "\${answer%%|*}" = $row ] &&
      echo "$answer|$(date +%s)" >> ${this.log}`;
  }

  /** Suspends a standby's WAL sender, and tries a commit. */
  async leaveBehind(node: string): Promise<void> {
    const sender = await this.sql('node1', `SELECT pid FROM pg_stat_replication WHERE application_name = '${node}'`);
    await this.lab.attempt('node1', `kill -STOP ${sender}`);
    await this.lab.attempt('client', `row=0; ${this.write}`);
  }

  async startWriting(): Promise<void> {
    await this.lab.run('client', `: > ${this.log}; rm -f ${this.log}.end`);
    this.writer = this.lab.attempt(
      'client',
      `for row in $(seq 100000); do
        [ ! -e ${this.log}.end ] || break
        ${this.write}
        sleep 1
      done`,
    );
    await this.lab.until('client', `cat ${this.log}`, /\|/);
  }

  private get log(): string {
    return `${this.lab.directory}/${this.id}.writes`;
  }

  async stopWriting(): Promise<void> {
    await this.lab.attempt('client', `touch ${this.log}.end`);
    await this.writer;
  }

  /**
   * Waits until a further server has acknowledged rows.
   * @param earlier how many have before it
   * @returns its address, and the time of its first row in seconds since 1970
   */
  async writesResume(earlier = 1): Promise<{ address: string; at: number }> {
    const script = `awk -F '|' '!seen[$2, $3]++ && ++count > ${earlier} { print $2, $4; exit }' ${this.log}`;
    const [address = '', at] = (await this.lab.until('client', script, /^[\d.]+ \d+$/m)).trim().split(' ');
    return { address, at: Number(at) };
  }

  /** How many servers have acknowledged rows before a time, in seconds since 1970. */
  async serversBefore(seconds: number): Promise<number> {
    return Number(await this.lab.run('client', `awk -F '|' '$4 < ${seconds} && !seen[$2, $3]++' ${this.log} | wc -l`));
  }

  /** @returns the numbers of the acknowledged rows, and those that the primary lacks */
  async lostRows(): Promise<{ acknowledged: string[]; lost: string[] }> {
    await this.stopWriting();
    const acknowledged = (await this.lab.run('client', `cut -d '|' -f 1 ${this.log}`)).trim().split('\n');
    const rows = await this.lab.until(
      'client',
      this.psql(['SELECT id FROM writes', 'SELECT word FROM past']),
      /^kept$/m,
    );
    const stored = new Set(rows.split('\n'));
    return { acknowledged, lost: acknowledged.filter((row) => !stored.has(row)) };
  }

  /** For the report of a failed case. */
  async diagnosis(): Promise<string> {
    const logs = NODES.map(async (node) => {
      const script = `grep -E 'metronome: |FATAL|PANIC|ERROR' ${this.data}.metronome/server.log |
        grep -vE 'FATAL: +(the database system|could not connect|terminating)' | cut -c 12-300 | tail -n 20`;
      return `${node}:\n${(await this.lab.attempt(node, script)).output}`;
    });
    const { output } = await this.lab.attempt('node2', `crm_mon -1Af | grep -E 'Node:|${this.id}\\b'`);
    return [output, ...(await Promise.all(logs))].join('\n');
  }
}
