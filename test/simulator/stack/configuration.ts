import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';
import type { Features } from './features.js';
import type { Settings } from './options.js';
import { SLOW_RESOURCE } from './timings.js';

export const REMOTE = 'far';
export const GUEST = 'guest';
/** The guest node's virtual machine. */
export const CONTAINER = 'box';
export const TICKET = 'site';
/** Of every operation but monitors. */
export const OPERATION_TIMEOUT_MS = 40_000;
export const SBD_WATCHDOG_TIMEOUT_MS = 5000;

/** The service inside the bundle. */
export const BUNDLED = 'q';

/** The guest nodes of the bundle, with their containers. */
export const replicasOf = ({ bundle }: Features): { readonly node: string; readonly container: string }[] =>
  bundle ? [0, 1].map((at) => ({ node: `pod-${at}`, container: `pod-podman-${at}` })) : [];

/** A cluster's configuration, and what must hold for its resources. */
export interface Configuration extends Features {
  readonly cib: string;
  /** Each runs on at most one node. */
  readonly exclusive: readonly string[];
  /** The second runs only where the first does. */
  readonly dependencies: readonly (readonly [string, string])[];
  /** Each runs on all cluster nodes. */
  readonly cloned: readonly string[];
  /** Each is promoted on at most one node. */
  readonly promotable: readonly string[];
  /** A failure can keep a service down until an operator cleans it up. */
  readonly needsCleanup: boolean;
}

function operation(id: string, name: string, seconds: number, attributes: Settings = {}): string {
  const more = Object.entries(attributes).map(([key, value]) => `${key}="${value}"`);
  return `<op id="${id}-${name}-${seconds}" name="${name}" interval="${seconds}s" ${more.join(' ')}/>`;
}

const monitor = (id: string, seconds: number, attributes?: Settings): string =>
  operation(id, 'monitor', seconds, { timeout: '20s', ...attributes });

const PROLONGABLE = ['start', 'stop', 'monitor', 'promote', 'demote', 'notify', 'migrate_to', 'migrate_from'];

/** The operations without an interval. Their timeouts allow for the time that they may take. */
function singleOperations({ timings }: Features, id: string, settings: Features['operations']): string[] {
  const { longAction = 0, slowOperation = 0 } = timings;
  const slow = id === SLOW_RESOURCE ? slowOperation : 0;
  const timeout: Settings =
    longAction || slow ? { timeout: `${Math.max(longAction, slow) + OPERATION_TIMEOUT_MS}ms` } : {};
  const names = longAction ? PROLONGABLE : slow ? ['start', 'stop'] : [];
  return [...new Set([...names, ...Object.keys(settings)])].map((name) =>
    operation(id, name, 0, { ...settings[name], ...timeout }),
  );
}

export function service(features: Features, id: string, inside = ''): string {
  const { monitor: recurring, promote = {}, ...once } = features.operations;
  const isPromotable =
    id === 'db' ||
    (id === BUNDLED && features.bundle?.isPromotable) ||
    (id === 'u' && features.instances?.['promotable'] === 'true');
  const all = [
    monitor(id, 10, recurring),
    ...(isPromotable ? [monitor(id, 9, { ...recurring, ...promote, role: 'Promoted' })] : []),
    ...singleOperations(features, id, isPromotable ? { ...once, promote } : once),
  ];
  return primitive(id, `${inside}<operations>${all.join('')}</operations>`);
}

const hostsOf = ({ nodes }: Features): string[] => Array.from({ length: nodes + 1 }, (_, at) => `node${at + 1}`);

function devicesOf(features: Features): string[] {
  const { fencing, levels, device } = features;
  const ids = levels.length > 0 || fencing === 'watchdog' ? levels.flat().filter((id) => id !== 'watchdog') : ['fence'];
  const targets = { pcmk_host_list: [...hostsOf(features), REMOTE].join(' ') };
  const unfencing = features.hasLongUnfencing && {
    pcmk_on_timeout: `${(features.timings.longAction ?? 0) + OPERATION_TIMEOUT_MS}ms`,
  };
  return ids.map((id) => {
    const parameters = pairs('instance_attributes', `${id}-parameters`, {
      ...targets,
      ...(id === 'fence' && device),
      ...unfencing,
    });
    const provides = fencing === 'disk' ? meta(id, { provides: 'unfencing' }) : '';
    const operations = `<operations>${singleOperations(features, id, {}).join('')}</operations>`;
    return `<primitive id="${id}" class="stonith" type="fence_simulated">${parameters}${provides}${operations}</primitive>`;
  });
}

function topologyOf({ levels }: Features): string {
  const elements = levels.map(
    (devices, at) =>
      `<fencing-level id="l${at}" target-pattern=".*" index="${at + 1}" devices="${devices.join(',')}"/>`,
  );
  return `<fencing-topology>${elements.join('')}</fencing-topology>`;
}

const needsTicket = ({ lossPolicy }: Features): boolean => lossPolicy !== undefined && lossPolicy !== 'demote';

export const CONNECTION = `<primitive id="${REMOTE}" class="ocf" provider="pacemaker" type="remote"><operations>${monitor(REMOTE, 10)}</operations></primitive>`;

function bundleOf(features: Features): string | undefined {
  const { bundle } = features;
  if (!bundle) return undefined;
  const engine = `<podman image="q" replicas="${replicasOf(features).length}" promoted-max="${Number(bundle.isPromotable)}"/>`;
  const settings = meta('pod', { notify: String(bundle.notifies) });
  return `<bundle id="pod">${engine}<network control-port="3122"/>${settings}${service(features, BUNDLED)}</bundle>`;
}

