import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { CibError } from '../../../cib/result/error.js';
import type { Ran, Runner } from '../../../lib/hosts/runner.js';
import { HostError } from '../../../lib/os/processes/host-error.js';

/** What a program does on a node that is made up; undefined if there is none of that name. */
export type Program = (argv: readonly string[], node: FakeNode, input: string) => Partial<Ran> | undefined;

export interface FakeNode {
  readonly name: string;
  readonly files: Map<string, Buffer>;
  readonly modes: Map<string, number>;
  /** Services by name: whether they run and whether they are enabled; others are not installed. */
  readonly services: Map<string, { active: boolean; enabled: boolean; text?: string }>;
  /** It does not answer. */
  down: boolean;
  /** Changes whenever Corosync starts, and sbd with it. */
  sbdPid?: number;
  /** A command has released it from `fencing-loop-limit`. */
  isReleased?: boolean;
}

export interface FakeCluster {
  readonly runner: Runner;
  /** What was run and written, `node: words`; the local node is `host`. */
  readonly log: string[];
  node(name: string): FakeNode;
}

const QUERIES = ['test', 'printenv', 'corosync-quorumtool', 'crmadmin'];
const NODE_FILE = /^\/(etc\/corosync|var\/lib\/(corosync|cluster-backups|pacemaker\/(cib|pengine)))\//;
export const CERTIFICATE = '/etc/corosync/qdevice/net/nssdb/imported';
export const LOCK = '/run/cluster-upgrade';

/**
 * Nodes that are made up: files in memory, services that start and stop, other programs as given.
 * @param directory of the test
 */
export function fakeCluster(
  names: readonly string[],
  program: Program = () => undefined,
  directory = '/nonexistent',
): FakeCluster {
  const nodes = new Map(
    ['host', ...names].map((name): [string, FakeNode] => [
      name,
      { name, files: new Map(), modes: new Map(), services: new Map(), down: false },
    ]),
  );
  const log: string[] = [];
  const reach = (host = 'host'): FakeNode => {
    const node = nodes.get(host);
    if (!node || node.down) throw new HostError('ENOTCONN', host, 'cannot be reached by ssh');
    return node;
  };
  const runner: Runner = {
    async run(host, argv, input = '') {
      const node = reach(host);
      if (argv.join(' ') === 'systemctl start corosync.service' && !node.services.get('corosync')?.active)
        node.sbdPid = (node.sbdPid ?? 1) + 1;
      const done =
        systemd(argv, node) ??
        script(argv, node, directory) ??
        certificates(argv, node, String(input)) ??
        program(argv, node, String(input));
      if (
        !(
          QUERIES.includes(argv[0] ?? '') ||
          /^(show|cat|--query)$/.test(argv[1] ?? '') ||
          /^(swap-lock|release-node|sbd-settings|sbd-watchdog|sbd-multipath|dump)$/.test(argv[3] ?? '')
        )
      )
        log.push(`${node.name}: ${argv.join(' ')}`);
      return { status: done ? 0 : 127, stdout: '', stderr: done ? '' : `${argv[0]}: command not found\n`, ...done };
    },
    async copy(host, from, to) {
      const content = contentOf(reach(), from, directory);
      if (!content) throw new CibError('ENOENT', `${from}: No such file`);
      await runner.write(host, to, content, reach().modes.get(from));
    },
    read: async (host, path) => contentOf(reach(host), path, directory),
    async write(host, path, content, mode = 0o644) {
      const node = reach(host);
      log.push(`${node.name}: write ${path} ${mode.toString(8)}`);
      store(node, path, Buffer.from(content), directory);
      node.modes.set(path, mode);
    },
  };
  return { runner, log, node: (name) => nodes.get(name) as FakeNode };
}

/** The local node has the files of the test's directory, too. */
export function contentOf({ name, files, sbdPid = 1 }: FakeNode, path: string, directory: string): Buffer | undefined {
  if (path === '/run/sbd.pid') return Buffer.from(`${sbdPid}\n`);
  return name === 'host' && path.startsWith(directory) && existsSync(path) ? readFileSync(path) : files.get(path);
}

function store({ name, files }: FakeNode, path: string, content: Buffer | undefined, directory: string): void {
  if (content) files.set(path, content);
  else for (const key of files.keys()) if (key === path || key.startsWith(`${path}/`)) files.delete(key);
  if (name !== 'host' || path !== `${directory}/corosync.conf`) return;
  if (content) writeFileSync(path, content);
  else rmSync(path, { force: true });
}

