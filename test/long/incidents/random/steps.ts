/** The kinds of step. Each says what the history may name as the cause of an interruption that it brings about. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Random } from '../../../simulator/random.js';
import { AGENT_FAULTS, type Choices, CLONE_META, OPTIONS } from '../../choices.js';
import type { TrueCause } from './oracle.js';
import { isCloned, NODES, type Relation, type Service, SHAPES, sectionsXml, TICKET, topOf } from './services.js';
import type { Site } from './site.js';

export interface Step {
  readonly text: string;
  readonly causes: readonly TrueCause[];
  act(): Promise<unknown>;
}

export interface Day {
  readonly site: Site;
  readonly random: Random;
  readonly services: Service[];
  readonly relations: Relation[];
  /** What earlier steps have set, by node or `cluster`. */
  readonly settings: Map<string, Record<string, string>>;
  /** The number of the current step. */
  number: number;
}

const META: Choices = {
  'target-role': ['Stopped', 'Started'],
  'is-managed': ['false', 'true'],
  maintenance: ['true', 'false'],
  priority: ['5'],
  'migration-threshold': ['1', '2'],
  'multiple-active': ['block', 'stop_only', 'stop_start'],
  'resource-stickiness': ['1000', '0'],
  critical: ['false'],
  requires: ['quorum', 'nothing'],
};
const PROMOTABLE_META: Choices = {
  ...CLONE_META,
  'promoted-max': ['2', '1'],
  'target-role': ['Unpromoted', 'Started'],
};
/** Until a monitor has run, or a lost node is noticed. */
const DETECTION_MS = 2500;

export function addService(day: Day, shape: Service['shape']): Service {
  const { random, services } = day;
  const service: Service = {
    id: `s${day.number}-${services.length}`,
    shape,
    preferred: random.shuffle(NODES),
    meta: {},
    cloneMeta: {},
    onFail: {},
    bans: {},
    setting: 0,
    needsUplink: random.chance(0.5),
    needsTicket: random.chance(0.3),
  };
  services.push(service);
  return service;
}

function settingsOf({ settings }: Day, owner: string): Record<string, string> {
  if (!settings.has(owner)) settings.set(owner, {});
  return settings.get(owner) as Record<string, string>;
}

/** Half the time, this reverts an earlier choice. */
function draw({ random }: Day, table: Choices, current: Record<string, string>): [name: string, value: string] {
  const names = Object.keys(table);
  const earlier = names.filter((name) => table[name]?.[1] && current[name] === table[name][0]);
  const name = random.pick(earlier.length > 0 && random.chance(0.6) ? earlier : names);
  const values = table[name] ?? [];
  const value = current[name] === undefined ? values[0] : random.pick(values.filter((each) => each !== current[name]));
  current[name] = value ?? (values[0] as string);
  return [name, current[name]];
}

const commitOf = ({ number }: Day): TrueCause => ({ kind: 'commit', comment: `step ${number}` });

/** Half the time, unrelated changes come just before and after a script's own. */
function run({ site, random, number }: Day, script: string): Promise<string> {
  const unrelated = (name: string): string =>
    `CIB_comment=unrelated crm_attribute -N ${random.pick(NODES)} -n ${name} -v ${number} -l ${random.pick(['forever', 'forever', 'reboot'])}`;
  const own = site.labelled(script, `step ${number}`);
  return site.sh(random.chance(0.5) ? `${unrelated('rack')}; ${own}; ${unrelated('row')}` : own);
}

/** A script that replaces the resources and constraints in one commit. */
export function replacement({ site, services, relations }: Day): string {
  const xml = sectionsXml(services, relations, join(site.directoryOnNodes, 'records'));
  writeFileSync(join(site.directory, 'sections.xml'), `${xml}\n`);
  const file = join(site.directoryOnNodes, 'sections.xml');
  const kept = 'cibadmin -Q -o crm_config; cibadmin -Q -o nodes';
  return `{ echo '<configuration>'; ${kept}; cat ${file}; echo '</configuration>'; } | cibadmin -R -o configuration -p`;
}

