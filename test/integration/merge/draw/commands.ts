/** Draws the commands of one side, each for the configuration that the previous ones left. */
import type { Element } from '../../../../cib/xml/element.js';
import type { Random } from '../../../simulator/random.js';
import { identityOf, isChosen, referencesOf } from '../oracle/names.js';
import type { State } from '../oracle/state.js';
import { type Command, UPGRADE } from '../run/command.js';
import { Context, type Edit, UNFIT } from './context.js';
import { OTHER_EDITS } from './others.js';
import { intoNewGroup, RESOURCE_EDITS } from './resources.js';
import { rewritten } from './statements.js';

const MAX_DRAWS = 50;

const EDITS = { ...RESOURCE_EDITS, ...OTHER_EDITS };

/** What `configure show` calls the sections that commands are aimed at as a whole. */
const SECTIONS: Readonly<Record<string, string>> = {
  crm_config: 'type:property',
  rsc_defaults: 'type:rsc_defaults',
  op_defaults: 'type:op_defaults',
  'fencing-topology': 'type:fencing_topology',
};

export interface Aim {
  /** The identity of the object that most commands are aimed at. */
  readonly focus: string;
  /** The letters that end the names of new objects. */
  readonly letters: string;
  readonly mayUpgrade: boolean;
  /** Only commands of the configure level can be staged. */
  readonly isStaged: boolean;
}

const nameOf = (element: Element): string => identityOf(element.get('uname') ?? element.id ?? element.name);

const isNew = (id = ''): boolean => /^[a-z][v-y]$/.test(id);

const targetsIn = ({ cib }: State): Element[] => [...cib.walk()].filter(({ name }) => name in EDITS);

/** Any object; each kind is as likely as any other. */
export function drawFocus(random: Random, base: State): string {
  const targets = targetsIn(base);
  const kind = random.pick([...new Set(targets.map(({ name }) => name))]);
  return nameOf(random.pick(targets.filter(({ name }) => name === kind)));
}

/** The focus, or at times a new object, or one that contains the focus, is part of it, refers to it or is referred to by it. */
function drawTarget(random: Random, state: State, focus: string): Element {
  const targets = targetsIn(state);
  const target = targets.find((each) => nameOf(each) === focus);
  if (!target) return random.pick(targets);
  const created = targets.filter(({ id }) => isNew(id));
  if (created.length > 0 && random.chance(0.35)) return random.pick(created);
  if (random.chance(0.7)) return target;
  const leadsTo = (from: Element, to: Element): boolean =>
    from.some((each) => each === to || referencesOf(each).includes(to.id as string));
  return random.pick(targets.filter((each) => leadsTo(each, target) || leadsTo(target, each)));
}

function drawRename({ random, id, target }: Context): Command {
  if (!isChosen(id) || isNew(id) || target.name === 'acl_target') throw UNFIT;
  const newName = identityOf(id) + random.pick(['1', '2']);
  const how = random.next();
  if (how < 0.75) return { line: `crm configure rename ${id} {new}`, newName };
  if (how < 0.97) return { line: `crm configure edit ${id}`, newName };
  return { line: `crm configure filter 'sed "1s/ ${id}/ {new}/"' ${id}`, newName };
}

async function drawStatement(context: Context, show: (selector: string) => Promise<string>): Promise<Command> {
  const selector = SECTIONS[context.target.name] ?? context.id;
  const shown = (await show(selector)).replace(/\s*\\\n\s*/g, ' ').trim();
  const statements = shown.split('\n');
  const at = context.random.below(statements.length);
  const input = statements.with(at, rewritten(context, statements[at] as string)).join('\n');
  const how = context.random.next();
  if (how < 0.55) return { line: `crm configure edit ${selector}`, input, replaces: true };
  if (how < 0.98) return { line: 'crm configure load update {file}', input, replaces: true };
  return { line: `crm configure filter 'cat >/dev/null; cat {file}' ${selector}`, input, replaces: true };
}

/** @returns undefined if nothing fits, as when an empty section is to be edited in a staged session */
export async function drawCommand(
  random: Random,
  state: State,
  aim: Aim,
  show: (selector: string) => Promise<string>,
): Promise<Command | undefined> {
  if (aim.mayUpgrade && !aim.isStaged && state.schema === 'pacemaker-3.9' && random.chance(0.3)) return UPGRADE;
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const context = new Context(random, state.cib, drawTarget(random, state, aim.focus), aim.letters);
    const how = random.next();
    try {
      // Of two equal sets, only the id tells which one a side has deleted.
      const equalSets = context.inside('meta_attributes').filter(({ id }) => id === 'sd' || id === 'se');
      if (how > 0.4 && equalSets.length > 1 && !aim.isStaged) {
        return { line: `cibadmin --delete --xml-text '<meta_attributes id="${context.pick(equalSets).id}"/>'` };
      }
      if (how > 0.92 && context.target.name === 'primitive') return { line: intoNewGroup(context) };
      if (how < 0.07) return drawRename(context);
      if (how < 0.11 && !(context.target.name in SECTIONS)) return { line: `crm configure delete ${context.id}` };
      // A replaced role renumbers its permissions, and a wrong merge of those grants access.
      if (how < (context.target.name === 'acl_role' ? 0.55 : 0.33)) return await drawStatement(context, show);
      const drawn = context.pick(EDITS[context.target.name] as readonly Edit[])(context);
      const command = typeof drawn === 'string' ? { line: drawn } : drawn;
      if (!aim.isStaged || command.line.startsWith('crm configure ')) return command;
    } catch (error) {
      if (error !== UNFIT) throw error;
    }
  }
  return undefined;
}
