/** Simulated hosts whose daemons keep a CIB and run one resource, for `patch`, `upgrade` and `migrate`. */
import { basename, dirname } from 'node:path';
import { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import type { Ran } from '../../../../lib/hosts/runner.js';
import { cibWith, meta, pairs, primitive } from '../../../harness/cib.js';
import type { FakeNode, Program } from '../../../lib/hosts/fake.js';
import { type Layout, NAMES, Site } from '../../../lib/hosts/site.js';

/** A stack or a build is known by the directory of its commands. */
export const PACEMAKER = '/usr/sbin';
export const INSTALLED = '/opt/metronome/sbin';
export const PREVIOUS = '/opt/metronome/lib/metronome-builds/old/bin';

const BUILDS = [INSTALLED, PREVIOUS];
const CIB_FILE = '/var/lib/pacemaker/cib/cib.xml';
const DROP_IN = '/etc/systemd/system/pacemaker.service.d/stack.conf';
const JOB_STATUS = '/var/lib/cluster-patch/command.status';
const JOB_MARK = '/run/cluster-patch-command';
export const SCHEDULED_SHUTDOWN = '/run/systemd/shutdown/scheduled';
export const REDIRECTION = '/usr/sbin/cibadmin.displaced';

export class RunningSite {
  readonly site: Site;
  readonly members: readonly FakeNode[];
  /** By node: the stack of its daemons, if they run, and that of its pcsd. */
  readonly daemons = new Map<string, string>();
  readonly pcsd = new Map<string, string>();
  /** The cluster properties. */
  readonly options = new Map([['stonith-enabled', 'false']]);
  /** Further property sets, as XML. They have no effect on the simulation. */
  otherSets = '';
  /** Further resources, as XML. They never run. */
  otherResources = '';
  readonly standby = new Set<string>();
  /** The nodes that have a transient attribute, which ends with their daemons. */
  readonly scored: Set<string>;
  /** The node that runs the resource. */
  holder: string | undefined = 'host';
  /** The nodes on which the patch command has run, once for each time. */
  readonly patched: string[] = [];
  readonly rebooted: string[] = [];
  /** Whatever would have harmed the resource. */
  readonly harm = new Set<string>();
  /** Answers before the simulated programs. */
  override: Program = () => undefined;
  hostname = 'workstation';

  constructor(
    directory: string,
    layout: Layout,
    private readonly initial: string,
  ) {
    this.site = new Site(directory, layout, {
      now: Date.UTC(2026, 0),
      program: (...call) => this.override(...call) ?? this.program(...call),
    });
    const { node, runner } = this.site.shell;
    this.members = layout.members.map(node);
    this.scored = new Set(layout.members);
    for (const name of layout.members) for (const each of [this.daemons, this.pcsd]) each.set(name, initial);
    this.writeCib(node('host'));
    const { run } = runner;
    runner.run = (host = 'host', argv, input) => {
      if (argv[1] === 'try-restart' && !this.site.isDead) this.pcsd.set(host, this.selected(node(host)));
      this.react();
      const result = run(host, argv, input);
      this.react();
      return result;
    };
  }

  get isInMaintenance(): boolean {
    return (this.options.get('maintenance-mode') ?? 'false') !== 'false';
  }

  boot(node: FakeNode): void {
    node.down = true;
    this.react();
    for (const path of node.files.keys()) if (path.startsWith('/run/')) node.files.delete(path);
    this.site.boot(node);
    this.rebooted.push(node.name);
    this.pcsd.set(node.name, this.selected(node));
    this.react();
  }

  private selected({ files }: FakeNode): string {
    const own = this.initial === PACEMAKER ? PACEMAKER : INSTALLED;
    return /^ExecStart=(.+)\/pacemakerd$/m.exec(String(files.get(DROP_IN)))?.[1] ?? own;
  }

  /** Follows the services, and moves the resource as the cluster would. */
  react(): void {
    const { daemons, standby } = this;
    for (const node of this.members) {
      const { name, down, services } = node;
      if (down && this.holder === name) this.holder = undefined;
      if (!down && services.get('pacemaker')?.active) daemons.set(name, daemons.get(name) ?? this.selected(node));
      else for (const each of [daemons, this.scored]) each.delete(name);
    }
    if (this.rebooted.length === 0 && this.running(PACEMAKER).length > 0 && this.running(INSTALLED).length > 0)
      this.harm.add('both stacks ran at once');
    if (this.isInMaintenance) return;
    if (this.holder && !daemons.has(this.holder)) this.harm.add(`${this.holder} had a managed resource and no daemons`);
    if (!this.holder || standby.has(this.holder)) this.holder = [...daemons.keys()].find((name) => !standby.has(name));
  }

  /** The nodes whose daemons can communicate with those of a stack. */
  private running(stack: string | undefined): string[] {
    return [...this.daemons].flatMap(([name, own]) => ((own === PACEMAKER) === (stack === PACEMAKER) ? name : []));
  }

  private program(argv: readonly string[], node: FakeNode, input: string): Partial<Ran> | undefined {
    const [path = '', ...args] = argv;
    if (path === 'env' && args[0]?.startsWith('CIB_comment=')) return this.program(args.slice(1), node, input);
    if (path === 'sh') return this.script(argv[2] ?? '', argv.slice(4), node);
    if (path === 'rm') node.files.delete(args[1] ?? '');
    if (path === 'test' && args[0] === '-e') return { status: Number(!node.files.has(args[1] ?? '')) };
    if (args[0] === '--version') {
      const index = Number(/^\/proc\/(\d)/.exec(path)?.[1] ?? 0);
      const build = {
        id: ['9.1.0', '9.0.0'][index],
        protocol: { min: 1, max: 1 },
        format: 2,
        commands: BUILDS[index],
      };
      return { stdout: JSON.stringify(build) };
    }
    if (args[0] === '--empty') return { stdout: '<cib crm_feature_set="3.19.0"/>' };
    if (!/^(cibadmin|crmadmin|crm_(mon|attribute|resource)|attrd_updater)$/.test(basename(path))) return undefined;
    const called = path.startsWith('/') ? dirname(path) : this.daemons.get(node.name);
    const online = this.running(node.files.has(REDIRECTION) ? INSTALLED : called);
    if (!online.includes(node.name)) return { status: 102, stderr: 'Connection refused\n' };
    if (basename(path) === 'crm_mon') return { stdout: this.status(online) };
    if (args[0] === '--query') return { stdout: this.cib(online) };
    if (args.includes('--query')) {
      const value = this.options.get(args[3] ?? '');
      return value === undefined ? { status: 105 } : { stdout: value };
    }
    if (/--(modify|delete|update)/.test(String(args))) {
      this.change(basename(path), args, input);
      this.writeCib(node);
    }
    return {};
  }

  private change(tool: string, args: readonly string[], input: string): void {
    const [first = '', second = '', , fourth = ''] = args;
    if (tool === 'attrd_updater') this.scored.add(second);
    else if (first === '--delete') this.options.delete('cluster-patch');
    else if (first === '--type') this.options.delete(fourth);
    else if (first.startsWith('--node=')) this.standby[fourth === '--delete' ? 'delete' : 'add'](first.slice(7));
    else
      for (const pair of parseXml(input).walk())
        if (pair.name === 'nvpair') this.options.set(pair.get('name') ?? '', pair.get('value') ?? '');
  }

  /** The shell scripts are known by a piece of their text. */
  private script(text: string, [, runId]: readonly string[], node: FakeNode): Partial<Ran> {
    const { name, files, services } = node;
    const stack = this.daemons.get(name);
    if (text.includes('daemons.json')) return { stdout: stack ? `${BUILDS.indexOf(stack)} ${stack}\n` : '' };
    if (text.includes('uname -n')) return { stdout: `0\n${name === 'host' ? this.hostname : name}\n0\n` };
    if (text.includes('flock -n')) {
      const absent = [JOB_MARK, SCHEDULED_SHUTDOWN].map((path) => Number(!files.has(path)));
      return { stdout: [0, files.get(JOB_STATUS) ?? '', ...absent, ''].join('\n') };
    }
    if (text.includes('setsid -f')) {
      if (services.get('corosync')?.active) this.harm.add(`${name} was patched as a member`);
      this.patched.push(name);
      files.set(JOB_STATUS, Buffer.from(`${runId} 0`)).set(JOB_MARK, Buffer.alloc(0));
    }
    if (text.includes('systemctl reboot')) this.boot(node);
    if (text.includes('divert --add')) files.set(REDIRECTION, Buffer.alloc(0));
    if (text.includes('divert --remove')) files.delete(REDIRECTION);
    return {};
  }

  writeCib(writer: FakeNode): void {
    const online = this.running(this.daemons.get(writer.name));
    const text = Buffer.from(this.cib(online));
    for (const name of online) this.site.shell.node(name).files.set(CIB_FILE, text);
  }

  private cib(online: readonly string[]): string {
    const option = ([name, value]: [string, string]): string => {
      const pair = new Element('nvpair', { id: `${name}-record`, name, value });
      return serialize(new Element('cluster_property_set', { id: name }, [pair]));
    };
    const node = ({ name }: FakeNode): string => {
      const attributes = this.standby.has(name) ? pairs('instance_attributes', `nodes-${name}`, { standby: 'on' }) : '';
      return `<node ${identity(name)}>${attributes}</node>`;
    };
    return cibWith({
      crm_config: this.otherSets + [...this.options].map(option).join(''),
      nodes: this.members.map(node).join(''),
      resources: primitive('web', meta('web', { 'resource-stickiness': 100 })) + this.otherResources,
      status: online.map((name) => this.nodeState(name)).join(''),
    }).replace('<cib ', '<cib dc-uuid="1" have-quorum="1" ');
  }

  private nodeState(name: string): string {
    const code = name === this.holder ? 0 : 7;
    const attributes = pairs('instance_attributes', `status-${name}`, this.scored.has(name) ? { score: 1 } : {});
    return `<node_state ${identity(name)} in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="${name}">${attributes}</transient_attributes>
      <lrm><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
        <lrm_rsc_op id="web_last_0" operation="monitor" interval="0" call-id="1" op-status="0" rc-code="${code}"
          transition-key="1:1:${code}:${'0'.repeat(36)}" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
      </lrm_resource></lrm_resources></lrm></node_state>`;
  }

  private status(online: readonly string[]): string {
    const nodes = this.members.map(
      ({ name }) => `<node name="${name}" type="member" online="${online.includes(name)}"/>`,
    );
    const isSeen = online.includes(this.holder ?? '');
    const resource = `<resource id="web" role="Started" active="${isSeen}"><node name="${this.holder}"/></resource>`;
    return `<status><nodes>${nodes.join('')}</nodes><resources>${resource}</resources></status>`;
  }
}

const identity = (name: string): string => `id="${NAMES.indexOf(name) + 1}" uname="${name}"`;