const edit = (day: Day, text: string): Step => ({
  text,
  causes: [commitOf(day)],
  act: () => run(day, replacement(day)),
});
const command = (day: Day, text: string, cause = commitOf(day)): Step => ({
  text,
  causes: [cause],
  act: () => run(day, text),
});

/** A node whose loss keeps quorum, or at times one whose loss does not. */
function victim({ site, random }: Day): string | undefined {
  const members = site.members();
  return members.length === NODES.length || random.chance(0.15) ? random.pick(members) : undefined;
}

const usualNode = ({ site, random }: Day, { id }: Service): string =>
  random.pick(site.instances(id))?.node ?? random.pick(NODES);

const isInMaintenance = (day: Day): boolean => settingsOf(day, 'cluster')['maintenance-mode'] === 'true';

function inMaintenance(day: Day, text: string, causes: readonly TrueCause[], work: () => Promise<unknown>): Step {
  const act = async (): Promise<void> => {
    await run(day, 'crm_attribute -n maintenance-mode -v true');
    await day.site.waitForIdle();
    await work();
    await day.site.waitForIdle();
    await run(day, 'crm_attribute -n maintenance-mode -v false');
  };
  return { text: `in maintenance mode, ${text}`, causes: [...causes, commitOf(day)], act };
}

export function comeBack({ site }: Day): Step | undefined {
  const absent = NODES.filter((node) => !site.members().includes(node));
  if (absent.length === 0) return undefined;
  const causes = absent.map((node) => ({ kind: 'join', node }));
  return { text: `bring back ${absent.join(' ')}`, causes, act: () => site.bringBack() };
}

/** A kind returns undefined if it has no target now. */
type Kind = readonly [weight: number, make: (day: Day, service: Service) => Step | undefined];

const EDITS: readonly Kind[] = [
  [1, (day) => edit(day, `add ${addService(day, day.random.pick(SHAPES)).id}`)],
  [
    1,
    (day, service) => {
      if (day.services.length <= 4) return undefined;
      day.services.splice(day.services.indexOf(service), 1);
      return edit(day, `delete ${service.id}`);
    },
  ],
  [
    2,
    (day, service) => {
      service.id += 'x';
      return edit(day, `rename to ${service.id}`);
    },
  ],
  [
    3,
    (day, service) => {
      service.shape = day.random.pick(SHAPES.filter((shape) => shape !== service.shape));
      delete service.cloneMeta['target-role'];
      return edit(day, `make ${service.id} a ${service.shape}`);
    },
  ],
  [3, (day, service) => edit(day, `set a parameter of ${service.id} to ${++service.setting}`)],
  [4, (day, service) => edit(day, `${service.id}: ${draw(day, META, service.meta).join('=')}`)],
  [
    6,
    (day, service) => {
      if (!isCloned(service)) return undefined;
      const table = service.shape === 'promotable' ? PROMOTABLE_META : CLONE_META;
      return edit(day, `${service.id}: ${draw(day, table, service.cloneMeta).join('=')}`);
    },
  ],
  [
    2,
    (day, service) => {
      const policy = day.random.pick(['block', 'stop', 'standby', 'ignore', 'fence']);
      const action = policy === 'block' && day.random.chance(0.5) ? 'stop' : 'monitor';
      service.onFail[action] = policy;
      return edit(day, `${service.id}: op ${action} on-fail=${policy}`);
    },
  ],
  [
    4,
    (day, service) => {
      const node = usualNode(day, service);
      if (Object.keys(service.bans).length > 0 && day.random.chance(0.6)) service.bans = {};
      else service.bans[node] = day.random.pick(['always', 'never']);
      return edit(day, `bans of ${service.id}: ${JSON.stringify(service.bans)}`);
    },
  ],
  [
    3,
    (day, next) => {
      const first = day.random.pick(day.services);
      if (day.relations.length > 0 || isCloned(next) || first === next) return undefined;
      const kinds = day.random.pick([['with'], ['after'], ['with', 'after']] as const);
      day.relations.push(...kinds.map((kind) => ({ kind, first, next })));
      return edit(day, `${next.id} runs ${kinds.join(' and ')} ${first.id}`);
    },
  ],
  [
    1,
    (day, service) => {
      service.curfew = {
        node: usualNode(day, service),
        from: new Date(Date.now() + 5000).toISOString().replace(/\.\d+/, ''),
      };
      const { text, causes, act } = edit(day, `${service.id} must leave ${service.curfew.node} in 5 s`);
      return { text, causes: [...causes, { kind: 'time' }], act: () => Promise.all([act(), pause(6000)]) };
    },
  ],
  [
    1,
    (day, service) => {
      const node = usualNode(day, service);
      service.bans[node] = 'always';
      settingsOf(day, node)['standby'] = 'on';
      const act = () => run(day, `${replacement(day)}; crm_attribute -N ${node} -n standby -v on`);
      return { text: `ban ${service.id} from ${node}, and put that in standby`, causes: [commitOf(day)], act };
    },
  ],
];