/** The commands of the host engine that keep state in files. Its shell scripts are known by their names. */
function script(argv: readonly string[], node: FakeNode, directory: string): Partial<Ran> | undefined {
  const [name, first = '', ...rest] = argv[0] === 'sh' ? argv.slice(3) : argv;
  const text = (path: string): string | undefined => contentOf(node, path, directory)?.toString('latin1');
  const put = (path: string, value?: string): void =>
    store(node, path, value === undefined ? value : Buffer.from(value, 'latin1'), directory);
  const isRecord = rest.some((path) => path.startsWith('/var/lib/cluster-setup'));
  switch (name) {
    case 'swap-lock':
      if ((text(LOCK) ?? '') === first) put(LOCK, rest[0] || undefined);
      return { stdout: text(LOCK) ?? '' };
    case 'find-key':
      return { stdout: [first, ...rest].map((file) => text(`${file}.pub`)).find(Boolean) ?? '' };
    case 'snapshot':
      put(first, JSON.stringify(Object.fromEntries(rest.map((path) => [path, text(path)]))));
      return {};
    case 'restore':
      for (const path of text(first) ? [...rest, first] : []) put(path, JSON.parse(text(first) as string)[path]);
      return {};
    case 'rm':
      if (!isRecord && !(first === '-rf' && rest.some((path) => NODE_FILE.test(path)))) return undefined;
      for (const path of rest) put(path);
      return {};
    case 'release-node':
      node.isReleased = true;
      return {};
    case 'private-directory':
      node.modes.set(first, 0o700);
      return {};
    case 'list-directory':
      return { stdout: filesIn(node, first).join('\n') };
    case 'list-files': {
      const mode = (file: string): string => (node.modes.get(`${first}/${file}`) ?? 0o644).toString(8);
      return {
        stdout: filesIn(node, first)
          .map((file) => `${mode(file)} ${file}\0`)
          .join(''),
      };
    }
    case 'test':
      return isRecord ? { status: text(rest[0] as string) === undefined ? 1 : 0 } : undefined;
    default:
      return undefined;
  }
}

export const filesIn = ({ files }: FakeNode, directory: string): string[] =>
  [...files.keys()].flatMap((path) => (path.startsWith(`${directory}/`) ? path.slice(directory.length + 1) : []));

/** Each stage of the exchange wraps its input, so a node's certificate shows how it came about. */
function certificates(argv: readonly string[], { name, files }: FakeNode, input: string): Partial<Ran> | undefined {
  const action = /^(\w+)-certificate$/.exec(argv[3] ?? '')?.[1];
  if (action === undefined) return undefined;
  if (action === 'initialize' || action === 'delete') files.delete(CERTIFICATE);
  if (action === 'import') files.set(CERTIFICATE, Buffer.from(input, 'base64'));
  if (action !== 'export') return { stdout: btoa(`${action}@${name}(${atob(input)})`) };
  return { stdout: files.has(CERTIFICATE) ? `${btoa('authority')},${files.get(CERTIFICATE)?.toString('base64')}` : '' };
}

function systemd([name, verb = '', ...args]: readonly string[], { services }: FakeNode): Partial<Ran> | undefined {
  if (name === 'test' && args[0] === '/run/systemd/system') return {};
  if (name === 'printenv') return { status: 1 };
  if (name !== 'systemctl') return undefined;
  if (verb === 'daemon-reload') return {};
  const service = services.get(args.at(-1)?.replace('.service', '') ?? '');
  if (verb === 'show') {
    if (!service) return { stdout: 'LoadState=not-found\nActiveState=inactive\nSubState=dead\nUnitFileState=\n' };
    const [active, sub] = service.active ? ['active', 'running'] : ['inactive', 'dead'];
    const enabled = service.enabled ? 'enabled' : 'disabled';
    return { stdout: `LoadState=loaded\nActiveState=${active}\nSubState=${sub}\nUnitFileState=${enabled}\n` };
  }
  if (!service) return { status: 5, stderr: `Unit ${args.at(-1)} not found.\n` };
  if (verb === 'cat') return { stdout: service.text ?? '' };
  if (verb === 'status') return { status: service.active ? 0 : 3 };
  if (verb === 'start' || verb === 'stop') service.active = verb === 'start';
  if (verb === 'enable' || verb === 'disable') service.enabled = verb === 'enable';
  return {};
}

/** A node with some services, not running. */
export function install(node: FakeNode, ...services: string[]): void {
  for (const service of services) node.services.set(service, { active: false, enabled: false });
}
