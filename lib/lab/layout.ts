import { randomBytes } from 'node:crypto';
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmdirSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { SECRETS_DIRECTORY } from '../agents/secret-values.js';
import { CopyStore } from '../agents/stand-ins/store.js';
import { untrustedReason } from '../clients/listener.js';
import { parseDocument, setAt, writeDocument } from '../corosync/document.js';
import { addNode, nodeNamed } from '../hosts/corosync/nodes.js';
import type { Environment } from '../os/environment.js';
import { executablePath } from '../os/executable.js';
import { logFile } from '../os/fs/directories.js';
import { COPY_FILES } from '../os/lab.js';
import { isScript } from '../os/processes/subdaemon.js';
import { checkStoreFormat, STORE_FORMAT } from '../os/versions.js';

export interface LabKind {
  /** Each node has its own namespaces on a private network, instead of running on loopback. */
  readonly netns: boolean;
  /** The membership engine. */
  readonly engine: 'embedded' | 'corosync';
}

/** The content of `lab.json`. */
export interface LabSettings extends LabKind {
  readonly nodes: readonly string[];
  /** The UDP port of loopback nodes, and the TCP port of the web UI. */
  readonly port: number;
  /** The lab is a copy of a cluster, and runs stand-ins instead of real agents. */
  readonly isCopy?: true;
}

const SYSTEM_OCF = '/usr/lib/ocf';
/** Variables that would select another cluster or a CIB file. */
const CLUSTER_SELECTORS = [
  'CIB_file',
  'CIB_shadow',
  'CIB_shadow_dir',
  'CIB_user',
  'COROSYNC_MAIN_CONFIG_FILE',
  'PCMK_cib_socket',
  'METRONOME_ARGV0',
  'METRONOME_DIR',
  'METRONOME_ENGINE',
];
const FENCE_AGENT = 'fence_lab';

const TOKEN_MS = 1000;

const AUTHKEY_BYTES = 256;

/** The files that all nodes share, besides `lab.json`. */
const SHARED_FILES = 'authkey corosync.conf fence hosts ocf page remote-key secrets shadow ssh_key ssh_key.pub'.split(
  ' ',
);

export const ON_LOOPBACK: LabKind = { netns: false, engine: 'embedded' };
/** An extra host on the lab's network. */
export const CLIENT = 'client';
/** Addresses for documentation (RFC 5737), which are not routed. */
const NETWORK = '192.0.2';
const LOOPBACK = '127.0.0';
const CLIENT_HOST = 254;
export const MAX_NODES = 32;

export const loopbackAddress = (index: number): string => `${LOOPBACK}.${index + 1}`;

/** The files of a lab: a directory for each node, and shared files. Labs in different directories are independent. */
export class LabLayout {
  /** Absolute: processes find their node, and recognise a copy, by this path. */
  readonly directory: string;

  /** @throws CibError `EACCES` if other users can modify the lab, and so control what its nodes execute */
  constructor(directory: string) {
    this.directory = resolve(directory);
    const foreign = existsSync(directory) ? untrustedReason(realpathSync(directory)) : undefined;
    if (foreign !== undefined) throw new CibError('EACCES', `not using the lab in ${directory}: ${foreign}`);
  }

  private get file(): string {
    return join(this.directory, 'lab.json');
  }

  get exists(): boolean {
    return existsSync(this.file);
  }

  /** @throws CibError `ENXIO` if there is no lab */
  get settings(): LabSettings {
    if (!this.exists) throw new CibError('ENXIO', `there is no lab in ${this.directory}: 'crm lab up' creates one`);
    const { format, ...settings } = JSON.parse(readFileSync(this.file, 'utf8'));
    checkStoreFormat(format, this.file);
    return { ...ON_LOOPBACK, ...(settings as LabSettings) };
  }

  /** Undefined unless the lab is a copy of a cluster. */
  get copy(): CopyStore | undefined {
    return this.exists && this.settings.isCopy ? new CopyStore(this.directory) : undefined;
  }