const COMMANDS: readonly Kind[] = [
  [3, (day) => command(day, `crm_attribute -n ${draw(day, OPTIONS, settingsOf(day, 'cluster')).join(' -v ')}`)],
  [
    4,
    (day) => {
      const node = day.random.pick(NODES);
      const table = day.random.chance(0.7) ? { standby: ['on', 'off'] } : { maintenance: ['on', 'off'] };
      return command(
        day,
        `crm_attribute -N ${node} -n ${draw(day, table as Choices, settingsOf(day, node)).join(' -v ')}`,
      );
    },
  ],
  [
    4,
    (day) => {
      const node = day.random.pick(day.site.members());
      const [, value] = draw(day, { uplink: ['down', 'up'] }, settingsOf(day, node));
      return command(day, `attrd_updater -N ${node} -n uplink -U ${value}`, {
        kind: 'attribute',
        node,
        text: 'uplink',
      });
    },
  ],
  [
    3,
    (day) => {
      const [, verb] = draw(day, { ticket: ['revoke', 'grant'] }, settingsOf(day, 'tickets'));
      return command(day, `crm_ticket -t ${TICKET} --${verb} --force`, { kind: 'ticket', text: TICKET });
    },
  ],
  [
    3,
    (day, service) => {
      const words = [day.random.pick(['--refresh', '--cleanup']), day.random.pick(['', `-r ${topOf(service)}`])];
      const step = command(day, `crm_resource ${words.join(' ')}`, { kind: 'cleanup' });
      const act = (): Promise<unknown> => {
        if (words[0] === '--refresh') day.site.record('*', '*', 'refresh');
        return step.act();
      };
      return { ...step, act };
    },
  ],
  [
    4,
    (day) => {
      const faults = join(day.site.records, 'faults');
      if (readdirSync(faults).length === 0) return undefined;
      for (const name of readdirSync(faults)) rmSync(join(faults, name));
      return { ...command(day, 'crm_resource --cleanup', { kind: 'cleanup' }), text: 'repair the agents and clean up' };
    },
  ],
];

const SERVICE_FAULTS: readonly Kind[] = [
  [
    6,
    (day, { id }) => {
      const instance = day.random.pick(day.site.instances(id).filter(({ isMonitored }) => isMonitored));
      if (!instance || isInMaintenance(day)) return undefined;
      const { node, name } = instance;
      const die = (): Promise<void> => {
        day.site.setRole(node, name, 'Stopped');
        return pause(DETECTION_MS);
      };
      const text = `${name} dies on ${node}`;
      const step = day.random.chance(0.2)
        ? inMaintenance(day, text, [], die)
        : { text, causes: [], act: () => Promise.all([die(), run(day, 'true')]) };
      // No history can list an outage that no agent will ever look at.
      return { ...step, act: async () => (await day.site.isStillMonitored(instance)) && step.act() };
    },
  ],
  [
    3,
    (day, service) => {
      const { site, random } = day;
      const role = service.shape === 'promotable' ? 'Promoted' : 'Started';
      const holders = site.instances(service.id).filter((each) => each.role === role);
      const source = random.pick(holders);
      const target = random.pick(site.members().filter((node) => !holders.some((each) => each.node === node)));
      if (!source?.isMonitored || source.name !== service.id || !target || isInMaintenance(day)) return undefined;
      const text = `move ${role} ${service.id} from ${source.node} to ${target} by hand and refresh it`;
      const causes = [{ kind: 'maintenance', resource: service.id }, { kind: 'cleanup' }];
      return inMaintenance(day, text, causes, async () => {
        site.setRole(source.node, service.id, role === 'Promoted' ? 'Started' : 'Stopped');
        await pause(1000);
        site.setRole(target, service.id, role);
        site.record('*', '*', 'refresh');
        await site.sh(`crm_resource --refresh -r ${topOf(service)}`);
      });
    },
  ],
  [
    3,
    ({ site, random }, { id }) => {
      const node = random.pick(NODES);
      const [actions, status] = random.pick(AGENT_FAULTS);
      const act = async (): Promise<void> => {
        for (const action of actions.split(' ')) {
          writeFileSync(join(site.records, 'faults', `${node}.${id}.${action}`), `${status}\n`);
        }
        if (actions.includes('monitor')) await pause(DETECTION_MS);
      };
      return { text: `from now on ${actions} of ${id} exits with ${status} on ${node}`, causes: [], act };
    },
  ],
];

