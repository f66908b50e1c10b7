/** What a user does to merge, undo or roll back, and which properties apply to the outcome. */
import { validateConfigured } from '../../../../cib/schema/validate.js';
import { equal } from '../../../../cib/xml/element.js';
import { checkMerge, checkResolved, checkRollback, checkUndo, type Replayer } from '../oracle/properties.js';
import { areUnrelated, kindsEdited } from '../oracle/related.js';
import { revertsItself } from '../oracle/replay.js';
import { type State, type Step, type Versions, type Violation, violations } from '../oracle/state.js';
import { brokenReferences } from '../oracle/validity.js';
import type { Command } from './command.js';
import type { Outcome, Place, Site } from './site.js';

export type Flow = 'commit' | 'rebase' | 'staged' | 'undo' | 'rollback';

/** Gives a side's next command; undefined after the last. */
export type Script = (state: State, done: readonly Step[], tried: number) => Promise<Command | undefined>;

export interface Case {
  readonly flow: Flow;
  readonly base: State;
  /** The cluster is a CIB file, which has no journal, so its renames must be inferred. Only for a merge. */
  readonly isFile: boolean;
  /** In an undo or a rollback, the change to revert. */
  readonly mine: Script;
  readonly theirs: Script;
}

export interface Side {
  /** Including those that failed or changed nothing. */
  readonly commands: readonly Command[];
  readonly steps: readonly Step[];
  readonly end: State;
  /** It may have left an empty set or a new id on an object that its net changes do not name. */
  readonly leavesTraces: boolean;
}

export interface Verdict {
  readonly mine: Side;
  readonly theirs: Side;
  /** `void`: a side broke the configuration by itself, or there was nothing to revert. */
  readonly outcome: 'clean' | 'conflict' | 'void';
  readonly isUnrelated?: boolean;
  /** The kinds of objects that both sides edited. */
  readonly kinds?: readonly string[];
  readonly result?: State;
  readonly violations: readonly Violation[];
}

const TRIAL_MINUTES = 5;

async function play(place: Place, start: State, script: Script): Promise<Side> {
  const commands: Command[] = [];
  const steps: Step[] = [];
  let end = start;
  let leavesTraces = false;
  for (;;) {
    const command = await script(end, steps, commands.length);
    if (!command) return { commands, steps, end, leavesTraces: leavesTraces || revertsItself(steps) };
    commands.push(command);
    await place.run(command, end);
    const after = await place.read();
    if (after.xml === end.xml) continue;
    if (!after.means(end)) steps.push({ command, before: end, after });
    else leavesTraces ||= !equal(after.configuration, end.configuration);
    end = after;
  }
}

async function isUnusable({ steps, end }: Side): Promise<boolean> {
  // Staged edits are validated only by their commit.
  if ((await validateConfigured(end.cib)).length > 0) return true;
  // With `--force`, a command can leave a fencing level without its device, and the like.
  return steps.some(({ after }) => brokenReferences(after.cib).length > 0);
}

async function must(place: Place, line: string): Promise<void> {
  const { ok, output } = await place.run({ line });
  if (!ok) throw new Error(`'${line}' failed: ${output}`);
}

/** The three inputs of a merge, upgraded if a side is. */
async function inputsOf(site: Site, base: State, mine: State, theirs: State, sides: readonly Side[]) {
  const { schema } = mine.schema === base.schema ? theirs : mine;
  const normalize = async (state: State) => (state.schema === schema ? state : site.upgraded(state));
  const inputs = { base: await normalize(base), mine: await normalize(mine), theirs: await normalize(theirs) };
  const myKinds = kindsEdited(inputs.base.facts, inputs.mine.facts);
  const kinds = [...kindsEdited(inputs.base.facts, inputs.theirs.facts)].filter((kind) => myKinds.has(kind));
  const isUnrelated =
    !sides.some(({ leavesTraces }) => leavesTraces) &&
    areUnrelated(inputs.base.facts, inputs.mine.facts, inputs.theirs.facts);
  const replayer: Replayer = { apply: site.apply, normalize };
  const withResult = async (result: State): Promise<Versions> => ({ ...inputs, result: await normalize(result) });
  const downgrade = (result: State) =>
    violations('an upgrade stays', result.schema === schema ? [] : [`the schema is ${result.schema}`]);
  return { about: { kinds, isUnrelated }, replayer, withResult, downgrade };
}

function checkRefusal({ output }: Outcome, isUnrelated: boolean, isUnchanged: boolean, prefix = ''): Violation[] {
  return [
    ...violations(`${prefix}unrelated edits never conflict`, isUnrelated ? [output] : []),
    ...violations(`${prefix}a refusal changes nothing`, isUnchanged ? [] : [output]),
  ];
}

