import { dirname, join } from 'node:path';
import { CibError } from '../../../../../cib/result/error.js';
import { Interruption } from '../../../../../lib/hosts/interruption.js';
import type { Ran, Runner } from '../../../../../lib/hosts/runner.js';
import type { Setup } from '../../../../../lib/hosts/setup.js';
import { sshHosts } from '../../../../../lib/hosts/ssh-hosts.js';
import { servicesBy } from '../../../../../lib/os/processes/services.js';
import { cibadmin } from '../../../../../tools/cibadmin/main.js';
import { crmAttribute } from '../../../../../tools/crm_attribute.js';
import { CibFile } from '../../../../harness/cib-file.js';
import { type FakeCluster, fakeCluster, install } from '../../../../lib/hosts/fake.js';

export const PACEMAKER = { name: 'Pacemaker', directory: '/usr/sbin' };
export const METRONOME = { name: 'metronome', directory: '/opt/metronome/sbin' };

const NODES = ['host', 'beta'];
const CIB = '/var/lib/pacemaker/cib/cib.xml';
const DROP_IN = '/etc/systemd/system/pacemaker.service.d/stack.conf';

/** The migration command was killed. */
export class Interrupted extends Error {}

/** A cluster of two nodes on which both stacks are installed, as a migration sees it. */
export class FakeStacks {
  readonly cib: CibFile;
  readonly messages: string[] = [];
  /** The command directory of the running stack, by node. */
  readonly runs = new Map(NODES.map((node) => [node, PACEMAKER.directory]));
  /** Each node's transient promotion score, which is lost when the daemons stop. */
  readonly scores = new Map(NODES.map((node) => [node, `score of ${node}`]));
  /** The nodes whose database is running. */
  private readonly databases = new Set(NODES);
  private readonly cluster: FakeCluster;
  /** How many more changes are made before the migration is interrupted. */
  changesLeft = Number.POSITIVE_INFINITY;
  /** Whether daemons of both stacks ever ran at once. */
  hasMixed = false;
  private milliseconds = 0;
  /** What `crm_simulate` does with a CIB. */
  simulate = (_cib: string): Ran => ({ status: 0, stdout: '', stderr: '' });
  /** The stacks, by their directories, whose probes find no database on beta. */
  blind: readonly string[] = [];
  private refusing: string | undefined;

  constructor(maintenance: string | null) {
    const pair = `<nvpair id="m" name="maintenance-mode" value="${maintenance}"/>`;
    this.cib = new CibFile({
      crm_config: maintenance === null ? '' : `<cluster_property_set id="own">${pair}</cluster_property_set>`,
      nodes: NODES.map((node, at) => `<node id="${at + 1}" uname="${node}"/>`).join(''),
    });
    this.cluster = fakeCluster(['beta'], ([program, option, path = ''], { files }) => {
      if (program === 'corosync-quorumtool') {
        const rows = NODES.flatMap((node, at) => (this.cluster.node(node).down ? [] : `${at + 1} 1 ${node}`));
        return { stdout: ['Quorate: Yes', 'Highest expected: 3', ...rows].join('\n') };
      }
      if (program === 'rm') files.delete(path);
      return option === '-e' ? { status: files.has(path) ? 0 : 1 } : {};
    });
    for (const node of NODES) {
      install(this.cluster.node(node), 'pacemaker');
      this.cluster.node(node).services.set('pacemaker', { active: true, enabled: true });
    }
  }

  /** The commands that ran, with their nodes. */
  get log(): readonly string[] {
    return this.cluster.log.map((line) => line.replace(/sh -c .*(divert --\w+).*/s, '$1'));
  }

  async option(name: string): Promise<string | undefined> {
    const { code, stdout } = await this.cib.run(crmAttribute, `--name ${name} --query --quiet`);
    return code === 0 ? stdout.trim() : undefined;
  }

  /** Restart a node with the stack that its service selects. */
  restart(node: string): void {
    this.cluster.node(node).down = false;
    this.databases.delete(node);
    const { files } = this.cluster.node(node);
    for (const path of files.keys()) if (path.startsWith('/run/')) files.delete(path);
    this.scores.delete(node);
    this.cluster.node(node).services.set('pacemaker', { active: true, enabled: true });
    this.starts(node);
  }

  get setup(): Setup {
    const { runner } = this;
    const context = {
      host: 'host',
      env: { COROSYNC_MAIN_CONFIG_FILE: join(this.cib.directory, 'corosync.conf') } as Setup['context']['env'],
      now: () => new Date(this.milliseconds),
      sleep: async (milliseconds: number) => {
        this.milliseconds += milliseconds;
      },
    } as Setup['context'];
    return {
      context,
      runner,
      services: servicesBy(runner),
      hosts: sshHosts(context, runner, servicesBy(runner)),
      interruption: new Interruption(),
      note: (text: string): void => void this.messages.push(text),
      warn: (text: string): void => void this.messages.push(text),
    } as Setup;
  }

