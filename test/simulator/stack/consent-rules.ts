/** The oracle of `consent.ts`. It reads what was typed and printed, and what the agents did, but nothing of the product. */
import { PARTS } from './consent-lines.js';

/** An agent's action. */
export interface Deed {
  readonly action: string;
  readonly id: string;
  readonly node: string;
  /** The resource ran there when it began. */
  readonly wasRunning: boolean;
}

/** Where a primitive runs once the cluster is idle again. */
export type Places = (id: string) => readonly string[];

export const deedText = ({ action, id, node }: Deed): string => `${action} of ${id} on ${node}`;

const partsOf = (id: string): readonly string[] => PARTS[id] ?? [id];
const serviceOf = (id: string): string => Object.keys(PARTS).find((each) => PARTS[each]?.includes(id)) ?? id;

/** Whether a typed line asks for an interruption. */
function requests(line: string, { action, id, node }: Deed, places: Places): boolean {
  const [level, verb, ...words] = line.split(' ');
  const isPart = words.some((word) => partsOf(word).includes(id));
  const isOfService = words.some((word) => serviceOf(word) === serviceOf(id));
  const table: Record<string, boolean> = {
    'resource stop': isPart,
    'resource meta': isPart && line.endsWith(' set target-role Stopped'),
    'resource restart': isPart && places(id).includes(node),
    'resource demote': isPart && action === 'demote',
    'resource move': isOfService && places(id).length > 0,
    'resource ban': isOfService,
    'node standby': words.includes(node) && !words.includes('off'),
  };
  return table[`${level} ${verb}`] ?? false;
}

interface PlanLine {
  readonly verb: string;
  readonly ids: readonly string[];
  /** Where they are before the change. */
  readonly nodes: readonly string[];
}

const PLAN = /^Planned actions:\n((?: {2}\* .*\n)+)/gm;
const PLAN_LINE = /^ {2}\* (\S+) +(?:\d+ instances of )?(?:group )?(.+?) (?:on|from) (node\d(?:, node\d)*)/;

/** Without the deferred and the blocked actions. */
const planLinesOf = (text: string): PlanLine[] =>
  [...text.matchAll(PLAN)]
    .flatMap(([, lines = '']) => lines.split('\n'))
    .flatMap((line) => {
      const [, verb, subjects = '', nodes = ''] = PLAN_LINE.exec(line) ?? [];
      const ids = subjects.split(', ').flatMap((subject) => partsOf(subject.replace(/:\d+$/, '')));
      return verb && !line.endsWith(' - blocked') ? { verb, ids, nodes: nodes.split(', ') } : [];
    });

export const servicesIn = (text: string): string[] =>
  planLinesOf(text)
    .flatMap(({ ids }) => ids.map(serviceOf))
    .filter((id) => id in PARTS);

/** A line that promises that the resource comes back does not cover its end. */
function names({ verb, ids, nodes }: PlanLine, { action, id, node }: Deed, places: Places): boolean {
  if (!ids.includes(id) || !nodes.includes(node)) return false;
  if (verb === 'Demote' || verb === 'Re-promote') return action === 'demote';
  if (verb === 'Migrate') return action === 'migrate_to';
  return verb === 'Stop' || (/^(?:Move|Restart|Recover)$/.test(verb) && places(id).length > 0);
}

export interface Transcript {
  readonly lines: readonly string[];
  /** The texts that ended in a question to which the user said yes. */
  readonly approved: string;
  readonly printed: string;
}

const isInterruption = ({ action, wasRunning }: Deed): boolean =>
  wasRunning && /^(?:stop|demote|migrate_to)$/.test(action);

/** A live migration and a line with `--force` need no question, but a printed plan. */
export function unconsented({ lines, approved, printed }: Transcript, deeds: readonly Deed[], places: Places): Deed[] {
  const isForced = lines.some((line) => line.endsWith(' --force'));
  const plan = [...planLinesOf(approved), ...planLinesOf(printed).filter(({ verb }) => isForced || verb === 'Migrate')];
  return deeds.filter(
    (deed) =>
      isInterruption(deed) &&
      !lines.some((line) => requests(line, deed, places)) &&
      !plan.some((line) => names(line, deed, places)),
  );
}

/**
 * A resource that the colleague's change has yet to start is down for the plan, which so names no interruption of it.
 * @param alone what the agents do if the user says no
 */
export const isOfColleague = ({ action, id, node }: Deed, alone: readonly Deed[]): boolean =>
  alone.some((each) => each.id === id && each.node === node && [action, 'start'].includes(each.action));

/** The starts, promotions and interruptions that have no line in the report of a change. */
export function unreported(printed: string, deeds: readonly Deed[]): Deed[] {
  const reported = [...printed.matchAll(/^ {2}(\w+) +(?:group )?(\S+) on (\S+): ok/gm)].flatMap(
    ([, action = '', subject = '', node = '']) => partsOf(subject).map((id) => `${action} of ${id} on ${node}`),
  );
  return deeds.filter(
    (deed) => (isInterruption(deed) || /^(?:start|promote)$/.test(deed.action)) && !reported.includes(deedText(deed)),
  );
}