  /** Shared by all loopback nodes. */
  get corosyncFile(): string {
    return join(this.directory, 'corosync.conf');
  }

  /** Nodes that the cluster does not know: new ones, and those that were removed from it. */
  unconfiguredAmong(nodes: readonly string[]): readonly string[] {
    if (!existsSync(this.corosyncFile)) return nodes;
    const root = parseDocument(readFileSync(this.corosyncFile, 'utf8'), this.corosyncFile);
    return nodes.filter((name) => !nodeNamed(root, name));
  }

  /** Saves the settings and creates missing shared files. corosync.conf is replaced only if the lab's kind changes. */
  write(settings: LabSettings, initial = corosyncConf(settings)): void {
    const { nodes, port, ...kind } = settings;
    mkdirSync(join(this.directory, 'shadow'), { recursive: true });
    const before = this.exists ? this.settings : undefined;
    const isKept = before?.netns === kind.netns && before.engine === kind.engine && existsSync(this.corosyncFile);
    writeFileSync(this.file, `${JSON.stringify({ format: STORE_FORMAT, ...settings }, undefined, 2)}\n`);
    const root = parseDocument(isKept ? readFileSync(this.corosyncFile, 'utf8') : initial);
    for (const name of nodes) if (!nodeNamed(root, name)) addNode(root, [this.addressOf(name)], name);
    if (!kind.netns) setAt(root, 'totem.interface.mcastport', String(port));
    writeFileSync(this.corosyncFile, writeDocument(root));
    const hosts = [...nodes, CLIENT].map((name) => `${this.addressOf(name)} ${name}\n`);
    writeFileSync(join(this.directory, 'hosts'), `127.0.0.1 localhost\n${hosts.join('')}`);
    const key = join(this.directory, 'authkey');
    if (kind.netns && !existsSync(key)) writeFileSync(key, randomBytes(AUTHKEY_BYTES), { mode: 0o400 });
    if (!settings.isCopy) this.linkAgents();
  }

  /** The nodes of a lab of 0.8.0 have shared one directory of secrets. */
  distributeSecrets(): void {
    const shared = join(this.directory, 'secrets');
    if (!existsSync(shared)) return;
    for (const node of this.settings.nodes)
      cpSync(shared, join(this.nodeDirectory(node), SECRETS_DIRECTORY), { recursive: true, force: false });
    rmSync(shared, { recursive: true });
  }

  /** Deletes the lab's files, but no others in its directory. */
  remove(): void {
    const nodes = (this.copy?.nodes ?? this.settings.nodes).map((node) => basename(this.nodeDirectory(node)));
    for (const name of [...nodes, CLIENT, ...SHARED_FILES, COPY_FILES, basename(this.file)])
      rmSync(join(this.directory, name), { recursive: true, force: true });
    if (lstatSync(this.directory).isDirectory() && readdirSync(this.directory).length === 0) rmdirSync(this.directory);
  }

  /** Links our agents and the host's into the lab. Replaces the dangling links of an installation that has moved. */
  linkAgents(): void {
    const resources = join(this.directory, 'ocf', 'resource.d');
    const fences = join(this.directory, 'fence');
    for (const directory of [resources, fences]) mkdirSync(directory, { recursive: true });
    const links = [
      [join(ownAgents(), 'ocf', 'metronome'), join(resources, 'metronome')],
      ...['heartbeat', 'pacemaker'].map((name) => [join(SYSTEM_OCF, 'resource.d', name), join(resources, name)]),
      // Fallback for a host without Pacemaker's agents: remote nodes need `ocf:pacemaker:remote`.
      [join(ownAgents(), 'pacemaker'), join(resources, 'pacemaker')],
      [join(SYSTEM_OCF, 'lib'), join(this.directory, 'ocf', 'lib')],
      [join(binDirectory(), FENCE_AGENT), join(fences, FENCE_AGENT)],
    ] as const;
    for (const [target = '', link = ''] of links) {
      if (!existsSync(target) || existsSync(link)) continue;
      if (lstatSync(link, { throwIfNoEntry: false })) unlinkSync(link);
      symlinkSync(target, link);
    }
  }

