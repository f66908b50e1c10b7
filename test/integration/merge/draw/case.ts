import { cibWith } from '../../../harness/cib.js';
import { Random } from '../../../simulator/random.js';
import { State } from '../oracle/state.js';
import type { Case, Flow, Script } from '../run/flows.js';
import type { Site } from '../run/site.js';
import { drawBase } from './base.js';
import { type Aim, drawCommand, drawFocus } from './commands.js';

/** Loading a base costs as much as several commands, so neighbouring seeds share one. */
const SEEDS_PER_BASE = 4;
const MAX_TRIES = 5;

const FLOWS: readonly Flow[] = [...Array(5).fill('commit'), 'rebase', 'staged', 'undo', 'rollback', 'rollback'];

let last: { readonly number: number; readonly base: State; readonly subjects: readonly string[] } | undefined;

export async function loadBase(site: Site, schema: string, statements: readonly string[]): Promise<State> {
  const file = site.file('scratch', new State(cibWith({}).replace('pacemaker-4.0', schema)));
  const { ok, output } = await file.run({ line: 'crm configure load update {file}', input: statements.join('\n') });
  if (!ok) throw new Error(`cannot load the base: ${output}\n${statements.join('\n')}`);
  return file.read();
}

async function baseOf(site: Site, seed: number): Promise<NonNullable<typeof last>> {
  const number = Math.floor(seed / SEEDS_PER_BASE);
  if (last?.number !== number) {
    const { schema, statements, subjects } = drawBase(new Random(~number), number);
    last = { number, subjects, base: await loadBase(site, schema, statements) };
  }
  return last;
}

/** Draws commands until one to three of them have had an effect. */
function scriptFor(site: Site, random: Random, aim: Aim): Script {
  const length = random.pick([1, 1, 1, 2, 2, 3]);
  return async (state, done, tried) =>
    done.length < length && tried < MAX_TRIES
      ? drawCommand(random, state, aim, (selector) => site.show(state, selector))
      : undefined;
}

export async function drawCase(site: Site, seed: number): Promise<Case> {
  const { base, subjects } = await baseOf(site, seed);
  const random = new Random(seed);
  const flow = random.pick(FLOWS);
  const isRevert = flow === 'undo' || flow === 'rollback';
  const isRelated = random.chance(0.8);
  const focus = random.pick(subjects);
  const mine = { focus, letters: 'xy', mayUpgrade: !isRevert && random.chance(0.5), isStaged: flow === 'staged' };
  const theirs = {
    focus: isRelated ? focus : drawFocus(random, base),
    letters: isRelated && !isRevert ? 'xy' : 'vw',
    mayUpgrade: !mine.mayUpgrade,
    isStaged: false,
  };
  return {
    flow,
    base,
    isFile: !isRevert && seed % 2 === 0,
    mine: scriptFor(site, random, mine),
    theirs: scriptFor(site, random, theirs),
  };
}
