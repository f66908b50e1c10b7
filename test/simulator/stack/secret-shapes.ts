/** The configurations around `db`, a primitive with a secret, as crm statements. */
import type { Random } from '../random.js';
import { REMOTE } from './configuration.js';

export interface Shape {
  readonly name: string;
  readonly statements: readonly string[];
  /** The top-level resource that contains `db`. */
  readonly top: string;
  /** Whether `db` may run on several nodes. */
  readonly isCloned: boolean;
}

const AGENT = 'ocf:heartbeat:Dummy';
const MONITOR = 'op monitor interval=10s timeout=20s';

const plain = (id: string): string => `primitive ${id} ${AGENT} ${MONITOR}`;
const db = (more = ''): string => `primitive db ${AGENT} params password=lrm:// ${more} ${MONITOR}`;

export const CONNECTION = `primitive ${REMOTE} ocf:pacemaker:remote ${MONITOR}`;

const cloneOptions = (random: Random): string =>
  `notify=${random.chance(0.5)} ordered=${random.chance(0.3)} ${random.pick(['', 'clone-max=2'])}`;

type Draw = (random: Random) => Omit<Shape, 'name'>;

const SHAPES: Readonly<Record<string, Draw>> = {
  primitive: () => ({
    statements: [db(), plain('app'), 'order after Mandatory: db app', 'colocation beside inf: app db'],
    top: 'db',
    isCloned: false,
  }),
  group: (random) => ({
    statements: [
      db(),
      ...['disk', 'web', 'app'].map(plain),
      `group g ${random.pick(['db disk web', 'disk db web', 'disk web db'])}`,
      'order after Mandatory: g app',
    ],
    top: 'g',
    isCloned: false,
  }),
  clone: (random) => ({
    statements: [db(), plain('app'), `clone dbs db meta ${cloneOptions(random)}`, 'order after Mandatory: dbs app'],
    top: 'dbs',
    isCloned: true,
  }),
  'cloned group': (random) => ({
    statements: [
      db(),
      ...['web', 'app'].map(plain),
      `group g ${random.pick(['db web', 'web db'])}`,
      `clone dbs g meta ${cloneOptions(random)}`,
      'order after Mandatory: dbs app',
    ],
    top: 'dbs',
    isCloned: true,
  }),
  'promotable clone': (random) => ({
    statements: [
      db('op monitor interval=9s timeout=20s role=Promoted'),
      plain('app'),
      `clone dbs db meta promotable=true ${cloneOptions(random)}`,
      'location primaries dbs rule role=Promoted 10: defined #uname',
      'order after Mandatory: dbs:promote app:start',
      'colocation beside inf: app dbs:Promoted',
    ],
    top: 'dbs',
    isCloned: true,
  }),
};

/** Consecutive seeds take the shapes in turn. */
export function drawShape(seed: number, random: Random): Shape {
  const all = Object.entries(SHAPES);
  const [name, draw] = all[seed % all.length] as [string, Draw];
  return { name, ...draw(random) };
}
