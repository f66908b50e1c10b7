/** Every pair of live commands on one resource, with the second at each CIB request and each sleep of the first. */
import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { meta, primitive } from '../../harness/cib.js';
import { fc } from '../../harness/property.js';
import { type Outcome, onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

const VERBS = ['start', 'stop', 'restart', 'move', 'rename', 'delete'] as const;
type Verb = (typeof VERBS)[number];
type Lines = Readonly<Record<Verb, string>>;

const CRM: Lines = {
  start: 'crm resource start a',
  stop: 'crm resource stop a',
  restart: 'crm resource restart a',
  move: 'crm resource move a n2',
  rename: 'crm configure rename a z',
  delete: 'crm configure delete a',
};
const PCS: Lines = {
  ...CRM,
  start: 'pcs resource enable a',
  stop: 'pcs resource disable a',
  restart: 'pcs resource restart a',
  move: 'pcs resource move-with-constraint a n2',
  delete: 'pcs resource delete a',
};
const TOOLS: Lines = {
  ...CRM,
  start: 'crm_resource --meta -p target-role -v Started -r a',
  stop: 'crm_resource --meta -p target-role -v Stopped -r a',
  restart: 'crm_resource --restart -r a',
  move: 'crm_resource --move -r a -N n2',
};

/** The oracle: what the commands do one after the other. */
interface Model {
  readonly name: string | undefined;
  readonly isEnabled: boolean;
  readonly node: string;
}

const EFFECTS: Readonly<Record<Verb, Partial<Model>>> = {
  start: { isEnabled: true },
  stop: { isEnabled: false },
  restart: { isEnabled: true },
  move: { node: 'n2' },
  rename: { name: 'z' },
  delete: { name: undefined },
};

const expected = (initial: Model, order: readonly Verb[]): string => {
  const model = { ...initial };
  for (const verb of order) if (model.name === 'a') Object.assign(model, EFFECTS[verb]);
  const { name, isEnabled, node } = model;
  return name === undefined ? 'deleted: ' : `${name}: ${isEnabled ? `${name}@${node}` : ''}`;
};

/** A command that has succeeded on `a` cannot have come after its removal, unless it is the same removal. */
const isPossible = ([first, second]: readonly Verb[]): boolean =>
  second === undefined || first === second || (first !== 'rename' && first !== 'delete');

const nameIn = ({ configuration }: SteppedCluster): string | undefined =>
  /<primitive id="(\w)"/.exec(configuration)?.[1];
const observed = (cluster: SteppedCluster): string =>
  `${nameIn(cluster) ?? 'deleted'}: ${[...cluster.running].join(' ')}`;

/** The second command runs to its end, or only until it waits, or after the first was killed. */
const MODES = ['nested', 'overlapping', 'killed'] as const;

interface Race {
  readonly role: string | undefined;
  readonly verbs: readonly [Verb, Verb];
  readonly lines: readonly [Lines, Lines];
  readonly mode: (typeof MODES)[number];
  readonly at: number;
}

/** @returns undefined if the first command has fewer steps */
async function interleave(cluster: SteppedCluster, { verbs, lines, mode, at }: Race): Promise<Outcome[] | undefined> {
  let steps = 0;
  let second: Promise<Outcome> | undefined;
  const first: Promise<Outcome> = cluster.run(lines[0][verbs[0]], {
    async step() {
      if (steps++ === at) {
        await new Promise((resume) => {
          const step = async (kind: string): Promise<void> => {
            if (mode !== 'overlapping' || kind !== 'sleep') return;
            resume(undefined);
            await first;
          };
          second = cluster.run(lines[1][verbs[1]], { step });
          second.then(resume, resume);
        });
      }
      if (second && mode === 'killed') throw new CibError('ENOTCONN');
    },
  });
  const outcome = await first;
  return second && [outcome, await second];
}

const directory = t.testdir();

/** @returns the violations, or undefined if the first command has fewer steps */
async function check(race: Race): Promise<string[] | undefined> {
  const { role, verbs, lines, mode, at } = race;
  const resources = primitive('a', role ? meta('a', { 'target-role': role }) : '');
  const cluster = new SteppedCluster(directory, onlineCib({ resources }));
  const faults: string[] = [];
  cluster.onStart = (id) =>
    void (cluster.running.size > 0 && faults.push(`${id} starts beside ${[...cluster.running]}`));
  const outcomes = await interleave(cluster, race);
  if (!outcomes) return undefined;
  cluster.finish();
  // The scheduler does not order the stop of an orphan before the start under its new name.
  for (const place of cluster.orphaned) faults.push(`${place} was removed while it was active`);
  const initial = { name: 'a', isEnabled: role !== 'Stopped', node: 'n1' };
  const done = verbs.filter((_, index) => outcomes[index]?.status === 0);
  const later = outcomes[1]?.status === 0 ? [verbs[1]] : [];
  let orders: Verb[][] = [done, [...done].reverse()];
  if (mode === 'killed') {
    const holds = ['restart', 'rename', 'delete'].includes(verbs[0]);
    orders = [later, [verbs[0], ...later], ...(holds ? [['stop' as const, ...later]] : [])];
  } else {
    // crm's restart of a stopped resource is a start, which stays set if the wait fails.
    if (role === 'Stopped' && verbs.includes('restart')) orders.push(['start', ...done]);
    if (done.length === 0 && role !== 'Stopped') faults.push('both failed');
    if (/STOPPED|held-for/.test(cluster.configuration)) faults.push('a hold is left');
  }
  const allowed = orders.filter(isPossible).map((order) => expected(initial, order));
  if (!allowed.includes(observed(cluster))) faults.push(`got ${observed(cluster)}, expected ${allowed.join(' or ')}`);
  if (role !== 'Stopped' && done.includes('restart') && !cluster.actions.includes('stop a')) faults.push('no restart');
  const name = nameIn(cluster);
  if (mode === 'killed' && name !== undefined && cluster.running.size === 0) {
    const { status } = await cluster.run(lines[1].start.replace(/a$/, name));
    cluster.finish();
    if (status !== 0 || cluster.running.size === 0) faults.push('cannot be started');
  }
  return faults.map((fault) => `${mode} at step ${at}: ${fault} ${JSON.stringify(outcomes)}`);
}

const FRONT_ENDS = [CRM, PCS, TOOLS];
const VARIANTS = [undefined, 'Started', 'Stopped'].flatMap((role) =>
  FRONT_ENDS.flatMap((first) => FRONT_ENDS.map((second) => ({ role, lines: [first, second] as const }))),
);

for (const [index, verbs] of VERBS.flatMap((first) => VERBS.map((second) => [first, second] as const)).entries()) {
  // Only the long suite tries every front end and initial role for each pair.
  const pool = VARIANTS.filter(({ role }) => (role === 'Stopped') === (verbs[0] === 'start'));
  const variants = process.env['METRONOME_LONG'] ? VARIANTS : fc.sample(fc.constantFrom(...pool), index + 1).slice(-1);
  for (const { role, lines } of variants) {
    const faults: string[] = [];
    for (const mode of MODES) {
      for (let at = 0; ; at++) {
        const found = await check({ role, verbs, lines, mode, at });
        if (!found && at === 0) faults.push('the first command made no request');
        if (!found) break;
        faults.push(...found);
      }
    }
    t.same(faults.slice(0, 2), [], `${lines[0][verbs[0]]}, then ${lines[1][verbs[1]]}, from target-role=${role}`);
  }
}
