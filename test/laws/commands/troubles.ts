/** Clusters in which one thing keeps a resource from a node, with names that need quotes or look like keywords. */
import { meta, primitive } from '../../harness/cib.js';
import { device } from '../../lib/health/clusters.js';
import { cibOf, type Situation } from '../../lib/scheduler/placed.js';
import type { Random } from '../../simulator/random.js';

export const SHAPES = ['primitive', 'group', 'clone', 'promotable'] as const;
type Shape = (typeof SHAPES)[number];

const NODES = ['n1', 'node-2.example.org', 'rack 3', "o'hara", 'a;b', '$HOME', 'nœud', 'x&y', 'n(7)', 'say"a'];
const IDS = ['web', 'shop.db', 'dépôt', '_x-1', 'start', 'all'];
const VALUES = ['gold', 'two words', "it's", 'a;b', '$x', '*', 'a | b', '#1'];

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
const quoted = (text: string): string => `'${text.replaceAll("'", `'"'"'`)}'`;

interface Names {
  /** The outermost resource. */
  readonly id: string;
  readonly members: readonly string[];
  readonly home: string;
  /** The node that the question is about. */
  readonly away: string;
  readonly value: string;
}

interface Trouble extends Partial<Situation> {
  readonly meta?: Readonly<Record<string, string>>;
  /** The objects, and the settings as `OBJECT NAME`, that a remedy may change. */
  readonly allowed: readonly string[];
  readonly question?: string;
}

const location = (id: string, resource: string, node: string, score: string): string =>
  `<rsc_location id="${id}" rsc="${resource}" node="${escaped(node)}" score="${score}"/>`;

const MONITOR = (id: string): string =>
  `<operations><op id="${id}-on" name="monitor" interval="10s"/><op id="${id}-up" name="monitor" interval="9s" role="Promoted"/></operations>`;

export const TROUBLES: Readonly<Record<string, (names: Names) => Trouble>> = {
  'a constraint and a preference': ({ id, home, away }) => ({
    constraints: location('off', id, away, '-10') + location('home', id, home, '50'),
    allowed: ['home', `cli-prefer-${id}`],
  }),
  'a ban and standby': ({ id, away }) => ({
    constraints: location(`cli-ban-${id}-on-away`, id, away, '-INFINITY'),
    attributes: { [escaped(away)]: { standby: 'on' } },
    allowed: [`cli-ban-${id}-on-away`, `${away} standby`, `cli-prefer-${id}`],
  }),
  'a node in maintenance': ({ id, away }) => ({
    attributes: { [escaped(away)]: { maintenance: 'true' } },
    allowed: [`${away} maintenance`, `cli-prefer-${id}`],
  }),
  'a stop': ({ id }) => ({
    meta: { 'target-role': 'Stopped' },
    active: {},
    allowed: [`${id} target-role`, `cli-prefer-${id}`],
  }),
  'no management': ({ id }) => ({
    meta: { 'is-managed': 'false' },
    active: {},
    allowed: [`${id} is-managed`, `cli-prefer-${id}`],
  }),
  maintenance: ({ id }) => ({
    meta: { maintenance: 'true' },
    active: {},
    allowed: [`${id} maintenance`, `cli-prefer-${id}`],
  }),
  'maintenance mode': ({ id }) => ({
    options: { 'maintenance-mode': 'true' },
    active: {},
    allowed: ['cluster maintenance-mode', `cli-prefer-${id}`],
  }),
  stickiness: ({ id }) => ({
    meta: { 'resource-stickiness': '100', 'clone-max': '1' },
    allowed: [`${id} resource-stickiness`, `${id} clone-max`, `cli-prefer-${id}`],
  }),
  'instances elsewhere': ({ id, members, home, away }) => ({
    nodes: [home, 'other', escaped(away)],
    meta: { 'clone-max': '2' },
    constraints:
      location(`cli-ban-${id}-on-away`, id, away, '-INFINITY') +
      location('home', id, home, '50') +
      location('too', id, 'other', '50'),
    active: members.length > 1 || members[0] === id ? {} : { [`${members[0]}:0`]: home, [`${members[0]}:1`]: 'other' },
    allowed: [`cli-ban-${id}-on-away`, `cli-prefer-${id}`],
  }),
  'a rule': ({ id, home, away, value }) => ({
    constraints: `<rsc_location id="tiered" rsc="${id}"><rule id="rule" score="-INFINITY">
      <expression id="test" attribute="tier" operation="ne" value="${value}"/></rule></rsc_location>`,
    attributes: { [escaped(home)]: { tier: value } },
    active: {},
    allowed: [`${away} tier`, `cli-prefer-${id}`],
  }),
  'a ticket': ({ id, value }) => ({
    constraints: `<rsc_ticket id="ticketed" rsc="${id}" ticket="${value}"/>`,
    active: {},
    allowed: [value],
  }),
  'a primary elsewhere': ({ id, home, away }) => ({
    resources: `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('db', MONITOR('db'))}</clone>`,
    constraints: `<rsc_colocation id="with" rsc="${id}" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="after" first="dbs" first-action="promote" then="${id}" then-action="start"/>`,
    transient: { [escaped(home)]: { 'master-db': '100' }, [escaped(away)]: { 'master-db': '10' } },
    active: { db: `${escaped(home)} promoted` },
    allowed: ['cli-prefer-dbs', `${id} interleave`],
  }),
  'a finding of the checks': ({ id }) => ({
    resources: `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('dépôt2')}</clone>`,
    question: 'configure verify',
    allowed: ['dépôt2-monitor-10s', 'dépôt2-monitor-30s', `cli-prefer-${id}`],
  }),
  'swapped arguments': ({ id, away }) => ({
    question: `resource move ${quoted(away)} ${id}`,
    allowed: [`cli-prefer-${id}`],
  }),
};

function resourceXml({ id, members }: Names, shape: Shape, settings: Readonly<Record<string, string>>): string {
  const own = meta(id, { ...settings, ...(shape === 'promotable' && { promotable: 'true' }) });
  if (shape === 'primitive') return primitive(id, own + MONITOR(id));
  const tag = shape === 'group' ? 'group' : 'clone';
  return `<${tag} id="${id}">${own}${members.map((member) => primitive(member, MONITOR(member))).join('')}</${tag}>`;
}

export function drawTrouble(trouble: (names: Names) => Trouble, shape: Shape, random: Random) {
  const id = random.pick(IDS);
  const away = random.pick(NODES);
  const members = shape === 'primitive' ? [id] : shape === 'group' ? [`${id}1`, `${id}2`] : [`${id}1`];
  const names = { id, members, home: 'home-node', away, value: random.pick(VALUES) };
  const { allowed, question, meta = {}, resources = '', ...situation } = trouble(names);
  const cib = cibOf({
    nodes: [names.home, escaped(away)],
    active: Object.fromEntries(members.map((member) => [member, names.home])),
    ...situation,
    options: { 'fencing-enabled': 'true', ...situation.options },
    resources: resourceXml(names, shape, meta) + resources + device({ pcmk_delay_max: '10s' }),
  });
  const questions = [`resource why ${id}`, `resource why ${id} ${quoted(away)}`, 'cluster health --cib-only'];
  return { cib, questions: question ? [question] : questions, allowed };
}
