import { CibError } from '../../cib/result/error.js';
import { ctime } from '../../cib/time/ctime.js';
import { formatDate } from '../../cib/time/format.js';
import { parseInterval } from '../../cib/time/interval.js';
import { localTime } from '../../cib/time/local.js';
import { Element, Text } from '../../cib/xml/element.js';
import type { ExecutionStatus } from '../../lib/clients/executor/executor.js';
import type {
  DeviceResult,
  Fencer,
  FencingAction,
  FencingActionName,
  LevelTarget,
} from '../../lib/clients/fencer/fencer.js';
import { HIGHEST_LEVEL } from '../../lib/clients/fencer/fencer.js';
import { codeOf } from '../../lib/clients/fencer/result-code.js';
import type { CommandResult } from '../../lib/command/command.js';
import type { EventContext } from '../../lib/history/live/access.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { quotedLines } from '../../lib/services/explain/output-text.js';
import { fencingText, fencingXml, laterSuccess } from '../../lib/status/fencing-history.js';
import type { CommandName, OPTIONS } from './options.js';

/** The result of a fencer request. */
export type FencerReport =
  | {
      readonly kind: 'list';
      readonly title: string;
      readonly noun: string;
      readonly item?: string;
      readonly items: readonly string[];
    }
  | {
      readonly kind: 'history';
      readonly notes: readonly string[];
      readonly actions: readonly FencingAction[];
      readonly shown: 'all' | 'last' | 'time';
      /** The lines to show below an action, by its id. */
      readonly details?: ReadonlyMap<string, readonly string[]>;
    }
  | { readonly kind: 'last'; readonly target: string; readonly at: number | undefined }
  | { readonly kind: 'nothing'; readonly notes: readonly string[] };

type Options = Args<keyof typeof OPTIONS>;

export interface FencerCall {
  readonly args: Options;
  /** Milliseconds. */
  readonly timeout: number;
  readonly parameters: ReadonlyMap<string, string>;
  readonly verbose: boolean;
  /** Only on a terminal, because scripts expect one line for each action. */
  readonly eventContext?: EventContext | undefined;
  /** The target's name, if the command line gives its Corosync ID. */
  readonly nodeName?: string | undefined;
}

const NOTHING: CommandResult<FencerReport> = { value: { kind: 'nothing', notes: [] } };
const ACTIONS: Readonly<Partial<Record<CommandName, FencingActionName>>> = {
  fence: 'off',
  reboot: 'reboot',
  unfence: 'on',
};

/**
 * Run a command that needs the fencer.
 * @throws CibError
 */
export async function runFencerCommand(
  fencer: Fencer,
  name: CommandName,
  call: FencerCall,
): Promise<CommandResult<FencerReport>> {
  const { args, timeout, parameters } = call;
  const argument = args.value(name) ?? '';
  const action = ACTIONS[name];
  if (action) return fence(fencer, argument, action, call);
  switch (name) {
    case 'list-registered':
    case 'list': {
      const items = await fencer.devices(name === 'list' ? argument : undefined);
      return {
        value: { kind: 'list', title: 'Registered fence devices', noun: 'fence device', item: 'device', items },
      };
    }
    case 'list-targets': {
      const result = await fencer.run(argument, 'list', timeout);
      if (!succeeded(result)) return failed(`Couldn't list targets`, result);
      const items = result.output.split(/[\s,;]+/).filter((entry) => entry !== '' && !/^(?:on|off)$/i.test(entry));
      return { value: { kind: 'list', title: 'Fence Targets', noun: 'fence target', items } };
    }
    case 'query': {
      const monitored = await fencer.run(argument, 'monitor', timeout);
      const result = succeeded(monitored) ? monitored : await fencer.run(argument, 'list', timeout);
      return succeeded(result) ? NOTHING : { ...NOTHING, exit: new CibError(codeOf(result.status)).rc.exit };
    }
    case 'register':
      await fencer.register({
        id: argument,
        agent: args.value('agent') ?? '',
        parameters: Object.fromEntries(parameters),
      });
      return NOTHING;
    case 'deregister':
      await fencer.deregister(argument);
      return NOTHING;
    case 'register-level':
      if (indexOf(args) < 1 || indexOf(args) > HIGHEST_LEVEL)
        throw new CibError('EINVAL', `--register-level requires an --index from 1 to ${HIGHEST_LEVEL}`);
      await fencer.registerLevel({
        target: levelTarget(argument),
        index: indexOf(args),
        devices: args.values('device').flatMap((list) => list.split(',').filter(Boolean)),
      });
      return NOTHING;
    case 'deregister-level':
      await fencer.deregisterLevel(levelTarget(argument), indexOf(args));
      return NOTHING;
    case 'confirm':
      await fencer.confirm(argument);
      return NOTHING;
    case 'last': {
      const done = (await fencer.history(call.nodeName ?? argument)).find(
        ({ state, action }) => state === 'success' && action !== 'on',
      );
      return { value: { kind: 'last', target: argument, at: done?.completedAt } };
    }
    default:
      return history(fencer, argument === '*' ? undefined : argument, call);
  }
}

