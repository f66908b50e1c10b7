import { randomBytes } from 'node:crypto';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { valuesAt } from '../../corosync/document.js';
import { group, pairsOf, primitive } from '../../editing/objects.js';
import { readConfiguration } from '../../hosts/corosync/file.js';
import { runOperation, type Step } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import { openFirewall } from '../../hosts/firewall.js';
import { namesInConfiguration } from '../../hosts/members.js';
import { hasProgram, runOrThrow, type Setup } from '../../hosts/setup.js';
import { HostError } from '../../os/processes/host-error.js';
import { isActive } from '../../os/processes/services.js';
import { configure } from '../configure.js';
import { localCib, requireCib } from './cluster.js';
import { arrangeLoginTo, useAddress } from './logins.js';
import { acquireAfterNote, releaseSeconds } from './ticket-release.js';

/** Sets up booth for a geo cluster, whose tickets decide which site runs a resource. */

const CONFIG = '/etc/booth/booth.conf';
const KEY = '/etc/booth/authkey';
const PORT = '9929';
const ARBITRATOR = 'booth@booth';

/** Contents by path. */
type BoothFiles = ReadonlyMap<string, Buffer>;

export interface Geo {
  /** Site addresses by cluster name. */
  readonly clusters: ReadonlyMap<string, string>;
  readonly arbitrator: string | undefined;
  readonly tickets: readonly string[];
}

/**
 * `paris=192.168.10.10,amsterdam=…`
 * @throws CibError `EINVAL`
 */
export function parseClusters(text: string): ReadonlyMap<string, string> {
  const pairs = text
    .split(/[ ,;]+/)
    .filter(Boolean)
    .map((part) => /^([^=:]+)[=:]+(.+)$/.exec(part));
  if (pairs.length === 0 || pairs.some((pair) => pair === null)) {
    throw new CibError('EINVAL', 'Invalid cluster description format');
  }
  return new Map(pairs.map((pair) => [pair?.[1] as string, pair?.[2] as string]));
}

async function requireBooth(setup: Setup, node: string): Promise<void> {
  if (await hasProgram(setup, node, 'booth')) return;
  throw new HostError('ENOENT', node, 'Booth not installed - Not configurable as a geo cluster node.');
}

/** The name of this cluster has to be one of the sites. */
function checkName({ context }: Setup, clusters: Geo['clusters']): void {
  const [name = ''] = valuesAt(readConfiguration(context.env), 'totem.cluster_name');
  if (clusters.has(name)) return;
  throw new CibError('EINVAL', `Local cluster name is ${name}, expected ${[...clusters.keys()].join('|')}`);
}