  private readonly runner: Runner = {
    run: async (host = 'host', argv, input = '') => {
      const isChange = /systemctl (?:start|stop|daemon-reload)|--modify|--delete|--update/.test(argv.join(' '));
      return this.whileItLasts(isChange, async () => {
        const [program = '', ...args] = argv[1]?.startsWith('CIB_comment=') ? argv.slice(2) : argv;
        const tool = /^(?:\/usr|\/opt\/metronome)\/sbin\/(\w+)$/.exec(program)?.[1];
        if (tool) return this.tool(host, dirname(program), tool, args, String(input));
        if (program === 'systemctl' && args[0] === 'cat') return { status: 0, stdout: this.unit(host), stderr: '' };
        if (host === this.refusing && args[0] === 'stop') return { status: 1, stdout: '', stderr: 'refused\n' };
        const done = await this.cluster.runner.run(host, argv, input);
        if (program === 'systemctl' && args[0] === 'start') this.starts(host);
        if (program === 'systemctl' && args[0] === 'stop') {
          this.runs.delete(host);
          this.scores.delete(host);
        }
        return done;
      });
    },
    copy: (host, from, to) => this.cluster.runner.copy(host, from, to),
    read: (host, path) =>
      this.whileItLasts(false, async () =>
        path === CIB ? Buffer.from(this.document) : this.cluster.runner.read(host, path),
      ),
    write: (host, path, content) => this.whileItLasts(true, () => this.cluster.runner.write(host, path, content)),
  };

  private async whileItLasts<Value>(isChange: boolean, act: () => Promise<Value>): Promise<Value> {
    if (this.changesLeft <= 0) throw new Interrupted();
    if (isChange) this.changesLeft--;
    return act();
  }

  /** The files that a migration has left on the nodes. */
  get files(): string[] {
    return NODES.flatMap((node) => [...this.cluster.node(node).files].map(([path, text]) => `${path}: ${text}`));
  }

  private unit(node: string): string {
    const dropIn = this.cluster.node(node).files.get(DROP_IN);
    const own = `# /lib/systemd/system/pacemaker.service\n[Service]\nExecStart=${PACEMAKER.directory}/pacemakerd\n`;
    return dropIn ? `${own}\n# ${DROP_IN}\n${dropIn}` : own;
  }

  private starts(node: string): void {
    const dropIn = this.cluster.node(node).files.get(DROP_IN)?.toString();
    this.runs.set(node, /^ExecStart=(.+)\/pacemakerd$/m.exec(dropIn ?? '')?.[1] ?? PACEMAKER.directory);
    this.hasMixed ||= new Set(this.runs.values()).size > 1;
  }

  /** Run a stack's command, which can reach only that stack's daemons. */
  private async tool(
    host: string,
    directory: string,
    name: string,
    args: readonly string[],
    input: string,
  ): Promise<Ran> {
    const done = (stdout = ''): Ran => ({ status: 0, stdout, stderr: '' });
    if (args[0] === '--empty') return done('<cib crm_feature_set="3.19.0"/>');
    if (args[0] === '--version') return done('Pacemaker 2.1.5');
    if (name === 'crm_simulate') return this.simulate(input);
    if (this.runs.get(host) !== directory) return { status: 102, stdout: '', stderr: 'Connection refused\n' };
    if (name === 'crm_mon') return done(this.status(directory));
    if (name === 'attrd_updater') {
      const [, node = '', , , , value = ''] = args;
      this.scores.set(node, value);
      return done();
    }
    if (name === 'cibadmin' && args[0] === '--query') return done(this.document);
    const command = { cibadmin, crm_attribute: crmAttribute }[name];
    if (!command) return done();
    const { code, stdout, stderr } = await this.cib.run(command, args, { stdin: input });
    return { status: code, stdout, stderr };
  }

  private get document(): string {
    const states = [...this.scores].map(([node, value]) => {
      const pair = `<nvpair id="score-${node}" name="master-database" value="${value}"/>`;
      const attributes = `<instance_attributes id="a-${node}">${pair}</instance_attributes>`;
      return `<node_state id="${NODES.indexOf(node) + 1}" uname="${node}"><transient_attributes id="t-${node}">${attributes}</transient_attributes></node_state>`;
    });
    return this.cib.text.replace(/<status\/>|<status>.*<\/status>/s, `<status>${states.join('')}</status>`);
  }

  private status(directory: string): string {
    const nodes = NODES.map(
      (node) => `<node name="${node}" type="member" online="${this.runs.get(node) === directory}" unclean="false"/>`,
    );
    const databases = [...this.databases]
      .filter((node) => node !== 'beta' || !this.blind.includes(directory))
      .map((node) => `<resource id="database" role="Started" active="true"><node name="${node}"/></resource>`);
    return `<status><nodes>${nodes.join('')}</nodes><resources>${databases.join('')}</resources></status>`;
  }

  /** A node loses its power: it cannot be reached, and leaves Corosync. */
  lose(node: string): void {
    this.cluster.node(node).down = true;
  }

  /** From now on a node does not stop its daemons. */
  refuse(node: string): void {
    this.refusing = node;
  }
}

export const isExpected = (error: unknown): boolean => error instanceof CibError && error.code === 'EALREADY';