const succeeded = ({ status, exitStatus }: DeviceResult): boolean => status === 'done' && exitStatus === 0;
const indexOf = (args: Options): number => Number(args.value('index') ?? 0);

function levelTarget(text: string): LevelTarget {
  const [, name, value] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  if (name !== undefined && value !== undefined) return { kind: 'attribute', name, value };
  return text.startsWith('@') ? { kind: 'pattern', pattern: text.slice(1) } : { kind: 'name', name: text };
}

function failed(
  what: string,
  { status, reason }: { status: ExecutionStatus; reason?: string | undefined },
): CommandResult<never> {
  const { rc } = new CibError(codeOf(status));
  const why = reason === undefined || reason === '' || reason === rc.description ? '' : ` (${reason})`;
  return { exit: rc.exit, errors: [`${what}: ${rc.description}${why}`] };
}

async function fence(
  fencer: Fencer,
  target: string,
  action: FencingActionName,
  { args, timeout }: FencerCall,
): Promise<CommandResult<FencerReport>> {
  const tolerance = parseInterval(args.value('tolerance') ?? '0');
  const delay = Number(args.value('delay') ?? 0);
  const done = await fencer.fence({ target, action, timeout, tolerance, delay: delay < 0 ? -1 : delay * 1000 });
  if (done.state === 'success') return NOTHING;
  const what = `stonith_admin: Couldn't ${action === 'on' ? 'unfence' : 'fence'} ${target}`;
  return failed(what, { status: done.status ?? 'error', reason: done.reason });
}

async function history(
  fencer: Fencer,
  target: string | undefined,
  { args, verbose, eventContext }: FencerCall,
): Promise<CommandResult<FencerReport>> {
  const notes = [
    ...(args.has('cleanup') ? [`cleaning up fencing-history${target === undefined ? '' : ` for node ${target}`}`] : []),
    // The history is always replicated, so --broadcast only prints its message.
    ...(args.has('broadcast') ? ['gather fencing-history from all nodes'] : []),
  ];
  if (args.has('cleanup')) {
    await fencer.forgetHistory(target);
    return { value: { kind: 'nothing', notes: args.has('quiet') ? [] : notes } };
  }
  const actions = await fencer.history(target);
  const shown = args.has('quiet') ? 'time' : verbose ? 'all' : 'last';
  const last = actions.filter(({ state }) => state === 'success').slice(0, 1);
  const details = shown === 'all' && eventContext && { details: await detailsOf(actions, eventContext) };
  return { value: { kind: 'history', notes, actions: shown === 'all' ? actions : last, shown, ...details } };
}

/** Each action's device, and the last lines of those that failed. */
async function detailsOf(actions: readonly FencingAction[], context: EventContext): Promise<Map<string, string[]>> {
  const { fencingOutputs, isDeviceFailure } = await import('../../lib/history/live/failed-fencing.js');
  const failures = actions.filter(isDeviceFailure);
  const outputs = await fencingOutputs(context, failures);
  const quotes = new Map(outputs.map((output, at) => [failures[at]?.id, quotedLines(output)]));
  return new Map(
    actions.map(({ id, device }) => [
      id,
      device === undefined ? [] : [`  Device: ${device}`, ...(quotes.get(id) ?? [])],
    ]),
  );
}

/** One line per item, followed by the item count, even if it is 0. */
export const countedList = (items: readonly string[], noun: string): string =>
  [...items, `${items.length} ${noun}${items.length === 1 ? '' : 's'} found\n`].join('\n');

export function reportText(report: FencerReport): string {
  switch (report.kind) {
    case 'nothing':
      return report.notes.map((note) => `${note}\n`).join('');
    case 'list':
      return countedList(report.items, report.noun);
    case 'last':
      return report.at === undefined
        ? `Node ${report.target} has never been fenced\n`
        : `Node ${report.target} last fenced at: ${ctime(Math.trunc(report.at / 1000)).trimEnd()}\n`;
    case 'history': {
      const { actions, shown, notes, details } = report;
      if (shown === 'time') return actions.map(({ completedAt = 0 }) => `${Math.trunc(completedAt / 1000)}\n`).join('');
      const lines = actions.map((action) =>
        [
          fencingText(action, { full: shown === 'all', detailed: true }, laterSuccess(action, actions)),
          ...(details?.get(action.id) ?? []),
        ].join('\n'),
      );
      return [...notes, countedList(lines, 'event')].join('\n');
    }
  }
}

const list = (name: string, items: readonly Element[]): Element =>
  new Element('list', { name, count: String(items.length) }, items);

export function reportXml(report: FencerReport): Element[] {
  switch (report.kind) {
    case 'nothing':
      return [];
    case 'list': {
      const { title, item, items } = report;
      return [
        list(
          title,
          items.map((text) => new Element('item', item === undefined ? {} : { name: item }, [new Text(text)])),
        ),
      ];
    }
    case 'last': {
      const { target, at } = report;
      if (at === undefined) return [];
      return [new Element('last-fenced', { target, when: formatDate(localTime(new Date(at)), { zone: true }) })];
    }
    case 'history':
      return [list('Fencing history', report.actions.map(fencingXml))];
  }
}