function boothConf({ clusters, arbitrator, tickets }: Geo, acquireAfter: number): string {
  const lines = [
    '# The same on every site and on the arbitrator.',
    'transport="UDP"',
    `port="${PORT}"`,
    ...(arbitrator === undefined ? [] : [`arbitrator="${arbitrator}"`]),
    ...[...clusters.values()].map((address) => `site="${address}"`),
    `authfile="${KEY}"`,
    ...tickets.flatMap((ticket) => [`ticket="${ticket}"`, 'expire="600"', `acquire-after="${acquireAfter}"`]),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

/** Makes this cluster the first site of a geo cluster. */
export function initGeo(setup: Setup, geo: Geo): Promise<void> {
  const { runner, confirm } = setup;
  return setUpSite(setup, geo.clusters, async () => {
    for (const path of [CONFIG, KEY])
      if ((await runner.read(undefined, path)) && !(await confirm(`This will overwrite ${path} - continue?`)))
        return undefined;
    const acquireAfter = releaseSeconds(await requireCib(setup), geo.tickets, setup.context.now().getTime());
    if (geo.tickets.length > 0) setup.note(acquireAfterNote(acquireAfter));
    return new Map([
      [KEY, randomBytes(64)],
      [CONFIG, Buffer.from(boothConf(geo, acquireAfter))],
    ]);
  });
}

/**
 * Adds this cluster to a geo cluster.
 * @param address `[user@]host` of a node at another site
 */
export const joinGeo = (setup: Setup, address: string, clusters: Geo['clusters']): Promise<void> =>
  setUpSite(setup, clusters, () => fetchFiles(setup, address));

/** @param getFiles returns undefined if the user declines */
async function setUpSite(
  setup: Setup,
  clusters: Geo['clusters'],
  getFiles: () => Promise<BoothFiles | undefined>,
): Promise<void> {
  checkName(setup, clusters);
  const nodes = namesInConfiguration(setup.context);
  const plan = async (): Promise<Step[]> => {
    await everywhere(nodes, (node) => requireBooth(setup, node));
    if (!(await localCib(setup))) throw new CibError('ENOTCONN', 'The cluster is not running on this node');
    const files = await getFiles();
    if (!files) return [];
    const title = 'Configure cluster resources for booth';
    return [
      filesStep(setup, nodes, files),
      { name: 'resources', title, effect: 'none', run: () => configureSite(setup, clusters) },
    ];
  };
  await runOperation(setup, { name: 'geo', nodes, plan });
}

/**
 * Makes this host the arbitrator.
 * @param address as for `joinGeo`
 */
export async function initArbitrator(setup: Setup, address: string): Promise<void> {
  const { context, services } = setup;
  await requireBooth(setup, context.host);
  const plan = async (): Promise<Step[]> => {
    const files = await fetchFiles(setup, address);
    const port = /^\s*port\s*=\s*"?(\d+)/m.exec(String(files.get(CONFIG)))?.[1] ?? PORT;
    const start: Step = {
      name: 'arbitrator',
      title: 'Enabling and starting the booth arbitrator service',
      isIrreversible: true,
      effect: 'none',
      async run() {
        for (const protocol of ['udp', 'tcp']) await openFirewall(setup, undefined, `${port}/${protocol}`);
        await services.enable(undefined, ARBITRATOR);
        // booth reads its files only when it starts.
        if (await isActive(services, undefined, ARBITRATOR)) await services.stop(undefined, ARBITRATOR);
        await services.start(undefined, ARBITRATOR);
      },
      verify: async () =>
        (await isActive(services, undefined, ARBITRATOR))
          ? undefined
          : `booth exited: see 'journalctl -u ${ARBITRATOR}'`,
    };
    return [filesStep(setup, [context.host], files), start];
  };
  await runOperation(setup, { name: 'geo', nodes: [], plan });
}

async function fetchFiles(setup: Setup, address: string): Promise<BoothFiles> {
  const host = useAddress(setup, address);
  if (!setup.isDryRun) await arrangeLoginTo(setup, address);
  setup.note(`Retrieving configuration from ${host}`);
  const files = new Map<string, Buffer>();
  for (const path of [KEY, CONFIG]) {
    const content = await setup.runner.read(host, path);
    if (!content) throw new CibError('ENOENT', `Failed to copy ${path} from ${host}: No such file`);
    files.set(path, content);
  }
  return files;
}

function filesStep(setup: Setup, nodes: readonly string[], files: BoothFiles): Step {
  const { runner } = setup;
  const replaced: { node: string; path: string; content: Buffer | undefined }[] = [];
  const put = (node: string, path: string, content: Buffer | undefined): Promise<unknown> =>
    content
      ? runner.write(node, path, content, path === KEY ? 0o600 : 0o644)
      : runOrThrow(setup, node, ['rm', '-f', path]);
  return {
    name: 'booth',
    title: `Writing the booth configuration and key on ${nodes.join(', ')}`,
    effect: 'none',
    run: () =>
      everywhere(nodes, async (node) => {
        await runOrThrow(setup, node, ['mkdir', '-p', '/etc/booth']);
        for (const [path, content] of files) {
          replaced.push({ node, path, content: await runner.read(node, path) });
          await put(node, path, content);
        }
      }),
    undo: () =>
      everywhere(nodes, async (node) => {
        for (const { path, content } of replaced.filter((each) => each.node === node)) await put(node, path, content);
      }),
  };
}

async function configureSite({ context }: Setup, clusters: Geo['clusters']): Promise<void> {
  const address = primitive('booth-ip', 'ocf:heartbeat:IPaddr2', {});
  for (const [name, ip] of clusters) address.element.append(addressAt(name, ip));
  const site = primitive('booth-site', 'ocf:pacemaker:booth-site', {
    meta: { 'resource-stickiness': 'INFINITY' },
    parameters: { config: 'booth' },
    monitor: { interval: '10s' },
  });
  const boothGroup = group('g-booth', ['booth-ip', 'booth-site'], { 'target-role': 'Stopped' });
  await configure(context, [address, site, boothGroup]);
}

/** Instance attributes that apply only in the named cluster. */
function addressAt(name: string, ip: string): Element {
  const inCluster = new Element('expression', { attribute: '#cluster-name', operation: 'eq', value: name });
  const rule = new Element('rule', { score: 'INFINITY' }, [inCluster]);
  return new Element('instance_attributes', {}, [rule, ...pairsOf({ ip })]);
}