/** Both sides' edits, ready to be merged. */
async function diverge(site: Site, { flow, base, isFile, mine, theirs }: Case) {
  const cluster = isFile ? site.file('cluster', base) : await site.daemon(base);
  const copy = flow === 'staged' ? await site.staged(isFile ? 'cluster' : undefined) : site.shadow();
  if (flow === 'staged') await copy.read();
  else await must(cluster, 'crm cib new s');
  const sides = { mine: await play(copy, base, mine), theirs: await play(cluster, base, theirs) };
  const merge = (choice = ''): Promise<Outcome> => {
    if (flow === 'staged') return copy.run({ line: `crm configure commit force ${choice}` });
    return cluster.run({
      line: flow === 'rebase' ? `crm cib rebase s ${choice}` : `crm cib commit s merge ${choice} force`,
    });
  };
  return { sides, merge, cluster, copy, merged: flow === 'rebase' ? copy : cluster };
}

export const scriptOf =
  (commands: readonly Command[]): Script =>
  async (_state, _done, tried) =>
    commands[tried];

async function runMerge(site: Site, given: Case): Promise<Verdict> {
  const { sides, merge, cluster, copy, merged } = await diverge(site, given);
  const { mine, theirs } = sides;
  if ((await isUnusable(mine)) || (await isUnusable(theirs))) return { ...sides, outcome: 'void', violations: [] };
  const { about, replayer, withResult, downgrade } = await inputsOf(site, given.base, mine.end, theirs.end, [
    mine,
    theirs,
  ]);
  const outcome = await merge();
  if (outcome.ok) {
    const result = await merged.read();
    const found = await checkMerge(replayer, await withResult(result), given.base, mine.steps, theirs.steps);
    return { ...sides, ...about, outcome: 'clean', result, violations: [...downgrade(result), ...found] };
  }
  const isUnchanged = (await cluster.read()).xml === theirs.end.xml && (await copy.read()).means(mine.end);
  const found = checkRefusal(outcome, about.isUnrelated, isUnchanged);
  if (!/conflict/i.test(outcome.output)) {
    found.push({ property: 'a merge fails only on a conflict', detail: outcome.output });
    return { ...sides, ...about, outcome: 'conflict', violations: found };
  }
  const again = { ...given, mine: scriptOf(mine.commands), theirs: scriptOf(theirs.commands) };
  for (const choice of ['mine', 'theirs']) {
    const attempt = choice === 'mine' ? { merge, merged } : await diverge(site, again);
    const { ok, output } = await attempt.merge(choice);
    if (ok)
      found.push(...(await checkResolved(await withResult(await attempt.merged.read()), output, `with ${choice}: `)));
    else found.push({ property: `with ${choice}: the conflict is resolved`, detail: output });
  }
  return { ...sides, ...about, outcome: 'conflict', violations: found };
}

const revisionOf = ({ cib }: State): string =>
  ['admin_epoch', 'epoch', 'num_updates'].map((name) => cib.get(name)).join('.');

/** Commit the first side as one change, play the second after it, and revert the first. */
async function runRevert(site: Site, { flow, base, ...scripts }: Case): Promise<Verdict> {
  const cluster = await site.daemon(base);
  const copy = site.shadow();
  await must(cluster, 'crm cib new s');
  const mine = await play(copy, base, scripts.mine);
  const nothing = {
    mine,
    theirs: { commands: [], steps: [], end: base, leavesTraces: false },
    outcome: 'void',
    violations: [],
  } as const;
  if ((await isUnusable(mine)) || mine.end.means(base)) return nothing;
  await must(cluster, `crm cib commit s merge force${flow === 'rollback' ? ` confirm ${TRIAL_MINUTES}` : ''}`);
  const changed = await cluster.read();
  const theirs = await play(cluster, changed, scripts.theirs);
  if (await isUnusable(theirs)) return { ...nothing, theirs };
  const { about, replayer, withResult, downgrade } = await inputsOf(site, changed, base, theirs.end, [mine, theirs]);
  const verdict = { mine, theirs, ...about, outcome: 'clean' } as const;
  if (flow === 'rollback') {
    await cluster.advance(TRIAL_MINUTES * 60_000);
    const result = await cluster.read();
    return {
      ...verdict,
      result,
      violations: [...downgrade(result), ...(await checkRollback(await withResult(result)))],
    };
  }
  const outcome = await cluster.run({ line: `crm cib undo ${revisionOf(changed)}` });
  const result = await cluster.read();
  if (!outcome.ok) {
    const found = checkRefusal(outcome, about.isUnrelated, result.xml === theirs.end.xml, 'undo: ');
    return { ...verdict, outcome: 'conflict', violations: found };
  }
  const found = await checkUndo(replayer, await withResult(result), base, theirs.steps);
  return { ...verdict, result, violations: [...downgrade(result), ...found] };
}

export async function runCase(site: Site, given: Case): Promise<Verdict> {
  try {
    return await (given.flow === 'undo' || given.flow === 'rollback' ? runRevert : runMerge)(site, given);
  } finally {
    await site.close();
  }
}