function servicesOf(features: Features): string[] {
  const { isGrouped, clone, promotionScores, promotableMeta, hasVm, remote, guest } = features;
  const one = (id: string, settings?: Settings) => service(features, id, settings && meta(id, settings));
  const promotion = meta('db-clone', { promotable: 'true', ...promotableMeta });
  return [
    isGrouped ? `<group id="g">${one('a')}${one('b')}</group>` : one('a') + one('b'),
    clone && `<clone id="c-clone">${meta('c-clone', clone)}${one('c')}</clone>`,
    promotionScores && `<clone id="db-clone">${promotion}${one('db')}</clone>`,
    features.instances && `<clone id="u-clone">${meta('u-clone', features.instances)}${one('u')}</clone>`,
    features.hasExtra && one('x'),
    features.hasUnit && one('s').replace(/class=.*?type="Dummy"/, 'class="systemd" type="s"'),
    hasVm && one('vm', { 'allow-migrate': 'true' }),
    remote && CONNECTION,
    remote && one('r'),
    guest && one(CONTAINER, { 'remote-node': GUEST, ...guest }) + one('w'),
    bundleOf(features),
    needsTicket(features) && one('t'),
  ].filter((xml) => typeof xml === 'string');
}

const prefers = (id: string, node: string, score: number | string, more = ''): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}" ${more}/>`;

function instanceConstraints(features: Features): string[] {
  const { instances, hasExtra } = features;
  if (!instances) return [];
  const promotable = instances['promotable'] === 'true' ? hostsOf(features) : [];
  return [
    ...[REMOTE, GUEST].map((node) => prefers('u-clone', node, '-INFINITY')),
    ...promotable.map((node, at) => prefers('u-clone', node, 10 + at, 'role="Promoted"')),
    ...(hasExtra ? ['<rsc_order id="x-after" first="u-clone" then="x" symmetrical="false"/>'] : []),
  ];
}

function constraintsOf(features: Features): string[] {
  const { isGrouped, promotionScores = [], agentSetsScores, remote, guest, lossPolicy } = features;
  const scores = agentSetsScores ? [] : promotionScores;
  const holder = needsTicket(features) ? 'rsc="t"' : 'rsc="db-clone" rsc-role="Promoted"';
  const others = hostsOf(features).slice(1);
  return [
    ...(isGrouped ? [] : ['<rsc_order id="after" first="a" then="b"/>']),
    ...(isGrouped ? [] : ['<rsc_colocation id="with" rsc="b" with-rsc="a" score="INFINITY"/>']),
    ...scores.map((score, at) => prefers('db-clone', `node${at + 1}`, score, 'role="Promoted"')),
    ...instanceConstraints(features),
    ...(remote ? [prefers('r', REMOTE, 1000)] : []),
    ...(remote === 'pinned' ? others.map((node) => prefers(REMOTE, node, '-INFINITY')) : []),
    ...(features.bundle?.isPromotable
      ? replicasOf(features).map(({ node }) => prefers('pod', node, 10, 'role="Promoted"'))
      : []),
    ...(guest ? [prefers('w', GUEST, 1000)] : []),
    ...(lossPolicy ? [`<rsc_ticket id="ticket" ${holder} ticket="${TICKET}" loss-policy="${lossPolicy}"/>`] : []),
    ...(needsTicket(features) ? [REMOTE, GUEST].map((node) => prefers('t', node, '-INFINITY')) : []),
  ];
}

const ALERTS = '<alerts><alert id="mail" path="/bin/mail"/></alerts>';

function cibOf(features: Features): string {
  const { fencing } = features;
  const options = {
    'fencing-enabled': String(fencing !== 'none'),
    ...(fencing === 'watchdog' && { 'fencing-watchdog-timeout': `${(3 * SBD_WATCHDOG_TIMEOUT_MS) / 1000}s` }),
    ...features.options,
  };
  const operations = meta('operations', { timeout: `${OPERATION_TIMEOUT_MS / 1000}s`, ...features.operationDefaults });
  const defaults = `<rsc_defaults>${meta('defaults', features.resourceDefaults)}</rsc_defaults><op_defaults>${operations}</op_defaults>`;
  return (
    cibWith({
      crm_config: pairs('cluster_property_set', 'o', options),
      resources: [...devicesOf(features), ...servicesOf(features)].join(''),
      constraints: constraintsOf(features).join(''),
    })
      .replace(
        '</configuration>',
        `${topologyOf(features)}${features.alertMs === undefined ? '' : ALERTS}${defaults}$&`,
      )
      // Loading a schema takes real time, which would make runs irreproducible.
      .replace(/validate-with="[^"]*"/, 'validate-with="none"')
  );
}

export function configure(features: Features): Configuration {
  const { clone, promotionScores, hasVm, remote, guest, resourceDefaults, operations } = features;
  const databases = promotionScores ? ['db'] : [];
  const exclusive = [
    'a',
    'b',
    features.hasUnit && 's',
    hasVm && 'vm',
    remote && 'r',
    guest && CONTAINER,
    guest && 'w',
    needsTicket(features) && 't',
  ];
  const persists = Object.values(operations).some((attributes) => /block|ignore/.test(`${attributes['on-fail']}`));
  return {
    ...features,
    cib: cibOf(features),
    exclusive: exclusive.filter((id) => typeof id === 'string'),
    dependencies: [['a', 'b']],
    cloned: [...(clone ? ['c'] : []), ...databases],
    promotable: [...databases, ...(features.bundle?.isPromotable ? [BUNDLED] : [])],
    needsCleanup: resourceDefaults['failure-timeout'] === '0' || persists,
  };
}