type NodeAction = (site: Site, node: string) => Promise<unknown>;

function onVictim(text: string, kind: string, act: NodeAction): Kind[1] {
  return (day) => {
    const node = victim(day);
    if (node === undefined) return undefined;
    const both = () => Promise.all([act(day.site, node).then(() => pause(DETECTION_MS)), run(day, 'true')]);
    // Without a majority, neither side of a cut is the lost one.
    const isStalemate = kind === 'node-lost' && day.site.members().length < NODES.length;
    return {
      text: `${node} ${text}`,
      causes: [{ kind, node }, ...(isStalemate ? [{ kind: 'quorum' }] : [])],
      act: both,
    };
  };
}

const cut = onVictim('is cut off', 'node-lost', async (site, node) => {
  site.away.add(node);
  await site.cut(node);
  site.record(node, '*', 'cut');
});

const NODE_FAULTS: readonly Kind[] = [
  [3, onVictim('loses power', 'node-lost', (site, node) => site.powerOff([node]))],
  [2, (day, service) => (settingsOf(day, 'cluster')['stonith-enabled'] === 'false' ? undefined : cut(day, service))],
  [
    3,
    onVictim('is shut down', 'shutdown', (site, node) => {
      site.away.add(node);
      // An unmanaged resource can block the shutdown.
      return Promise.race([site.shutDown(node), pause(15_000)]);
    }),
  ],
  [14, comeBack],
  [
    1,
    ({ site }) => ({
      text: 'all nodes lose power and boot',
      causes: [{ kind: 'restart' }, ...NODES.map((node) => ({ kind: 'join', node }))],
      async act() {
        await site.powerOff(NODES);
        await pause(3000);
        await site.bringBack();
      },
    }),
  ],
  [
    1,
    ({ site, random }) => {
      const node = random.pick(site.members());
      const daemon = random.pick(['attrd', 'fenced', 'schedulerd']);
      const act = async (): Promise<void> => {
        await site.killDaemon(node, `pacemaker-${daemon}`);
        await pause(DETECTION_MS);
      };
      return { text: `pacemaker-${daemon} crashes on ${node}`, causes: [{ kind: 'node-lost', node }], act };
    },
  ],
  [
    1,
    (day, service) => {
      if (!day.site.whileDiskIsFull) return undefined;
      const node = day.random.pick(NODES);
      const { text, causes, act } = edit(day, `set a parameter of ${service.id} to ${++service.setting}`);
      const work = () => Promise.race([act(), pause(10_000)]).then(() => pause(DETECTION_MS));
      const onFullDisk = async () => day.site.whileDiskIsFull?.(node, work);
      return { text: `while the disk of ${node} is full, ${text}`, causes, act: onFullDisk };
    },
  ],
];

const DRAWS = [...EDITS, ...COMMANDS, ...SERVICE_FAULTS, ...NODE_FAULTS].flatMap(([weight, make]) =>
  Array.from({ length: weight }, () => make),
);

export function nextStep(day: Day): Step {
  let step = day.site.members().length < NODES.length - 1 ? comeBack(day) : undefined;
  while (!step) step = day.random.pick(DRAWS)(day, day.random.pick(day.services));
  return step;
}