  nodeDirectory(node: string): string {
    return this.copy?.nodeDirectory(node) ?? join(this.directory, node);
  }

  logFile(node: string): string {
    return logFile({ METRONOME_DIR: this.nodeDirectory(node) });
  }

  /** The standard output and error of a node's daemons. */
  outputFile(node: string): string {
    return join(this.nodeDirectory(node), 'log', 'output.log');
  }

  /** Address of a node, or of the client. */
  addressOf(node: string): string {
    const { nodes, netns } = this.settings;
    return `${netns ? NETWORK : LOOPBACK}.${node === CLIENT ? CLIENT_HOST : nodes.indexOf(node) + 1}`;
  }

  /** The environment of a node's daemons and their clients. */
  environment(node: string, env: Environment): Environment {
    return { ...this.clientEnvironment(env), METRONOME_DIR: this.nodeDirectory(node), METRONOME_NODE: node };
  }

  /** The environment of a client that connects to any running node. */
  clientEnvironment(env: Environment): Environment {
    return {
      ...this.commonEnvironment(env),
      METRONOME_DIR: this.settings.nodes.map((node) => this.nodeDirectory(node)).join(':'),
      COROSYNC_MAIN_CONFIG_FILE: this.corosyncFile,
      CIB_shadow_dir: join(this.directory, 'shadow'),
      // Each node has its own.
      PCMK_secrets_dir: undefined,
      PCMK_authkey_location: env['PCMK_authkey_location'] ?? join(this.directory, 'remote-key'),
      ...this.copyEnvironment(env),
    };
  }

  private copyEnvironment(env: Environment): Environment {
    const { copy } = this;
    if (!copy) return {};
    return {
      PCMK_authkey_location: join(this.directory, 'remote-key'),
      // An inherited value could point to the log of the host's own cluster.
      PCMK_logfile: undefined,
      PATH: `${join(copy.directory, 'bin')}:${this.commonEnvironment(env)['PATH']}`,
      // Below any fencing-watchdog-timeout: a node of a lab resets at once.
      SBD_WATCHDOG_TIMEOUT: copy.cluster.hasWatchdog ? '1' : undefined,
    };
  }

  /** The environment inside a node's namespaces, where all files have their default paths. */
  environmentOnMachine(node: string, env: Environment): Environment {
    return { ...this.commonEnvironment(env), METRONOME_NODE: node };
  }

  private commonEnvironment(env: Environment): Environment {
    const own = Object.fromEntries(Object.entries(env).filter(([name]) => !CLUSTER_SELECTORS.includes(name)));
    return {
      ...own,
      METRONOME_LAB: this.directory,
      METRONOME_ENGINE: this.settings.engine,
      METRONOME_FENCE_AGENTS: join(this.directory, 'fence'),
      OCF_ROOT: join(this.directory, 'ocf'),
      PATH: `${binDirectory()}:${env['PATH'] ?? '/usr/bin:/bin'}`,
    };
  }
}

/** The initial corosync.conf. The caller adds the nodes and the port. The embedded engine always uses encrypted UDP. */
export const corosyncConf = ({ netns, engine }: LabKind): string => `totem {
    version: 2
    cluster_name: lab
    ${engine === 'corosync' ? 'transport: knet\n    secauth: on' : 'transport: udpu'}
    token: ${TOKEN_MS}
${netns ? '' : '    interface {\n        linknumber: 0\n    }\n'}}
${engine === 'corosync' ? '\nsystem {\n    sched_rr: no\n    allow_knet_handle_fallback: yes\n}\n' : ''}
nodelist {
}

quorum {
    provider: corosync_votequorum
}

logging {
    to_stderr: yes
}
`;

/** The `dist` directory, or the installation directory. */
const distribution = (): string =>
  isScript() ? join(dirname(process.argv[1] ?? ''), '..') : dirname(executablePath());
const ownAgents = (): string => join(distribution(), 'agents');
const binDirectory = (): string => join(distribution(), 'bin');
